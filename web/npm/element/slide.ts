// The attribute `slide`: the figure fills its box, and tells its story one sentence at a time. The deck's own keys go
// through the steps, and reach the deck only after the last one.

import type { FencelabStep } from "fencelab/element";
import { direction, OTHER_KEYS, PAGE_KEYS, TYPED, zoomToFit } from "../../loader/page/slide";
import { isElement } from "./content";
import { make } from "./dom";

// A figure needs this width, in CSS pixels.
const NARROWEST = 480;
const LEAST_ZOOM = 0.3;

// How decks mark the slides that aren't shown. The last two are reveal.js showing all slides, or none.
const AWAY = "[hidden], [aria-hidden=true], [inert], .reveal.overview, .reveal.paused";

const LABELS = { zh: ["上一步", "下一步"], en: ["Previous step", "Next step"] };

// What a slide asks of its element.
export interface SlideFigure {
  showStep(step: number | null): void;
  hideOutcome(isHidden: boolean): void;
}

export class Slide {
  readonly #host: HTMLElement;
  readonly #card: HTMLElement;
  readonly #figure: SlideFigure;
  readonly #back = this.#arrow("previous-step", -1);
  readonly #next = this.#arrow("next-step", 1);
  readonly #arrows = make("div", "fl-foot fl-slide-arrows", make("span", "fl-case-arrows", this.#back, this.#next));
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#fit()));
  readonly #listening = new AbortController();
  // The number of steps, once the figure has reported it.
  #count: number | undefined;
  // 0 is the question, then come the steps, and last the outcome.
  #stage = 0;

  constructor(host: HTMLElement, card: HTMLElement, figure: SlideFigure) {
    this.#host = host;
    this.#card = card;
    this.#figure = figure;

    const { signal } = this.#listening;
    addEventListener("keydown", this.#useKey, { capture: true, signal });
    addEventListener("beforeprint", () => this.#show((this.#count ?? 0) + 1), { signal });
    card.addEventListener("click", this.#leaveKeysToDeck, { signal });
    this.#sizes.observe(host);
    this.#sizes.observe(card);
    this.#mark();
  }

  end(): void {
    this.#listening.abort();
    this.#sizes.disconnect();
    this.#arrows.remove();
    this.#card.removeAttribute("data-stage");
    this.#figure.hideOutcome(false);
  }

  // A figure without captions has two stages: the story without its outcome, and with it.
  follow({ step, count }: FencelabStep, isChinese: boolean): void {
    this.#count = count;
    if (count > 0) this.#stage = step ?? count + 1;
    else this.#stage = Math.min(this.#stage, 1);

    const [back = "", next = ""] = LABELS[isChinese ? "zh" : "en"];
    this.#back.setAttribute("aria-label", back);
    this.#next.setAttribute("aria-label", next);
    if (this.#arrows.parentNode !== this.#card) this.#card.append(this.#arrows);
    this.#mark();
  }

  #has(stage: number): boolean {
    return this.#count !== undefined && stage >= 0 && stage <= this.#count + 1;
  }

  #show(stage: number): void {
    if (this.#count === undefined || !this.#has(stage)) return;
    this.#stage = stage;
    if (this.#count > 0) this.#figure.showStep(stage > this.#count ? null : stage);
    this.#mark();
  }

  #mark(): void {
    const isOver = this.#stage > (this.#count ?? 0);
    const beforeOutcome = this.#stage === 0 ? "question" : "step";
    this.#card.dataset["stage"] = isOver ? "outcome" : beforeOutcome;
    if (this.#count !== undefined) this.#figure.hideOutcome(this.#count === 0 && !isOver);
    this.#back.ariaDisabled = this.#stage === 0 ? "true" : null;
    this.#next.ariaDisabled = isOver ? "true" : null;
  }

  #arrow(name: string, by: number): HTMLElement {
    const button = make("button");
    button.setAttribute("type", "button");
    button.setAttribute("name", name);
    button.addEventListener("click", () => this.#show(this.#stage + by));
    return button;
  }

  readonly #useKey = (event: KeyboardEvent): void => {
    const controls = PAGE_KEYS.includes(event.key) ? TYPED : OTHER_KEYS[event.key];
    if (controls === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const [target = null] = event.composedPath();
    const isSliding = event.key.startsWith("Arrow") && isElement(target) && target.closest("[role=slider]");
    if (isSliding || (isElement(target) && target.closest(`${controls}, ${TYPED}`))) return;

    const stage = this.#stage + direction(event);
    if (!this.#has(stage) || !this.#isShown()) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    this.#show(stage);
  };

  // After a click on a rule or the slider, the arrows and the space bar still go on. A key's click has no `detail`.
  readonly #leaveKeysToDeck = ({ detail }: MouseEvent): void => {
    if (detail === 0) return;
    setTimeout(() => this.#card.querySelector<HTMLElement>(":focus:not(textarea)")?.blur());
  };

  #isShown(): boolean {
    const host = this.#host;
    const { left, top, width, height } = host.getBoundingClientRect();
    if (width === 0 || host.closest(AWAY) || getComputedStyle(host).visibility !== "visible") return false;

    const x = left + width / 2;
    const y = top + height / 2;
    const isInWindow = x > 0 && x < innerWidth && y > 0 && y < innerHeight;
    // A slide of reveal.js is still on its way into the window when a quick presenter presses the next key.
    return isInWindow || host.closest("section.present") !== null;
  }

  #fit(): void {
    const room = this.#host.getBoundingClientRect().height;
    if (room === 0) return;
    const fits = (): boolean => this.#card.getBoundingClientRect().height <= room + 1;
    zoomToFit(this.#card, this.#host.clientWidth / NARROWEST, LEAST_ZOOM, fits);
  }
}
