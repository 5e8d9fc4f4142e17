// Keeps the next question in the reader's view. A frame that's as high as its content has nothing to scroll, so after
// the reader's click, the page around it has to.

import { isInElement } from "./place";

const NEW_SCREEN = ["fencelab-question-start", "fencelab-quiz-screen", "fencelab-level-screen"];

export function keepNewScreensInView(): void {
  if (self === top || typeof IntersectionObserver !== "function") return;

  // A link or another tab can also bring a new screen, and must leave the host's page where it is.
  let isAfterClick = false;
  const noteClick = (): void => {
    isAfterClick = true;
  };
  const showScreen = ({ target }: Event): void => {
    const island = target instanceof Element && target.closest("fencelab-quiz, fencelab-level");
    if (island && isAfterClick) showTopIfHidden(island);
    isAfterClick = false;
  };
  addEventListener("click", noteClick, { capture: true });
  for (const type of NEW_SCREEN) addEventListener(type, showScreen, { capture: true });
}

// Only an observer can learn what another site has scrolled out of view.
function showTopIfHidden(island: Element): void {
  const observer = new IntersectionObserver(([entry]) => {
    observer.disconnect();
    if (!entry) return;
    const { top } = entry.boundingClientRect;
    if (entry.isIntersecting && entry.intersectionRect.top <= top + 1) return;

    // Safari lets no frame scroll another site, so the element does it where there is one.
    if (isInElement()) parent.postMessage({ subject: "fencelab.show", top }, "*");
    else island.scrollIntoView({ behavior: "instant" });
  });
  observer.observe(island);
}
