// `fencelab/markdown-it`: draws each `timeline` and `fencelab-quiz` code block.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import type { FencelabMarkdownOptions } from "fencelab/markdown-it";
import type { Element } from "hast";
import type { MarkdownIt } from "markdown-it";
import { renderBlock } from "./block";
import { toHtml } from "./hast";

// The whole text of each page that is being rendered.
const sources = new WeakMap<object, string>();

export default function fencelab(md: MarkdownIt, options: FencelabMarkdownOptions = {}): void {
  const renderCode = md.renderer.rules["fence"];
  if (!renderCode) throw new Error("fencelab/markdown-it: this renderer has no rule for code blocks");
  md.renderer.rules["fence"] = (tokens, index, ...rest) => {
    const token = tokens[index];
    if (!token) return renderCode(tokens, index, ...rest);
    const [language = "", ...words] = token.info.trim().split(/\s/);
    const [, env] = rest;
    const meta = md.utils.unescapeAll(words.join(" "));
    const text = token.content.replace(/\n$/, "");
    const line = linesOfFrontMatter(env) + (token.map?.[0] ?? 0) + 1;
    const block = renderBlock({ language, meta, text, file: fileOf(env), line }, options);
    if (!block) return renderCode(tokens, index, ...rest);

    if (block.kind === "element") return asHtml(block.element);
    return asHtml(block.note) + (block.keepsCode ? renderCode(tokens, index, ...rest) : "");
  };

  const render = md.render.bind(md);
  md.render = (source, env) => {
    if (env) sources.set(env, source);
    return render(source, env);
  };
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
