// quiz.spec.mjs
import { expect, test } from "@playwright/test";

test("a right answer scores, also after a reload", async ({ page }) => {
  // Serve this folder. With a file: address, Chromium sometimes loses localStorage in a reload.
  const serve = (route) => route.fulfill({ path: `.${new URL(route.request().url()).pathname}` });
  await page.route("http://localhost/**", serve);
  await page.goto("http://localhost/quiz.html");
  const quiz = page.locator("fencelab-quiz");
  const score = () => quiz.evaluate((element) => element.score);
  await expect(quiz).toHaveAttribute("data-fencelab-status", "ready");

  await quiz.locator("input[value=expires]").check();
  await quiz.getByRole("button", { name: "Check" }).click();
  expect(await score()).toEqual({ score: 1, questions: 1, answered: 1, complete: true });

  await page.reload();
  await expect.poll(score).toMatchObject({ score: 1 });
});
