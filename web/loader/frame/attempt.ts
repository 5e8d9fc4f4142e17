// A student's work on the questions of a page: its score, and the state that an LMS or a SPLICE host keeps of it.

import type { FencelabScore } from "fencelab/quiz";
import { pack, unpack } from "../link/codec";
import { all, type Entry, keepAll, LEVEL, PREFIX, saysSolved } from "../page/kept";
import { unlistedQuestions } from "./attempt-v1";
import type { EmbedAnswers } from "./embed-answers";
import { keysOf, replaceStorage } from "./page-storage";

// SCORM 1.2 keeps 4,096 characters, and `standIn` in scorm-api.ts adds one.
const STATE_MAX = 4_095;

// The islands whose answers count.
export const SCORED = "fencelab-quiz, fencelab-level";

interface FirstAnswer {
  isRight: boolean;
  // See `responseCode` in interactions.ts.
  code: string;
}

type State = [answered: string[], right: string[], kept: Entry[], began?: string[], first?: [string, FirstAnswer][]];

// The ids of a lesson's questions and levels.
export interface Questions {
  // Those that the page shows to a new attempt.
  current: string[];
  // Those that it can show as well.
  spare: string[];
  // Those of which only the first answer counts.
  once: string[];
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

  constructor(
    readonly lesson: string,
    readonly questions: Questions,
    inBrowser?: EmbedAnswers,
  ) {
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
    const entries = all().filter(([key]) => isMine(key) && !key.endsWith(":before"));
    const kept = entries.map(
      ([key, value]): Entry => [key.slice(isOfLevel(key) ? PREFIX.length : this.#prefix.length), value],
    );
    const rank = ([key, value = ""]: Entry): number => (key.startsWith("quiz:") ? 0 : value.length);
    kept.sort((one, other) => rank(one) - rank(other));
    const first = [...this.firstAnswers];
    for (;;) {
      const parts: State = [[...this.#answered], [...this.#right], kept, this.#began];
      if (first.length > 0) parts[4] = first;
      const state = pack(new TextEncoder().encode(JSON.stringify(parts)));
      if (state.length <= STATE_MAX || kept.length + first.length === 0) return state;
      if (first.length > 0 && kept.every((entry) => rank(entry) === 0)) first.shift();
      else kept.pop();
    }
  }

  // Whether a state has an answer or a point that the attempt lacks.
  isBehind(state: string): boolean {
    try {
      const [answered, right] = unpacked(state);
      return answered.some((id) => !this.#answered.has(id)) || right.some((id) => !this.#right.has(id));
    } catch {
      return false;
    }
  }

  // Adds the answers of a state. What was answered since the page was opened stays.
  restore(state: string): void {
    if (!this.#isApart) this.#storeApart();
    try {
      const [answered, right, kept, listed, first = []] = unpacked(state);
      for (const id of answered) this.#answered.add(id);
      // The state's answers came first.
      for (const [id, answer] of first) this.firstAnswers.set(id, answer);
      for (const id of answered) if (this.questions.once.includes(id)) this.#right.delete(id);
      for (const id of right) this.#right.add(id);
      const began = listed ?? unlistedQuestions(this.lesson, answered, this.questions);
      // If none of them is left, the lesson is a new one.
      if (answered.length > 0 && began.some((id) => this.#canShow(id))) this.#began = began;
      const entries = kept.map(([key, value]): Entry => [(key.startsWith(LEVEL) ? PREFIX : this.#prefix) + key, value]);
      keepAll(entries.filter(([key, value = ""]) => !this.#newKeys.has(key) || (isOfLevel(key) && saysSolved(value))));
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

// Throws unless it's a state.
function unpacked(state: string): State {
  const [codec, data = ""] = state.split(".");
  const bytes = unpack(codec, data);
  if (typeof bytes === "string") throw new Error(`unreadable state: ${bytes}`);
  return JSON.parse(new TextDecoder().decode(bytes)) as State;
}

// A level's key has no lesson, because several pages show it.
const isOfLevel = (key: string): boolean => key.startsWith(PREFIX + LEVEL);
