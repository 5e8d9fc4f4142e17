// The course knows where its reader is: from the root's language to the card at the end.
import { expect, type Page } from "@playwright/test";
import { check, FENCED } from "./challenge";
import { test } from "./fixtures";
import { question, wake } from "./lesson";

test.use({ viewport: { width: 390, height: 844 } });

// Stores an answer to each question of these lessons, by their numbers, and `sql` as the winning answer to their challenges.
async function finish(page: Page, numbers: number[], sql = FENCED): Promise<void> {
  await page.goto("/en/");
  const store = (lessons: HTMLElement[], [numbers, sql]: readonly [number[], string]): void => {
    for (const { dataset } of lessons.filter((_, place) => numbers.includes(place + 1))) {
      for (const ids of dataset["items"]?.split(" ") ?? [])
        localStorage.setItem(`fencelab:1:${dataset["lesson"]}:quiz:${ids.split("/")[0]}`, "");
      const level = dataset["levels"];
      if (level) localStorage.setItem(`fencelab:1:level:${level}`, `solved\t${level.startsWith("sql-") ? sql : ""}`);
    }
  };
  await page.locator(".lessons > li").evaluateAll(store, [numbers, sql] as const);
  await page.reload();
}

test("the front page continues after the farthest lesson, then with what was skipped, and then leads to the card", async ({
  page,
}) => {
  await page.goto("/en/");
  await expect(page.locator(".lessons [data-next]")).toHaveAttribute("data-lesson", "01-two-executors");
  await expect(page.locator(".resume")).toHaveCount(0);
  await finish(page, [1, 3]);
  await expect(page.locator(".resume")).toContainText("2 of 8 lessons finished");
  const button = page.locator(".resume a");
  await expect(button).toBeInViewport();
  await button.click();
  await expect(page.locator("header .home")).toContainText("Lesson 4 of 8");
  const filled = () =>
    page
      .locator(".course-bar > span")
      .evaluateAll((all) => all.map((piece) => piece.style.getPropertyValue("--done")).join(""));
  await expect.poll(filled).toBe("10100000");
  await finish(page, [4, 5, 6, 7, 8]);
  await expect(button).toHaveText("Continue with lesson 2 →");
  await finish(page, [2]);
  await expect(page.locator("[data-continue]")).toHaveText("Get your card →");
  await button.click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("You made it. Here's your card");
  await expect(page.locator(".takeaway img")).toHaveAttribute("alt", /I wrote this.*fence <= :token.*All 8 lessons/s);
  const saved = page.waitForEvent("download");
  await page.getByRole("link", { name: "Save the picture" }).click();
  expect((await saved).suggestedFilename()).toBe("fencelab.png");
});

test("a begun lesson continues at the first thing that's left, and its end links to each", async ({ page }) => {
  await finish(page, [3]);
  await page.evaluate(() => localStorage.removeItem("fencelab:1:level:price"));
  for (const path of ["", "takeaway/"]) {
    await page.goto(`/en/${path}`);
    await page.getByRole("link", { name: "Continue with lesson 3" }).first().click();
    await expect(page.locator("[data-awake] .fl-level .fl-must")).toBeInViewport();
  }
  const links = page.locator(".still-to-do a");
  await expect(links).toHaveText([/^Review “.+”$/]);

  const items = await page.locator("[data-current]").getAttribute("data-items");
  const [item] = items?.split(/[ /]/) ?? [];
  await page.evaluate((item) => localStorage.removeItem(`fencelab:1:03-token:quiz:${item}`), item);
  await page.evaluate(() => localStorage.setItem("fencelab:1:level:price", "solved\t"));
  await page.reload();
  await expect(links).toHaveText([/^Question/]);
  await links.press("Enter");
  await expect(page.locator(`[data-item=${item}] .fl-title`)).toBeInViewport();
  await finish(page, [3]);
  await page.goto("/en/03-token/");
  await expect(page.locator("[data-current]")).toHaveAttribute("style", /--done: 1/);
  await expect(links).toHaveCount(0);
});

test("a lesson whose level was solved elsewhere continues at its top", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("fencelab:1:level:invoices", "solved\t"));
  await page.goto("/en/");
  await expect(page.locator(".resume a")).toHaveAttribute("href", "01-two-executors/");
});

test("a solved level leads to the next one that isn't solved", async ({ page }) => {
  await page.addInitScript(() => {
    for (const id of ["sql-price", "sql-null", "sql-coupon", "invoices"])
      localStorage.setItem(`fencelab:1:level:${id}`, "solved\t");
  });
  for (const [solved, next] of [
    ["sql-price", "sql-two-writes"],
    ["sql-coupon", "sync"],
  ]) {
    await page.goto(`/en/levels/${solved}/`);
    await page.getByRole("link", { name: "Next level" }).click();
    await expect(page).toHaveURL(`/en/levels/${next}/`);
  }
});

test("lesson 4 prints its statement, and a reader who has seen it earns the star and the card", async ({ page }) => {
  await page.goto("/en/04-checking/");
  await expect(page.locator(".try-sql pre")).toContainText("WHERE id = :id AND fence < :token");
  await wake(page, "main > fencelab-level");
  const root = page.locator(".fl-challenge");
  await check(root, "safe", FENCED);
  await expect(root.locator(".fl-stars")).toHaveAttribute("data-star", "first");
  await page.goto("/en/takeaway/");
  await expect(page.locator(".takeaway img")).toHaveAttribute("alt", /equal token.*I wrote this/s);
});

test("a wrong choice takes the colour of its mark", async ({ page }) => {
  const asked = await question(page, "/en/embed/02-timeline/from-the-grant/", "from-the-grant");
  await asked.locator("input:not([value=accepted])").first().check();
  await asked.locator("button[type=submit]").click();
  const mark = asked.locator(".fl-mark-of-choice:visible");
  await expect(mark).toContainText("Not quite");
  const colour = await mark.evaluate((mark) => getComputedStyle(mark).color);
  await expect(asked.locator(".fl-answer-part .fl-on")).toHaveCSS("border-color", colour);
});

test("the card claims no lesson that wasn't finished, and no SQL that doesn't pass now", async ({ page }) => {
  await page.goto("/en/takeaway/");
  const card = page.locator(".takeaway img");
  await expect(card).toHaveAttribute("alt", /fencing tokens\nLeases expire/);
  await expect(card).not.toHaveAttribute("alt", /lesson|level|SQL/);
  await finish(page, [4], "UPDATE product SET price = :price WHERE id = :id;");
  await page.goto("/en/takeaway/");
  await expect(page.getByRole("status")).toContainText("Write SQL that passes");
  await expect(card).toHaveAttribute("alt", /1 of 8 lessons · 1 level$/);
  await expect(card).not.toHaveAttribute("alt", /UPDATE/);
});

test("a term and a source open in place, by keyboard too, and close again", async ({ page }) => {
  await page.goto("/en/01-two-executors/");
  const term = page.locator("a[href='#term:lease']").first();
  await term.press("Enter");
  await expect(page.getByRole("note")).toContainText("How long a client may hold a lock");
  await expect(page.getByRole("note")).toBeInViewport();
  await term.press("Enter");
  await expect(page.getByRole("note")).toHaveCount(0);
  await page.locator("[role=doc-noteref]:visible").first().click();
  await expect(page.getByRole("note").getByRole("link")).toHaveAttribute("href", /^https:/);
  await expect(page).toHaveURL(/01-two-executors\/$/);
  await expect(page.locator("main > p a[href^='https:']")).toHaveCount(0);
});

test("a lesson's menu has the other pages, and closes with Escape or a tap elsewhere", async ({ page }) => {
  await page.goto("/en/02-timeline/");
  const link = page.locator("header").getByRole("link", { name: "Check my SQL" });
  for (const close of [
    () => page.keyboard.press("Escape"),
    () => page.locator("h1").click({ position: { x: 5, y: 5 } }),
  ]) {
    await expect(link).toBeHidden();
    await page.getByLabel("Menu").click();
    await expect(link).toBeVisible();
    await close();
  }
  await expect(link).toBeHidden();
});

test.describe("in a Chinese browser", () => {
  test.use({ locale: "zh-TW" });
  test("the root leads to Chinese, until the reader has chosen English", async ({ page }) => {
    await page.goto("/#lessons");
    await expect(page).toHaveURL(/\/zh\/#lessons$/);
    await page.getByRole("link", { name: "English" }).click();
    await page.waitForURL("**/en/#lessons");
    await page.goto("/");
    await expect(page).toHaveURL(/\/en\/$/);
  });
});

test.describe("in a French browser", () => {
  test.use({ locale: "fr" });
  test("the root lets the reader choose", async ({ page }) => {
    await page.goto("/");
    await page.getByRole("link", { name: "用中文开始" }).click();
    await expect(page).toHaveURL(/\/zh\/$/);
  });
});
