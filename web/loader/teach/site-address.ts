// The address of the site in everything that the instructor page hands out: its own, or a public one that was entered.

import { reach, siteRoot } from "./address";

// Not below `fencelab:1:`, which goes into progress files.
const KEY = "fencelab:public-address";

// Dispatched on the window when another address was entered.
export const ADDRESS_CHANGED = "fencelab-address";

// This page is at `en/teach/`, below the site.
export const ownRoot = new URL("../../", location.href);

// A public site hands out its own address, so it has no field in which to correct a stored one.
let entered = reach(ownRoot) === "public" ? undefined : load();

export function enteredRoot(): URL | undefined {
  return entered;
}

// `path` is below the root of the site: `embed.js`, `en/lab/`.
export function publicAddress(path: string): string {
  return new URL(path, entered ?? ownRoot).href;
}

// Without a root, it's this page's own again. Returns whether the browser will remember that.
export function enterRoot(root: URL | undefined): boolean {
  entered = root;
  dispatchEvent(new Event(ADDRESS_CHANGED));
  try {
    if (root) localStorage.setItem(KEY, root.href);
    else localStorage.removeItem(KEY);
    return true;
  } catch {
    return false;
  }
}

function load(): URL | undefined {
  try {
    const root = siteRoot(localStorage.getItem(KEY) ?? "");
    return root instanceof URL ? root : undefined;
  } catch {
    return undefined;
  }
}
