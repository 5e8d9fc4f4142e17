// What a reader finished or bookmarked with an earlier release is still there, although the lessons have changed.
import { fileURLToPath } from "node:url";
import { expect, type Page } from "@playwright/test";
import finished from "../../tests/cases/released/finished.progress.json" with { type: "json" };
import shownQuestions from "../../tests/cases/released/shown-questions.json" with { type: "json" };
import { test } from "./fixtures";
import { LANGS } from "./lesson";

async function store(page: Page, entries: Record<string, string>): Promise<void> {
  await page.goto("/embed.js");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), entries);
}

async function importFile(page: Page): Promise<void> {
  const file = new URL("../../tests/cases/released/finished.progress.json", import.meta.url);
  await page.goto("/en/review/");
  await page.locator("[data-progress] input").setInputFiles(fileURLToPath(file));
  await expect(page.locator("[data-progress]")).toContainText("entries were read");
}

async function expectInterview(page: Page, summary: string): Promise<void> {
  await page.goto("/en/08-remember/");
  await page.locator("fencelab-interview").scrollIntoViewIfNeeded();
  await expect(page.locator(".fl-interview")).toContainText(summary);
}

for (const [source, load] of Object.entries({
  "a file": importFile,
  storage: (page: Page) => store(page, finished.kept),
})) {
  test(`from ${source}, the interview of 64b823dc is complete, and lesson 2 has its star`, async ({ page }) => {
    await load(page);
    await expectInterview(page, "You made every point");
    await page.goto("/en/");
    await expect(page.locator("li[data-lesson='02-timeline'] .mark-answered")).toContainText("finished ★");
  });
}

test("the fifth point stays missed if 334499e7 asked for it", async ({ page }) => {
  await store(page, {
    ...finished.kept,
    "fencelab:1:card:token-stops-retries": "29981022\t0\t1\t\t0\t08-remember:equal",
  });
  await expectInterview(page, "4 of 5");
});

test("each question that a release showed has its anchor, once", async ({ request }) => {
  for (const lang of LANGS) {
    for (const [lesson, ids] of Object.entries(shownQuestions)) {
      const html = await (await request.get(`/${lang}/${lesson}/`)).text();
      for (const id of ids) expect(html.split(` id="fl-${lesson}-${id}-stem"`).length - 1, id).toBe(1);
    }
  }
});

test("the anchor of a question that has left its lesson leads to that question", async ({ page }) => {
  await page.goto("/en/02-timeline/#fl-02-timeline-when-to-raise-stem");
  const link = page.locator(".moved-question:visible a");
  await expect(link).toBeInViewport();
  await link.click();
  await expect(page.locator("[data-awake] [data-item=when-to-raise]")).toBeVisible();
});
