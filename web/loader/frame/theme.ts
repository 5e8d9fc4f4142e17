// Finds out whether a page is light or dark. Each site marks that in its own way, but a dark one has light text.

export type Theme = "light" | "dark";

// The theme that an element's attribute names, or else that of its page.
export function themeOf(element: Element): Theme {
  const chosen = element.getAttribute("theme")?.toLowerCase();
  return chosen === "light" || chosen === "dark" ? chosen : themeOfPage(element);
}

function themeOfPage(element: Element): Theme {
  // A canvas reads every notation of a colour, such as `oklch(…)`.
  const pixel = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  if (!pixel) return "light";
  pixel.fillStyle = getComputedStyle(element).color;
  // Browsers that resist fingerprinting scramble pixels, so the usual notation is read without them.
  const hex = /^#(..)(..)(..)$/.exec(pixel.fillStyle);
  pixel.fillRect(0, 0, 1, 1);
  const channels = hex
    ? hex.slice(1).map((digits) => Number.parseInt(digits, 16))
    : pixel.getImageData(0, 0, 1, 1).data;
  const [red = 0, green = 0, blue = 0] = channels;
  const brightness = 0.299 * red + 0.587 * green + 0.114 * blue;
  return brightness > 140 ? "dark" : "light";
}

// Calls `onChange` whenever the page's colour may have changed. `watcher` has to inherit that colour.
export function watchColour(watcher: HTMLElement, onChange: () => void): void {
  watcher.style.transition = "color 1ms";
  watcher.addEventListener("transitionend", onChange);
  // A hidden element has no transitions, so it may have missed a change.
  new IntersectionObserver(onChange).observe(watcher);
}
