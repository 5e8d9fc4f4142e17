// Reloads the page when `serve` has built a newer site. Readers never get this: only pages of such a site load it.

import { scrollTo } from "./view";

// The time between two checks.
const PAUSE_MS = 100;
// How long timelines may take to wake up and grow.
const SETTLED_MS = 3_000;
const KEY = "fencelab:reloaded-at";

function watch(): void {
  restore();
  let seen: string | undefined;
  const ask = async (): Promise<void> => {
    try {
      const answer = await fetch(new URL("version.txt", import.meta.url), { cache: "no-store" });
      const version = await answer.text();
      if (answer.ok && version !== (seen ??= version)) {
        remember();
        location.reload();
        return;
      }
    } catch {
      // The server is stopped, or the new site is just replacing the old one.
    }
    setTimeout(() => void ask(), PAUSE_MS);
  };
  void ask();
}

// The browser restores the scroll position in pixels, but the timelines above are small until they
// wake up. So keep the first visible block in its place.
const blocks = (): Element[] => [...document.querySelectorAll("main > *")];

function remember(): void {
  const tops = blocks().map((it) => it.getBoundingClientRect().top);
  const first = tops.findIndex((top) => top >= 0);
  if (scrollY > 0 && first >= 0) sessionStorage.setItem(KEY, JSON.stringify([first, tops[first]]));
}

function restore(): void {
  const [first, top] = JSON.parse(sessionStorage.getItem(KEY) ?? "[]") as [number?, number?];
  sessionStorage.removeItem(KEY);
  const block = first === undefined ? undefined : blocks()[first];
  if (!block) return;
  const sizes = new ResizeObserver(() => scrollTo(block, top));
  sizes.observe(document.body);
  const stop = (): void => sizes.disconnect();
  for (const kind of ["wheel", "touchstart", "pointerdown", "keydown"]) addEventListener(kind, stop, { once: true });
  setTimeout(stop, SETTLED_MS);
}

watch();
