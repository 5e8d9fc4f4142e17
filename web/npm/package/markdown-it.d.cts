// The types of the plugin for markdown-it, for `require`.
import type { FencelabMarkdownOptions } from "./markdown.js" with { "resolution-mode": "import" };

/** Turns each `timeline` or `fencelab-quiz` code block into its element, which also reads without scripts. Pass it to `md.use`. */
declare function fencelab(md: { renderer: unknown }, options?: FencelabMarkdownOptions): void;

export = fencelab;
