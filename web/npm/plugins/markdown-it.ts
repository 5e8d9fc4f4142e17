// `fencelab/markdown-it`: draws each `timeline` and `fencelab-quiz` code block.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import type { FencelabMarkdownOptions } from "fencelab/markdown-it";
import type { Element } from "hast";
import type { MarkdownIt, Token } from "markdown-it";
import { type CodeBlock, renderPage } from "./block";
import { toHtml } from "./hast";
import type { Rendered } from "./rendered";

// The whole text of each page that is being rendered.
const sources = new WeakMap<object, string>();

export default function fencelab(md: MarkdownIt, options: FencelabMarkdownOptions = {}): void {
  const renderCode = md.renderer.rules["fence"];
  if (!renderCode) throw new Error("fencelab/markdown-it: this renderer has no rule for code blocks");

  // After a byte order mark, markdown-it would take a quiz in the first line for prose, and show its answers.
  md.core.ruler.before("block", "fencelab-bom", (state) => {
    state.src = state.src.replace(/^\uFEFF/, "");
  });

  // Runs before other plugins take their words out of a block's first line.
  md.core.ruler.after("block", "fencelab", ({ tokens, src, env, inlineMode }) => {
    if (inlineMode) return;
    const fences = tokens.filter((token) => token.type === "fence");
    const blocks = fences.map((token) => codeBlock(token, md));
    const readsTags = Boolean(md.options.html);
    const page = { file: fileOf(env), source: src, linesAbove: linesOfFrontMatter(env), blocks, readsTags };
    const results = renderPage(page, options);
    for (const [index, token] of fences.entries()) {
      if (results[index]) token.meta = { ...token.meta, fencelab: results[index] };
    }
  });

  md.renderer.rules["fence"] = (tokens, index, ...rest) => {
    const token = tokens[index];
    const block = token?.meta?.["fencelab"] as Rendered | undefined;
    if (!token || !block) return renderCode(tokens, index, ...rest);

    const code = block.kind === "mistakes" && block.keepsCode ? renderCode(tokens, index, ...rest) : "";
    const html = asHtml(block.kind === "element" ? block.element : block.note) + code;
    if (!isInCodeGroup(tokens, index)) return html;
    // VitePress shows and hides a group's tabs by these classes, and marks the first tab in its `info`.
    return `<div class="vp-block${token.info.endsWith(" active") ? " active" : ""}">${html}</div>\n`;
  };

  const render = md.render.bind(md);
  md.render = (source, env) => {
    if (env) sources.set(env, source);
    return render(source, env);
  };
}

function codeBlock(token: Token, md: MarkdownIt): CodeBlock {
  const [above, lastLine] = token.map ?? [-1, 0];
  return { info: md.utils.unescapeAll(token.info), text: token.content.replace(/\n$/, ""), line: above + 1, lastLine };
}

function isInCodeGroup(tokens: Token[], index: number): boolean {
  const edges = tokens.slice(0, index).filter((token) => token.type.startsWith("container_code-group_"));
  return edges.at(-1)?.nesting === 1;
}

// VitePress compiles the page as a Vue template. Without `v-pre`, it would look for a component of the element's name,
// and run what an author has written between braces.
function asHtml(node: Element): string {
  node.properties["v-pre"] = true;
  return `${toHtml(node)}\n`;
}

// VitePress takes a page's front matter off before markdown-it counts its lines, and keeps the rest as `content`.
function linesOfFrontMatter(env: unknown): number {
  const { content } = Object(env);
  const source = sources.get(Object(env));
  if (typeof content !== "string" || !source?.endsWith(content)) return 0;
  return source.slice(0, source.length - content.length).split("\n").length - 1;
}

// VitePress and Eleventy say which file they are rendering.
function fileOf(env: unknown): string {
  const { relativePath, page } = (env ?? {}) as { relativePath?: string; page?: { inputPath?: string } };
  return relativePath ?? page?.inputPath ?? "Markdown";
}
