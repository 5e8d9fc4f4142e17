// Finds the question and the option of a stored answer by their words. Ids can't do that: `q1` and `a` go by the order,
// and an author may give an old id to a new question.

import { checksum } from "../../../loader/page/checksum";
import { optionsOf, type Question, type QuestionOption } from "../../../loader/islands/question";
import { type Fingerprint, pairUp } from "../../../loader/page/fingerprints";

// The marks of the options that were checked, with spaces between them. `null` is "I don't know", or giving up. An
// exercise has the text that solved it, or `MISSED`.
export type Try = string | null;

// A wrong button in an exercise. No timeline that solves one is empty.
export const MISSED = "";

export interface Answer {
  // The question's id, which only decides between questions that read the same.
  id: string;
  // The mark of the question's text.
  words: string;
  // The marks of all its options.
  options: string[];
  // The oldest first.
  tries: Try[];
}

// Pages have stored these marks, so what goes into them never changes.
const markOf = (...texts: string[]): string => checksum(JSON.stringify(texts));

function questionMark({ stem, kind }: Question): string {
  if ("claim" in kind) return markOf(stem, kind.claim.code, kind.claim.says);
  if ("change" in kind) return markOf(stem, kind.change.timeline, kind.change.goal);
  const timeline = "choose" in kind ? kind.choose.timeline : undefined;
  return markOf(stem, timeline ?? "", "");
}

// A claim's option has its yes or no apart from its text.
export const optionMark = ({ agrees, text }: QuestionOption): string => markOf(String(agrees ?? ""), text);

export function newAnswer(question: Question, tries: Try[]): Answer {
  return { id: question.id, words: questionMark(question), options: optionsOf(question).map(optionMark), tries };
}

// The options of a try. There are none if one of them is gone.
export function pickedIn(question: Question, given: Try | undefined): QuestionOption[] {
  const picked = (given?.split(" ") ?? []).map((mark) => optionsOf(question).find((own) => optionMark(own) === mark));
  return picked.every((option) => option !== undefined) ? picked : [];
}

// The answer to each question that has one.
export function answersTo(questions: Question[], answers: Answer[]): Map<Question, Answer> {
  const earlier = answers.map((answer) => ({ ...fingerprintOf(answer), answer }));
  const current = questions.map((question) => ({ ...fingerprintOf(newAnswer(question, [])), question }));
  return new Map([...pairUp(earlier, current)].map(([{ answer }, { question }]) => [question, answer]));
}

function fingerprintOf({ id, words, options }: Answer): Fingerprint {
  return { id, words: [words], options: options.map((mark) => ({ id: mark, words: [mark] })) };
}
