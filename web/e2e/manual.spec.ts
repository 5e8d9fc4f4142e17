// The manual on the site: readers get there, its examples are live, and the search finds it.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { resize } from "./lesson";

test("each link of the manual leads to a page of the site, and to a place in it", async ({ request, baseURL }) => {
  const texts = new Map<string, string>();
  const textOf = async (path: string): Promise<string> => {
    if (!texts.has(path)) {
      const answer = await request.get(path);
      expect(answer.status(), path).toBe(200);
      texts.set(path, await answer.text());
    }
    return texts.get(path) ?? "";
  };

  // A set's loop also visits what is added meanwhile.
  const pages = new Set(["/en/manual/", "/en/teach/", "/zh/teach/"]);
  for (const path of pages) {
    for (const [, link = ""] of (await textOf(path)).matchAll(/<(?:a|img) [^>]*?(?:href|src)="([^":]*)"/g)) {
      const { pathname, hash } = new URL(link, new URL(path, baseURL));
      if (!pathname.includes("/manual/")) continue;
      expect(hash === "" || (await textOf(pathname)).includes(` id="${hash.slice(1)}"`), `${path}: ${link}`).toBe(true);
      pages.add(pathname);
    }
  }
  expect([...pages]).toEqual(expect.arrayContaining(["/en/manual/package/", "/en/manual/recipes/"]));
});

test("a Chinese reader on a phone gets from the menu to a live figure and quiz", async ({ page }) => {
  await page.goto("/zh/");
  await resize(page, 390, 780);
  await page.getByLabel("菜单").click();
  await page.getByRole("link", { name: "手册（英文）" }).click();
  await page.getByRole("link", { name: "Tutorial" }).first().click();
  await page.getByRole("button", { name: "Contents" }).click();
  await page.locator("summary", { hasText: "Teach" }).click();
  await page.getByRole("link", { name: "In your own page" }).first().click();

  const figure = page.locator("main > fencelab-timeline").first();
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("slider").press("Home");
  await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-outcome", "in-order");

  const quiz = page.locator("fencelab-quiz").first();
  await quiz.scrollIntoViewIfNeeded();
  await expect(quiz).toHaveAttribute("data-awake");
  await quiz.getByRole("radio", { name: /Nobody can get in between/ }).check();
  await quiz.getByRole("button", { name: "Check" }).click();
  await expect(quiz.locator("[data-outcome]")).toBeVisible();
  const keys = await page.evaluate(() => Object.keys(localStorage));
  expect(keys.filter((key) => key.includes(":card:"))).toEqual([]);
});

test("the search finds the manual, and for the subject the course first", async ({ page }) => {
  const found = page.locator(".found a");
  await page.goto("/zh/search/");
  for (const [query, path] of [
    ["Playwright", "ci"],
    ["SCORM", "scores"],
    ["LockService", "library"],
    ["安装", "install"],
  ] as const) {
    await page.getByRole("searchbox").fill(query);
    await expect(page.locator(`.found li[lang=en] a[href*="/en/manual/${path}/"]`).first()).toBeVisible();
  }

  await page.goto("/en/manual/?q=restore_keeping_watermarks(%26store_backup");
  await expect(found.first()).toHaveText(/The library/);

  await page.goto("/en/search/?q=watchdog");
  await expect(found.filter({ hasText: /^Manual · / }).first()).toBeVisible();
  await expect(found.first()).toHaveAttribute("href", "../glossary/#watchdog");
});
