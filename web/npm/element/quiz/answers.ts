// Finds the question and the option of a stored answer by their words. Ids can't do that: `q1` and `a` go by the order,
// and an author may give an old id to a new question.

import { checksum } from "../../../loader/frame/checksum";
import { optionsOf, type Question, type QuestionOption } from "../../../loader/islands/question";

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

// Several questions may have the same text, such as "Which is true?". An answer then belongs to the one that has
// most of its options.
export function answersTo(questions: Question[], answers: Answer[]): Map<Question, Answer> {
  const pairs = questions.flatMap((question) => {
    const { words, options } = newAnswer(question, []);
    const alike = answers.filter((answer) => answer.words === words);
    return alike.map((answer) => {
      const shared = answer.options.filter((option) => options.includes(option)).length;
      return { question, answer, shared, hasSameId: Number(answer.id === question.id) };
    });
  });
  pairs.sort((one, other) => other.shared - one.shared || other.hasSameId - one.hasSameId);

  const found = new Map<Question, Answer>();
  const used = new Set<Answer>();
  for (const { question, answer, shared } of pairs) {
    // One option in common, such as "None of these", doesn't make two long lists the same question.
    const isSame = 2 * shared >= Math.min(answer.options.length, optionsOf(question).length);
    if (!isSame || found.has(question) || used.has(answer)) continue;
    found.set(question, answer);
    used.add(answer);
  }
  return found;
}
