// A page that embeds the site in a frame, as a course page does.
import type { FrameLocator, Page } from "@playwright/test";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test as base } from "./fixtures";

interface Course {
  // Opens a page with this body: on another site, or on the site of the lessons.
  open: (body: string, where?: "elsewhere" | "here") => Promise<FrameLocator>;
}

const page = (body: string): string => `<!doctype html><title>Course</title>${body}`;

export const test = base.extend<{ course: Course }>({
  course: async ({ page: tab }, use) => {
    let body = "";
    const server = createServer((_, response) => {
      response.writeHead(200, { "content-type": "text/html" }).end(page(body));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    // The lessons are at 127.0.0.1, so another host name makes it another site.
    const elsewhere = `http://localhost:${(server.address() as AddressInfo).port}/`;
    await use({
      open: async (html, where = "elsewhere") => {
        body = html;
        // Only then, because a route turns the browser's cache off.
        if (where === "here") await tab.route("**/course.html", (route) => route.fulfill({ contentType: "text/html", body: page(body) }));
        await tab.goto(where === "here" ? "/course.html" : elsewhere);
        return tab.frameLocator("iframe");
      },
    });
    // What's still on its way needs no answer any more.
    await tab.unrouteAll({ behavior: "ignoreErrors" });
    server.closeAllConnections();
    server.close();
  },
});

// Adds the CORS header that a host needs to serve frames without `allow-same-origin`.
export async function allowAllOrigins(tab: Page, files = /\/assets\/|\.json$/): Promise<void> {
  await tab.route(files, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "access-control-allow-origin": "*" } });
  });
}
