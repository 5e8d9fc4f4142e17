// The slides of a class: keys and links lead from one to the next.

import type { Tools } from "../page/notes";
import { direction, leaveKeysToSlides, PAGE_KEYS, zoomToFit } from "../page/slide";
import { SlideFigure } from "./slide-figure";

// Figures need this much room, in CSS pixels. In a smaller window, slides are read like any page.
// On a projector that's 1280 pixels wide, their labels of 12 pixels become 20.
const NARROWEST = 760;
// Smaller text can't be read from the last row: a slide with more than that has to be scrolled.
const LEAST = 0.85;

// Whether the window has room for all of a slide.
const fits = (slide: Element): boolean => slide.getBoundingClientRect().height <= innerHeight + 1;

// Shows everything on a slide as large as the window allows.
function fit(slide: HTMLElement): void {
  const isZoomed = innerWidth >= NARROWEST && zoomToFit(slide, innerWidth / NARROWEST, LEAST, () => fits(slide));
  if (!isZoomed) slide.style.setProperty("--zoom", "1");
}

export function open(slides: HTMLElement, tools: Tools): void {
  const all = [...slides.querySelectorAll<HTMLElement>(":scope > section")];
  const stages = all.map((slide) => {
    const figure = slide.querySelector(":scope > .printed")?.previousElementSibling;
    return figure instanceof HTMLElement ? new SlideFigure(slide, figure, tools).stages : undefined;
  });
  // The slide that somebody is at or, if that's out of view, the one in the middle of the window.
  const here = (): number => {
    const own = all.findIndex((slide) => slide.contains(document.activeElement));
    const place = all[own]?.getBoundingClientRect();
    if (place && place.bottom > 1 && place.top < innerHeight - 1) return own;
    return Math.max(0, all.filter((slide) => slide.getBoundingClientRect().top < innerHeight / 2).length - 1);
  };
  // The slide that's shown. When the window changes its size, the browser scrolls somewhere else.
  let [at, height] = [here(), innerHeight];
  addEventListener("scroll", () => {
    if (innerHeight === height) at = here();
  });
  const fitAll = (changed: HTMLElement[]): void => {
    changed.forEach(fit);
    height = innerHeight;
    const shown = all[at];
    if (shown && changed.includes(shown) && fits(shown)) tools.scrollTo(shown);
  };
  // Figures arrive later, also with the answer to a question, and make a slide longer.
  const sizes = new ResizeObserver((changes) => {
    const changed = new Set(changes.flatMap(({ target }) => [target, target.parentElement]));
    fitAll(all.filter((slide) => changed.has(slide)));
  });
  for (const part of slides.querySelectorAll(":scope > section, :scope > section > *")) sizes.observe(part);
  addEventListener("resize", () => fitAll(all));
  const go = (to: number): void => {
    const next = all[to];
    if (!next) return;
    at = to;
    tools.scrollTo(next);
  };
  const turn = (event: KeyboardEvent): void => {
    const steps = direction(event);
    if (steps === 0) return;
    event.preventDefault();
    event.stopPropagation();
    if (stages[at]?.move(steps)) return;

    const { top, bottom } = all[at]?.getBoundingClientRect() ?? new DOMRect();
    // What's left of a slide that doesn't fit comes first.
    const left = steps > 0 ? bottom - innerHeight : -top;
    if (PAGE_KEYS.includes(event.key) && left > 8) scrollBy(0, steps * Math.min(left, innerHeight * 0.8));
    else go(at + steps);
  };
  // Before a handle of a figure gets them.
  addEventListener("keydown", turn, true);
  leaveKeysToSlides(slides);
  for (const [place, slide] of all.entries()) {
    slide.querySelector("a.next")?.addEventListener("click", (event) => {
      // In a frame, the browser would scroll the page around it, too.
      event.preventDefault();
      if (!stages[place]?.move(1)) go(place + 1);
    });
  }
}
