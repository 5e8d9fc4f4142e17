// The attempt in a frame or a package, with the questions that it's scored by.

import type { FencelabScore } from "fencelab/quiz";
import { type Attempt, type Credits, creditOf, merged, scoreOf, withTry } from "../attempt/attempt";

// The islands whose answers count.
export const SCORED = "fencelab-quiz, fencelab-level";

// The ids of a lesson's questions and levels.
export interface Questions {
  // Those that the page shows to a new attempt.
  current: string[];
  // Those that it can show as well.
  spare: string[];
  // Those of which only the first answer counts.
  once: string[];
}

export class FrameAttempt {
  // A try's `given` is its `responseCode` (interactions.ts).
  #tries: Attempt = [];
  #newTries: Attempt = [];
  #began: string[];
  #isWithHost = false;
  // Whether the browser's storage has all of its tries.
  isStored = false;

  constructor(
    readonly lesson: string,
    readonly questions: Questions,
  ) {
    this.#began = questions.current;
  }

  get tries(): Attempt {
    return this.#tries;
  }

  // Those that were made since the page was opened.
  get newTries(): Attempt {
    return this.#newTries;
  }

  // The questions that the attempt began with. It keeps them, however the lesson changes.
  get began(): string[] {
    return this.#began;
  }

  // Whether an LMS or a SPLICE host keeps the attempt, in place of the browser.
  get isWithHost(): boolean {
    return this.#isWithHost;
  }

  // The questions that the page has to show.
  get asked(): string[] {
    return this.#began.filter((id) => this.#canShow(id));
  }

  get credits(): Credits {
    return this.creditsOf(this.#tries);
  }

  // A question that the author has deleted can't be put right, so it counts only if its credit is final.
  creditsOf(tries: Attempt): Credits {
    const all = this.#began.map((id) => [id, creditOf(tries, id, this.isOnce(id))] as const);
    return Object.fromEntries(all.filter(([id, credit]) => this.#canShow(id) || ["earned", "lost"].includes(credit)));
  }

  get score(): FencelabScore {
    const isForgetful = this.questions.once.length > 0 && !this.isStored && !this.#isWithHost;
    return { ...scoreOf(this.credits), ...(isForgetful && { trusted: false }) };
  }

  isOnce(question: string): boolean {
    const { once } = this.questions;
    return once.includes(question) || (once.length > 0 && !this.#canShow(question));
  }

  #canShow(question: string): boolean {
    return this.questions.current.includes(question) || this.questions.spare.includes(question);
  }

  record(question: string, isRight: boolean, code: string): void {
    this.#tries = withTry(this.#tries, question, isRight, code);
    this.#newTries = [...this.#newTries, ...this.#tries.slice(-1)];
  }

  merge(tries: Attempt): void {
    this.#tries = merged(this.#tries, tries);
  }

  // If none of these questions is left, the lesson is a new one.
  beginWith(questions: string[]): void {
    if (questions.some((id) => this.#canShow(id))) this.#began = questions;
  }

  // A host knows its student, and what the browser has kept may be somebody else's.
  handToHost(): void {
    this.#isWithHost = true;
    this.#tries = this.#newTries;
    if (this.#newTries.length === 0) this.#began = this.questions.current;
  }
}
