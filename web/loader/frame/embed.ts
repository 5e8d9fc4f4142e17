// Loaded by other sites: <fencelab-figure lesson="02-timeline" name="seed" lang="en"> shows that figure or question in a
// frame, fits its height, follows the page's theme, reports its status, and dispatches the events "answer", "score" and "change".

import type { FencelabScore } from "fencelab/quiz";
import { LentStorage } from "./lent-storage";
import { isUnknownPart, notFoundMessage } from "./not-found";
import { warnOfAttribute } from "./options";
import { FRAME_NAME, leavePlace, takePlace } from "./place";
import type { StatusMessage } from "./report-status";
import { isEager, setStatus } from "./status";
import { themeOf, watchColour } from "./theme";

// The site's languages. Its generator puts them in front of this script.
declare const SITE_LANGS: string[];

// The folder of this script is the root of the site.
const root = new URL(".", (document.currentScript as HTMLScriptElement).src);

const OPTIONS = ["workbench", "verdict", "theme", "attempts", "seed", "place"];

const lentStorage = new LentStorage(root);

// How far below the window's top a question starts. Many pages have a bar that stays there.
const BAR_HEIGHT = 64;

// A frame doesn't reveal its HTTP status. But our pages send a message before their `load` event, however slow the
// network is, and a busy browser delivers it soon after. This is how long to wait for that.
const SILENCE_MS = 3_000;
const OUR_SUBJECTS = /^(fencelab\.status|lti\.frameResize|SPLICE\.)/;

const NOTE_STYLE = "padding:0.5em 0.8em;border-left:3px solid #d33;overflow-wrap:anywhere;white-space:pre-line";

// A whole lesson scrolls by itself, and fills the element if CSS gives that a height. Otherwise, it gets most of the
// window as that is now: with `vh`, a window that is made as high as the page would make the page higher.
const lessonHeight = (): string => `height:clamp(24rem,${0.85 * innerHeight}px,56rem);min-height:100%;max-height:100%`;

// Numbers the timelines from links, which have no name.
let linkCount = 0;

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

// The theme reaches a page that's open as a message, so that the reader's work stays.
function withoutTheme(address: string): string {
  const url = new URL(address);
  url.searchParams.delete("theme");
  return url.href;
}

class Figure extends HTMLElement {
  #frame = document.createElement("iframe");
  #note: HTMLElement | undefined;
  // Whether one of our pages has answered from the current address. The reader may follow links from there to any site.
  #hasAnswered = false;
  #silence: ReturnType<typeof setTimeout> | undefined;
  #score: FencelabScore | undefined;
  // The title of the page in the frame, once that has loaded.
  #pageTitle: string | undefined;
  #linkNumber: number | undefined;
  #place = "";

  static observedAttributes = ["lang", "lesson", "name", "link", "loading", "title", ...OPTIONS];

  constructor() {
    super();
    watchColour(this.#frame, this.#passOnTheme);
  }

  // What the last `score` event said or, before it, what the reader's earlier answers come to.
  get score(): FencelabScore | undefined {
    return this.#score;
  }

  connectedCallback(): void {
    const frame = this.#frame;
    frame.allow = "clipboard-write";
    frame.addEventListener("load", this.#awaitAnswer);
    this.style.display ||= "block";
    this.#start();
    addEventListener("message", this.#hear);
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.#hear);
    clearTimeout(this.#silence);
    this.#leavePlace();
    setStatus(this, "loading");
  }

  attributeChangedCallback(): void {
    if (!this.#frame.isConnected) return;
    if (withoutTheme(this.#frame.src) !== withoutTheme(address(this).href)) this.#start();
    this.#passOnTheme();
    this.#nameFrame();
  }

  // Taking the frame out ends its old page, whose messages would otherwise count for the new one.
  #start(): void {
    const frame = this.#frame;
    frame.remove();
    clearTimeout(this.#silence);
    this.#hasAnswered = false;
    this.#score = undefined;
    this.#pageTitle = undefined;
    setStatus(this, "loading");

    // The page in the frame warns of the other options.
    warnOfAttribute(this, "loading", langOf(this) === "zh");
    frame.loading = isEager(this) ? "eager" : "lazy";
    frame.src = address(this).href;
    this.#leavePlace();
    this.#place = takePlace(JSON.stringify(["lesson", "name", "attempts"].map((key) => this.getAttribute(key) ?? "")));
    frame.name = FRAME_NAME + this.#place;
    const height = this.getAttribute("name") || this.getAttribute("link") ? "height:32rem" : lessonHeight();
    frame.style.cssText += `;display:block;width:100%;border:0;min-height:0;max-height:none;${height}`;
    this.#passOnTheme();
    this.#nameFrame();
    this.replaceChildren(frame);
  }

  #leavePlace(): void {
    leavePlace(this.#place);
    this.#place = "";
  }

  // Scrolls the page, and any box around the element, to this many pixels below the frame's top.
  #show(top: number): void {
    this.#frame.style.scrollMarginTop = `${BAR_HEIGHT - top}px`;
    this.#frame.scrollIntoView({ behavior: "instant" });
    this.#frame.style.scrollMarginTop = "";
  }

  #passOnTheme = (): void => {
    const theme = themeOf(this);
    // Newer browsers give this to the page as its preferred scheme, before its script has run.
    this.#frame.style.colorScheme = theme;
    this.#frame.contentWindow?.postMessage({ subject: "fencelab.theme", theme }, "*");
  };

  // Screen readers tell frames apart by their titles.
  #nameFrame(): void {
    const isLink = Boolean(this.getAttribute("link"));
    if (isLink && this.#linkNumber === undefined) {
      linkCount += 1;
      this.#linkNumber = linkCount;
    }
    const part = isLink ? this.#linkNumber : this.getAttribute("name");
    const page = this.#pageTitle ?? (isLink ? "Fencelab" : `${this.getAttribute("lesson")} · Fencelab`);
    this.#frame.title = this.title || (part ? `${page} (${part})` : page);
  }

  #awaitAnswer = (): void => {
    clearTimeout(this.#silence);
    if (this.#hasAnswered || this.#frame.contentDocument?.URL === "about:blank") return;
    this.#silence = setTimeout(() => this.#showNotFound(), SILENCE_MS);
  };

  // The frame stays, since a page whose script didn't load can still be read. That of a wrong name is only a 404.
  #showNotFound(): void {
    if (this.#note?.isConnected) return;
    const lang = langOf(this);
    const message = notFoundMessage(this, address(this), lang);

    this.#note = Object.assign(document.createElement("p"), { lang, textContent: message });
    this.#note.setAttribute("role", "alert");
    this.#note.style.cssText = NOTE_STYLE;
    this.prepend(this.#note);
    if (isUnknownPart(this)) this.#frame.style.height = "0";
    setStatus(this, { reason: "not-found", message });
  }

  #noteAnswer(): void {
    if (this.#hasAnswered) return;
    this.#hasAnswered = true;
    clearTimeout(this.#silence);
    this.#note?.remove();
    setStatus(this, "loading");
  }

  #takeStatus({ status, page, height, title }: StatusMessage, isFirstPage: boolean): void {
    // Some hosts answer a wrong address with the front page.
    const isOtherPage = isFirstPage && page === "whole" && Boolean(this.getAttribute("name") || this.getAttribute("link"));
    if (page === "none" || isOtherPage) return this.#showNotFound();

    this.#note?.remove();
    if (height) this.#frame.style.height = `${height}px`;
    this.#passOnTheme();
    // Until the page has started, its title may tell an outcome that it's going to hide.
    if (status !== "loading") this.#pageTitle = title;
    this.#nameFrame();
    setStatus(this, status);
  }

  #hear = ({ source, origin, data }: MessageEvent): void => {
    const page = this.#frame.contentWindow;
    if (!page || source !== page) return;
    const { subject, height, name, data: detail, score, summary, entry, top } = Object(data);
    const isFirstPage = !this.#hasAnswered || this.#note?.isConnected === true;
    // In a sandbox or after a redirect, a page that works has another origin.
    if (OUR_SUBJECTS.test(subject)) this.#noteAnswer();
    if (subject === "fencelab.status") this.#takeStatus(data, isFirstPage);
    if (subject === "fencelab.borrowStorage") lentStorage.lendTo(page, origin);

    if (origin !== root.origin) return;
    const send = (type: string, detail: unknown): boolean => this.dispatchEvent(new CustomEvent(type, { detail }));
    if (subject === "lti.frameResize") this.#frame.style.height = `${height}px`;
    else if (subject === "fencelab.show") this.#show(top);
    else if (subject === "fencelab.save") lentStorage.save(entry, page);
    else if (subject === "fencelab.score") this.#score = summary;
    else if (subject === "SPLICE.reportScoreAndState") send("score", { ...this.#score, score });
    else if (subject === "SPLICE.sendEvent") send(name, detail);
  };
}

// A page may have the script twice.
if (!customElements.get("fencelab-figure")) customElements.define("fencelab-figure", Figure);
