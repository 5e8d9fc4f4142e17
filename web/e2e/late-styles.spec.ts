// A page's script may run before its style sheet has arrived. The page has to end up the same either way.
import { expect, type Page } from "@playwright/test";
import frozen from "../loader/link/links.frozen.json" with { type: "json" };
import { test } from "./fixtures";

// Longer than the script waits for the first paint (`UNPAINTED_MS` in island.ts).
const DELAY_MS = 3_000;

// Holds the style sheet back until well after the page's script has run.
async function delayStyles(page: Page): Promise<void> {
  await page.route("**/assets/*.css", async (route) => {
    await page.waitForFunction(() => customElements.get("fencelab-timeline"), undefined, { polling: 50 });
    await page.waitForTimeout(DELAY_MS);
    await route.continue();
  });
}

test("an embedded figure gets its theme", async ({ page }) => {
  await delayStyles(page);
  await page.goto("/en/embed/02-timeline/seed/?theme=dark");
  await expect(page.locator("body")).toHaveCSS("background-color", "rgb(21, 23, 28)");
});

test("a link scrolls to its timeline", async ({ page }) => {
  await delayStyles(page);
  await page.goto(`/en/02-timeline/${frozen[0]?.link}`);
  await expect(page.locator("fencelab-timeline[name=seed]")).toHaveAttribute("data-part", "lab");
  const note = page.locator(".fl-note-link");
  await expect.poll(() => note.evaluate((element) => Math.abs(element.getBoundingClientRect().top))).toBeLessThan(2);
});

test("the course's card is drawn in the page's fonts", async ({ page }) => {
  const card = page.locator("[data-takeaway] img");
  await page.goto("/en/takeaway/");
  const usualPicture = await card.getAttribute("src");
  await delayStyles(page);
  await page.reload();
  const latePicture = await card.getAttribute("src");
  expect(latePicture === usualPicture, "both pictures are the same").toBe(true);
});
