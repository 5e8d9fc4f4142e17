// Release 346db866 has written each kind of key into `storage.json` and `tab.json`, for one reader.
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import progress from "../../../tests/stored/progress/346db866.json" with { type: "json" };
import storage from "../../../tests/stored/local-storage/346db866.json" with { type: "json" };
import tab from "../../../tests/stored/session-storage/346db866.json" with { type: "json" };
import { test } from "../fixtures";
import { openList, Timeline } from "../lesson";
import {
  expectAnswers,
  expectBeliefs,
  samplePath,
  replaceStored,
  showQuestion,
  stored,
  type Answer,
  wake,
} from "./samples";

// By the end of the question's own address.
const ANSWERS: Record<string, Answer> = {
  "04-checking/compared-in-redis": { question: "compared-in-redis", right: false, choice: "compared" },
  "04-checking/card-without-lock": { question: "card-without-lock", right: true, choice: "in-the-where" },
  "04-checking/again-after-zero": { question: "again-after-zero", right: false },
  "05-scope/predict-watermark": { question: "watermark", right: false, choice: "0" },
  "04-checking/conflict-and-nobody": {
    question: "conflict-and-nobody",
    right: false,
    steps: ["ann-writes", "deleted", "bob-writes"],
  },
  "01-two-executors/during-the-report": {
    question: "during-the-report",
    right: true,
    text: storage["fencelab:1:01-two-executors:during-the-report"],
  },
};

// The reader has pressed "Try again" since picking `expiry`, and picked `watermark-restored` in a prediction.
const BELIEFS = ["application-check", "expiry", "watermark-restored"];

async function storeWithTab(page: Page): Promise<void> {
  await replaceStored(page, storage);
  await page.evaluate((entries) => void Object.assign(sessionStorage, entries), tab);
}

test("each kind of answer opens, and an exercise has the version that its solution replaced", async ({ page }) => {
  await replaceStored(page, storage);
  for (const [path, answer] of Object.entries(ANSWERS)) {
    await page.goto(`/en/embed/${path}/`);
    await expectAnswers(page, [answer]);
  }
  expect(await stored(page)).toMatchObject(storage);

  await page.goto("/en/embed/01-two-executors/outlast-the-delay/");
  const exercise = await showQuestion(page, "outlast-the-delay");
  await exercise.getByRole("button", { name: "Your last version" }).click();
  await expect(exercise.locator("textarea")).toHaveValue(/^# My try 3/);
});

test("the language, finished lessons, beliefs, stars and the instructor's settings stay", async ({ page }) => {
  await storeWithTab(page);
  await page.goto("/");
  await expect(page).toHaveURL(/\/zh\/$/);
  // Lesson 2 is finished only by an earlier release's question.
  await expect(page.locator("li[data-lesson][data-finished]")).toHaveCount(2);
  for (const lesson of ["02-timeline", "04-checking"]) {
    await expect(page.locator(`li[data-lesson="${lesson}"]`)).toHaveAttribute("data-finished");
  }

  await page.goto("/en/review/");
  await expectBeliefs(page, BELIEFS);
  await expect(page.getByRole("button", { name: "Undo the last import" })).toBeVisible();

  await page.goto("/en/levels/");
  for (const id of ["sync", "sql-price"])
    await expect(page.locator(`li[data-level=${id}] .mark-solved`)).toContainText("★");
  await expect(page.locator("li[data-level=seat] .mark-started")).toBeAttached();

  await page.goto("/en/teach/");
  await expect(page.getByLabel("Secret word")).toHaveValue("winter");
  await expect(page.locator("#public-address")).toHaveValue("https://example.org/locks/");
  expect(await stored(page)).toMatchObject(storage);
});

test("the interview, an edited figure and the lab have the reader's texts", async ({ page }) => {
  await storeWithTab(page);
  await page.goto("/en/08-remember/");
  await wake(page.locator("fencelab-interview"));
  await expect(page.locator(".fl-interview [data-point]")).toHaveCount(3);

  await page.goto("/en/embed/02-timeline/seed/");
  const figure = new Timeline(page, "en", "seed");
  await wake(figure.root);
  await figure.button("Your last version").click();
  await expect(figure.text).toHaveValue(storage["fencelab:1:02-timeline:seed"]);

  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await expect(lab.text).toHaveValue(tab["fencelab:1:lab:lab"]);
  await lab.button(lab.words.undo).click();
  await expect(lab.text).toHaveValue(tab["fencelab:1:lab:lab:before"]);

  await page.goto("/en/lab/sql/");
  await expect(page.locator("#sql-text")).toHaveValue(/My script/);
  await expect((await openList(page)).locator("#edited a", { hasText: "My second script" })).toBeVisible();
});

test("a progress file is read whole, and saved again with the same entries", async ({ page }) => {
  await page.goto("/en/review/");
  await page.locator("[data-progress] input").setInputFiles(samplePath("progress/346db866.json"));
  await expect.poll(() => stored(page)).toMatchObject(progress.kept);
  await page.reload();
  await expectBeliefs(page, BELIEFS);

  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save progress as a file" }).click();
  expect(JSON.parse(readFileSync(await (await saved).path(), "utf8"))).toMatchObject(progress);
});
