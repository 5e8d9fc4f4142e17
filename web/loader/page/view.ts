// Drawing, scrolling and focus: pictures draw only the part in view, except on paper and in files;
// links and scripts scroll to an element and focus it.

// Makes all pictures in `root` draw completely, or only the part in view again.
export function showAll(root: ParentNode, all: boolean): void {
  for (const figure of root.querySelectorAll(".fl-figure")) {
    figure.toggleAttribute("data-whole", all);
    // Makes the picture check its scroll position and this attribute.
    figure.dispatchEvent(new Event("scroll"));
  }
}

// Scrolls to an element, leaving `below` pixels above it. In a frame, `scrollIntoView` would scroll
// the page around it, too.
export function scrollTo(element: Element, below = 0): void {
  uncover(element);
  scrollBy(0, element.getBoundingClientRect().top - below);
}

// Opens the covered section that an element is in.
export function uncover(element: Element | null): void {
  const section = element?.closest<HTMLDetailsElement>(".covered");
  if (section) section.open = true;
}

// A link to a heading opens its section.
export function uncoverTargets(): void {
  const open = (): void => uncover(document.querySelector(":target"));
  addEventListener("hashchange", open);
  if (location.hash) addEventListener("load", open);
  open();
}

// Replaces the questions in `root`, and keeps the one that the reader is at in its place. The browser
// can't do that, as the element that it would go by is gone.
export function keepQuestion(root: Element, replace: () => void): void {
  const places = (): DOMRect[] => [...root.querySelectorAll("form")].map((it) => it.getBoundingClientRect());
  const before = places();
  const at = before.map((it) => it.top < innerHeight / 2 && it.bottom > 0).lastIndexOf(true);
  replace();
  const [was, is] = [before[at], places()[at]];
  if (was && is) scrollBy(0, is.top - was.top);
}

// Focuses an element, but never takes the focus from the page around a frame.
export function focusOn(element: HTMLElement | null | undefined): void {
  if (self === top || document.hasFocus()) element?.focus({ preventScroll: true });
}

// Nobody can answer a guess on paper, so its solved picture follows it there.
function addSolvedGuesses(): void {
  for (const solved of document.querySelectorAll<HTMLTemplateElement>(".predict > template"))
    solved.replaceWith(solved.content);
}

export function printAll(): void {
  addEventListener("beforeprint", addSolvedGuesses);
  addEventListener("beforeprint", () => showAll(document, true));
  addEventListener("afterprint", () => showAll(document, false));
}
