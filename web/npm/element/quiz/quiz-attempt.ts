// Carries a reader's attempt at a <fencelab-quiz> in the `state` that a page can keep. A state says what was chosen,
// and never whether that was right, because the quiz may have changed since.

import {
  type Attempt,
  type Credits,
  countedTry,
  creditOf,
  merged,
  triesAt,
  withTry,
} from "../../../loader/attempt/attempt";
import type { AnswerDetail } from "../../../loader/generated";
import {
  type Answer,
  answersOf,
  givenIn,
  isAnswer,
  MISSED,
  neededTries,
  pickedIn,
  type Quiz,
  triesIn,
} from "./answers";
import { type AnswerV1, isAnswerV1, upgraded } from "./answers-v1";

// The seed decides the order of the options, unless the page does. All copies of an attempt have the same one.
type State = { version: 2; seed: string; answers: Answer[] } | { version: 1; seed: string; answers: AnswerV1[] };

// What the module shows as a question's answer.
export interface ShownAnswer {
  question: string;
  // "I don't know" has none.
  options: string[];
  // What solved an exercise.
  text?: string;
}

// What a tab tells the others.
export interface Copy {
  state: string;
  // When its page read the attempt, in milliseconds since 1970. A page that never sets `state` keeps none, and then
  // each tab has its own.
  since: number | undefined;
}

const newState = (): State => ({ version: 2, seed: Math.random().toString(36).slice(2), answers: [] });

export class QuizAttempt {
  #state = newState();
  #since: number | undefined;
  // Until the quiz is read, the attempt is only a text.
  #quiz: Quiz | undefined;
  #tries: Attempt = [];

  get seed(): string {
    return this.#state.seed;
  }

  get state(): string {
    return JSON.stringify(this.#state);
  }

  get copy(): Copy {
    return { state: this.state, since: this.#since };
  }

  get isKept(): boolean {
    return this.#since !== undefined;
  }

  get hasBegun(): boolean {
    return this.#state.answers.length > 0;
  }

  // Lets the module judge the answers for this quiz. Without `keepsAnswers`, a new attempt begins.
  open(quiz: Quiz, keepsAnswers = true): void {
    if (!keepsAnswers && this.hasBegun) {
      this.#state = newState();
      this.#since &&= Date.now();
    }
    this.#quiz = quiz;
    this.#tries = this.#triesIn(this.#state);
  }

  // A state of this attempt adds its tries, another state replaces them, and an empty text starts again. The page has
  // read that text at `readAt`. Returns `false`, and changes nothing, if it's no state.
  restore(text: string, readAt = Date.now()): boolean {
    const unbegun = this.hasBegun ? newState() : this.#state;
    const state = text === "" ? unbegun : parsed(text);
    if (!state) return false;

    if (state.seed !== this.seed || !this.isKept) this.#since = readAt;
    const theirs = this.#triesIn(state);
    const all = state.seed === this.seed ? merged(this.#tries, theirs) : theirs;
    this.#state = state;
    this.#tries = theirs;
    if (all.length > theirs.length) this.#keep(all);
    return true;
  }

  // Adds another tab's tries, unless they may be of another attempt. Tabs that were opened before the first answer have
  // drawn their own seeds, so only the page and the times can tell that they belong together.
  // Returns whether that tab lacks one of this attempt's tries.
  follow({ state: text, since }: Copy, isSamePage: boolean): boolean {
    const state = parsed(text);
    if (!state || !this.#quiz || since === undefined || this.#since === undefined) return false;
    const theirs = this.#triesIn(state);
    const all = merged(this.#tries, theirs);
    const [first] = all;
    if (!first) return false;
    const beganTogether = isSamePage && first.at >= Math.max(since, this.#since);
    if (state.seed !== this.seed && !beganTogether) return false;

    if (all.length > this.#tries.length) this.#keep(all, this.#tries.includes(first) ? this.seed : state.seed);
    return merged(theirs, neededTries(all)).length > theirs.length;
  }

  record(answer: AnswerDetail): void {
    const question = this.#quiz?.questions.find(({ id }) => id === answer.question);
    if (question) this.#keep(withTry(this.#tries, question.id, answer.correct, givenIn(question, answer)));
  }

  credits(firstCounts: boolean): Credits {
    const questions = this.#quiz?.questions ?? [];
    return Object.fromEntries(questions.map(({ id }) => [id, creditOf(this.#tries, id, firstCounts)]));
  }

  // Each question shows the try that its credit comes from. A state of version 1 names only its last try.
  shown(firstCounts: boolean): ShownAnswer[] {
    return (this.#quiz?.questions ?? []).flatMap((question): ShownAnswer[] => {
      const { id } = question;
      const tries = triesAt(this.#tries, id);
      if ("change" in question.kind) {
        // After nothing but misses, an exercise is still open.
        const ending = tries.find(({ isRight }) => isRight) ?? tries.find(({ given }) => given !== MISSED);
        if (!ending) return [];
        return [{ question: id, options: [], ...(ending.given !== null && { text: ending.given }) }];
      }
      const tried = this.#state.version === 1 ? tries.at(-1) : countedTry(tries, id, firstCounts);
      return tried ? [{ question: id, options: pickedIn(question, tried.given) }] : [];
    });
  }

  #triesIn({ version, answers }: State): Attempt {
    const quiz = this.#quiz;
    return quiz ? triesIn(version === 1 ? upgraded(answers, quiz) : answers, quiz) : [];
  }

  #keep(tries: Attempt, seed = this.seed): void {
    this.#tries = tries;
    this.#state = { version: 2, seed, answers: answersOf(tries, this.#quiz?.questions ?? []) };
  }
}

function parsed(text: string): State | undefined {
  try {
    const { version, seed, answers } = Object(JSON.parse(text));
    if (typeof seed !== "string" || !Array.isArray(answers)) return undefined;
    if (version === 1 && answers.every(isAnswerV1)) return { version, seed, answers };
    return version === 2 && answers.every(isAnswer) ? { version, seed, answers } : undefined;
  } catch {
    return undefined;
  }
}
