// A translated page shows the same as an untranslated one, whatever the reader does.
import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { unfoldControls, withoutLabPage } from "./lesson";

const TRANSLATE = readFileSync(new URL("translate.js", import.meta.url), "utf8");

test("no sentence of a translated page is out of date", async ({ browser }) => {
  // Each page has its own storage.
  const [plain, translated] = [await browser.newPage(), await browser.newPage()];
  const translate = (): Promise<void> => translated.locator("body").evaluate(TRANSLATE);
  const onBoth = async (act: (page: Page) => Promise<void>): Promise<void> => {
    await act(plain);
    await act(translated);
  };
  const compare = async (where: (page: Page) => Locator): Promise<void> => {
    const said = (page: Page) => where(page).evaluate((it) => it.textContent?.replaceAll(/[«»]/g, ""));
    // Either page may be the later one to announce its verdict, so both are read again.
    await expect(async () => expect(await said(translated)).toBe(await said(plain))).toPass({ timeout: 10_000 });
    await translate();
  };
  // The same order of options on both.
  await onBoth(async (page) => void (await page.addInitScript(() => localStorage.setItem("fencelab:order", "1"))));
  await onBoth(async (page) => void (await page.goto("/en/02-timeline/")));
  // The islands aren't mounted yet: their static HTML is translated, too.
  await translate();

  const timeline = (page: Page): Locator => page.locator("fencelab-timeline[name=seed] .fl");
  await onBoth(async (page) => {
    await withoutLabPage(page);
    await unfoldControls(page.locator("fencelab-timeline[name=seed]"));
    await page.locator("fencelab-timeline[name=seed] .fl-open").click();
    await timeline(page).locator(".cm-content").waitFor();
  });
  await compare(timeline);
  for (const policy of ["any", "token > seen"]) {
    await onBoth((page) => timeline(page).locator(`.fl-policies input[value="${policy}"]`).check());
    await compare(timeline);
  }

  const quiz = (page: Page): Locator => page.locator("fencelab-quiz").last();
  await onBoth(async (page) => {
    await quiz(page).scrollIntoViewIfNeeded();
    await expect(quiz(page)).toHaveAttribute("data-awake");
  });
  await compare(quiz);
  for (const answer of ["fresh", "database"]) {
    const question = (page: Page): Locator => quiz(page).locator("[data-item=renewed-and-checked]");
    // This button checks the answer, and then retries.
    const button = (page: Page): Locator => question(page).locator(".fl-buttons button").first();
    await onBoth(async (page) => {
      await question(page).locator(`input[value=${answer}]`).check();
      await button(page).click();
      await expect(question(page).locator("[data-outcome]")).toBeVisible();
    });
    await compare(quiz);
    await onBoth((page) => button(page).click());
    await compare(quiz);
  }
});
