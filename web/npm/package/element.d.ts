// The types of `<fencelab-timeline>`. Importing this entry defines the element.
import type { Outcome } from "./index.js";

/** What the reader has made of a timeline. */
export interface FencelabChange {
  /** The whole timeline. */
  text: string;
  /** What comes of it, such as `"late-refused"`. */
  outcome: Outcome["kind"];
}

/** The step that a figure with captions shows. */
export interface FencelabStep {
  /** From 1. It's 0 for the empty picture, and `null` for the whole one, as after a drag. */
  step: number | null;
  /** How many steps the figure has. */
  count: number;
  /** What that step says. */
  caption: string | null;
}

/** Why an element doesn't work. */
export interface FencelabFailure {
  /** Only `<fencelab-figure>` reports `"not-found"`. */
  reason: "not-found" | "mistakes" | "cannot-load" | "stopped";
  /** What the reader is told, in the element's language. */
  message: string;
}

/** A figure of a timeline that can be dragged. */
export interface FencelabTimeline extends HTMLElement {
  /** The timeline, with the reader's changes. Setting it shows another one. */
  text: string;
  /**
   * The step that a figure with captions shows: 0 for the empty picture, and `null` for the whole one. Setting it shows
   * that step, or the last one if the number is too high.
   */
  step: number | null;
  addEventListener(
    type: "change",
    listener: (this: FencelabTimeline, event: CustomEvent<FencelabChange>) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (this: FencelabTimeline, event: HTMLElementEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener(
    type: "change",
    listener: (this: FencelabTimeline, event: CustomEvent<FencelabChange>) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener<Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (this: FencelabTimeline, event: HTMLElementEventMap[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions,
  ): void;
}

/** The element's attributes. What is left out is found from the timeline and the page. */
export interface FencelabAttributes {
  /** The timeline, in place of the element's content. */
  text?: string | undefined;
  /** A language tag. Chinese ones show Chinese, and all others English. */
  lang?: string | undefined;
  theme?: "light" | "dark" | undefined;
  /** The question above the figure. */
  ask?: string | undefined;
  /** What to do, in front of the question. */
  say?: string | undefined;
  /** How the line begins whose number is dragged: `"A pause"`. `""` is no slider. */
  handle?: string | undefined;
  /** A button for each rule: `"any, token > seen"`. `""` is none. */
  accepts?: string | undefined;
  /** The store with those buttons. */
  store?: string | undefined;
  /** Other names: `"S=the database, A=worker A"`. */
  names?: string | undefined;
  /** A second timeline, in which the problem is solved. */
  fixed?: string | undefined;
  /** The label of the button that shows it. */
  fix?: string | undefined;
  /** Adds "Edit", which opens the text. */
  editable?: boolean | "" | undefined;
  /** Shows the three machines, with buttons for each worker. The text's `expect` lines are the reader's tasks. */
  machines?: boolean | "" | undefined;
  /** Fills its box on a slide, and shows one caption at a time. The deck's keys go through the steps. */
  slide?: boolean | "" | undefined;
  /** Hides the outcome, the store's answers, the slider's colours and the captions. */
  verdict?: "hidden" | undefined;
  /** `"eager"` starts a figure at once, however far it is from the reader. */
  loading?: "eager" | "lazy" | undefined;
}

declare global {
  interface GlobalEventHandlersEventMap {
    /** A click or a drag works now. The element's `data-fencelab-status` is `"ready"`. */
    "fencelab-ready": CustomEvent<null>;
    /** The element shows what went wrong. Its `data-fencelab-status` is `"failed"`. */
    "fencelab-failed": CustomEvent<FencelabFailure>;
    /** A figure with captions shows another step. */
    "fencelab-step": CustomEvent<FencelabStep>;
  }

  interface HTMLElementTagNameMap {
    "fencelab-timeline": FencelabTimeline;
  }
}

// TypeScript skips this in a project without React.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "fencelab-timeline": FencelabAttributes & {
        /** React 19 passes this to `addEventListener`, but not when it hydrates a page. A `ref` always works. */
        onchange?: ((event: CustomEvent<FencelabChange>) => void) | undefined;
        [other: string]: unknown;
      };
    }
  }
}
