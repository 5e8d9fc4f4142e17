// What both elements do to live in a stranger's page.

import { watchColour } from "../../loader/frame/theme";
import { direction } from "../../loader/page/slide";
import { isElement } from "./content";
import { make } from "./dom";

// jsdom and happy-dom lay nothing out, and so have no viewport. There, an element only keeps its properties.
export const CAN_DRAW = "VisualViewport" in globalThis;

// A server has no `HTMLElement`, and never constructs an element.
export const Base = globalThis.HTMLElement ?? Object;

// A server that renders the page has no elements, and a page may have a script twice.
export function define(tag: string, element: CustomElementConstructor): void {
  if (typeof customElements === "object" && !customElements.get(tag)) customElements.define(tag, element);
}

// Puts the element that stands for the site's page into a shadow root.
export function fillRoot(root: ShadowRoot, page: HTMLElement, onColourChange: () => void): void {
  const watcher = make("span", "fl-page-colour");
  watchColour(watcher, onColourChange);
  root.append(watcher, make("div", "fl-reset", page));

  // mdBook and slides turn the page at an arrow key, and can't see that a control in a shadow root has the focus.
  page.addEventListener("keydown", (event) => {
    if (!isElement(event.target)) return;
    // Only on a slide does a key that nothing has used go on to the next page.
    const isOnSlide = page.hasAttribute("data-stage") || root.host.closest(".reveal") !== null;
    const isUsed = !isOnSlide || event.defaultPrevented || event.target.matches("input, [role=slider]");
    // mdBook and slides also have shortcuts on letters and on the space bar.
    const isTyped = event.target.matches("textarea");
    const pressesControl = event.key === " " && direction(event) === 0;
    if (isTyped || pressesControl || (isUsed && event.key.startsWith("Arrow"))) event.stopPropagation();
  });
}

// A script that ran before ours has set a plain property, which hides the element's own.
export function adoptProperty<Own extends object>(element: Own, name: keyof Own): void {
  if (!Object.hasOwn(element, name)) return;
  const early = element[name];
  Reflect.deleteProperty(element, name);
  element[name] = early;
}

// The nearest `lang`, also from inside another element's shadow root.
export function languageOf(element: Element): string {
  const marked = element.closest("[lang]");
  if (marked) return marked.getAttribute("lang") ?? "";
  const root = element.getRootNode();
  const isShadowRoot = root.nodeType === Node.DOCUMENT_FRAGMENT_NODE && "host" in root;
  return isShadowRoot ? languageOf((root as ShadowRoot).host) : "";
}
