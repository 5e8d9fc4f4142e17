// What the module makes of a quiz's block. The types follow web/modules/quiz/src/reading.rs.

import type { Passage, Question } from "../../../loader/generated";
import type { Mistake } from "../mistakes";

export interface Reading {
  questions: Question[];
  printed: PrintedQuestion[];
  pictures: string[];
  mistakes: Remark[];
  warnings: Remark[];
}

export interface PrintedQuestion {
  title: string;
  stem: Passage[];
  says: Passage[];
  has_boxes: boolean;
  options: { verdict: string; text: Passage[] }[];
}

export interface Remark {
  // From 1.
  line: number;
  message: string;
}

// A block may have one very long line.
const QUOTED_MAX = 200;

export function quotedLine({ line }: Remark, text: string): string {
  return (text.split(/\r\n?|\n/)[line - 1] ?? "").trim().slice(0, QUOTED_MAX);
}

// A remark as a page shows it.
export function asMistake(remark: Remark, text: string, isChinese: boolean): Mistake {
  const place = isChinese ? `测验的第${remark.line}行：` : `Line ${remark.line} of this quiz: `;
  return [place + remark.message, quotedLine(remark, text), ""];
}
