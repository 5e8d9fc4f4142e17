// Lays out what the element shows until it starts. Each row is as high as that of the live figure, so nothing moves then.
// The measures are those of web/styles/figure.css, web/styles/case.css and web/npm/element/element.css; a browser test compares the heights.

import type { Element, ElementContent } from "hast";
import { element } from "./hast";
import type { Poster } from "./module";

const CARD =
  "all:initial;display:block;box-sizing:border-box;container-type:inline-size;max-width:920px;margin-inline:auto;padding:12px;" +
  "direction:ltr;visibility:inherit;color:inherit;font-family:inherit;font-size:16px;line-height:1.45;" +
  "overflow-wrap:anywhere;text-autospace:normal;break-inside:avoid";
const TITLE = "margin-bottom:3.2px;font-size:18.4px;font-weight:700";
const TASKS = "display:grid;margin-bottom:6.4px";
const TASK = "grid-area:1/1";
const OUTCOMES =
  "display:grid;min-height:2.5em;margin-bottom:6.4px;font-size:clamp(18.4px,3.2cqi,24px);font-weight:650;line-height:1.25;" +
  "letter-spacing:-0.01em;word-break:keep-all";
const OUTCOME = "grid-area:1/1;text-wrap:balance";
const RULES = "display:flex;flex-wrap:wrap;column-gap:6.4px;font-size:14px";
const RULE = "box-sizing:border-box;min-height:44px;padding:7.4px 14.6px";
const BUTTONS = "height:48.8px";

// A style attribute can't have a container query. These two columns wrap below 736 pixels, as the live ones do, and the
// list then goes below the picture.
const COLUMNS = "display:flex;flex-wrap:wrap-reverse;align-items:flex-end";
const COLUMN = "flex-basis:calc((736px - 100%) * 999);min-width:0";
const STEPS = "margin:0;padding:0 0 30.2px 44px;list-style:decimal";
const STEP =
  "display:list-item;margin:0;box-sizing:border-box;min-height:44px;padding:9.6px 6.4px 8px 0;line-height:1.5";
const BELOW_PICTURE = "display:grid;margin-block:4.8px;font-size:14px";

// Lets a line break between two phrases, as `<wbr>` does.
const BREAK = "\u200b";

// Keeps a line from breaking at the hyphen of a name, as `.fl-tied` does.
const withWholeNames = (sentence: string): string => sentence.replaceAll("-", "-\u2060");

export function posterView(poster: Poster, isChinese: boolean, hidesOutcome: boolean): Element {
  const title = poster.title === null ? [] : [element("div", { style: TITLE }, poster.title)];
  const task = poster.authorsTask === null ? [] : [element("div", { style: TASK }, poster.authorsTask)];
  const sentence = withWholeNames(poster.outcome.join(isChinese ? BREAK : ""));
  const outcome = hidesOutcome ? spaceFor(sentence, OUTCOME) : element("div", { style: OUTCOME }, sentence);
  const others = poster.otherOutcomes.map((phrases) => spaceFor(withWholeNames(phrases.join(BREAK)), OUTCOME));
  const card = { style: isChinese ? `${CARD};line-break:strict` : CARD };
  const tasks = [...task, spaceFor(poster.task, TASK)];
  const drawing = picture(poster.svg, hidesOutcome ? poster.task : poster.outcome.join(""));
  const controls = [
    element("div", { style: RULES }, ...poster.rules.map((label) => spaceFor(label, RULE))),
    element("div", { style: BUTTONS }),
  ];
  if (poster.captions.length === 0) {
    const outcomes = element("div", { style: OUTCOMES }, outcome, ...others);
    return element("div", card, ...title, element("div", { style: TASKS }, ...tasks), outcomes, drawing, ...controls);
  }

  // Below its picture, the live figure repeats each step.
  const repeated = poster.captions.map((caption) => spaceFor(caption, `${TASK};text-indent:29px`));
  const figure = element(
    "div",
    { style: `flex-grow:6;${COLUMN}` },
    element("div", { style: `${OUTCOMES};font-size:18.4px` }, outcome, ...others),
    drawing,
    element("div", { style: BELOW_PICTURE }, ...tasks, ...repeated),
    ...controls,
  );
  return element("div", card, ...title, element("div", { style: COLUMNS }, stepList(poster.captions), figure));
}

function stepList(captions: string[]): Element {
  const items = captions.map((caption) => element("li", { style: STEP }, caption));
  return element("div", { style: `flex-grow:4;${COLUMN}` }, element("ol", { style: STEPS }, ...items));
}

// The picture keeps its height in a place of any width, as the live one does. It also keeps its own font: without
// a script, nothing makes the labels smaller where the page's font is wide.
function picture(svg: Element, title: string): Element {
  const style = `display:block;width:100%;height:${svg.properties["height"]}px`;
  return element("svg", { ...svg.properties, style }, element("title", {}, title), ...withoutTitles(svg.children));
}

// The track's tooltips name outcomes that didn't happen, and an excerpt would quote them.
function withoutTitles(nodes: ElementContent[]): ElementContent[] {
  const kept = nodes.filter((node) => node.type !== "element" || node.tagName !== "title");
  return kept.map((node) => (node.type === "element" ? { ...node, children: withoutTitles(node.children) } : node));
}

// Takes as much room as a text in the page's font. The text is in an attribute, so that feeds, excerpts and search
// indexes, which drop styles, don't quote outcomes that didn't happen.
function spaceFor(text: string, style: string): Element {
  const unseen = `all:unset;display:block !important;visibility:hidden;white-space:normal;${style}`;
  return element("input", { type: "button", value: text, hidden: true, disabled: true, style: unseen });
}
