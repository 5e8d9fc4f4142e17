// Draws a figure without controls, for a page that's printed before the figure has started.

import { make } from "./dom";

// In pixels. A picture of this width fits on paper.
export const STILL_WIDTH = 640;

// Takes the parts from `still_figure` in web/modules/element/src/exports.rs.
export function stillFigure([title = "", task = "", outcome = "", svg = "", ...captions]: string[]): HTMLElement {
  const picture = make("div", "fl-figure");
  // The module has escaped the author's words.
  picture.innerHTML = svg;
  const result = make("div", "fl-result", make("p", "", outcome));
  const steps = captions.length > 0 ? [make("ol", "", ...captions.map((caption) => make("li", "", caption)))] : [];
  return make("div", "fl-fig", make("p", "fl-fig-title", title), make("p", "fl-do", task), ...steps, result, picture);
}
