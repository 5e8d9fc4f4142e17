// Turns a code block into an element, and tells its author what's wrong with it. Both plugins do that the same way.

import type { FencelabMarkdownOptions } from "fencelab/remark";
import { renderMisspeltQuiz, renderQuiz } from "./quiz";
import type { Rendered } from "./rendered";
import { renderTimeline } from "./timeline";

export interface CodeBlock {
  language: string;
  // What follows the language on the opening fence.
  meta: string;
  text: string;
  file: string;
  // That of the opening fence, from 1.
  line: number;
}

// Returns nothing for a block that isn't ours. With the option `strict`, a mistake is thrown.
export function renderBlock(block: CodeBlock, options: FencelabMarkdownOptions): Rendered | undefined {
  const rendered = renderLanguage(block, options);
  if (!rendered) return undefined;

  const lines = rendered.warnings.map(({ line, message }) => `${block.file}:${block.line + line}: ${message}`);
  if (options.strict && rendered.kind === "mistakes") throw new Error(lines.join("\n"));
  // Site generators don't print remark's own messages.
  for (const line of lines) console.warn(line);
  return rendered;
}

function renderLanguage({ language, meta, text }: CodeBlock, options: FencelabMarkdownOptions): Rendered | undefined {
  if (language === "timeline") return renderTimeline(text, meta, options);
  if (language.toLowerCase() === "fencelab-quiz") return renderQuiz(text, meta, options);
  if (/fence.?lab/i.test(language)) return renderMisspeltQuiz(language, text, options);
  return undefined;
}
