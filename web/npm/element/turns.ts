// Starts figures one in each task, the nearest to the reader first, so that many of them don't freeze the page.

// In milliseconds. Figures that are out of sight start too, so that the browser's search finds their words, and a
// page that waits for `fencelab-ready` gets it. This pause leaves most of the time to the page.
const PAUSE_BEFORE_FAR = 60;

const waiting = new Map<Element, () => void>();
let isScheduled = false;

// Calls `start` when it's the element's turn. Returns a function that cancels that.
export function inTurn(element: Element, start: () => void): () => void {
  waiting.set(element, start);
  if (!isScheduled) setTimeout(startNearest);
  isScheduled = true;
  return () => waiting.delete(element);
}

function startNearest(): void {
  const figures = [...waiting.keys()].map((element) => ({ element, distance: distanceOf(element) }));
  const [nearest, next] = figures.sort((one, other) => one.distance - other.distance);
  isScheduled = next !== undefined;
  if (next) setTimeout(startNearest, next.distance < innerHeight ? 0 : PAUSE_BEFORE_FAR);
  if (!nearest) return;
  waiting.get(nearest.element)?.();
  waiting.delete(nearest.element);
}

// In pixels from the screen. A hidden element has no box, and comes last.
function distanceOf(element: Element): number {
  const [box] = element.getClientRects();
  return box ? Math.max(0, box.top - innerHeight, -box.bottom) : Number.MAX_SAFE_INTEGER;
}
