// The types of the plugin for remark.
import type { FencelabMarkdownOptions } from "./markdown.js";

export type { FencelabMarkdownOptions };

/** Turns each `timeline` or `fencelab-quiz` code block into its element, which also reads without scripts. Works in Markdown and MDX. */
export default function fencelab(options?: FencelabMarkdownOptions): (tree: { type: string }, file: object) => void;
