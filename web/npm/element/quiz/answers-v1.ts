// Reads the answers in a `state` up to 841fec2e. Those have ids and no words, so they're taken for answers to the
// questions that have those ids now.

import { optionsOf, type Question } from "../../../loader/islands/question";
import { type Answer, newAnswer, optionMark, type Try } from "./answers";

export interface AnswerV1 {
  question: string;
  // The last option that was checked. `null` is "I don't know".
  option: string | null;
  firstCorrect: boolean;
  everCorrect: boolean;
}

export function isAnswerV1(value: unknown): value is AnswerV1 {
  const { question, option, firstCorrect, everCorrect } = Object(value);
  const hasOption = option === null || typeof option === "string";
  return (
    typeof question === "string" && hasOption && typeof firstCorrect === "boolean" && typeof everCorrect === "boolean"
  );
}

export function upgraded(answers: AnswerV1[], questions: Question[]): Answer[] {
  return questions.flatMap((question) => {
    // That version had no exercises, and only one right option.
    if (optionsOf(question).filter(({ isMarked }) => isMarked).length !== 1) return [];
    const answer = answers.find((candidate) => candidate.question === question.id);
    return answer ? [newAnswer(question, triesOf(answer, question))] : [];
  });
}

// A right answer that was followed by a wrong retry looks just like one whose key has been corrected. Its flags are
// believed, so that the attempt keeps its score.
function triesOf({ option, firstCorrect, everCorrect }: AnswerV1, question: Question): Try[] {
  const choices = optionsOf(question);
  const chosen = choices.find((choice) => choice.id === option);
  if (option !== null && !chosen) return [];

  const last = chosen ? optionMark(chosen) : null;
  const right = choices.filter((choice) => choice.isMarked).map(optionMark);
  if (!everCorrect) return [last];
  return firstCorrect ? [...right, last] : [null, ...right, last];
}
