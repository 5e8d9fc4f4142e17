// What a code block becomes, whichever kind it is.

import type { Element } from "hast";
import type { Mistake } from "../element/mistakes";
import { element } from "./hast";

// A mistake for the terminal. Line 0 is the block's opening fence.
export interface Warning {
  line: number;
  message: string;
}

export type Rendered = (
  | { kind: "element"; element: Element }
  // `keepsCode` says whether the block is still shown, below the note.
  | { kind: "mistakes"; note: Element; keepsCode: boolean }
) & { warnings: Warning[] };

// Until a script defines an element, it has no styles of its own.
export const HOST = "display:block;margin-block:16px";
const NOTE = "padding:0.5em 0.8em;border-left:3px solid #d33;white-space:pre-wrap;overflow-wrap:anywhere";

// Reads `lang=zh ask="How long?"`. Other words are for other plugins.
export function attributesIn(meta: string, known: string[]): Record<string, string> {
  const attributes: Record<string, string> = {};
  for (const [, name = "", doubleQuoted, singleQuoted, bare] of meta.matchAll(
    /([\w-]+)=(?:"([^"]*)"|'([^']*)'|(\S*))/g,
  )) {
    if (known.includes(name)) attributes[name] = doubleQuoted ?? singleQuoted ?? bare ?? "";
  }
  return attributes;
}

export function notes(mistakes: Mistake[]): Element {
  return element("div", { role: "note" }, ...mistakes.map(note));
}

function note([message, line, help]: Mistake): Element {
  const rows = [element("div", {}, ...marked(message))];
  if (line) rows.push(element("div", {}, element("code", {}, line)));
  if (help) rows.push(element("div", {}, ...marked(help)));
  return element("div", { style: NOTE }, ...rows);
}

// What stands between backticks is part of the block.
function marked(text: string): (Element | string)[] {
  return text.split("`").map((part, index) => (index % 2 === 0 ? part : element("code", {}, part)));
}
