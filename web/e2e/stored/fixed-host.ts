// An embed's place is a checksum of its page's address. So these pages, and the site, get an address without a port.
import type { Page } from "@playwright/test";

export const HOST = "http://localhost";

// Runs in each page and frame, and does what Chrome does in a private window.
export function blockStorageInFrames(): void {
  const refuse = (): never => {
    throw new DOMException("Access is denied.", "SecurityError");
  };
  if (self === top) return;
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(window, name, { configurable: true, get: refuse });
  }
}

// Each page below `/course/` has this body. Everything else comes from the site.
export async function serveAtHost(page: Page, site: string | undefined, body: string): Promise<void> {
  await page.route(`${HOST}/**`, async (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname.startsWith("/course/")) {
      return route.fulfill({ contentType: "text/html", body: `<!doctype html><title>Course</title>${body}` });
    }
    const response = await route.fetch({ url: new URL(pathname, site).href });
    return route.fulfill({ response });
  });
}
