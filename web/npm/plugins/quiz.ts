// Turns a `fencelab-quiz` code block into the element, or into a note about its mistakes.

import { asMistake } from "../element/quiz/reading";
import { element } from "./hast";
import { readQuiz } from "./module";
import { printedQuiz } from "./printed";
import { HOST, notes, type Rendered } from "./rendered";

export function renderQuiz(text: string, attributes: Record<string, string>, isChinese: boolean): Rendered {
  const { printed, pictures, mistakes, warnings } = readQuiz(text, isChinese);
  if (mistakes.length > 0) {
    const note = notes(mistakes.map((mistake) => asMistake(mistake, text, isChinese)));
    // The code has the answers.
    return { kind: "mistakes", note, keepsCode: false, mistakes, warnings };
  }
  const quiz = element("fencelab-quiz", { ...attributes, text, style: HOST }, printedQuiz(printed, pictures));
  return { kind: "element", element: quiz, warnings };
}
