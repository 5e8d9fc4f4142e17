// How the editor looks. The site's style sheet doesn't reach into its shadow root, but the site's colours and font do.

import { EditorView } from "@codemirror/view";

const WORKERS = 6;
const workers = Array.from({ length: WORKERS }, (_, number) => [
  `.worker-${number}`,
  { color: `var(--worker-${number})`, fontWeight: "700" },
]);

export const theme = EditorView.theme({
  "&": { flex: "1 1 auto", minHeight: "0" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { overflow: "auto", font: "inherit" },
  ".cm-content": { padding: "0.5em 0", caretColor: "var(--ink)" },
  ".cm-line": { display: "flow-root", padding: "0 0.7em 0 0.4em" },
  ".cm-gutters": { border: "0", background: "none", color: "var(--faint)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "2.2em", padding: "0 0.3em 0 0.4em" },

  // The classes of a `Line` (language.ts).
  ".comment": { color: "var(--faint)" },
  ".string": { color: "var(--good)" },
  ".number": { color: "var(--risk)" },
  ".keyword": { color: "var(--accent)" },
  ...Object.fromEntries(workers),
  ".lit": { background: "var(--accent-soft)" },
  ".moved": { background: "var(--panel)", boxShadow: "inset 3px 0 var(--accent)" },
  ".faulty": { background: "var(--warm-soft)", boxShadow: "inset 3px 0 var(--warm)" },
  // A line's background would cover the editor's focus ring.
  ".lit, .moved, .faulty": { clipPath: "inset(0 2px 0 0)" },
  "[data-result]::after": {
    content: "attr(data-result)",
    float: "right",
    marginLeft: "1em",
    color: "var(--faint)",
    fontFamily: "var(--sans)",
    fontSize: "0.85em",
    // As high as the line's own text.
    lineHeight: "calc(var(--line) / 0.85)",
    letterSpacing: "0",
  },
  ".good::after": { color: "var(--good)", fontWeight: "600" },
  ".risk::after": { color: "var(--risk)", fontWeight: "600" },
  ".harm::after": { color: "var(--warm)", fontWeight: "600" },

  // Errors and warnings differ in shape, too.
  ".cm-lintRange": {
    padding: "0",
    backgroundImage: "none",
    textDecorationSkipInk: "none",
    textUnderlineOffset: "0.2em",
  },
  ".cm-lintRange-error": { textDecoration: "underline wavy 1px var(--warm)" },
  ".cm-lintRange-warning": { textDecoration: "underline dotted 2px var(--risk)" },
  ".cm-diagnostic": { maxWidth: "26rem", padding: "0.4em 0.7em", fontFamily: "var(--sans)" },
  ".cm-diagnosticAction": {
    display: "block",
    margin: "0.4em 0 0",
    padding: "0.3em 0.7em",
    background: "var(--accent)",
    color: "var(--paper)",
  },

  ".cm-tooltip": {
    overflow: "hidden",
    border: "1px solid var(--rule-strong)",
    borderRadius: "8px",
    background: "var(--paper)",
    boxShadow: "0 6px 24px rgb(0 0 0 / 15%)",
    lineHeight: "1.45",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": {
    maxWidth: "min(30rem, 92vw)",
    maxHeight: "15.5em",
    fontFamily: "inherit",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "0.45em 0.7em", whiteSpace: "normal" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
    background: "var(--accent-soft)",
    color: "inherit",
  },
  ".cm-completionDetail": {
    marginLeft: "0.8em",
    color: "var(--faint)",
    font: "0.88em var(--sans)",
    letterSpacing: "0",
  },

  "@media (forced-colors: active)": {
    ".lit, .faulty, [aria-selected]": { outline: "1px solid CanvasText", outlineOffset: "-1px" },
  },
});
