// The element. It only reads its own content, and draws in a shadow root, so that frameworks can own the rest.

import { type Island, mount_element } from "fencelab-element/element.js";
import type { FencelabChange, FencelabTimeline } from "../bindings/package/element";
import { make } from "../loader/page/dom";
import { hasParagraphs, textOf, unindented } from "./content";
import { failedToLoad, type Mistake, mistakeNote, stopped, swallowedText } from "./mistakes";
import { loadModule } from "./module";
import { applyStyle } from "./style";
import { colourWatcher, themeOfPage } from "./theme";

// The attributes that the module reads.
const OPTIONS = ["handle", "store", "accepts", "say", "ask", "names", "fix", "fixed"];

// In pixels. The figure measures its place right after it has been drawn.
const FIRST_WIDTH = 720;

// A server has no `HTMLElement`, and never constructs this class.
const Base = globalThis.HTMLElement ?? Object;

export class Timeline extends Base implements Pick<FencelabTimeline, "text"> {
  static observedAttributes = ["text", "lang", "theme", ...OPTIONS];

  readonly #root = this.attachShadow({ mode: "open" });
  readonly #card = make("div", "fl-card");
  readonly #content = make("slot");
  #figure: Island | undefined;
  // What a script has set, if anything.
  #assignedText: string | undefined;
  // What the reader has made of it.
  #changedText: string | undefined;
  // All that the figure was drawn from. If this stays the same, so does the figure, with its focus.
  #drawnFrom: string | undefined;

  constructor() {
    super();
    this.#root.append(colourWatcher(this.#applyTheme), make("div", "fl-reset", this.#card));
    this.#card.addEventListener("fencelab-change", this.#reportChange);
    this.#card.addEventListener("click", this.#keepFocus);
    // While a page is being parsed, an element gets its content after it has been connected.
    const content = new MutationObserver(() => void this.#update());
    content.observe(this, { childList: true, characterData: true, subtree: true });
  }

  get text(): string {
    return this.#changedText ?? this.#authorText;
  }

  set text(text: string | null | undefined) {
    // A framework may hand back what `change` has just told it.
    const isShown = text === this.#changedText && this.#drawnFrom === this.#inputs;
    this.#assignedText = text?.toString();
    if (isShown) this.#drawnFrom = this.#inputs;
    else this.#redraw();
  }

  connectedCallback(): void {
    // A script that ran before this one has set a plain property, which hides ours.
    if (Object.hasOwn(this, "text")) {
      const early = this.text;
      Reflect.deleteProperty(this, "text");
      this.text = early;
    }
    addEventListener("fencelab-panic", this.#showPanic);
    this.#applyTheme();
    void this.#update();
  }

  disconnectedCallback(): void {
    removeEventListener("fencelab-panic", this.#showPanic);
    void this.#update();
  }

  attributeChangedCallback(name: string, _old: string | null, value: string | null): void {
    if (name === "theme") this.#applyTheme();
    else if (name === "text") this.text = value;
    else void this.#update();
  }

  get #authorText(): string {
    return unindented(this.#assignedText ?? textOf(this));
  }

  get #isChinese(): boolean {
    // As in `embed.js`: zh-CN, zh-Hans, ZH and zh_TW are Chinese.
    return /^\s*zh(?![a-z])/i.test(languageOf(this));
  }

  get #inputs(): string {
    return JSON.stringify([this.#authorText, this.#isChinese, OPTIONS.map((name) => this.getAttribute(name))]);
  }

  #redraw(): void {
    if (this.#changedText !== undefined) this.#drawnFrom = undefined;
    this.#changedText = undefined;
    void this.#update();
  }

  // It waits first, so several changes in a row are drawn once. A removed element frees its figure, but keeps the reader's text.
  async #update(): Promise<void> {
    try {
      await loadModule();
    } catch (error) {
      console.error(error);
      this.#showMistakes([failedToLoad(this.text, this.#isChinese)]);
      return;
    }
    const isSame = this.#inputs === this.#drawnFrom;
    if (isSame && this.isConnected && this.#card.hasChildNodes()) return;
    if (!isSame) this.#changedText = undefined;
    this.#drawnFrom = this.#inputs;
    this.#figure?.destroy();
    this.#figure = undefined;
    this.#card.replaceChildren();
    this.#content.remove();
    if (this.isConnected && this.#authorText !== "") this.#draw();
  }

  #draw(): void {
    const place = this.#card.appendChild(make("div"));
    try {
      const width = place.clientWidth || FIRST_WIDTH;
      this.#figure = mount_element(place, this, this.#authorText, this.#changedText, this.#isChinese, width);
    } catch (error) {
      if (!Array.isArray(error)) throw error;
      if (this.#assignedText === undefined && hasParagraphs(this)) this.#showSwallowed(error);
      else this.#showMistakes(error);
    }
  }

  // Its content may be the rest of a post, so that stays readable. Only the first mistake can be a real one.
  #showSwallowed(mistakes: Mistake[]): void {
    this.#showMistakes([swallowedText(this.#isChinese), ...mistakes.slice(0, 1)]);
    this.#root.append(this.#content);
  }

  #showMistakes(mistakes: Mistake[]): void {
    this.#card.lang = this.#isChinese ? "zh" : "en";
    this.#card.replaceChildren(...mistakes.map(mistakeNote));
  }

  readonly #showPanic = (): void => {
    this.#figure = undefined;
    this.#showMistakes([stopped(this.text, this.#isChinese)]);
  };

  readonly #applyTheme = (): void => {
    const chosen = this.getAttribute("theme")?.toLowerCase();
    applyStyle(this.#root, chosen === "light" || chosen === "dark" ? chosen : themeOfPage(this));
  };

  // "Reset" disables itself, and the keyboard would be back at the top of the page.
  readonly #keepFocus = ({ target }: Event): void => {
    setTimeout(() => {
      if (target instanceof Element && target.closest(":disabled")) this.#card.querySelector("button")?.focus({ preventScroll: true });
    });
  };

  readonly #reportChange = (event: Event): void => {
    const detail = (event as CustomEvent<FencelabChange>).detail;
    // The figure also speaks up when its handle was only touched.
    if (detail.text === this.text) return;
    this.#changedText = detail.text;
    this.dispatchEvent(new CustomEvent("change", { detail, bubbles: true }));
  };
}

// The nearest `lang`, also from inside another element's shadow root.
function languageOf(element: Element): string {
  const marked = element.closest("[lang]");
  if (marked) return marked.getAttribute("lang") ?? "";
  const root = element.getRootNode();
  return root instanceof ShadowRoot ? languageOf(root.host) : "";
}
