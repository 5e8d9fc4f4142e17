// What the modules make of a code block. The types follow web/modules/element/src/exports.rs.

import type { Mistake } from "./mistakes";

export interface Block {
  language: "timeline" | "fencelab-quiz";
  // What stands between the fences.
  text: string;
  attributes: [name: string, value: string][];
  mistakes: BlockRemark[];
  warnings: BlockRemark[];
}

export interface BlockRemark {
  // Line 0 is the opening fence.
  line: number;
  zh: string;
  en: string;
}

// The attribute that takes a further `timeline solution`, in an element that has these already.
export function nextSolution(names: string[]): string {
  return `solution-${names.filter((name) => name.startsWith("solution-")).length + 1}`;
}

export const TAGS = { timeline: "fencelab-timeline", "fencelab-quiz": "fencelab-quiz" };

// A remark as a page shows it. The wrong line stands between what's wrong and what to do.
export function shownRemark({ line, zh, en }: BlockRemark, { text }: Block, isChinese: boolean): Mistake {
  const message = isChinese ? zh : en;
  if (line === 0) return [message, "", ""];
  const [what, ...help] = message.split("\n");
  const place = isChinese ? `第${line}行：` : `Line ${line}: `;
  return [place + what, text.split("\n")[line - 1]?.trim() ?? "", help.join("\n")];
}
