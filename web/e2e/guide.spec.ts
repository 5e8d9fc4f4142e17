// "What do I do in my system?": the reader names two systems, and gets their recipes in order.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS } from "./lesson";

test.use({ viewport: { width: 360, height: 720 } });

for (const lang of LANGS) {
  test(`${lang}: a pair gets its recipes in order, and an address of its own`, async ({ page }) => {
    await page.goto(`/${lang}/questions/`);
    await page.locator("[data-menu] summary").click();
    await page.locator("[data-menu] a[href$='field/']").click();
    const recipes = page.locator(".recipe-name > span:visible");
    await page.locator("[name=lock][value=redis]").check();
    await expect(recipes).toHaveCount(0);
    await page.locator("[name=data][value=postgresql]").check();
    await expect(recipes).toHaveText([
      "migrate.sql",
      "acquire.lua",
      "write.sql",
      "release.lua",
      "why.sql",
      "write-once.sql",
      "raise.sql",
      "write-numbered.sql",
    ]);

    await page.keyboard.press("ArrowRight");
    await expect(page).toHaveURL(/lock=redis&data=mysql/);
    await page.goto(page.url());
    const whatWasRun = page.locator("[data-guide] > [role=status] > :visible");
    await expect(whatWasRun).toHaveText(/Redis \d.*MariaDB \d/);
    await page.locator("[name=lock][value=etcd]").check();
    await expect(whatWasRun).toHaveText(/haven't run|没有放在一起跑过/);

    await expect(page.locator(".comparison td")).toHaveCount(18 * 3);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  });

  test(`${lang}: the guide's links lead to pages and anchors that exist`, async ({ page, request }) => {
    await page.goto(`/${lang}/field/`);
    const links = await page
      .locator("[data-guide] a")
      .evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href));
    expect(links.length).toBeGreaterThan(15);
    for (const link of new Set(links)) {
      const answer = await request.get(link);
      expect(answer.ok(), link).toBe(true);
      const { hash } = new URL(link);
      if (hash) expect(await answer.text(), link).toContain(`id="${hash.slice(1)}"`);
    }
  });
}
