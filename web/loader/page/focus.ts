// Keeps the keyboard focus in place: if the focused element is removed or disabled, the focus moves
// to the nearest one that's left.

import type { Tools } from "./notes";

const HOMES = "button:enabled, input:enabled, select, textarea, summary, a[href], [tabindex='0']";
// By then, the changes after a key or a click have been drawn.
const DRAWN_MS = 60;

// The last focused element, and all elements around it.
let path: Element[] = [];

export function keepFocus({ focusOn }: Tools): void {
  document.addEventListener("focusin", (event) => {
    path = event.composedPath().filter((it) => it instanceof Element);
  });
  for (const kind of ["keyup", "click"]) addEventListener(kind, () => setTimeout(() => focusOn(home()), DRAWN_MS));
}

// Where the focus should move, if it has to move at all.
function home(): HTMLElement | undefined {
  const [last] = path;
  if (!last || (document.activeElement !== document.body && document.activeElement !== last)) return undefined;
  if (last.isConnected && !last.matches(":disabled") && isShown(last)) return undefined;
  const island = path.find((it) => it.localName.startsWith("fencelab-"));
  for (const part of path.slice(1)) {
    if (!part.isConnected || !island?.contains(part)) continue;
    const home = [...part.querySelectorAll<HTMLElement>(HOMES)].find(isShown);
    if (home) return home;
  }
  return undefined;
}

// Safari has `checkVisibility` from 17.4. Before, what's in closed details has no box either.
function isShown(element: Element): boolean {
  return element.checkVisibility?.({ visibilityProperty: true }) ?? element.getClientRects().length > 0;
}
