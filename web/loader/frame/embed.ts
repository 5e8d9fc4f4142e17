// Loaded by other sites: <fencelab-figure lesson="02-timeline" name="seed" lang="en"> shows that figure or question in a
// frame, fits its height, reports its status, and dispatches the events "answer", "score" and "change".

import { warnOfAttribute } from "./options";
import type { StatusMessage } from "./report-status";
import { isEager, setStatus } from "./status";

// The site's languages. Its generator puts them in front of this script.
declare const SITE_LANGS: string[];

// The folder of this script is the root of the site.
const root = new URL(".", (document.currentScript as HTMLScriptElement).src);

const OPTIONS = ["workbench", "verdict", "theme", "attempts", "seed"];

// A frame doesn't reveal its HTTP status. But our pages send a message before their `load` event, however slow the
// network is, and cached pages of earlier releases send one soon after it. This is how long to wait for that.
const SILENCE_MS = 3_000;
const OUR_SUBJECTS = /^(fencelab\.status|lti\.frameResize|SPLICE\.)/;

const NOT_FOUND = {
  zh: "Fencelab没能加载这部分内容。请检查lesson和name属性，以及这个网址能否打开：",
  en: "Fencelab couldn't load this part. Check the attributes lesson and name, and that this address opens: ",
};
const NOTE_STYLE = "padding:0.5em 0.8em;border-left:3px solid #d33;overflow-wrap:anywhere";

// Only the first part of a language tag counts, in any case: zh-CN, zh-Hans, ZH and zh_TW are Chinese.
const langOf = (element: HTMLElement): "zh" | "en" => (/^\s*zh(?![a-z])/i.test(element.lang) ? "zh" : "en");

// Where these attributes lead. Without a name, it's the whole lesson; a link to a timeline needs no lesson.
function address(it: HTMLElement): URL {
  const [lesson, name, link] = ["lesson", "name", "link"].map((key) => it.getAttribute(key) ?? "");
  const part = link ? "embed/" : name ? `embed/${lesson}/${name}/` : `${lesson}/`;
  const wanted = langOf(it);
  const url = new URL(`${SITE_LANGS.includes(wanted) ? wanted : SITE_LANGS[0]}/${part}`, root);
  for (const option of OPTIONS) {
    const value = it.getAttribute(option);
    if (value !== null) url.searchParams.set(option, value);
  }
  if (isEager(it)) url.searchParams.set("loading", "eager");
  if (link) url.hash = link.slice(link.indexOf("#"));
  return url;
}

class Figure extends HTMLElement {
  #frame = document.createElement("iframe");
  #note: HTMLElement | undefined;
  // Whether one of our pages has answered from the current address. The reader may follow links from there to any site.
  #hasAnswered = false;
  #silence: ReturnType<typeof setTimeout> | undefined;

  static observedAttributes = ["lang", "lesson", "name", "link", "loading", ...OPTIONS];

  connectedCallback(): void {
    const frame = this.#frame;
    frame.title = this.title || "Fencelab";
    frame.allow = "clipboard-write";
    frame.addEventListener("load", this.#awaitAnswer);
    // A whole lesson scrolls by itself.
    const height = this.hasAttribute("name") || this.hasAttribute("link") ? "32rem" : "85vh";
    frame.style.cssText = `display:block;width:100%;height:${height};border:0`;
    this.style.display ||= "block";
    this.#start();
    addEventListener("message", this.#hear);
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.#hear);
    clearTimeout(this.#silence);
    setStatus(this, "loading");
  }

  attributeChangedCallback(): void {
    if (this.#frame.isConnected && this.#frame.src !== address(this).href) this.#start();
  }

  // Taking the frame out ends its old page, whose messages would otherwise count for the new one.
  #start(): void {
    const frame = this.#frame;
    frame.remove();
    clearTimeout(this.#silence);
    this.#hasAnswered = false;
    setStatus(this, "loading");

    // The page in the frame warns of the other options.
    warnOfAttribute(this, "loading", langOf(this) === "zh");
    frame.loading = isEager(this) ? "eager" : "lazy";
    frame.src = address(this).href;
    this.replaceChildren(frame);
  }

  #awaitAnswer = (): void => {
    clearTimeout(this.#silence);
    if (this.#hasAnswered || this.#frame.contentDocument?.URL === "about:blank") return;
    this.#silence = setTimeout(() => this.#showNotFound(), SILENCE_MS);
  };

  // The frame stays, since a page whose script didn't load can still be read.
  #showNotFound(): void {
    if (this.#note?.isConnected) return;
    const lang = langOf(this);
    const { origin, pathname } = address(this);
    const message = NOT_FOUND[lang] + origin + pathname;

    this.#note = Object.assign(document.createElement("p"), { lang, textContent: message });
    this.#note.setAttribute("role", "alert");
    this.#note.style.cssText = NOTE_STYLE;
    this.prepend(this.#note);
    setStatus(this, { reason: "not-found", message });
  }

  #noteAnswer(): void {
    if (this.#hasAnswered) return;
    this.#hasAnswered = true;
    clearTimeout(this.#silence);
    this.#note?.remove();
    setStatus(this, "loading");
  }

  #takeStatus({ status, page, height }: StatusMessage, isFirstPage: boolean): void {
    // Some hosts answer a wrong address with the front page.
    const isOtherPage = isFirstPage && page === "whole" && Boolean(this.getAttribute("name") || this.getAttribute("link"));
    if (page === "none" || isOtherPage) return this.#showNotFound();

    this.#note?.remove();
    if (height) this.#frame.style.height = `${height}px`;
    setStatus(this, status);
  }

  #hear = ({ source, origin, data }: MessageEvent): void => {
    if (source !== this.#frame.contentWindow) return;
    const { subject, height, name, data: detail, score } = Object(data);
    const isFirstPage = !this.#hasAnswered || this.#note?.isConnected === true;
    // In a sandbox or after a redirect, a page that works has another origin.
    if (OUR_SUBJECTS.test(subject)) this.#noteAnswer();
    if (subject === "fencelab.status") this.#takeStatus(data, isFirstPage);

    if (origin !== root.origin) return;
    const send = (type: string, detail: unknown): boolean => this.dispatchEvent(new CustomEvent(type, { detail }));
    if (subject === "lti.frameResize") this.#frame.style.height = `${height}px`;
    else if (subject === "SPLICE.reportScoreAndState") send("score", { score });
    else if (subject === "SPLICE.sendEvent") send(name, detail);
  };
}

// A page may have the script twice.
if (!customElements.get("fencelab-figure")) customElements.define("fencelab-figure", Figure);
