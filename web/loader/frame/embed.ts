// Loaded by other sites: <fencelab-figure lesson="02-timeline" name="seed" lang="en"> shows that figure or question in a
// frame, fits its height, and dispatches the events "answer", "score" and "change".

// The site's languages. Its generator puts them in front of this script.
declare const SITE_LANGS: string[];

// The folder of this script is the root of the site.
const root = new URL(".", (document.currentScript as HTMLScriptElement).src);

// Where these attributes lead. Without a name, it's the whole lesson; a link to a timeline needs no lesson.
function address(it: HTMLElement): URL {
  const [lang, lesson, name, link] = ["lang", "lesson", "name", "link"].map((key) => it.getAttribute(key) ?? "");
  const part = link ? "embed/" : name ? `embed/${lesson}/${name}/` : `${lesson}/`;
  // Only the first part of a language tag counts, in any case: zh-CN, zh-Hans, ZH and zh_TW are Chinese.
  const isChinese = /^\s*zh(?![a-z])/i.test(lang ?? "");
  const wanted = isChinese ? "zh" : "en";
  const url = new URL(`${SITE_LANGS.includes(wanted) ? wanted : SITE_LANGS[0]}/${part}`, root);
  for (const option of ["workbench", "verdict", "theme", "attempts"]) {
    const value = it.getAttribute(option);
    if (value !== null) url.searchParams.set(option, value);
  }
  if (link) url.hash = link.slice(link.indexOf("#"));
  return url;
}

class Figure extends HTMLElement {
  #frame = document.createElement("iframe");

  static observedAttributes = ["lang", "lesson", "name", "link", "workbench", "verdict", "theme", "attempts"];

  connectedCallback(): void {
    const frame = this.#frame;
    frame.title = this.title || "Fencelab";
    frame.allow = "clipboard-write";
    frame.loading = "lazy";
    // A whole lesson scrolls by itself.
    const height = this.hasAttribute("name") || this.hasAttribute("link") ? "32rem" : "85vh";
    frame.style.cssText = `display:block;width:100%;height:${height};border:0`;
    this.style.display ||= "block";
    this.#go();
    this.replaceChildren(frame);
    addEventListener("message", this.#hear);
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.#hear);
  }

  attributeChangedCallback(): void {
    if (this.#frame.isConnected) this.#go();
  }

  #go(): void {
    const { href } = address(this);
    if (this.#frame.src !== href) this.#frame.src = href;
  }

  #hear = ({ source, origin, data }: MessageEvent): void => {
    if (source !== this.#frame.contentWindow || origin !== root.origin) return;
    const { subject, height, name, data: detail, score } = Object(data);
    const send = (type: string, detail: unknown): boolean => this.dispatchEvent(new CustomEvent(type, { detail }));
    if (subject === "lti.frameResize") this.#frame.style.height = `${height}px`;
    else if (subject === "SPLICE.reportScoreAndState") send("score", { score });
    else if (subject === "SPLICE.sendEvent") send(name, detail);
  };
}

// A page may have the script twice.
if (!customElements.get("fencelab-figure")) customElements.define("fencelab-figure", Figure);
