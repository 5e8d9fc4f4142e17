// The prose below a guess explains its answer, so it waits for the guess.
import { expect, type Locator } from "@playwright/test";
import { test } from "./fixtures";
import { question, scrollToTop } from "./lesson";

const BELOW = ":has([data-item=clock]) + .after-guess > p:first-of-type";

for (const [lang, how] of [
  ["zh", "answered"],
  ["en", "skipped"],
]) {
  test(`${lang}: the explanation is covered until the guess is ${how}`, async ({ page }) => {
    const guess = await question(page, `/${lang}/03-token/`, "clock");
    await expect(page.locator(BELOW)).toBeHidden();
    await expect(page.locator(".after-guess")).toBeHidden();
    await expect(page.locator(".guess-cover")).toBeVisible();
    expect((await page.locator(".guess-cover").boundingBox())?.height, "it takes one line").toBeLessThan(30);
    if (how === "answered") await guess.locator("input[value='0']").first().check();
    await guess.locator(how === "answered" ? ".fl-main" : ".fl-skip").click();
    await expect(page.locator(BELOW)).toBeVisible();
    await expect(page.locator(".guess-cover")).toBeHidden();
  });
}

test("it's there on paper, and when the question can't be loaded", async ({ page }) => {
  await question(page, "/en/03-token/", "clock");
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(BELOW)).toBeVisible();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(page.locator(".solved-guess .fl-result > p").first()).toBeVisible();
  await page.emulateMedia({ media: "screen" });
  await expect(page.locator(".solved-guess").first()).toBeHidden();
  await page.route("**/*.wasm", (route) => route.abort());
  await Promise.all([page.waitForEvent("requestfailed"), page.reload()]);
  await expect(page.locator(BELOW)).toBeVisible();
});

test("sections that give the answer away wait for the guess, too, unless a link leads to one", async ({ page }) => {
  const guess = await question(page, "/en/05-scope/", "counter");
  await expect(page.locator("#skip-numbers")).toBeHidden();
  await expect(page.locator("#store-restored")).toBeVisible();
  await page.goto("/en/05-scope/#skip-numbers");
  await expect(guess.locator(".fl-skip")).toBeEnabled();
  await expect(page.getByText("It's tempting to set the watermark back")).toBeVisible();
  await expect(page.locator(".guess-cover")).toBeHidden();
  await expect(page.locator(".after-guess").getByRole("button", { name: "Copy" })).toHaveCount(2);
});

// A new figure takes its width from a ResizeObserver, just before its first paint. Observers are called in the
// order of their creation, even while the clock is paused, so this one is called once the figure has its width.
const untilMeasured = (part: Locator): Promise<void> =>
  part.evaluate((element) => new Promise<void>((done) => new ResizeObserver(() => done()).observe(element)));

for (const width of [390, 1280]) {
  test(`${width} px: the question's picture goes on where it is, and its sentence comes last`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    const guess = await question(page, "/en/03-token/", "clock");
    // The choice and its belief need room above the picture.
    await scrollToTop(guess.locator(".fl-guess-picture"), 280);
    await guess.locator("input[value='0']").check();
    const ticks = (): Promise<number[][]> =>
      guess
        .locator(".fl-tick:visible")
        .evaluateAll((all) => all.map((tick) => [tick.getBoundingClientRect().x, tick.getBoundingClientRect().y]));
    const asked = await ticks();
    expect(asked.length).toBeGreaterThan(2);
    // The page makes room for the choice by scrolling, which goes by whole pixels. A precision of -0.3 is just under one.
    const inPlace = asked.map(([x = 0, y = 0]) => [expect.closeTo(x, 0), expect.closeTo(y, -0.3)]);
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);
    await guess.getByRole("button", { name: "Run it" }).click();
    await expect(guess.locator(".fl-revealing")).toBeVisible();
    await untilMeasured(guess);
    expect(await ticks()).toEqual(inPlace);
    await expect(guess.locator(".fl-alive .fl-stopped-here")).toHaveCount(0);
    await expect(guess.locator(".fl-after-picture")).toHaveCSS("opacity", "0");
    await expect(guess.locator(".fl-mark-of-choice strong")).toBeInViewport({ ratio: 1 });
    await page.clock.resume();
    await expect(guess.locator("[data-outcome]")).toHaveText(
      "B holds the lock, but its 95 is rejected: B's token is lower.",
    );
    for (const part of [".fl-spotlight", ".fl-stopped-here"]) await expect(guess.locator(part)).toBeInViewport();
    await expect(guess.locator(".fl-after-picture")).toHaveCSS("opacity", "1");
    expect(await ticks()).toEqual(inPlace);
  });
}
