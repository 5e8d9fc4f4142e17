// A reader's answers to a <fencelab-quiz>: their score, and the `state` that a page can keep.

import type { FencelabScore } from "fencelab/quiz";

const VERSION = 1;

interface KeptAnswer {
  question: string;
  // The last option that was checked. `null` is "I don't know".
  option: string | null;
  firstCorrect: boolean;
  everCorrect: boolean;
}

export class QuizAttempt {
  // Decides the order of the options, unless the page does.
  #seed = Math.random().toString(36).slice(2);
  // Those to a question that the quiz no longer has stay, but don't count.
  #answers: KeptAnswer[] = [];

  get seed(): string {
    return this.#seed;
  }

  get answers(): readonly KeptAnswer[] {
    return this.#answers;
  }

  get state(): string {
    return JSON.stringify({ version: VERSION, seed: this.#seed, answers: this.#answers });
  }

  // Returns `false`, and changes nothing, if that's no state. An empty one forgets all answers.
  restore(state: string): boolean {
    if (state === "") {
      this.#answers = [];
      return true;
    }
    const { version, seed, answers } = parsed(state);
    if (version !== VERSION || typeof seed !== "string" || !Array.isArray(answers) || !answers.every(isAnswer))
      return false;
    this.#seed = seed;
    this.#answers = answers;
    return true;
  }

  record(question: string, option: string | undefined, isCorrect: boolean): void {
    let answer = this.#answerTo(question);
    if (!answer) {
      answer = { question, option: null, firstCorrect: isCorrect, everCorrect: false };
      this.#answers.push(answer);
    }
    answer.option = option ?? null;
    answer.everCorrect ||= isCorrect;
  }

  score(questions: string[], firstCounts: boolean): FencelabScore {
    const answers = questions.flatMap((question) => this.#answerTo(question) ?? []);
    const right = answers.filter((answer) => (firstCounts ? answer.firstCorrect : answer.everCorrect));
    return {
      score: right.length / questions.length,
      questions: questions.length,
      answered: answers.length,
      complete: answers.length === questions.length,
    };
  }

  #answerTo(question: string): KeptAnswer | undefined {
    return this.#answers.find((answer) => answer.question === question);
  }
}

function parsed(state: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(state));
  } catch {
    return {};
  }
}

function isAnswer(value: unknown): value is KeptAnswer {
  const { question, option, firstCorrect, everCorrect } = Object(value);
  const hasOption = option === null || typeof option === "string";
  return (
    typeof question === "string" && hasOption && typeof firstCorrect === "boolean" && typeof everCorrect === "boolean"
  );
}
