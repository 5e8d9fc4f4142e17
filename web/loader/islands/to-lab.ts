// Leads from a figure to one of the lab's pages, and back to that figure.

import { langOf } from "../page/notes";
import { styled } from "../page/styled";
import { focusOn, scrollTo } from "../page/view";

// In the tab's storage: the address of the figure that the reader has left last.
const CAME_FROM = "fencelab:came-from";
// That address ends with this, and the place of the figure's island on its page.
const ANCHOR = "#fl-island-";
// After the place, if the reader has edited that figure.
const EDITED = "-edited";
const ISLANDS = "fencelab-timeline, fencelab-connections, fencelab-quiz, fencelab-level";

const BACK = { zh: "回到图", en: "Back" };

const isInIsland = (element: Element): boolean => Boolean(element.parentElement?.closest(ISLANDS));
const pageIslands = (): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>(ISLANDS)].filter((island) => !isInIsland(island));

// The lab's page, if the site has one that a reader should leave this page for.
export function labPage(): string | undefined {
  const { linkPage } = document.body.dataset;
  return linkPage?.endsWith("/lab/") && !document.body.matches(".lab, .slides") ? linkPage : undefined;
}

// The heading that a figure stands under.
export function sectionOf(figure: Element): string {
  const isAbove = (heading: Element): boolean =>
    (heading.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  const headings = [...document.querySelectorAll("main :is(h1, h2):not(.fl-said)")];
  const heading = headings.filter((heading) => isAbove(heading) && !isInIsland(heading)).at(-1);
  return heading?.textContent?.replace(/\s+/g, " ").trim() ?? "";
}

// The lab calls a draft by its first line.
export function namedBySection(text: string, figure: Element): string {
  const comment = `# ${sectionOf(figure)}\n`;
  return text.startsWith(comment) ? text : comment + text;
}

export function leaveFigure(figure: Element, address: string, isEdited = false): void {
  const place = pageIslands().findIndex((island) => island.contains(figure));
  const back = new URL(ANCHOR + place + (isEdited ? EDITED : ""), location.href).href;
  // The browser's own "Back" leads to the figure, too.
  history.replaceState(null, "", back);
  try {
    sessionStorage.setItem(CAME_FROM, back);
  } catch {
    // Then the lab has no link back.
  }
  location.assign(address);
}

// In the lab, the header's first link leads to the figure that the reader came from. The lab's notes follow that link.
export function offerWayBack(): void {
  const home = document.querySelector<HTMLAnchorElement>(".lab a.home");
  if (!home || location.hash === "") return;

  const address = cameFrom();
  if (!address?.startsWith(document.referrer + ANCHOR)) return;
  home.href = address;
  home.dataset["toFigure"] = "";
  home.querySelector("span")?.replaceChildren(BACK[langOf(home)]);
}

function cameFrom(): string | null {
  try {
    return sessionStorage.getItem(CAME_FROM);
  } catch {
    return null;
  }
}

export async function returnToFigure(showEdit: (island: Element) => void): Promise<void> {
  if (!location.hash.startsWith(ANCHOR)) return;
  const island = pageIslands()[Number.parseInt(location.hash.slice(ANCHOR.length), 10)];
  const isEdited = location.hash.endsWith(EDITED);
  // A place changes with its lesson, so nobody should copy this address.
  history.replaceState(null, "", location.pathname + location.search);
  if (!island) return;

  await styled();
  scrollTo(island);
  island.tabIndex = -1;
  focusOn(island);
  island.addEventListener("blur", () => island.removeAttribute("tabindex"), { once: true });
  if (isEdited) showEdit(island);
}
