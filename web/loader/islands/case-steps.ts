// The steps of a case (web/playground/src/ui/step_list.rs).

interface CaseStep {
  event: number;
  content: Node;
  text: string;
}

// Reads a figure's steps from the static page: from its first picture, or from the list below its guess.
export function readSteps(figure: Element): CaseStep[] {
  if (figure.closest(".fl-explored")) return [];
  const list = figure.closest(".predict")?.querySelector(":scope > ol") ?? figure.querySelector(".fl-case-steps");
  const sentences = [...(list?.querySelectorAll(".fl-case-text") ?? [])];
  return sentences.map((sentence) => ({
    event: Number(sentence.parentElement?.dataset["event"]),
    content: sentence.cloneNode(true),
    text: sentence.textContent?.trim() ?? "",
  }));
}

// On a phone, the picture is below the list, and may be out of view when a reader taps a step.
export function showPictureOfStep(): void {
  const MARGIN = 8;
  addEventListener("click", ({ target }) => {
    if (!(target instanceof Element) || target.closest("a, .aside, [data-slides]")) return;
    const step = target.closest(".fl-case-steps li");
    const figure = step?.closest(".fl-fig");
    const picture = figure?.querySelector(".fl-figure")?.getBoundingClientRect();
    const caption = figure?.querySelector(".fl-case-caption")?.getBoundingClientRect();
    if (!(step && picture && caption)) return;

    // If the step itself has to leave the window, the caption repeats it.
    const bothFit = picture.bottom - step.getBoundingClientRect().top + MARGIN <= innerHeight;
    const hiddenBelow = Math.max(picture.bottom, bothFit ? 0 : caption.bottom) + MARGIN - innerHeight;
    scrollBy(0, Math.min(picture.top - MARGIN, Math.max(0, hiddenBelow)));
  });
}

// Tells a figure of connections how much of this frame its host has scrolled out of view (connections.css). Only an
// observer can learn that from another site.
export function followHostScrolling(): void {
  const STEPS = 100;
  if (typeof IntersectionObserver !== "function") return;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, intersectionRect, boundingClientRect } of entries) {
        const aboveView = intersectionRect.top > boundingClientRect.top + 1 ? intersectionRect.top : 0;
        (target as HTMLElement).style.setProperty("--above-view", `${aboveView}px`);
      }
    },
    { threshold: Array.from({ length: STEPS + 1 }, (_, step) => step / STEPS) },
  );
  addEventListener("click", ({ target }) => {
    const logs = target instanceof Element && target.closest(".fl-connections")?.querySelector(".fl-logs");
    if (!logs) return;
    // Observing anew gets a report, even if as much of the figure is in view as before.
    observer.unobserve(logs);
    observer.observe(logs);
  });
}
