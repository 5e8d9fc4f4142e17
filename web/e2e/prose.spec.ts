// Tables, code and lists of links, as a phone shows them.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, uncover } from "./lesson";

test.use({ viewport: { width: 360, height: 640 } });

for (const lang of LANGS) {
  test(`${lang}: tables fit, and their cells have lines and room`, async ({ page }) => {
    for (const path of ["03-token", "04-checking", "08-remember", "questions/zookeeper", "field/redis"]) {
      await page.goto(`/${lang}/${path}/`);
      await uncover(page);
      const tables = await page.locator(".wide").all();
      expect(tables.length, path).toBeGreaterThan(0);
      for (const table of tables) {
        expect(await table.evaluate((it) => it.scrollWidth - it.clientWidth), path).toBe(0);
        await expect(table.locator("td").first()).toHaveCSS("border-right-width", "1px");
        await expect(table.locator("td").first()).toHaveCSS("padding-top", /^[4-9]/);
      }
    }
  });

  test(`${lang}: the front page ends in two links, which lead to the lists`, async ({ page }) => {
    for (const [place, list] of [".comparison", ".incidents"].entries()) {
      await page.goto(`/${lang}/`);
      const links = page.locator("main > h2:last-of-type ~ * a");
      await expect(links).toHaveCount(2);
      await links.nth(place).click();
      await expect(page.locator(`${list} a`).first()).toBeVisible();
    }
  });

  test(`${lang}: a comment isn't set like code`, async ({ page }) => {
    await page.goto(`/${lang}/questions/cron/`);
    await expect(page.locator("pre .comment").first()).not.toHaveCSS("font-family", /monospace/);
  });
}

test("a level's long SQL wraps, so that its end is in sight", async ({ page }) => {
  await page.goto("/en/levels/tickets/");
  const listing = page.locator("[data-awake] .fl-listing");
  await expect(listing).toContainText("AND tickets > 0");
  expect(await listing.evaluate((code) => code.scrollWidth - code.clientWidth)).toBe(0);
});
