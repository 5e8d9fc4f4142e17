// Answering again takes nothing away. The rules are tested in crates/lesson/src/record/ and web/loader/tests/merge.test.ts.
import { expect, type Locator, type Page } from "@playwright/test";
import released from "../../tests/stored/local-storage/346db866-self-test.json" with { type: "json" };
import { choose } from "./stored/attempts";
import { replaceStored, stored } from "./stored/samples";
import { test } from "./fixtures";
import { question } from "./lesson";
import { press } from "./level";
import { answerClaims, claimsOf, currentClaim, takeTest, watchItFail } from "./self-test";

test.use({ viewport: { width: 390, height: 844 } });

const button = (page: Page, name: string): Locator => page.getByRole("button", { name });

test("the first result outlasts a retake, and the second form compares with it", async ({ page }) => {
  const standing = page.locator(".fl-standing");
  const claims = await claimsOf(page);
  await takeTest(page, "en", ["uuid", "lock-once"]);
  await expect(button(page, "See your first result")).toBeHidden();
  await button(page, "Take it again").click();
  await answerClaims(page, claims.slice(0, 1));

  await page.reload();
  await button(page, "See your first result").press("Enter");
  await expect(standing).toHaveText("Your first result · 8 of 10 right");
  await watchItFail(page, "uuid");
  await button(page, "Back to your latest attempt").click();
  await answerClaims(page, claims.slice(1));
  await expect(standing).toHaveText("10 of 10 right");

  // As if a lesson had cleared it since, so that only the first result knows of it.
  await page.evaluate(() => localStorage.removeItem("fencelab:1:card:uuid"));
  await takeTest(page, "en", ["lock-once"], "self-test-2");
  await expect(standing).toContainText("9 of 10 right · 8 of 10 in the first test");
  await expect(page.locator("[data-ideas=gone] li")).toHaveText([/UUID/]);
});

test("a progress file doesn't complete an attempt with another one's answers", async ({ page }) => {
  const ofTest = async (): Promise<object> =>
    Object.fromEntries(Object.entries(await stored(page)).filter(([key]) => key.includes(":self-test:")));
  const importFile = async (choice: string): Promise<void> => {
    const buffer = Buffer.from(JSON.stringify({ fencelab: 1, kept: released.finished }));
    await page.locator("input[type=file]").setInputFiles({ name: "x.json", mimeType: "application/json", buffer });
    await expect(page.locator("[data-progress] [role=status]")).toContainText("another attempt at a self-test");
    await button(page, choice).click();
  };
  await replaceStored(page, released.finished);
  const inFile = await ofTest();

  await replaceStored(page, {});
  await page.goto("/en/self-test/");
  await answerClaims(page, (await claimsOf(page)).slice(0, 2));
  await expect(currentClaim(page)).toContainText("3 of 10");
  const own = await ofTest();

  await page.goto("/en/review/");
  await importFile("Keep mine");
  expect(await ofTest()).toEqual(own);
  await importFile("Replace mine");
  expect(await ofTest()).toEqual(inFile);
  await page.reload();
  await button(page, "Undo the last import").click();
  expect(await ofTest()).toEqual(own);
});

test("“Try again” leaves a lesson finished, and its answer until there's another", async ({ page }) => {
  await page.goto("/en/02-timeline/");
  await choose(page, "renewed-and-checked", "database");
  await choose(page, "deleted-by-mistake", "seen");
  const last = await choose(page, "etcd-and-tokens", "not-seen");
  await last.getByRole("button", { name: "Try again" }).click();
  await expect(last.locator("input:checked")).toHaveCount(0);

  await page.goto("/en/");
  await expect(page.locator("li[data-lesson='02-timeline']")).toHaveAttribute("data-finished");
  await question(page, "/en/02-timeline/", "etcd-and-tokens");
  await expect(last.locator("input[value=not-seen]")).toBeChecked();
});

test("an interview answer can be read again, and the review follows the last finished one", async ({ page }) => {
  const root = page.locator("[data-awake] .fl-interview");
  const finish = async (typed: string, points: string[]): Promise<void> => {
    await root.getByRole("textbox").fill(typed);
    await press(root, "tick");
    for (const point of points) await root.locator(`input[value=${point}]`).check();
    await press(root, "follow-up");
  };
  const expectLeftOut = async (points: RegExp[]): Promise<void> => {
    await page.goto("/en/review/");
    await expect(page.locator("[data-awake] .fl-standing")).toContainText("so far");
    await expect(page.locator("[data-missed]")).toHaveText(points);
    await page.goto("/en/08-remember/");
  };

  await page.goto("/en/08-remember/");
  await press(root, "answer");
  await finish("A <b>lease</b> expires.", ["pause", "token", "check"]);
  await page.reload();
  await expect(root.getByText("A <b>lease</b> expires.")).toBeVisible();

  await press(root, "answer");
  await page.goto("/en/review/");
  const limit = page.locator("[data-ideas=left-out] li", { hasText: "compensation" });
  await expect(limit.getByRole("link")).toHaveAttribute("href", /06-limits/);
  await expectLeftOut([/The equal token/, /The limit/]);
  await root.getByText("Your earlier answer").press("Enter");
  await expect(root.getByText("A <b>lease</b> expires.")).toBeVisible();
  await finish("Everything.", ["pause", "token", "check", "equal", "idempotency"]);
  await expectLeftOut([]);
});
