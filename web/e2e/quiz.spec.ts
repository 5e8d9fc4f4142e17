// A wrong answer gets a timeline that refutes it.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { WORDS, otherRule } from "./lesson";

test("a wrong answer opens its refutation, which can be changed", async ({ page }) => {
  await page.goto("/zh/embed/02-timeline/asked-first/");
  const quiz = page.locator("fencelab-quiz").last();
  await quiz.scrollIntoViewIfNeeded();
  const question = quiz.locator("[data-item=asked-first]");
  const check = question.getByRole("button", { name: WORDS.zh.check, exact: true });
  await expect(check).toBeDisabled();
  await question.locator("input[value=b-is-safe]").check();
  await check.click();
  await expect(question.locator("[data-right=false]")).toBeVisible();
  const refutation = question.locator(".fl-alive");
  const outcome = refutation.locator("[data-outcome]");
  await expect(outcome).toHaveText(WORDS.zh.inFigure.overwritten);
  await expect(question.locator(".fl-svg:visible"), "it takes the place of the question's picture").toHaveCount(1);
  await otherRule(refutation).click();
  await expect(outcome).toHaveText(WORDS.zh.inFigure.refused);
});

test("a lucky guess is right but stays in the review, and answers survive a reload", { tag: "@journey" }, async ({ page }) => {
  await page.goto("/en/embed/02-timeline/asked-first/");
  const question = page.locator("[data-item=asked-first]");
  await page.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
  await question.locator("input[value=overwritten]").check();
  await question.getByRole("button", { name: "I'm guessing" }).click();
  await expect(question.locator("[data-right=true]")).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem("fencelab:1:card:renew-first"))).toMatch(/\t0\t0\tasked-first\t0$/);
  await page.reload();
  await page.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
  await expect(question.locator("[data-right=true]")).toBeVisible();
  await question.getByRole("button", { name: "Try again" }).click();
  await expect(question.locator("[data-right]")).toHaveCount(0);
});

test("a quiz works by keyboard alone", async ({ page }) => {
  await page.goto("/en/embed/02-timeline/asked-first/");
  await page.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
  // Mounting redraws the questions, so an earlier focus would be lost.
  await expect(page.locator("fencelab-quiz").last()).toHaveAttribute("data-awake");
  const question = page.locator("[data-item=asked-first]");
  await question.locator("input[value=overwritten]").focus();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowDown");
  await expect(question.locator("input[value=overwritten]")).toBeChecked();
  await page.keyboard.press("Enter");
  await expect(question.locator("[data-right=true]")).toBeVisible();
});
