// A student's work on the questions of a page: its score, and the state that an LMS or a SPLICE host keeps of it.

import type { FencelabScore } from "fencelab/quiz";
import type { Fingerprint } from "../page/fingerprints";
import { all, GONE, keepAll, PREFIX, saysSolved } from "../page/kept";
import { Renaming, type StoredEntry } from "../page/renaming";
import {
  type FirstAnswer,
  fitted,
  fromChecksums,
  isOfLevel,
  packed,
  renamed,
  STATE_MAX,
  type State,
  unpacked,
} from "./attempt-state";
import { unlistedQuestions } from "./attempt-v1";
import type { EmbedAnswers } from "./embed-answers";
import { keysOf, replaceStorage } from "./page-storage";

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

// What a lesson with quiz blocks knows its questions by.
export interface Versions {
  current: Fingerprint[];
  // The version that a state without fingerprints is taken to be for.
  firstSeen: Fingerprint[];
}

export class Attempt {
  // By question. Earlier releases didn't keep them, so a question that was answered there never gets one.
  readonly firstAnswers = new Map<string, FirstAnswer>();
  readonly #answered = new Set<string>();
  // A question that was answered correctly once counts, whatever comes after.
  readonly #right = new Set<string>();
  // The storage keys of what was answered since the page was opened.
  readonly #newKeys = new Set<string>();
  readonly #prefix: string;
  #isApart = false;
  // What was answered in this embed on earlier visits. That counts until a system gives its state, since it may be
  // another student's.
  #inBrowser: EmbedAnswers | undefined;
  // The questions that the attempt began with. It keeps them, however the lesson changes.
  #began: string[];
  // Today's questions, and those of a restored state that the lesson no longer has.
  #fingerprints: Fingerprint[];

  constructor(
    readonly lesson: string,
    readonly questions: Questions,
    inBrowser?: EmbedAnswers,
    private readonly versions: Versions = { current: [], firstSeen: [] },
  ) {
    this.#fingerprints = new Renaming(lesson, [], versions.current).fingerprints([]);
    this.#inBrowser = inBrowser;
    this.#prefix = `${PREFIX}${lesson}:`;
    this.#began = inBrowser?.began ?? questions.current;
  }

  get began(): readonly string[] {
    return this.#began;
  }

  // The questions that the page has to show.
  get asked(): string[] {
    return this.#began.filter((id) => this.#canShow(id));
  }

  // A question that the author has deleted can't be put right, so it counts only if its answer is final.
  get #counted(): string[] {
    const final = this.questions.once.length > 0 ? this.#answered : this.#right;
    return this.#began.filter((id) => this.#canShow(id) || final.has(id));
  }

  #canShow(id: string): boolean {
    return this.questions.current.includes(id) || this.questions.spare.includes(id);
  }

  // Grows when a state brings answers that the attempt didn't have.
  get progress(): number {
    return this.#answered.size + this.#right.size;
  }

  record(question: string, isRight: boolean, code: string): void {
    const isFirst = this.#began.includes(question) && !this.#answered.has(question);
    if (isFirst) this.firstAnswers.set(question, { isRight, code });

    const isOnce = this.questions.once.includes(question);
    if (isOnce) this.#inBrowser?.keepFirstAnswer(question, isRight);
    if (isRight && !(isOnce && this.#answered.has(question))) this.#right.add(question);
    this.#answered.add(question);
    if (this.#right.has(question)) this.#inBrowser?.keepRight(question);
    else this.#inBrowser?.keepWrong(question);

    const { answer, beside } = keysOf(this.lesson, question);
    this.#newKeys.add(answer).add(beside);
  }

  // From 0 to 1. There's none before the first answer that counts.
  get score(): number | undefined {
    if (!this.#counted.some((id) => this.#answered.has(id))) return undefined;
    return this.summary.score;
  }

  // Unlike `score`, this is there before the first answer, and knows the answers of earlier visits.
  get summary(): FencelabScore {
    const questions = this.#counted.length;
    const right = this.#counted.filter((id) => this.#isRight(id)).length;
    const answered = this.#counted.filter((id) => this.#wasAnswered(id)).length;
    return { score: right / Math.max(questions, 1), questions, answered, complete: answered === questions };
  }

  #isRight(id: string): boolean {
    return this.#firstInBrowser(id) ?? (this.#right.has(id) || this.#inBrowser?.wasRight(id) === true);
  }

  #wasAnswered(id: string): boolean {
    return (
      this.#answered.has(id) || this.#firstInBrowser(id) !== undefined || this.#inBrowser?.wasAnswered(id) === true
    );
  }

  #firstInBrowser(id: string): boolean | undefined {
    return this.questions.once.includes(id) ? this.#inBrowser?.firstAnswer(id) : undefined;
  }

  get isComplete(): boolean {
    return this.#counted.every((id) => this.#answered.has(id));
  }

  get hasNewAnswers(): boolean {
    return this.#newKeys.size > 0;
  }

  // Answers come first. Of the changed timelines and scripts, the longest are left out if there's no room.
  // Next go the oldest of `firstAnswers`, which the LMS has in its report by then.
  state(): string {
    const isMine = (key: string): boolean =>
      this.#isApart ? key.startsWith(this.#prefix) || isOfLevel(key) : this.#newKeys.has(key);
    const kept = all().filter(([key]) => isMine(key) && !key.endsWith(":before"));
    const rank = ([key, value]: StoredEntry): number => (key.startsWith(`${this.#prefix}quiz:`) ? 0 : value.length);
    kept.sort((one, other) => rank(one) - rank(other));
    const first = [...this.firstAnswers];
    const fingerprints = fitted(this.#fingerprints, this.versions.current);
    const parts = {
      answered: [...this.#answered],
      right: [...this.#right],
      kept,
      began: this.#began,
      first,
      fingerprints,
    };
    for (;;) {
      const state = packed(this.lesson, parts);
      if (state.length <= STATE_MAX || kept.length + first.length === 0) return state;
      if (first.length > 0 && kept.every((entry) => rank(entry) === 0)) first.shift();
      else kept.pop();
    }
  }

  // Whether a state was saved for another version of the lesson, or without fingerprints.
  isForOtherVersion(state: string): boolean {
    try {
      const saved = unpacked(this.lesson, state).fingerprints;
      return JSON.stringify(saved) !== JSON.stringify(fitted(this.#fingerprints, this.versions.current));
    } catch {
      return false;
    }
  }

  // A state with the ids of today's questions. Throws unless it's a state.
  #read(text: string): State & { fingerprints: Fingerprint[] } {
    const state = unpacked(this.lesson, text);
    const { current, firstSeen } = this.versions;
    const stored = state.fingerprints ?? firstSeen;
    const earlier = Array.isArray(stored) ? stored : fromChecksums(stored, current);
    // A lesson that has moved all its questions to TOML has no fingerprints, and keeps its ids.
    if (current.length === 0) return { ...state, fingerprints: [] };
    const gone = this.#fingerprints.filter(({ id }) => id.startsWith(GONE));
    return renamed(this.lesson, state, earlier, [...current, ...gone], this.questions.once.length > 0);
  }

  // Whether a state has an answer or a point that the attempt lacks.
  isBehind(state: string): boolean {
    try {
      const { answered, right } = this.#read(state);
      return answered.some((id) => !this.#answered.has(id)) || right.some((id) => !this.#right.has(id));
    } catch {
      return false;
    }
  }

  // Adds the answers of a state. What was answered since the page was opened stays.
  restore(state: string): void {
    if (!this.#isApart) this.#storeApart();
    try {
      const { answered, right, kept, began: listed, first, fingerprints } = this.#read(state);
      this.#fingerprints = fingerprints;
      for (const id of answered) this.#answered.add(id);
      // The state's answers came first.
      for (const [id, answer] of first) this.firstAnswers.set(id, answer);
      for (const id of answered) if (this.questions.once.includes(id)) this.#right.delete(id);
      for (const id of right) this.#right.add(id);
      const began = listed ?? unlistedQuestions(this.lesson, answered, this.questions);
      // If none of them is left, the lesson is a new one.
      if (answered.length > 0 && began.some((id) => this.#canShow(id))) this.#began = began;
      keepAll(kept.filter(([key, value]) => !this.#newKeys.has(key) || (isOfLevel(key) && saysSolved(value))));
    } catch {
      // Another version has written it, or something else did.
    }
  }

  // What a system keeps stays out of what readers have stored in this browser: that may be somebody else's, and is none of
  // the system's business. Only what was answered since the page was opened comes along.
  #storeApart(): void {
    const kept = new Map(all().filter(([key]) => this.#newKeys.has(key)));
    this.#isApart = true;
    this.#inBrowser = undefined;
    if (!this.hasNewAnswers) this.#began = this.questions.current;
    replaceStorage(kept);
  }
}
