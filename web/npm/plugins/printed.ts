// Lays out a quiz for readers without scripts, in the page's own font and colours.

import type { Element, ElementContent } from "hast";
import type { Passage, Span } from "../../loader/generated";
import type { PrintedQuestion } from "../element/quiz/reading";
import { element } from "./hast";

const LINE = "1px solid #8888";
const QUESTION = `margin-block:16px;padding:12px 16px;border:${LINE};border-radius:12px;break-inside:avoid;overflow-wrap:anywhere`;
const TITLE = "font-size:0.875em;font-weight:600";
const PASSAGE = "margin-block:0.4em";
const LISTING = `${PASSAGE};padding:8px 10px;border:${LINE};border-radius:8px;font:0.875em/1.5 monospace;white-space:pre-wrap`;
const QUOTATION = `${PASSAGE};padding-left:0.7em;border-left:${LINE}`;
const ROW = `${PASSAGE};display:flex;gap:0.5em`;
const CELL = `padding:4px 10px;border:${LINE}`;

// `pictures` also has those that follow an answer. The live quiz asks these elements where the site's bundler has put them.
export function printedQuiz(questions: PrintedQuestion[], pictures: string[]): Element {
  const all = pictures.map((address) => picture(address, { alt: "", "data-picture": address, loading: "lazy" }));
  return element(
    "div",
    {},
    ...questions.map(question),
    ...(all.length > 0 ? [element("div", { hidden: true }, ...all)] : []),
  );
}

// Without its dot, a bundler takes a path for the name of a package.
function picture(address: string, properties: Element["properties"]): Element {
  return element("img", { src: /^\.{0,2}\//.test(address) ? address : `./${address}`, ...properties });
}

function question({ title, stem, says, has_boxes, options }: PrintedQuestion): Element {
  const claim =
    says.length === 0 ? [] : [element("div", { style: PASSAGE }, element("b", {}, "“", ...text(says), "”"))];
  const rows = options.map((option) => {
    const verdict = option.verdict === "" ? [] : [element("b", {}, option.verdict)];
    return row(has_boxes ? "☐" : "○", [...verdict, ...text(option.text)]);
  });
  return element(
    "div",
    { style: QUESTION },
    element("div", { style: TITLE }, title),
    ...stem.map(passage),
    ...claim,
    ...rows,
  );
}

// Its first paragraph goes on in the line that it stands in.
function text(passages: Passage[]): ElementContent[] {
  const [first, ...rest] = passages;
  return first?.kind === "paragraph" ? [...first.spans.map(span), ...rest.map(passage)] : passages.map(passage);
}

function passage(part: Passage): Element {
  switch (part.kind) {
    case "paragraph":
      return element("div", { style: PASSAGE }, ...part.spans.map(span));
    case "quotation":
      return element("div", { style: QUOTATION }, ...part.spans.map(span));
    case "list-item":
      return row(part.marker, part.spans.map(span));
    case "listing":
      // Vue keeps the indentation only in a `<pre>`, and Docusaurus only in a `<code>` within that.
      return element("pre", { style: LISTING }, element("code", {}, part.code));
    case "table":
      return element(
        "table",
        { style: `${PASSAGE};display:block;overflow-x:auto;overflow-wrap:normal;border-collapse:collapse` },
        element("tbody", {}, ...part.rows.map(tableRow)),
      );
  }
}

function tableRow(cells: Span[][], place: number): Element {
  return element(
    "tr",
    {},
    ...cells.map((cell) => element(place === 0 ? "th" : "td", { style: CELL }, ...cell.map(span))),
  );
}

function row(marker: string, content: ElementContent[]): Element {
  return element("div", { style: ROW }, element("span", {}, `${marker} `), element("div", {}, ...content));
}

function span({ text: value, is_code, is_strong, is_emphasised, link, picture: address }: Span): ElementContent {
  let content: ElementContent = { type: "text", value };
  if (address !== undefined) content = picture(address, { alt: value, style: "max-width:100%" });
  if (is_code) content = element("code", {}, content);
  if (is_strong) content = element("strong", {}, content);
  if (is_emphasised) content = element("em", {}, content);
  if (link !== undefined) content = element("a", { href: link }, content);
  return content;
}
