// A timeline as code to paste into a post: a Markdown block, the npm package's element, or a frame with this site's figure.

import { encode, type State } from "../link/codec";
import type { Lang } from "../page/notes";

export function markdownBlock(text: string): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map((marks) => marks.length));
  const fence = "`".repeat(longest + 1);
  return `${fence}timeline\n${text.trimEnd()}\n${fence}\n`;
}

// Markdown ends a block of HTML at an empty line, so it has none.
export function elementHtml(text: string, lang: Lang): string {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const content = lines.join("\n").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return `<fencelab-timeline lang="${lang}">\n${content}\n</fencelab-timeline>\n`;
}

// `undefined` if the text is too long for an address. `page` is the site's page for frames.
export function frameHtml(state: State, page: URL, height: number): string | undefined {
  const hash = encode({ name: "shared", state });
  if (hash === undefined) return undefined;
  const address = new URL(hash, page).href.replaceAll("&", "&amp;");
  return `<iframe src="${address}" title="Fencelab" width="100%" height="${height}" frameborder="0"></iframe>\n`;
}
