import { expect, test } from "@playwright/test";

test("a student drags, answers and gets a score", async ({ page }) => {
  await page.goto(new URL("page.html", import.meta.url).href);
  for (const element of await page.locator("fencelab-figure").all()) {
    await expect(element).toHaveAttribute("data-fencelab-status", "ready", { timeout: 20_000 });
  }

  // Drag the end of A's pause to the left, so that A writes within its lease. Let go inside the frame.
  const figure = page.frameLocator("#figure iframe");
  const outcome = figure.locator("[data-outcome]");
  await expect(outcome).toHaveAttribute("data-outcome", "late-refused");
  await figure.getByRole("slider").hover();
  const handle = await figure.getByRole("slider").boundingBox();
  const frame = await page.locator("#figure iframe").boundingBox();
  await page.mouse.down();
  await page.mouse.move(frame.x + 20, handle.y, { steps: 5 });
  await page.mouse.up();
  await expect(outcome).toHaveAttribute("data-outcome", "in-order");

  const quiz = page.frameLocator("#quiz iframe");
  await quiz.locator("input[value=overwritten]").check();
  await quiz.getByRole("button", { name: "Check" }).click();
  await expect(page.locator("output")).toHaveText("1");
});
