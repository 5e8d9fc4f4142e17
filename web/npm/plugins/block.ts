// Turns a page's code blocks into elements, and tells its author what's wrong with them. Both plugins do that the same way.

import type { FencelabMarkdownOptions } from "fencelab/remark";
import { isChineseTag } from "../element/attributes";
import { type Block, type BlockRemark, nextSolution, shownRemark } from "../element/block";
import { element } from "./hast";
import { readBlock, strayFences, tooManyBlocks } from "./module";
import { renderQuiz } from "./quiz";
import { quotedLine } from "../element/quiz/reading";
import { notes, type Rendered, type Warning } from "./rendered";
import { renderTimeline } from "./timeline";

// A fenced code block, as the plugin's renderer has found it.
export interface CodeBlock {
  // What follows the backticks or tildes.
  info: string;
  text: string;
  // The lines of its fences, from 1. Both are 0 for a block that another plugin has made.
  line: number;
  lastLine: number;
}

export interface Page {
  file: string;
  source: string;
  // How many lines the file has above `source`.
  linesAbove: number;
  blocks: CodeBlock[];
  // Whether the renderer can be right about a block where CommonMark sees none, as right below a tag in MDX.
  readsTags: boolean;
}

// Gives what each block becomes, or nothing for one that isn't ours. Throws all mistakes, unless `strict` is false.
export function renderPage(page: Page, options: FencelabMarkdownOptions): (Rendered | undefined)[] {
  const lines = page.source.split(/\r\n?|\n/);
  const place = (line: number): string => `${page.file}:${page.linesAbove + line}`;
  const isChinese = speaksChinese(options.lang, page.source);
  const ofPage = ({ line, zh, en }: BlockRemark): string => `${place(line)}: ${isChinese ? zh : en}`;

  const mistakes = tooManyBlocks(page.source).map(ofPage);
  // Without `strict`, the blocks are still drawn, because a quiz that stays code shows its answers.
  if (mistakes.length > 0 && options.strict !== false) throw new Error(mistakes.join("\n"));

  const ids = new Set<string>();
  const blocks = page.blocks.map(({ info, text, line, lastLine }) => {
    const source = lines.slice(line - 1, lastLine).join("\n");
    const read = (takenIds: string[]): Block | null => readBlock(info, text, source, page.linesAbove + line, takenIds);
    // Passing all ids to the module for each block would take quadratic time.
    let block = read([]);
    const id = block?.attributes.find(([name]) => name === "id")?.[1];
    if (id !== undefined && ids.has(id)) block = read([id]);
    if (id !== undefined) ids.add(id);
    return block;
  });
  attachSolutions(blocks);

  for (const stray of strayFences(page.source)) {
    // The host may have found a block where our own reading didn't. A solution can be found, and still have no task.
    const index = page.blocks.findIndex(({ line }) => line === stray.line);
    const block = blocks[index];
    const isFound = page.readsTags && index >= 0 && !(block && isSolution(block));
    if (!isFound) mistakes.push(ofPage(stray));
  }

  const results = page.blocks.map(({ text, line }, index) => {
    const block = blocks[index];
    if (!block) return undefined;

    const rendered = renderBlock(block, options);
    const told = (warning: Warning): string => {
      const quoted = quotedLine(warning, text);
      return `${place(line + warning.line)}: ${warning.message}${quoted && `\n> ${quoted}`}`;
    };
    // Site generators don't print remark's own messages.
    for (const warning of rendered.warnings) console.warn(told(warning));
    if (rendered.kind === "mistakes") mistakes.push(...rendered.mistakes.map(told));
    return rendered;
  });

  if (mistakes.length > 0 && options.strict !== false) throw new Error(mistakes.join("\n"));
  for (const mistake of mistakes) console.warn(mistake);
  return results;
}

function isSolution(block: Block): boolean {
  return block.mistakes.length === 0 && block.attributes.some(([name]) => name === "solution");
}

// Makes each solution an attribute of the block above it.
function attachSolutions(blocks: (Block | null)[]): void {
  let owner: Block["attributes"] = [];
  for (const block of blocks) {
    if (!block) continue;
    if (isSolution(block)) owner.push([nextSolution(owner.map(([name]) => name)), block.text]);
    else owner = block.attributes;
  }
}

function renderBlock(block: Block, options: FencelabMarkdownOptions): Rendered {
  if (isSolution(block)) return { kind: "element", element: element("div", { hidden: "hidden" }), warnings: [] };

  const isFigure = block.language === "timeline";
  const attributes: Record<string, string> = {};
  if (options.lang) attributes["lang"] = options.lang;
  if (options.theme) attributes["theme"] = options.theme;
  Object.assign(attributes, Object.fromEntries(block.attributes));

  const isChinese = speaksChinese(attributes["lang"], block.text);
  const inLanguage = ({ line, zh, en }: BlockRemark): Warning => ({ line, message: isChinese ? zh : en });
  const warnings = block.warnings.map(inLanguage);
  if (block.mistakes.length > 0) {
    const note = notes(block.mistakes.map((mistake) => shownRemark(mistake, block, isChinese)));
    // A quiz's code has the answers.
    return { kind: "mistakes", note, keepsCode: isFigure, mistakes: block.mistakes.map(inLanguage), warnings };
  }

  const rendered = isFigure
    ? renderTimeline(block.text, attributes, isChinese, options.width)
    : renderQuiz(block.text, attributes, isChinese);
  return { ...rendered, warnings: [...warnings, ...rendered.warnings] };
}

// Without a `lang`, the live element has the page's language. A plugin can't see that, and goes by the author's words.
function speaksChinese(lang: string | undefined, text: string): boolean {
  return lang === undefined ? /\p{Script=Han}/u.test(text) : isChineseTag(lang);
}
