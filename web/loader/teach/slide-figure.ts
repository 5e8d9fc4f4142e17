// Reveals a slide's figure bit by bit: the question, each step, the outcome, and then the quotes below it.
// This presses the figure's own buttons, and web/styles/slide-figure.css shows the one sentence that belongs to a stage.

import type { Island } from "../islands/island";
import type { Lang, Tools } from "../page/notes";
import { type Stage, Stages } from "../page/slide";

const WORDS: Record<Lang, { show: string; controls: string }> = {
  zh: { show: "揭晓结果 →", controls: "更多操作" },
  en: { show: "Show what happens →", controls: "Controls" },
};

// Keys that use a figure's slider. The others move the focus or turn the page, and give nothing away.
const SLIDER_KEYS = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End"];

// The quotes below the figure.
const LATER_QUOTES = ".printed ~ .quote";

export class SlideFigure {
  readonly stages: Stages;
  readonly #slide: HTMLElement;
  // A guess, a timeline or a figure of connections.
  readonly #figure: HTMLElement;
  readonly #controls: HTMLElement;
  readonly #nextLabels: { question: string; later: string };
  // Islands take a moment to start, and a key that's pressed meanwhile mustn't overtake the one before.
  #drawn = Promise.resolve();

  constructor(slide: HTMLElement, figure: HTMLElement, tools: Tools) {
    const words = WORDS[tools.langOf(slide)];
    this.#slide = slide;
    this.#figure = figure;
    const stepCount = slide.querySelectorAll(".printed .fl-case-text").length;
    this.stages = new Stages(stepCount, laterStages(slide, figure), (stage) => this.#show(stage));
    this.#nextLabels = { question: words.show, later: slide.querySelector(".next")?.textContent ?? "" };
    this.#controls = tools.button(words.controls, () => this.#showControls(!("controls" in slide.dataset)));
    slide.querySelector(".slide-buttons")?.prepend(this.#controls);

    this.#followTeacher();
    this.stages.show(0);
  }

  #show(stage: Stage): void {
    this.#showControls(false);
    if (stage.kind === "question") this.#mark(stage);
    this.#drawn = this.#drawn.then(async () => {
      await this.#draw(stage);
      this.#mark(stage);
    });
  }

  async #draw(stage: Stage): Promise<void> {
    const guess = this.#figure.querySelector<Island>("fencelab-quiz");
    if (guess) {
      await guess.wake();
      // That also clears the guess of an earlier class.
      if (stage.kind === "question") return this.#press("[name=again]");
      await this.#press("[type=submit]:enabled, .fl-skip");
    }
    const island = guess ? guess.querySelector<Island>("fencelab-timeline") : (this.#figure as Island);
    await island?.wake();

    if (stage.kind === "step") return this.#pressStep(stage.place);
    if (this.#figure.localName === "fencelab-connections") {
      if (stage.kind === "question") await this.#press(".fl-restart");
      return;
    }
    // This button stops playing or, after a change, restores the story that the other sentences are about.
    await this.#press(".fl-back");
    // A restored figure with captions is empty.
    await this.#press(".fl-show-all");
    if (stage.kind === "question") await this.#pressStep(0);
  }

  #pressStep(place: number): Promise<void> {
    return this.#press(`.fl-case-steps li:nth-child(${place + 1}) > button`);
  }

  // Presses a button if the figure has it, and lets the figure draw the result.
  async #press(selector: string): Promise<void> {
    this.#figure.querySelector<HTMLElement>(selector)?.click();
    await new Promise((resolve) => setTimeout(resolve));
  }

  #mark(stage: Stage): void {
    const isQuestion = stage.kind === "question";
    this.#slide.dataset["stage"] = stage.kind;
    this.#figure.classList.toggle("fl-untold", isQuestion && this.#figure.localName === "fencelab-timeline");
    this.#slide
      .querySelector(".next")
      ?.replaceChildren(isQuestion ? this.#nextLabels.question : this.#nextLabels.later);
    const shown = stage.kind === "quote" ? this.#slide.querySelectorAll(LATER_QUOTES)[stage.place] : undefined;
    for (const quote of this.#slide.querySelectorAll(":scope > .quote")) {
      quote.classList.toggle("shown", quote === shown || (isQuestion && !quote.matches(LATER_QUOTES)));
    }
  }

  #showControls(isOpen: boolean): void {
    this.#slide.toggleAttribute("data-controls", isOpen);
    this.#controls.setAttribute("aria-expanded", String(isOpen));
    if (isOpen) this.#skipToOutcome();
  }

  // Once the teacher drags the picture or runs a statement, only the figure's own sentence is sure to be true.
  #followTeacher(): void {
    const isOn = ({ target, isTrusted }: Event, selector: string): boolean =>
      isTrusted && target instanceof Element && target.closest(selector) !== null;
    this.#figure.addEventListener("pointerdown", (event) => {
      if (isOn(event, ".fl-handle, .fl-knob, .fl-track-part")) this.#skipToOutcome();
    });
    this.#figure.addEventListener("keydown", (event) => {
      if (isOn(event, "[role=slider]") && SLIDER_KEYS.includes(event.key)) this.#skipToOutcome();
    });
    this.#figure.addEventListener(
      "click",
      (event) => {
        if (isOn(event, "[name=again]")) this.stages.show(0);
        else if (isOn(event, "[type=submit]")) this.stages.show(1);
        else if (isOn(event, "fencelab-connections :is(button, input)")) setTimeout(() => this.#followSchedule());
        else if (isOn(event, "button")) this.#skipToOutcome();
      },
      { capture: true },
    );
  }

  // The question stays until the room's order has ended. Unless that order went wrong, the keys then play the steps.
  #followSchedule(): void {
    const result = this.#figure.querySelector<HTMLElement>(".fl-result > p");
    if (result?.dataset["impact"] === "harm") {
      this.#skipToOutcome();
      return;
    }
    this.stages.at = 0;
    this.#mark({ kind: result?.textContent ? "outcome" : "question" });
  }

  // After a drag at a later stage, the keys go on from there.
  #skipToOutcome(): void {
    this.stages.at = Math.max(this.stages.at, this.stages.outcomeAt);
    this.#mark({ kind: "outcome" });
  }
}

function laterStages(slide: HTMLElement, figure: HTMLElement): Stage[] {
  const stages: Stage[] = figure.matches(".predict") ? [{ kind: "answer" }] : [];
  for (const place of slide.querySelectorAll(LATER_QUOTES).keys()) stages.push({ kind: "quote", place });
  return stages;
}
