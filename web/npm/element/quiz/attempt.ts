// A reader's answers to a <fencelab-quiz>: their score, and the `state` that a page can keep. A state says what was
// chosen, and never whether that was right, because the quiz may have changed since. An exercise with another start or
// goal is another question, so one that was solved stays solved.

import type { FencelabAnswer, FencelabScore } from "fencelab/quiz";
import { optionsOf, type Question } from "../../../loader/islands/question";
import { type Answer, answersTo, MISSED, newAnswer, optionMark, pickedIn, type Try } from "./answers";
import { type AnswerV1, isAnswerV1, upgraded } from "./answers-v1";

type State = { version: 2; seed: string; answers: Answer[] } | { version: 1; seed: string; answers: AnswerV1[] };

// What the module shows as a question's answer.
export interface ShownAnswer {
  question: string;
  // "I don't know" has none.
  options: string[];
  // What solved an exercise.
  text?: string;
}

type Checked = Pick<FencelabAnswer, "question" | "correct" | "option" | "options" | "text">;

export class QuizAttempt {
  // Answers to questions that the quiz doesn't have stay in it, but don't count.
  #state: State = { version: 2, seed: Math.random().toString(36).slice(2), answers: [] };

  // Decides the order of the options, unless the page does.
  get seed(): string {
    return this.#state.seed;
  }

  get state(): string {
    return JSON.stringify(this.#state);
  }

  // The state without its seed, which each tab draws for itself.
  get history(): string {
    return JSON.stringify(this.#state.answers);
  }

  // Returns `false`, and changes nothing, if that's no state. An empty one forgets all answers.
  restore(text: string): boolean {
    const state: State | undefined = text === "" ? { version: 2, seed: this.seed, answers: [] } : parsed(text);
    if (state) this.#state = state;
    return state !== undefined;
  }

  record(questions: Question[], checked: Checked): void {
    const question = questions.find((candidate) => candidate.id === checked.question);
    if (!question) return;

    const all = this.#answers(questions);
    const earlier = answersTo(questions, all).get(question);
    const tries = [...triesAt(question, earlier), tryOf(question, checked)];
    // Of the tries between the first and the last, it only matters which options they had.
    const needed = tries.filter((given, place) => tries.indexOf(given) === place || place === tries.length - 1);
    const answers = [...all.filter((answer) => answer !== earlier), newAnswer(question, needed)];
    this.#state = { version: 2, seed: this.seed, answers };
  }

  score(questions: Question[], firstCounts: boolean): FencelabScore {
    const answered = this.#answered(questions);
    const right = answered.filter(({ question, tries }) => isRightTry(question, counted(question, tries, firstCounts)));
    return {
      score: right.length / questions.length,
      questions: questions.length,
      answered: answered.length,
      complete: answered.length === questions.length,
    };
  }

  // Each question shows the try that its score comes from. A state of version 1 names only its last try.
  shown(questions: Question[], firstCounts: boolean): ShownAnswer[] {
    return this.#answered(questions).flatMap(({ question, tries }): ShownAnswer[] => {
      if (isExercise(question)) return shownInExercise(question, tries);
      const given = this.#state.version === 1 ? tries.at(-1) : counted(question, tries, firstCounts);
      return [{ question: question.id, options: pickedIn(question, given).map(({ id }) => id) }];
    });
  }

  hasAnswered(questions: Question[], question: Question | undefined): boolean {
    return this.#answered(questions).some((answered) => answered.question === question);
  }

  #answered(questions: Question[]): { question: Question; tries: Try[] }[] {
    const answers = answersTo(questions, this.#answers(questions));
    const all = questions.map((question) => ({ question, tries: triesAt(question, answers.get(question)) }));
    return all.filter(({ tries }) => tries.length > 0);
  }

  #answers(questions: Question[]): Answer[] {
    const state = this.#state;
    return state.version === 1 ? upgraded(state.answers, questions) : state.answers;
  }
}

const isExercise = ({ kind }: Question): boolean => "change" in kind;

function tryOf(question: Question, { correct, option, options = [], text = "" }: Checked): Try {
  if ("change" in question.kind) {
    if (correct) return text;
    // A reader who gives up hands in the start.
    return text === question.kind.change.timeline ? null : MISSED;
  }
  const picked = optionsOf(question).filter(({ id }) => id === option || options.includes(id));
  return picked.length === 0 ? null : picked.map(optionMark).sort().join(" ");
}

// After nothing but misses, an exercise is still open.
function shownInExercise({ id }: Question, tries: Try[]): ShownAnswer[] {
  const ending = tries.find((given) => given !== MISSED);
  if (ending === undefined) return [];
  return [ending === null ? { question: id, options: [] } : { question: id, options: [], text: ending }];
}

function isRightTry(question: Question, given: Try | undefined): boolean {
  if (isExercise(question)) return typeof given === "string" && given !== MISSED;
  const picked = pickedIn(question, given);
  const right = optionsOf(question).filter(({ isMarked }) => isMarked);
  return picked.length === right.length && picked.every(({ isMarked }) => isMarked);
}

// If an option that the reader chose last is gone, the question is as it was before that try.
function triesAt(question: Question, answer: Answer | undefined): Try[] {
  const tries = [...(answer?.tries ?? [])];
  const fits = (given: Try): boolean => given === null || isExercise(question) || pickedIn(question, given).length > 0;
  while (tries.length > 0 && !fits(tries.at(-1) ?? null)) tries.pop();
  return tries;
}

function counted(question: Question, tries: Try[], firstCounts: boolean): Try | undefined {
  if (firstCounts) return tries[0];
  return tries.find((given) => isRightTry(question, given)) ?? tries.at(-1);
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

function isAnswer(value: unknown): value is Answer {
  const { id, words, options, tries } = Object(value);
  const isText = (part: unknown): boolean => typeof part === "string";
  const hasOptions = Array.isArray(options) && options.every(isText);
  const hasTries = Array.isArray(tries) && tries.every((given) => given === null || isText(given));
  return isText(id) && isText(words) && hasOptions && hasTries;
}
