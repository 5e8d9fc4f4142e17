// The list of a lesson's sections (web/site/src/render/sections.rs) follows the reader.

import type { Tools } from "./notes";

const ABOVE_HEADING = 16;
// A finger that moves less than this may only be tapping.
const SWIPE_MIN = 24;

const headingOf = (link: Element): HTMLElement | null =>
  document.getElementById(link.getAttribute("href")?.slice(1) ?? "");

export function open(nav: HTMLElement, tools: Tools): void {
  // The manual's list also has links to other pages.
  const links = [...nav.querySelectorAll<HTMLAnchorElement>('a[href^="#"]')];
  addEventListener("scroll", () => markCurrent(links), { passive: true });
  if ("popover" in HTMLElement.prototype) pinOnWayBack(nav);

  for (const link of links) {
    link.addEventListener("click", (event) => {
      const heading = headingOf(link);
      if (!heading || event.ctrlKey || event.metaKey || event.shiftKey) return;
      link.closest<HTMLElement>("[popover]")?.togglePopover?.(false);
      // A frame may be as high as its lesson, and only the browser can then scroll the host.
      if (self !== top) return;

      // With a `:target`, the page would show the answers to all its guesses (guess.css).
      event.preventDefault();
      nav.removeAttribute("data-pinned");
      tools.scrollTo(heading, ABOVE_HEADING);
      const summary = heading.closest("summary");
      if (!summary) heading.tabIndex = -1;
      tools.focusOn(summary ?? heading);
    });
  }
}

function markCurrent(links: HTMLAnchorElement[]): void {
  const isReached = (link: Element): boolean => (headingOf(link)?.getBoundingClientRect().top ?? 0) < innerHeight / 8;
  const current = links.filter(isReached).at(-1);
  for (const link of links) {
    if (link === current) link.setAttribute("aria-current", "location");
    else link.removeAttribute("aria-current");
  }
}

// The button would cover the text, so it only comes along when the reader scrolls back. Scrolling by the page's own
// scripts doesn't count, since that brings something to the top that has to be seen.
function pinOnWayBack(nav: HTMLElement): void {
  const pin = (isPinned: boolean): boolean => nav.toggleAttribute("data-pinned", isPinned);
  let touchY = 0;
  addEventListener("wheel", ({ deltaY }) => pin(deltaY < 0));
  addEventListener("touchstart", ({ touches }) => {
    touchY = touches[0]?.clientY ?? 0;
  });
  addEventListener("touchmove", ({ touches }) => {
    const moved = (touches[0]?.clientY ?? touchY) - touchY;
    if (Math.abs(moved) >= SWIPE_MIN) pin(moved > 0);
  });
  addEventListener("click", (event) => {
    if (!event.composedPath().includes(nav)) pin(false);
  });
}
