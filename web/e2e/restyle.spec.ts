// One careless selector has the browser restyle the whole page while it loads, and at each step of a drag.
// web/styles/site.css says which selectors do that.
import { type Browser, expect, type Locator } from "@playwright/test";
import { test } from "./fixtures";

interface TraceEvent {
  name: string;
  args: { elementCount?: number };
}

// Runs in the page. Asking for a size makes the browser update its styles.
function addAndRemoveChild(parent: Element): void {
  const child = document.createElement("i");
  parent.firstElementChild?.after(child);
  parent.getBoundingClientRect();
  child.remove();
  parent.getBoundingClientRect();
}

// The most elements that Chromium restyles at once when the children of `parent` change.
async function countRestyled(browser: Browser, parent: Locator): Promise<number> {
  await parent.boundingBox();
  await browser.startTracing(parent.page(), { categories: ["devtools.timeline"] });
  await parent.evaluate(addAndRemoveChild);
  const events: TraceEvent[] = JSON.parse(String(await browser.stopTracing())).traceEvents;

  const updates = events.filter((event) => event.name === "UpdateLayoutTree");
  const most = Math.max(...updates.map((event) => event.args.elementCount ?? 0));
  expect(most, "the trace counts at least the new child").toBeGreaterThan(0);
  return most;
}

for (const path of ["/zh/", "/zh/02-timeline/", "/en/04-checking/", "/en/05-scope/"]) {
  test(`${path}: a small change restyles few elements`, async ({ browser, page }) => {
    // An island that starts during the trace would be counted.
    await page.route("**/*.wasm", () => {});
    await page.goto(path);
    await expect(page.locator(".fl-note-scripts")).toHaveCount(0);

    const picture = page.locator("main > fencelab-timeline .fl-svg").first();
    expect(await countRestyled(browser, picture), "in a picture").toBeLessThan(60);

    // The page's script removes a note here. Rules such as `p + p` then restyle the prose, but not the pictures.
    const shown = await page.locator("main :visible").count();
    expect(await countRestyled(browser, page.locator("main")), "between sections").toBeLessThan(shown);
  });
}
