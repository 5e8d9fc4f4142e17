// A figure on a slide, in our class or in somebody else's deck: its stages, its keys and its size.

// A presenter's remote control sends these, wherever the focus is. The arrows up and down scroll, as everywhere.
export const PAGE_KEYS = ["PageDown", "PageUp"];

// Where all keys are for typing.
const TYPED = "textarea, select, [contenteditable], input:not([type='radio'], [type='checkbox'])";
const LAB = "fencelab-timeline[data-part=lab]";

// The other keys that go on or back, each with the controls in which it does something of its own.
const OTHER_KEYS: Record<string, string> = {
  ArrowRight: `${TYPED}, ${LAB}, input, [role=slider]`,
  ArrowLeft: `${TYPED}, ${LAB}, input, [role=slider]`,
  " ": `${TYPED}, ${LAB}, input, button, summary`,
};

// True from a click until the next Tab. Meanwhile, the slides get the keys, even if a control has the focus.
let hasClicked = false;

// `place` counts the steps or the quotes from 0.
export type Stage = { kind: "question" | "outcome" | "answer" } | { kind: "step" | "quote"; place: number };

// The question, each step, the outcome, and whatever a slide has after that.
export class Stages {
  readonly #all: Stage[];
  readonly #draw: (stage: Stage) => void;
  readonly hasSteps: boolean;
  readonly outcomeAt: number;
  // Setting this draws nothing. It's for a figure that has gone to a stage by itself.
  at = 0;

  constructor(stepCount: number, later: Stage[], draw: (stage: Stage) => void) {
    const steps = Array.from({ length: stepCount }, (_, place): Stage => ({ kind: "step", place }));
    this.#all = [{ kind: "question" }, ...steps, { kind: "outcome" }, ...later];
    this.#draw = draw;
    this.hasSteps = stepCount > 0;
    this.outcomeAt = stepCount + 1;
  }

  get kind(): Stage["kind"] {
    return this.#all[this.at]?.kind ?? "outcome";
  }

  // Returns whether there is such a stage.
  show(at: number): boolean {
    const stage = this.#all[at];
    if (!stage) return false;
    this.at = at;
    this.#draw(stage);
    return true;
  }

  // Goes one stage on, or back. Returns whether there was one.
  move(by: number): boolean {
    return this.show(this.at + by);
  }
}

// 1 for a key that goes on, -1 for one that goes back, and 0 for a key that the slides leave alone.
export function direction(event: KeyboardEvent): number {
  const controls = PAGE_KEYS.includes(event.key) ? TYPED : OTHER_KEYS[event.key];
  if (controls === undefined || event.ctrlKey || event.metaKey || event.altKey) return 0;
  const [target] = event.composedPath() as Partial<Element>[];
  if (target?.closest?.(hasClicked ? `${TYPED}, ${LAB}` : controls)) return 0;
  return ["PageUp", "ArrowLeft"].includes(event.key) === event.shiftKey ? 1 : -1;
}

// After a click on a choice, a button or a slider, the arrows and the space bar still go on.
export function leaveKeysToSlides(area: HTMLElement, options: AddEventListenerOptions = {}): void {
  const followClick = ({ detail }: MouseEvent): void => {
    // A key's click has no `detail`.
    if (detail === 0) return;
    hasClicked = true;
    // A slider would use an arrow key before somebody else's deck sees it.
    setTimeout(() => area.querySelector<HTMLElement>(`:focus:not(${TYPED}, ${LAB} *)`)?.blur());
  };
  const followTab = ({ key }: KeyboardEvent): void => {
    if (key === "Tab") hasClicked = false;
  };
  area.addEventListener("click", followClick, options);
  addEventListener("keydown", followTab, { ...options, capture: true });
}

// Gives an element the largest `--zoom` at which it fits. Returns whether any does.
export function zoomToFit(element: HTMLElement, most: number, least: number, fits: () => boolean): boolean {
  for (let zoom = most; zoom >= least; zoom -= 0.05) {
    element.style.setProperty("--zoom", zoom.toFixed(2));
    if (fits()) return true;
  }
  return false;
}
