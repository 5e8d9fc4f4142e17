// The attribute `slide`: the figure fills its box, and tells its story one sentence at a time. The deck's own keys go
// through the steps, and reach the deck only after the last one.

import type { FencelabStep } from "fencelab/element";
import { direction, leaveKeysToSlides, type Stage, Stages, zoomToFit } from "../../loader/page/slide";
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
  // Known once the figure has reported its steps.
  #stages: Stages | undefined;

  constructor(host: HTMLElement, card: HTMLElement, figure: SlideFigure) {
    this.#host = host;
    this.#card = card;
    this.#figure = figure;

    const { signal } = this.#listening;
    addEventListener("keydown", this.#useKey, { capture: true, signal });
    addEventListener("beforeprint", this.#printOutcome, { signal });
    leaveKeysToSlides(card, { signal });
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
    const stages = new Stages(count, [], (stage) => this.#draw(stage));
    if (stages.hasSteps) stages.at = step ?? stages.outcomeAt;
    else stages.at = Math.min(this.#stages?.at ?? 0, stages.outcomeAt);
    this.#stages = stages;

    const [back = "", next = ""] = LABELS[isChinese ? "zh" : "en"];
    this.#back.setAttribute("aria-label", back);
    this.#next.setAttribute("aria-label", next);
    if (this.#arrows.parentNode !== this.#card) this.#card.append(this.#arrows);
    this.#mark();
  }

  #draw(stage: Stage): void {
    const step = stage.kind === "step" ? stage.place + 1 : 0;
    if (this.#stages?.hasSteps) this.#figure.showStep(stage.kind === "outcome" ? null : step);
    this.#mark();
  }

  #mark(): void {
    const kind = this.#stages?.kind ?? "question";
    this.#card.dataset["stage"] = kind;
    if (this.#stages) this.#figure.hideOutcome(!this.#stages.hasSteps && kind !== "outcome");
    this.#back.ariaDisabled = kind === "question" ? "true" : null;
    this.#next.ariaDisabled = kind === "outcome" ? "true" : null;
  }

  #arrow(name: string, by: number): HTMLElement {
    const button = make("button");
    button.setAttribute("type", "button");
    button.setAttribute("name", name);
    button.addEventListener("click", () => this.#stages?.move(by));
    return button;
  }

  readonly #useKey = (event: KeyboardEvent): void => {
    const by = direction(event);
    if (by === 0 || !this.#isShown() || !this.#stages?.move(by)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };

  readonly #printOutcome = (): void => {
    if (!this.#stages) return;
    const { at, outcomeAt } = this.#stages;
    this.#stages.show(outcomeAt);
    addEventListener("afterprint", () => this.#stages?.show(at), { once: true });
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
