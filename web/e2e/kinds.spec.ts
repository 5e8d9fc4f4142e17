// Every kind of question: how you answer it, and that a run decides whether the answer is right.
import { expect, type Locator } from "@playwright/test";
import { test } from "./fixtures";
import { question } from "./lesson";

const check = (question: Locator): Promise<void> => question.getByRole("button", { name: "Check", exact: true }).click();

test("a prediction is answered by the run, whose figure takes the place of the sketch", async ({ page }) => {
  const asked = await question(page, "/en/02-timeline/", "close");
  const run = asked.getByRole("button", { name: "Run it" });
  await expect(run).toBeDisabled();
  await asked.getByRole("radio", { name: /^Rejected/ }).check();
  await run.click();
  await expect(asked.locator(".fl-choice:visible")).toContainText("Not quite. You said:Rejected");
  await expect(asked.locator(".fl-solution")).toContainText("Accepted: no higher token has arrived");
  await expect(asked.locator("[data-outcome]")).toBeVisible();
  await expect(asked.locator("svg:visible")).toHaveClass(["fl-svg"]);
});

test("a prediction can be skipped, visibly", async ({ page }) => {
  const asked = await question(page, "/en/02-timeline/", "close");
  await asked.getByRole("button", { name: /^Skip/ }).click();
  await expect(asked.locator(".fl-solution")).toContainText("Accepted: no higher token has arrived");
  await expect(asked.locator(".fl-choice:visible")).toHaveCount(0);
});

test("of several timelines, the one that does what is asked for is right", async ({ page }) => {
  const asked = await question(page, "/en/embed/01-two-executors/which-renewals/", "which-renewals");
  await expect(asked.locator(".fl-svg:visible"), "no option's picture comes before the choice").toHaveCount(0);
  for (const choice of await asked.locator(".fl-choice").all()) {
    await choice.click();
    await expect(asked.locator(".fl-svg:visible")).toHaveCount(1);
    await expect(asked.locator(".fl-pictures b:visible")).toHaveText(await choice.locator(".fl-choice-text").innerText());
  }
  await asked.locator("input[value=long-pause]").check();
  await check(asked);
  await expect(asked.locator("[data-right=true]")).toBeVisible();
});

test("what happened is asked of a picture, which says it after the answer", async ({ page }) => {
  const asked = await question(page, "/en/embed/01-two-executors/asleep-overwrites/", "asleep-overwrites");
  await expect(asked.getByRole("img")).toHaveAccessibleName(/15s A: write “A” \(The results of the last steps aren't shown\.\)$/);
  await asked.locator("input[value=replaced]").check();
  await check(asked);
  await expect(asked.locator("[data-outcome]")).toHaveText(/A overwrote B's acknowledged write in the database\.$/);
});

test("what is due comes back with another question, and steps are put in order by choosing them", async ({ page }) => {
  await page.addInitScript(() => {
    if (localStorage.length === 0) localStorage.setItem("fencelab:1:card:number-second", "1\t0\t1\trenew-then-count");
  });
  await page.goto("/en/review/");
  await page.locator("button[name=due]").click();
  const asked = page.locator("[data-item=upside-down]");
  await expect(page.locator("form")).toHaveCount(1);
  const button = asked.getByRole("button", { name: "Check", exact: true });
  for (const step of ["one-acquires", "one-releases", "two-acquires", "two-mints", "one-mints"]) {
    await expect(button).toBeDisabled();
    await asked.locator(`button[value=${step}]`).click();
  }
  await expect(asked.locator("button[value=two-acquires]")).toHaveAttribute("aria-pressed", "true");
  await expect(asked.locator("button[value=two-acquires]")).toContainText("3");
  await button.click();
  await expect(asked.locator("[data-right=true]")).toBeVisible();
  const card = await page.evaluate(() => localStorage.getItem("fencelab:1:card:number-second"));
  const [due, step, , last] = (card ?? "").split("\t");
  expect([step, last]).toEqual(["1", "upside-down"]);
  expect(Number(due) * 60_000).toBeGreaterThan(Date.now() + 2 * 24 * 3_600_000);
  await page.reload();
  await expect(page.getByRole("button", { name: "Practice now" })).toBeEnabled();
});

test("what was answered is marked on the front page", async ({ page }) => {
  const asked = await question(page, "/en/01-two-executors/", "slow-supplier");
  await asked.locator("input[value=stopped]").check();
  await check(asked);
  await page.goto("/en/");
  await expect(page.locator("[data-lesson='01-two-executors']")).toContainText("2 questions and 1 level left");
  await expect(page.locator("[data-due]")).toContainText("1 to practice");
});

test("progress goes into a file and into another browser", async ({ page, browser }) => {
  const asked = await question(page, "/en/01-two-executors/", "slow-supplier");
  await asked.locator("input[value=stopped]").check();
  await check(asked);
  await page.goto("/en/review/");
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save progress as a file" }).click(),
  ]);
  const file = await saved.path();
  const other = await browser.newPage();
  await other.goto("/zh/review/");
  await expect(other.getByRole("button", { name: "从文件导入进度" })).toBeVisible();
  await other.locator("input[type=file]").setInputFiles({ name: "x.json", mimeType: "application/json", buffer: Buffer.from('{"fencelab":1,"kept":{"elsewhere":"1"}}') });
  await expect(other.getByRole("status").filter({ hasText: "什么也没有改动" })).toBeVisible();
  await other.locator("input[type=file]").setInputFiles(file);
  await expect(other.getByRole("status").filter({ hasText: "导入了" })).toBeVisible();
  await other.goto("/zh/");
  await expect(other.locator("[data-lesson='01-two-executors']")).toContainText("还差2道题和1个关卡");
  await other.close();
});

test("a search finds words in both languages and leads to their place", async ({ page }) => {
  await page.goto("/zh/search/");
  await page.getByRole("searchbox").fill("网络分区");
  await expect(page.locator(".found li").first()).toBeVisible();
  await expect(page).toHaveURL(/\?q=/);
  await page.goto("/en/search/?q=promise%20fence");
  await page.locator(".found a").first().click();
  await expect(page.locator("h1")).toBeVisible();
  await page.goto("/en/search/?q=%3Cimg%20onerror%3Dbanana%3E");
  await expect(page.getByRole("status")).toContainText("Nothing found");
});

test("a double click checks once", async ({ page }) => {
  const asked = await question(page, "/en/embed/01-two-executors/which-renewals/", "which-renewals");
  await asked.locator("input[value=slow-work]").check();
  await asked.getByRole("button", { name: "Check", exact: true }).dblclick();
  await expect(asked.locator("[data-right=false]")).toBeVisible();
  await expect(asked.getByRole("button", { name: "Try again" })).toBeVisible();
});

test("after an answer the keyboard goes on from its feedback", async ({ page }) => {
  const asked = await question(page, "/en/embed/02-timeline/asked-first/", "asked-first");
  await asked.locator("input[value=b-is-safe]").check();
  await asked.getByRole("button", { name: "Check", exact: true }).press("Enter");
  await expect(asked.locator(".fl-feedback-part")).toBeFocused();
});

test("the review says when the next card comes back", async ({ page }) => {
  await page.goto("/en/review/");
  const due = Math.floor(Date.now() / 60_000) + 5 * 24 * 60;
  await page.evaluate((due) => localStorage.setItem("fencelab:1:card:expiry", `${due}\t1\t0\tasked-first`), due);
  await page.reload();
  const day = new Intl.DateTimeFormat("en", { dateStyle: "long" }).format(due * 60_000);
  await expect(page.locator(".schedule")).toContainText(`One card is waiting. The next one comes back on ${day}.`);
});
