// Turns a `fencelab-quiz` code block into the element, or into a note about its mistakes.

import type { FencelabMarkdownOptions } from "fencelab/remark";
import ascii from "fencelab-quiz/module.txt";
import { initSync, read_quiz } from "fencelab-quiz/quiz.js";
import { moduleBytes } from "../element/ascii";
import { isChineseTag } from "../element/attributes";
import { asMistake, quotedLine, type Reading, type Remark } from "../element/quiz/reading";
import { element } from "./hast";
import { printedQuiz } from "./printed";
import { attributesIn, HOST, notes, type Rendered, type Warning } from "./rendered";

const ATTRIBUTES = ["id", "lang", "theme", "seed", "attempts"];

// A site without quizzes never compiles the module.
let isCompiled = false;

function read(text: string, isChinese: boolean): Reading {
  if (!isCompiled) initSync({ module: moduleBytes(ascii) });
  isCompiled = true;
  return read_quiz(text, isChinese);
}

// Without a `lang`, the live quiz has the page's language. A plugin can't see that, and goes by the block's own words.
function speaksChinese(lang: string | undefined, text: string): boolean {
  return lang === undefined ? /\p{Script=Han}/u.test(text) : isChineseTag(lang);
}

// `meta` is what follows the language on the opening fence.
export function renderQuiz(text: string, meta: string, options: FencelabMarkdownOptions): Rendered {
  const attributes: Record<string, string> = {};
  if (options.lang) attributes["lang"] = options.lang;
  if (options.theme) attributes["theme"] = options.theme;
  Object.assign(attributes, attributesIn(meta, ATTRIBUTES));

  const isChinese = speaksChinese(attributes["lang"], text);
  const { printed, mistakes, warnings } = read(text, isChinese);
  const warning = (remark: Remark): Warning => ({
    line: remark.line,
    message: `${remark.message}\n${quotedLine(remark, text)}`,
  });
  if (mistakes.length > 0) {
    const note = notes(mistakes.map((mistake) => asMistake(mistake, text, isChinese)));
    // The code has the answers.
    return { kind: "mistakes", note, keepsCode: false, warnings: mistakes.map(warning) };
  }

  const quiz = element("fencelab-quiz", { ...attributes, text, style: HOST }, printedQuiz(printed));
  return {
    kind: "element",
    element: quiz,
    warnings: [...misspeltAttributes(meta, isChinese), ...warnings.map(warning)],
  };
}

// With `attempt=first`, every try would count.
function misspeltAttributes(meta: string, isChinese: boolean): Warning[] {
  const unknown = [...meta.matchAll(/(?:^|\s)([\w-]+)=/g)].filter(([, name = ""]) => !ATTRIBUTES.includes(name));
  const known = ATTRIBUTES.join(", ");
  return unknown.map(([, name]) => ({
    line: 0,
    message: isChinese
      ? `不认识\`${name}\`，已忽略。可用的是${known}`
      : `\`${name}\` is ignored. A quiz takes ${known}`,
  }));
}

export function renderMisspeltQuiz(language: string, text: string, options: FencelabMarkdownOptions): Rendered {
  const message = speaksChinese(options.lang, text)
    ? `不认识\`${language}\`，是不是\`fencelab-quiz\`？`
    : `there is no language \`${language}\`. Do you mean \`fencelab-quiz\`?`;
  return { kind: "mistakes", note: notes([[message, "", ""]]), keepsCode: false, warnings: [{ line: 0, message }] };
}
