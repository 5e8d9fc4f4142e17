// Turns first answers into SCORM 1.2's `cmi.interactions`, so that an LMS's own report shows what students believe.
//
// Moodle's report has a column for each index, and interactions can't be read back. So a question's index is its place in
// the attempt, and every session writes the same values to the same indices, from the attempt's state.

import { triesAt } from "../attempt/attempt";
import type { AnswerDetail } from "../generated";
import { optionsOf } from "../islands/question";
import { type QuizFile, quizFiles } from "./attempt-page";
import type { FrameAttempt } from "./frame-attempt";
import { INTERACTIONS, type Values } from "./scorm-api";

// SCORM 1.2 keeps 255 characters, and `standIn` in scorm-api.ts adds one.
const TEXT_MAX = 254;

const KINDS_WITH_OPTIONS = ["choice", "happened", "schedule", "predict"];

// What a response begins with. It's the same in both languages, and in any order of the options.
export function responseCode({ kind, correct, option, options, belief }: AnswerDetail): string {
  if (correct) return "correct";
  const picked = options?.join("+") ?? option;
  if (picked !== undefined) return belief ?? `wrong/${picked}`;
  return KINDS_WITH_OPTIONS.includes(kind) ? "dont-know" : "wrong";
}

export class Interactions {
  // The words of beliefs and options are in the quizzes' data.
  #files: QuizFile[] | undefined;

  constructor(readonly attempt: FrameAttempt) {}

  // If a file can't be loaded, its responses have only their codes.
  async loadWords(): Promise<void> {
    const loading = quizFiles(this.attempt.asked).map(
      async (file): Promise<QuizFile> => (await fetch(file, { cache: "no-cache" })).json(),
    );
    const results = await Promise.allSettled(loading);
    this.#files = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  }

  // Releases before 0.1.3 kept no codes, so a question that was answered there never gets one.
  get hasFirstAnswers(): boolean {
    return this.attempt.began.some((question) => triesAt(this.attempt.tries, question)[0]?.given);
  }

  values(): Values {
    const { began, tries, newTries } = this.attempt;
    const values: Values = {};
    // Earlier answers wait for their words.
    if (!this.hasFirstAnswers || !(this.#files || newTries.length > 0)) return values;

    for (const [index, question] of began.entries()) {
      const element = `${INTERACTIONS}${index}`;
      // An LMS takes no index before those below it, so an open question gets its id, too.
      values[`${element}.id`] = encodeURIComponent(question).slice(0, TEXT_MAX);
      const [first] = triesAt(tries, question);
      if (!first?.given) continue;
      // The response of a `choice` could only be one character.
      values[`${element}.type`] = "fill-in";
      values[`${element}.student_response`] = this.#response(question, first.given);
      values[`${element}.result`] = first.isRight ? "correct" : "wrong";
    }
    return values;
  }

  #response(question: string, code: string): string {
    const file = this.#files?.find(({ quiz }) => quiz?.items.some(({ id }) => id === question));
    const options = file?.quiz.items.filter(({ id }) => id === question).flatMap(optionsOf);
    const words =
      file?.beliefs?.[code]?.belief ?? options?.find(({ choice }) => code === `wrong/${choice.id}`)?.choice.text;
    const line = words ? `${code}: ${words.replaceAll("`", "").replace(/\s+/g, " ").trim()}` : code;
    // Half an emoji would make Moodle's `encodeURIComponent` throw, in every commit.
    return line.slice(0, TEXT_MAX).replace(/[\ud800-\udbff]$/, "");
  }
}
