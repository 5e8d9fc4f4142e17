// Tells embeds apart that show the same thing: by the host's page, and by their order on it.

import { checksum } from "../page/checksum";

// <fencelab-figure> names its frame with this and its place. A name stays while the reader follows links in the frame.
export const FRAME_NAME = "fencelab:";

// Mail, social sites and WeChat add these to a link, which still leads to the same page.
const TRACKING = /^(utm_.*|fbclid|gclid|from|isappinstalled)$/;

const taken = new Set<string>();

// The same for each address of one page. Only a router's hash, such as `#/week-1`, is another page.
export function pageOf(address: string): string {
  const { origin, pathname, searchParams, hash } = new URL(address);
  const path = pathname.replace(/(\/index)?\.html?$|\/$/, "");
  const query = [...searchParams].filter(([name]) => !TRACKING.test(name)).sort();
  const route = /^#!?(\/[^?]*)/.exec(hash)?.[1] ?? "/";
  return JSON.stringify([origin, path, query, route]);
}

// A checksum, because the page's address may be private. In reveal.js, the hash only says which slide is shown.
function placeIn({ document, location }: Window, content: string, number: number, readsQuery = true): string {
  const address = new URL(location.href);
  if (document.querySelector(".reveal > .slides")) address.hash = "";
  if (!readsQuery) address.search = "";
  return checksum(JSON.stringify([pageOf(address.href), content, number]));
}

// A place that no other element on this page has, and that this one gets again on each visit.
export function takePlace(content: string, { readsQuery = true } = {}): string {
  for (let number = 0; ; number += 1) {
    const place = placeIn(window, content, number, readsQuery);
    if (taken.has(place)) continue;
    taken.add(place);
    return place;
  }
}

export function leavePlace(place: string): void {
  taken.delete(place);
}

// In a frame: whether <fencelab-figure> has made it.
export const isInElement = (): boolean => self !== top && window.name.startsWith(FRAME_NAME);

// In a frame: the place that its host has given it. A plain frame can find its own only on a page of the same origin.
export function ownPlace(): string {
  const chosen = new URLSearchParams(location.search).get("place");
  if (chosen) return chosen;
  if (isInElement()) return window.name.slice(FRAME_NAME.length);

  const frame = window.frameElement;
  if (!frame) return "";
  const frames = [...frame.ownerDocument.querySelectorAll("iframe")];
  const twins: Element[] = frames.filter((other) => other.getAttribute("src") === frame.getAttribute("src"));
  return placeIn(parent, "", twins.indexOf(frame));
}
