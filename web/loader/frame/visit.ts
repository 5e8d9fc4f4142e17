// Remembers which page the host has embedded, and its options, while the reader follows links in the frame. Both travel
// in the address, so they survive a reload and "Back", need no storage, and are gone when the host loads another page.

// The parameter that names the host's page.
const EMBEDDED = "embedded";
// With this parameter, a page shows the answers from the site, and reports no score.
const UNSCORED = "unscored";
const HOST_OPTIONS = ["workbench", "verdict", "theme", "attempts", "seed", "place", "loading"];

// Scripts are in a folder right below the site's root.
const ROOT = new URL("../", import.meta.url).href;

export interface Visit {
  // The host's page, below the root of a language: `02-timeline/`.
  embedded: string;
  // Whether the page in the frame is that one.
  isEmbedded: boolean;
  // Whether the page in the frame reports a score.
  isScored: boolean;
  // The address of the host's page, in the reader's language.
  wayBack: string;
}

export function followVisit(): Visit {
  const here = new URL(location.href);
  const place = placeOf(here);
  // A SCORM package has only one page.
  if (self === top || !place)
    return { embedded: "", isEmbedded: false, isScored: !here.searchParams.has(UNSCORED), wayBack: here.pathname };

  // A script has led here, or the reader has followed a link before this script ran.
  const previous = previousPage();
  if (previous && !here.searchParams.has(EMBEDDED)) {
    carry(previous, here);
    replaceAddress(here);
  }
  addEventListener("click", (event) => carryAlongLink(event, here), { capture: true });

  const embedded = embeddedPage(here);
  const isEmbedded = embedded === place.page;
  const isScored = isEmbedded && !here.searchParams.has(UNSCORED);
  return { embedded, isEmbedded, isScored, wayBack: `${ROOT}${place.lang}/${embedded}` };
}

export const unscoredAddress = (): string => `${location.pathname}?${UNSCORED}`;

// Nothing for an address that isn't a page of this site.
function placeOf({ origin, pathname }: URL | Location): { lang: string; page: string } | undefined {
  const address = (origin + pathname).replace(/index\.html$/, "");
  const lang = ["zh", "en"].find((tag) => address.startsWith(`${ROOT}${tag}/`));
  return lang ? { lang, page: address.slice(`${ROOT}${lang}/`.length) } : undefined;
}

const embeddedPage = (url: URL): string => url.searchParams.get(EMBEDDED) ?? placeOf(url)?.page ?? "";

function carry(from: URL, to: URL): void {
  to.searchParams.set(EMBEDDED, embeddedPage(from));
  for (const option of HOST_OPTIONS) {
    const value = from.searchParams.get(option);
    if (value !== null) to.searchParams.set(option, value);
  }
}

function carryAlongLink({ target }: Event, here: URL): void {
  const link = target instanceof Element ? target.closest("a[href]") : null;
  if (!(link instanceof HTMLAnchorElement) || link.target === "_blank") return;

  const to = new URL(link.href);
  const staysOnPage = to.pathname === location.pathname && to.search === location.search;
  if (staysOnPage || !placeOf(to)) return;
  carry(here, to);
  link.href = to.href;
}

// The page of this site that the frame showed before, if the browser tells.
function previousPage(): URL | undefined {
  if (document.referrer === "" || isHostOnSite()) return undefined;
  const previous = new URL(document.referrer);
  return placeOf(previous) ? previous : undefined;
}

// The page for instructors is such a host. The referrer is then the host itself.
function isHostOnSite(): boolean {
  try {
    return placeOf(parent.location) !== undefined;
  } catch {
    // The host has another origin.
    return false;
  }
}

function replaceAddress(url: URL): void {
  try {
    history.replaceState(history.state, "", url);
  } catch {
    // The page is in a sandbox. Its links still carry the host's page.
  }
}
