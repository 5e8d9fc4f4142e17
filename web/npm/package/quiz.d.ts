// The types of `<fencelab-quiz>`. Importing this entry defines that element, and `<fencelab-timeline>`.
import "./element.js";

/** A checked answer. */
export interface FencelabAnswer {
  /** Empty, unless the event is from a `<fencelab-figure>`. */
  lesson: string;
  /** The question's id: `q1`, `q2` and so on, unless its heading has one. */
  question: string;
  /** `"predict"` for a prediction, `"break"`, `"fix"` or `"place"` for an exercise, and otherwise `"choice"`. */
  kind: string;
  correct: boolean;
  /** `"guess"` after "I'm guessing". */
  confidence: "guess" | "";
  /** The chosen option's id: `a`, `b` and so on as written, unless it has one. Absent for "I don't know". */
  option?: string;
  /** In place of `option`, where several answers are right: the ids of all that were ticked. */
  options?: string[];
  /** The belief that a chosen option states. */
  belief?: string;
  /** In an exercise, the timeline that the reader has made. A reader who asks for the solution hands in the start. */
  text?: string;
}

/** How far a reader has come. */
export interface FencelabScore {
  /** The share of all questions that count as right, from 0 to 1. */
  score: number;
  /** How many questions there are. */
  questions: number;
  /** How many of them have an answer, right or wrong. */
  answered: number;
  /** Whether that's all of them. */
  complete: boolean;
  /** Only from a `<fencelab-figure>` that counts first answers and can't keep them: a reload lets its reader answer again. */
  trusted?: false;
}

/** The element's events. Its own ones bubble. */
export interface FencelabQuizEventMap extends HTMLElementEventMap {
  answer: CustomEvent<FencelabAnswer>;
  score: CustomEvent<FencelabScore>;
}

/** A quiz that checks its own keys. */
export interface FencelabQuiz extends HTMLElement {
  /** The quiz's Markdown. Another text starts a new attempt. */
  text: string;
  /**
   * The attempt, as a text to save. Set it to restore that attempt, or to `null` to start again. An older text of the
   * same attempt takes no answer back. Restored answers are scored by today's keys, and those to other questions don't count.
   */
  get state(): string;
  set state(state: string | null | undefined);
  /** What the last `score` event said, or would say. `undefined` until the quiz is ready. */
  readonly score: FencelabScore | undefined;
  addEventListener<Type extends keyof FencelabQuizEventMap>(
    type: Type,
    listener: (this: FencelabQuiz, event: FencelabQuizEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener<Type extends keyof FencelabQuizEventMap>(
    type: Type,
    listener: (this: FencelabQuiz, event: FencelabQuizEventMap[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions,
  ): void;
}

/** The element's attributes. */
export interface FencelabQuizAttributes {
  /** The quiz's Markdown, in place of the element's content. */
  text?: string | undefined;
  /** A language tag. Chinese ones show Chinese, and all others English. By default, it's the page's. */
  lang?: string | undefined;
  theme?: "light" | "dark" | undefined;
  /** Gives everybody the same order of options. */
  seed?: string | undefined;
  /** Keeps the options as they're written. */
  order?: "written" | undefined;
  /** Which answer to a question counts: `"best"` unless given. */
  attempts?: "first" | "best" | undefined;
}

/** Replaces each `fencelab-quiz` and `timeline` code block in `root`, or in the page, by its element, unless it's another tool's. Gives those elements. */
export function startCodeBlocks(root?: ParentNode): Promise<HTMLElement[]>;

/** A plugin for reveal.js, which starts the blocks of its Markdown. List it before `RevealMarkdown`. */
export const reveal: { id: string; init(deck: unknown): void };

declare global {
  interface HTMLElementTagNameMap {
    "fencelab-quiz": FencelabQuiz;
  }
}

// TypeScript skips this in a project without React.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "fencelab-quiz": FencelabQuizAttributes & { [other: string]: unknown };
    }
  }
}
