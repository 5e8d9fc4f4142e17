// Reads the answers in a `state` up to 841fec2e. Those have ids and no words, so they're taken for answers to the
// questions that have those ids now.

import { optionsOf, type QuestionOption } from "../../../loader/islands/question";
import { type Answer, type Given, marksOf, optionMark, type Quiz } from "./answers";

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

export function upgraded(answers: AnswerV1[], quiz: Quiz): Answer[] {
  return quiz.questions.flatMap((question) => {
    const answer = answers.find((candidate) => candidate.question === question.id);
    const options = optionsOf(question);
    // That version had no exercises, and only one right option.
    const right = options.find(({ choice }) => quiz.isRight(question, [choice.id]));
    return answer && right ? [{ ...marksOf(question), tries: triesOf(answer, options, optionMark(right)) }] : [];
  });
}

// A right answer that was followed by a wrong retry looks just like one whose key has been corrected. Its flags are
// believed, so that the attempt keeps its score.
function triesOf({ option, firstCorrect, everCorrect }: AnswerV1, options: QuestionOption[], right: Given): Given[] {
  const chosen = options.find(({ choice }) => choice.id === option);
  if (option !== null && !chosen) return [];

  const last = chosen ? optionMark(chosen) : null;
  if (!everCorrect) return [last];
  return firstCorrect ? [right, last] : [null, right, last];
}
