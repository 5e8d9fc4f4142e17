// Students guess first, so a figure on a slide keeps its outcome back until the teacher asks for it.

import type { Lang, Tools } from "../page/notes";

const SHOW: Record<Lang, string> = { zh: "揭晓结果", en: "Show what happens" };

// Keys that use a figure's slider. The others move the focus or turn the page, and give nothing away.
const SLIDER_KEYS = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End"];

export function hideOutcome(figure: HTMLElement, tools: Tools): void {
  const button = tools.button(SHOW[tools.langOf(figure)], () => {
    show();
    tools.focusOn(figure.querySelector<HTMLElement>(".fl-main"));
  });
  button.className = "reveal";

  function show(): void {
    figure.classList.replace("fl-untold", "told");
    button.remove();
  }

  figure.classList.add("fl-untold");
  figure.before(button);
  // Playing or dragging would mean nothing without the outcome.
  figure.addEventListener("click", show);
  figure.addEventListener("pointerdown", ({ target }) => {
    // The slide may move now, so a button has to wait for its click.
    if (target instanceof Element && target.closest("svg")) show();
  });
  figure.addEventListener("keydown", ({ key, target }) => {
    if (SLIDER_KEYS.includes(key) && target instanceof Element && target.matches("[role=slider]")) show();
  });
}
