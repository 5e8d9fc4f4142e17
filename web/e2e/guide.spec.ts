// "What do I do in my system?": the reader names two systems and a need, and gets their code in order.
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS } from "./lesson";

test.use({ viewport: { width: 360, height: 720 } });

for (const lang of LANGS) {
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

test("a pair gets its recipes in order, and an address of its own", async ({ page }) => {
  await page.goto("/zh/questions/");
  await page.locator("[data-menu] summary").click();
  await page.locator("[data-menu] a[href$='field/']").click();
  const recipes = page.locator(":is(.recipe-name, .recipe-file summary) > span:visible");
  await page.locator("[name=lock][value=redis]").check();
  await expect(recipes).toHaveCount(0);
  await page.locator("[name=data][value=postgresql]").check();
  await expect(recipes).toHaveText([
    "pay.py",
    "retry.py",
    "read_then_write.py",
    "account.sql",
    "request.sql",
    "grant.py",
  ]);

  await page.keyboard.press("ArrowRight");
  await expect(page).toHaveURL(/lock=redis&data=mysql/);
  await page.locator("[name=need][value=set-value]").check();
  await page.locator("[name=code][value=java]").check();
  await page.goto(page.url());
  await expect(recipes).toHaveText([
    "Balances.java",
    "SetValue.java",
    "account.sql",
    "RedissonGrant.java",
    "acquire.lua",
    "release.lua",
  ]);
  const program = readFileSync("../../recipes/java/SetValue.java", "utf8");
  const file = page.locator(".recipe-file:visible").nth(1);
  await expect(file.locator("code")).toBeHidden();
  await file.locator("summary").click();
  expect(await file.locator("code:visible").textContent()).toBe(program.trim());
  const [download] = await Promise.all([page.waitForEvent("download"), file.getByRole("link").click()]);
  expect(download.suggestedFilename()).toBe("SetValue.java");
  expect(readFileSync(await download.path(), "utf8")).toBe(program);

  const whatWasRun = page.locator("[data-guide] > [role=status] > :visible");
  const notTogether = whatWasRun.getByText("没有和这段代码一起跑过");
  await expect(whatWasRun).toHaveText(/MySQL \d.*MariaDB \d/);
  await expect(notTogether).toBeHidden();
  await page.locator("[name=lock][value=etcd]").check();
  await expect(notTogether).toBeVisible();

  // There's no Java for SQLite.
  await page.locator("[name=data][value=sqlite]").check();
  await expect(page.locator("[name=code][value=java]")).toBeHidden();
  await expect(recipes).toHaveText(["sync.py", "set_value.py", "account.sql", "acquire.sh", "release.sh"]);

  await expect(page.locator(".comparison td")).toHaveCount(18 * 3);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});
