// What a code block becomes, whichever kind it is.

import type { Element } from "hast";
import { type Mistake, paragraphsOf } from "../element/mistakes";
import { element } from "./hast";

// A mistake for the terminal. Line 0 is the block's opening fence.
export interface Warning {
  line: number;
  message: string;
}

export type Rendered = (
  | { kind: "element"; element: Element }
  // `keepsCode` says whether the block is still shown, below the note.
  | { kind: "mistakes"; note: Element; keepsCode: boolean; mistakes: Warning[] }
) & { warnings: Warning[] };

// Until a script defines an element, it has no styles of its own.
export const HOST = "display:block;margin-block:16px";
const NOTE = "padding:0.5em 0.8em;border-left:3px solid #d33;white-space:pre-wrap;overflow-wrap:anywhere";

export function notes(mistakes: Mistake[]): Element {
  return element("div", { role: "note" }, ...mistakes.map(note));
}

function note([message, line, help]: Mistake): Element {
  const quoted = line ? [element("div", {}, element("code", {}, line))] : [];
  return element("div", { style: NOTE }, ...paragraphs(message), ...quoted, ...paragraphs(help));
}

// Vue keeps the indentation only in a `<pre>`, and Docusaurus only in a `<code>` within that.
function paragraphs(message: string): Element[] {
  return paragraphsOf(message).map(({ text, isListing }) =>
    isListing ? element("pre", {}, element("code", {}, text)) : element("div", {}, ...marked(text)),
  );
}

// What stands between backticks is part of the block.
function marked(text: string): (Element | string)[] {
  return text.split("`").map((part, index) => (index % 2 === 0 ? part : element("code", {}, part)));
}
