// `fencelab/remark`: draws each `timeline` and `fencelab-quiz` code block, in Markdown and in MDX.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import type { FencelabMarkdownOptions } from "fencelab/remark";
import type { Element } from "hast";
import type { Code, Node, Parent } from "mdast";
import { renderBlock } from "./block";

interface File {
  path?: string;
}

export default function fencelab(options: FencelabMarkdownOptions = {}): (tree: Node, file: File) => void {
  return (tree, file) => replaceBlocks(tree, file, options);
}

function replaceBlocks(node: Node, file: File, options: FencelabMarkdownOptions): void {
  if (!("children" in node)) return;
  const children: Node[] = [];
  for (const child of (node as Parent).children) {
    replaceBlocks(child, file, options);
    if (child.type === "code") children.push(...nodesFor(child, file, options));
    else children.push(child);
  }
  node.children = children;
}

function nodesFor(code: Code, file: File, options: FencelabMarkdownOptions): Node[] {
  // remark keeps Windows' line ends, and an HTML parser doesn't.
  const text = code.value.replace(/\r\n?/g, "\n");
  const place = { file: file.path ?? "Markdown", line: code.position?.start.line ?? 1 };
  const block = renderBlock({ language: code.lang ?? "", meta: code.meta ?? "", text, ...place }, options);
  if (!block) return [code];

  if (block.kind === "element") return [shownAs(block.element)];
  return block.keepsCode ? [shownAs(block.note), code] : [shownAs(block.note)];
}

// remark-rehype and MDX make an element of any node with this data, even where raw HTML is turned off.
function shownAs({ tagName, properties, children }: Element): Node {
  return { type: "fencelab", data: { hName: tagName, hProperties: properties, hChildren: children } };
}
