// Turns a `timeline` code block into the element, or into a note about its mistakes.

import type { FencelabMarkdownOptions } from "fencelab/remark";
import { isChineseTag, OPTIONS } from "../element/attributes";
import type { Mistake } from "../element/mistakes";
import { element } from "./hast";
import { posterOf } from "./module";
import { posterView } from "./poster";
import { attributesIn, HOST, notes, type Rendered, type Warning } from "./rendered";

const ATTRIBUTES = ["lang", "theme", "verdict", "loading", ...OPTIONS];

// In pixels. The picture can't follow the page's width, and one for a phone is readable everywhere.
const WIDTH = 360;

// `meta` is what follows the language on the opening fence.
export function renderTimeline(text: string, meta: string, options: FencelabMarkdownOptions): Rendered {
  const attributes: Record<string, string> = { lang: options.lang ?? "en" };
  if (options.theme) attributes["theme"] = options.theme;
  Object.assign(attributes, attributesIn(meta, ATTRIBUTES));
  const isChinese = isChineseTag(attributes["lang"] ?? "");
  const answer = posterOf(text, attributes, {
    lang: isChinese ? "zh" : "en",
    theme: attributes["theme"]?.toLowerCase() === "dark" ? "dark" : "light",
    width: options.width ?? WIDTH,
  });
  if (answer.kind === "mistakes") {
    const warnings = answer.mistakes.map((mistake) => warning(mistake, text));
    return { kind: "mistakes", note: notes(answer.mistakes), keepsCode: true, warnings };
  }
  const poster = posterView(answer, isChinese, attributes["verdict"]?.toLowerCase() === "hidden");
  const figure = element("fencelab-timeline", { ...attributes, text, style: HOST }, poster);
  return { kind: "element", element: figure, warnings: answer.warnings.map((pitfall) => warning(pitfall, text)) };
}

function warning(mistake: Mistake, text: string): Warning {
  const [, wrongLine] = mistake;
  const index = wrongLine === "" ? -1 : text.split("\n").findIndex((line) => line.trim() === wrongLine);
  return { line: index + 1, message: mistake.filter((part) => part !== "").join("\n") };
}
