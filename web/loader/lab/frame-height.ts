// How high an iframe has to be for a timeline's figure on a phone. It's measured on an unseen copy of that figure.

import type { Island } from "../islands/island";
import type { Lang } from "../page/notes";

// If the figure can't be loaded, the frame gets a height that most figures fit.
const USUAL_HEIGHT = 720;

export async function frameHeight(text: string, lang: Lang): Promise<number> {
  // On the site, this tag is an island, and not the npm package's element.
  const figure = document.createElement("fencelab-timeline") as HTMLElement as Island;
  figure.lang = lang;
  figure.dataset["props"] = JSON.stringify({ lang, lesson: "embed", name: "measured", text, captions: true });
  const frame = document.createElement("div");
  frame.className = "embed fl-measured-frame";
  frame.append(figure);

  document.body.append(frame);
  try {
    await figure.wake();
    return "awake" in figure.dataset ? Math.ceil(frame.getBoundingClientRect().height) : USUAL_HEIGHT;
  } finally {
    frame.remove();
  }
}
