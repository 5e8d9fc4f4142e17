// `fencelab/remark`: draws each `timeline` and `fencelab-quiz` code block, in Markdown and in MDX.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import type { FencelabMarkdownOptions } from "fencelab/remark";
import type { Element } from "hast";
import type { Code, Node, Parent } from "mdast";
import { type CodeBlock, renderPage } from "./block";
import type { Rendered } from "./rendered";

interface File {
  path?: string;
  value?: string | Uint8Array;
}

export default function fencelab(options: FencelabMarkdownOptions = {}): (tree: Node, file: File) => void {
  return (tree, { path = "Markdown", value = "" }) => {
    const source = typeof value === "string" ? value : new TextDecoder().decode(value);
    const found = codeIn(tree);
    const blocks = found.map(({ code }) => codeBlock(code));
    const results = renderPage({ file: path, source, linesAbove: 0, blocks, readsTags: true }, options);
    for (const [index, { code, siblings }] of found.entries()) {
      const block = results[index];
      if (block) siblings.splice(siblings.indexOf(code), 1, ...nodesFor(block, code));
    }
  };
}

// A node without a language may be indented code.
function codeIn(node: Node): { code: Code; siblings: Node[] }[] {
  const siblings = "children" in node ? (node as Parent).children : [];
  return siblings.flatMap((child) =>
    child.type === "code" && child.lang ? [{ code: child, siblings }] : codeIn(child),
  );
}

function codeBlock({ lang, meta, value, position }: Code): CodeBlock {
  // remark keeps Windows' line ends, and an HTML parser doesn't.
  const text = value.replace(/\r\n?/g, "\n");
  return { info: `${lang} ${meta ?? ""}`, text, line: position?.start.line ?? 0, lastLine: position?.end.line ?? 0 };
}

function nodesFor(block: Rendered, code: Code): Node[] {
  if (block.kind === "element") return [shownAs(block.element)];
  return block.keepsCode ? [shownAs(block.note), code] : [shownAs(block.note)];
}

// remark-rehype and MDX make an element of any node with this data, even where raw HTML is turned off.
function shownAs({ tagName, properties, children }: Element): Node {
  return { type: "fencelab", data: { hName: tagName, hProperties: properties, hChildren: children } };
}
