// The types of the plugin for markdown-it.
import type { FencelabMarkdownOptions } from "./markdown.js";

export type { FencelabMarkdownOptions };

/** Turns each `timeline` or `fencelab-quiz` code block into its element, which also reads without scripts. Pass it to `md.use`. */
export default function fencelab(md: { renderer: unknown }, options?: FencelabMarkdownOptions): void;
