// Turns the answers of a `state` into tries, and back. Questions and options are found by their words. Ids can't do
// that: `q1` and `a` go by the order, and an author may give an old id to a new question.

import { type Attempt, merged, type Try, triesAt } from "../../../loader/attempt/attempt";
import type { AnswerDetail, Question } from "../../../loader/generated";
import { optionsOf, type QuestionOption } from "../../../loader/islands/question";
import { checksum } from "../../../loader/page/checksum";
import { type Fingerprint, pairUp } from "../../../loader/page/fingerprints";

export interface Quiz {
  questions: Question[];
  // The module's verdict on the options with these ids.
  isRight(question: Question, options: string[]): boolean;
}

// The marks of the options that were checked, with spaces between them. `null` is "I don't know", or giving up. An
// exercise has the text that solved it, or `MISSED`.
export type Given = Try["given"];

// A wrong button in an exercise. No timeline that solves one is empty.
export const MISSED = "";

// What a question is known by.
interface Marks {
  // The question's id, which only decides between questions that read the same.
  id: string;
  // The mark of the question's text.
  words: string;
  // The marks of all its options.
  options: string[];
}

export interface Answer extends Marks {
  // The oldest first.
  tries: Given[];
  // The time of each. A state up to 887b4642 has none.
  times?: number[];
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
export const optionMark = ({ agrees, choice }: QuestionOption): string => markOf(String(agrees ?? ""), choice.text);

export function marksOf(question: Question): Marks {
  return { id: question.id, words: questionMark(question), options: optionsOf(question).map(optionMark) };
}

export function givenIn(question: Question, { correct, option, options = [], text = "" }: AnswerDetail): Given {
  if ("change" in question.kind) {
    if (correct) return text;
    // A reader who gives up hands in the start.
    return text === question.kind.change.timeline ? null : MISSED;
  }
  const picked = optionsOf(question).filter(({ choice }) => choice.id === option || options.includes(choice.id));
  return picked.length === 0 ? null : picked.map(optionMark).sort().join(" ");
}

// The ids of a try's options. There are none if one of them is gone.
export function pickedIn(question: Question, given: Given): string[] {
  const picked = (given?.split(" ") ?? []).map((mark) => optionsOf(question).find((own) => optionMark(own) === mark));
  return picked.every((option) => option !== undefined) ? picked.map(({ choice }) => choice.id) : [];
}

// Tries at a question that the quiz doesn't have stay in the attempt, with that question's marks as their id.
export function triesIn(answers: Answer[], quiz: Quiz): Attempt {
  const earlier = answers.map((answer) => ({ ...fingerprintOf(answer), answer }));
  const current = quiz.questions.map((question) => ({ ...fingerprintOf(marksOf(question)), question }));
  const pairs = pairUp(earlier, current);

  const tries = earlier.flatMap((stored): Try[] => {
    const { id, words, options, tries: given, times } = stored.answer;
    const gone = JSON.stringify({ id, words, options });
    const all = given.map((one, index) => ({
      question: gone,
      at: times?.[index] ?? index,
      isRight: false,
      given: one,
    }));
    const question = pairs.get(stored)?.question;
    const judged = question ? judgedTries(all, question, quiz) : [];
    return judged.length > 0 ? judged : all;
  });
  return merged(tries);
}

function judgedTries(tries: Try[], question: Question, quiz: Quiz): Try[] {
  // An exercise with another start or goal is another question, so one that was solved stays solved.
  if ("change" in question.kind) {
    return tries.map((tried) => ({ ...tried, question: question.id, isRight: Boolean(tried.given) }));
  }

  const judged = tries.map((tried) => {
    const picked = pickedIn(question, tried.given);
    return { ...tried, question: question.id, isRight: picked.length > 0 && quiz.isRight(question, picked) };
  });
  // If an option that the reader chose last is gone, the question is as it was before that try.
  const fitting = judged.map(({ given }) => given === null || pickedIn(question, given).length > 0);
  return judged.slice(0, fitting.lastIndexOf(true) + 1);
}

// Of a question's tries between the first and the last, it only matters which options they had.
export function neededTries(attempt: Attempt): Attempt {
  return attempt.filter((tried) => {
    const all = triesAt(attempt, tried.question);
    return tried === all.at(-1) || tried === all.find(({ given }) => given === tried.given);
  });
}

export function answersOf(attempt: Attempt, questions: Question[]): Answer[] {
  const needed = neededTries(attempt);
  return [...new Set(needed.map(({ question }) => question))].map((id) => {
    const question = questions.find((own) => own.id === id);
    const marks: Marks = question ? marksOf(question) : JSON.parse(id);
    const tries = triesAt(needed, id);
    return { ...marks, tries: tries.map(({ given }) => given), times: tries.map(({ at }) => at) };
  });
}

export function isAnswer(value: unknown): value is Answer {
  const { id, words, options, tries, times = [] } = Object(value);
  const isText = (part: unknown): boolean => typeof part === "string";
  const hasOptions = Array.isArray(options) && options.every(isText);
  const hasTries = Array.isArray(tries) && tries.every((given) => given === null || isText(given));
  return isText(id) && isText(words) && hasOptions && hasTries && Array.isArray(times) && times.every(Number.isFinite);
}

function fingerprintOf({ id, words, options }: Marks): Fingerprint {
  return { id, words: [words], options: options.map((mark) => ({ id: mark, words: [mark] })) };
}
