// The prose below a guess explains its answer, so it waits for the guess.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { question } from "./lesson";

const BELOW = ":has([data-item=clock]) + .after-guess > p:first-child";

for (const [lang, how] of [["zh", "answered"], ["en", "skipped"]]) {
  test(`${lang}: the explanation is covered until the guess is ${how}`, async ({ page }) => {
    const guess = await question(page, `/${lang}/03-token/`, "clock");
    await expect(page.locator(BELOW)).toHaveCSS("visibility", "hidden");
    if (how === "answered") await guess.locator("input[value='0']").first().check();
    await guess.locator(how === "answered" ? ".fl-main" : ".fl-skip").click();
    await expect(page.locator(BELOW)).toBeVisible();
  });
}

test("it's there on paper, and when the question can't be loaded", async ({ page }) => {
  await question(page, "/en/03-token/", "clock");
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(BELOW)).toBeVisible();
  await page.emulateMedia({ media: "screen" });
  await page.route("**/*.wasm", (route) => route.abort());
  await Promise.all([page.waitForEvent("requestfailed"), page.reload()]);
  await expect(page.locator(BELOW)).toBeVisible();
});

test("sections that give the answer away wait for the guess, too, unless a link leads to one", async ({ page }) => {
  const guess = await question(page, "/en/05-scope/", "counter");
  await expect(page.locator("#skip-numbers")).toBeHidden();
  await expect(page.locator("#store-restored")).toBeVisible();
  await page.goto("/en/05-scope/#auto-increment");
  await expect(guess.locator(".fl-skip")).toBeEnabled();
  await expect(page.getByText("It can go backward, too.")).toBeVisible();
  await expect(page.locator(".after-guess").getByRole("button", { name: "Copy" })).toHaveCount(2);
});
