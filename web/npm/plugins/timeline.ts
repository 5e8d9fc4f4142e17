// Turns a `timeline` code block into the element, or into a note about attributes that don't fit its timeline.

import { element } from "./hast";
import { posterOf } from "./module";
import { posterView } from "./poster";
import { HOST, notes, type Rendered } from "./rendered";

// In pixels. The picture can't follow the page's width, and one for a phone is readable everywhere.
const WIDTH = 360;

export function renderTimeline(
  text: string,
  attributes: Record<string, string>,
  isChinese: boolean,
  width = WIDTH,
): Rendered {
  const theme = attributes["theme"]?.toLowerCase() === "dark" ? "dark" : "light";
  // On a slide, the picture mustn't give the ending away before the figure starts.
  const shown =
    "slide" in attributes && !("machines" in attributes) ? { ...attributes, verdict: "hidden" } : attributes;
  const answer = posterOf(text, shown, { lang: isChinese ? "zh" : "en", theme, width });
  if (answer.kind === "mistakes") {
    const mistakes = answer.mistakes.map((parts) => ({ line: 0, message: parts.filter(Boolean).join("\n") }));
    return { kind: "mistakes", note: notes(answer.mistakes), keepsCode: true, mistakes, warnings: [] };
  }
  const poster = posterView(answer, isChinese, shown["verdict"] === "hidden");
  const figure = element("fencelab-timeline", { ...attributes, text, style: HOST }, poster);
  return { kind: "element", element: figure, warnings: [] };
}
