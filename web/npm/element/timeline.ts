// The element. It only reads its own content, and draws in a shadow root, so that frameworks can own the rest.

import type { FencelabChange, FencelabFailure, FencelabStep, FencelabTimeline } from "fencelab/element";
import type { ElementFigure } from "fencelab-element/element.js";
import css from "fencelab-element/style.txt";
import { warnOfAttribute } from "../../loader/frame/options";
import { isEager, setStatus } from "../../loader/frame/status";
import { themeOf } from "../../loader/frame/theme";
import { make } from "./dom";
import { isChineseTag, OPTIONS } from "./attributes";
import { hasParagraphs, hasPoster, isElement, textOf, unindented } from "./content";
import { fitLabels } from "./font";
import { failedToLoad, type Mistake, mistakeNote, stopped, swallowedText } from "./mistakes";
import { loadModule, type Module } from "./module";
import { whenNear } from "./near";
import { PastedBlock } from "./pasted";
import { adoptProperty, Base, CAN_DRAW, fillRoot, languageOf } from "./shadow";
import { Slide } from "./slide";
import { STILL_WIDTH, stillFigure } from "./still";
import { ShadowStyle } from "./style";
import { inTurn } from "./turns";

const STYLE = new ShadowStyle(css, "fl-card");

// In pixels. The figure measures its place right after it has been drawn.
const FIRST_WIDTH = 720;

export class Timeline extends Base implements Pick<FencelabTimeline, "text" | "step"> {
  static observedAttributes = ["text", "lang", "theme", "loading", "verdict", "slide", ...OPTIONS];

  readonly #root = this.attachShadow({ mode: "open" });
  readonly #card = make("div", "fl-card");
  readonly #content = make("slot");
  readonly #pasted = new PastedBlock(this);
  #figure: ElementFigure | undefined;
  // What a script has set, if anything.
  #assignedText: string | undefined;
  // What the reader has made of it.
  #changedText: string | undefined;
  // Whether the reader has made that by typing.
  #isRetold = false;
  // The step that a script has asked for, until a figure shows it.
  #requestedStep: number | null | undefined;
  // What the figure has last reported.
  #shownStep: FencelabStep | undefined;
  // All that the figure was drawn from. If this stays the same, so does the figure, with its focus.
  #drawnFrom: string | undefined;
  // Why the card shows a message instead.
  #failure: FencelabFailure | undefined;
  #statusTimer: ReturnType<typeof setTimeout> | undefined;
  #mayStart = false;
  // Set once the element waits for its turn.
  #module: Module | undefined;
  #stopWaiting: (() => void) | undefined;
  #slide: Slide | undefined;
  // Whether a slide keeps the outcome for a later stage.
  #isOutcomeAhead = false;

  constructor() {
    super();
    if (!CAN_DRAW) return;
    fillRoot(this.#root, this.#card, this.#applyTheme);
    this.#card.addEventListener("fencelab-change", this.#reportChange);
    this.#card.addEventListener("fencelab-step", this.#reportStep);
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

  get step(): number | null {
    if (this.#requestedStep !== undefined) return this.#requestedStep;
    return this.#shownStep?.step ?? null;
  }

  set step(step: number | null | undefined) {
    this.#requestedStep = stepNumber(step);
    if (this.#isCurrent) this.#showRequestedStep();
  }

  connectedCallback(): void {
    adoptProperty(this, "text");
    adoptProperty(this, "step");
    addEventListener("fencelab-panic", this.#showPanic);
    addEventListener("beforeprint", this.#showStill);
    this.#applyTheme();
    this.#applySlide();
    void this.#update();
  }

  disconnectedCallback(): void {
    removeEventListener("fencelab-panic", this.#showPanic);
    removeEventListener("beforeprint", this.#showStill);
    this.#stopWaiting?.();
    this.#stopWaiting = undefined;
    this.#applySlide();
    void this.#update();
  }

  attributeChangedCallback(name: string, _old: string | null, value: string | null): void {
    if (name === "theme" || name === "loading" || name === "verdict") warnOfAttribute(this, name, this.#isChinese);

    if (name === "theme") this.#applyTheme();
    else if (name === "text") this.text = value;
    else if (name === "verdict") this.#applyVerdict();
    else if (name === "slide") this.#applySlide();
    else void this.#update();
  }

  #applyVerdict(): void {
    const isHidden = this.#isOutcomeAhead || this.getAttribute("verdict")?.toLowerCase() === "hidden";
    this.#card.classList.toggle("fl-untold", isHidden);
    this.#figure?.hide_outcome(isHidden);
  }

  #applySlide(): void {
    // React and Vue may write `slide={false}` as a text.
    const isOnSlide = CAN_DRAW && this.isConnected && ![null, "false"].includes(this.getAttribute("slide"));
    if (!isOnSlide) {
      this.#slide?.end();
      this.#slide = undefined;
      return;
    }

    this.#slide ??= new Slide(this, this.#card, {
      showStep: (step) => {
        this.step = step;
      },
      hideOutcome: (isHidden) => {
        this.#isOutcomeAhead = isHidden;
        this.#applyVerdict();
      },
    });
    if (this.#shownStep) this.#slide.follow(this.#shownStep, this.#isChinese);
  }

  // A figure reports once it has started, and only then is the number of its steps known.
  #showRequestedStep(): void {
    if (this.#requestedStep === undefined || !this.#figure || !this.#shownStep) return;
    const { count } = this.#shownStep;
    const step = this.#requestedStep === null || count === 0 ? null : Math.min(this.#requestedStep, count);
    this.#figure.show_step(step);
    // Until Yew has drawn it, `step` already has the new number.
    this.#requestedStep = step;
    setTimeout(() => {
      if (this.#requestedStep === step && this.#shownStep) this.#requestedStep = undefined;
    });
  }

  get #authorText(): string {
    return unindented(this.#assignedText ?? textOf(this));
  }

  get #isChinese(): boolean {
    return isChineseTag(languageOf(this));
  }

  get #inputs(): string {
    return JSON.stringify([this.#authorText, this.#isChinese, OPTIONS.map((name) => this.getAttribute(name))]);
  }

  get #isCurrent(): boolean {
    return this.#inputs === this.#drawnFrom && Boolean(this.#figure ?? this.#failure);
  }

  #redraw(): void {
    if (this.#changedText !== undefined) this.#drawnFrom = undefined;
    this.#changedText = undefined;
    void this.#update();
  }

  // It waits first, so several changes in a row are drawn once. A removed element frees its figure, but keeps the reader's text.
  async #update(): Promise<void> {
    if (!CAN_DRAW) return;
    if (this.isConnected && !this.#isCurrent) setStatus(this, "loading");
    if (this.#keepsPoster()) return;
    let module: Module;
    try {
      module = await loadModule();
    } catch (error) {
      console.error(error);
      // A picture tells the reader more than the timeline's text does.
      if (hasPoster(this)) this.#root.append(this.#content);
      this.#fail("cannot-load", [failedToLoad(hasPoster(this) ? "" : this.text, this.#isChinese)]);
      return;
    }
    // The parser may have added the poster meanwhile.
    if (this.#keepsPoster()) return;
    this.#reportSoon();
    if (this.isConnected) this.#pasted.read(module, this.#authorText);
    if (this.isConnected && (this.#isCurrent || this.#waitsForTurn(module))) return;
    if (this.#inputs !== this.#drawnFrom) this.#changedText = undefined;
    // An element that's put back stays at its step.
    else if (this.#requestedStep === undefined) this.#requestedStep = this.#shownStep?.step;
    this.#shownStep = undefined;
    this.#failure = undefined;
    this.#drawnFrom = this.#inputs;
    this.#figure?.destroy();
    this.#figure = undefined;
    this.#card.replaceChildren();
    this.#content.remove();
    if (this.isConnected && this.#authorText !== "") this.#draw(module);
  }

  // In a later task, so that the script that has made the element can still add its listeners.
  readonly #reportSoon = (): void => {
    clearTimeout(this.#statusTimer);
    this.#statusTimer = setTimeout(() => this.#reportStatus());
  };

  #reportStatus(): void {
    const page = this.ownerDocument;
    // Until the page is parsed, the element may have only half of its text.
    if (page.readyState === "loading") page.addEventListener("DOMContentLoaded", this.#reportSoon, { once: true });
    else if (this.#failure) setStatus(this, this.#failure);
    else if (!this.#figure) setStatus(this, "loading");
    else if (this.#card.querySelector(".fl-fig")) setStatus(this, "ready");
    // Yew is still busy with other figures.
    else this.#reportSoon();
  }

  // An element with a poster shows that until the reader comes near.
  #keepsPoster(): boolean {
    if (this.#mayStart || isEager(this) || this.#drawnFrom !== undefined || !hasPoster(this)) return false;
    if (!this.#content.parentNode) this.#root.append(this.#content);
    if (this.isConnected) this.#stopWaiting ??= whenNear(this, this.#start);
    return true;
  }

  // An element without a poster keeps about a figure's height free until its turn.
  #waitsForTurn(module: Module): boolean {
    if (this.#mayStart || isEager(this) || this.#authorText === "") return false;
    if (!this.#card.hasChildNodes()) this.#card.append(make("div"));
    this.#stopWaiting ??= inTurn(this, this.#start);
    this.#module = module;
    return true;
  }

  readonly #showStill = (): void => {
    if (this.#failure || this.#card.querySelector(".fl-fig")) return;
    const parts = this.#module?.still_figure(this, this.#pasted.inside(this.#authorText), this.#isChinese, STILL_WIDTH);
    if (!parts) return;

    const still = stillFigure(parts);
    if (!this.#mayStart) {
      this.#card.replaceChildren(still);
      return;
    }
    // The figure has started, and Yew will draw it in a later task.
    this.#card.append(still);
    addEventListener("afterprint", () => still.remove(), { once: true });
  };

  readonly #start = (): void => {
    this.#mayStart = true;
    void this.#update();
  };

  #draw(module: Module): void {
    this.#mayStart = true;
    const mistakes = this.#pasted.mistakes(this.#isChinese);
    if (mistakes.length > 0) {
      this.#fail("mistakes", mistakes);
      return;
    }

    const place = this.#card.appendChild(make("div"));
    fitLabels(this.#card);
    // The page's font may still be on its way.
    void this.ownerDocument.fonts.ready.then(() => fitLabels(this.#card));
    try {
      const width = place.clientWidth || FIRST_WIDTH;
      const text = this.#pasted.inside(this.#authorText);
      this.#figure = module.mount_element(place, this, text, this.#changedText, this.#isRetold, this.#isChinese, width);
    } catch (error) {
      if (!Array.isArray(error)) throw error;
      if (this.#assignedText === undefined && hasParagraphs(this)) this.#showSwallowed(error);
      else this.#fail("mistakes", error);
    }
  }

  // Its content may be the rest of a post, so that stays readable. Only the first mistake can be a real one.
  #showSwallowed(mistakes: Mistake[]): void {
    this.#fail("mistakes", [swallowedText(this.#isChinese), ...mistakes.slice(0, 1)]);
    this.#root.append(this.#content);
  }

  #fail(reason: FencelabFailure["reason"], mistakes: Mistake[]): void {
    this.#card.lang = this.#isChinese ? "zh" : "en";
    this.#card.replaceChildren(...mistakes.map(mistakeNote));
    this.#failure = { reason, message: mistakes.map(([message]) => message).join("\n") };
    this.#reportSoon();
  }

  readonly #showPanic = (): void => {
    // A figure that hasn't started keeps its poster.
    if (this.#drawnFrom === undefined) return;
    this.#figure = undefined;
    this.#fail("stopped", [stopped(this.text, this.#isChinese)]);
  };

  readonly #applyTheme = (): void => {
    if (CAN_DRAW) STYLE.apply(this.#root, themeOf(this));
  };

  // "Reset" disables itself, and the keyboard would be back at the top of the page.
  readonly #keepFocus = ({ target }: Event): void => {
    setTimeout(() => {
      if (isElement(target) && target.closest(":disabled"))
        this.#card.querySelector("button")?.focus({ preventScroll: true });
    });
  };

  readonly #reportChange = (event: Event): void => {
    const detail = (event as CustomEvent<FencelabChange>).detail;
    // The figure also speaks up when its handle was only touched.
    if (detail.text === this.#pasted.inside(this.text)) return;
    this.#changedText = detail.text;
    this.#isRetold = this.#card.querySelector(".fl-retold") !== null;
    this.dispatchEvent(new CustomEvent("change", { detail, bubbles: true }));
  };

  readonly #reportStep = (event: Event): void => {
    const { step, count, caption } = (event as CustomEvent<FencelabStep>).detail;
    const before = this.#shownStep;
    const detail = { step: step ?? null, count, caption: caption ?? null };
    this.#shownStep = detail;
    // Yew is still drawing, and a slide may change the figure.
    queueMicrotask(() => this.#applySlide());
    if (!before) {
      this.#showRequestedStep();
      return;
    }
    if (detail.step === this.#requestedStep) this.#requestedStep = undefined;
    if (detail.step !== before.step) this.dispatchEvent(new CustomEvent("fencelab-step", { detail, bubbles: true }));
  };
}

// A slide's number may come from an attribute or an address, as a text.
function stepNumber(step: number | null | undefined): number | null {
  if (step === null || step === undefined) return null;
  const number = Math.trunc(Number(step));
  if (Number.isNaN(number)) throw new TypeError(`step must be a number or null, not ${JSON.stringify(step)}`);
  return Math.max(0, number);
}
