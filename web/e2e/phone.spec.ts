// Phones: nothing overflows, and you can drag with a finger what you can drag with a mouse.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, Timeline, wake } from "./lesson";

for (const width of [320, 390]) {
  test.describe(`${width} pixels wide`, () => {
    test.use({ viewport: { width, height: 780 }, hasTouch: true, isMobile: true });
    for (const lang of LANGS) {
      test(`${lang}: the page is not wider than the screen`, async ({ page }) => {
        await Timeline.open(page, lang);
        const wide = await page.evaluate(() => document.documentElement.scrollWidth);
        expect(wide).toBeLessThanOrEqual(width);
      });
    }
  });
}

test("a reader who jumps to a lesson's end stays there while its level wakes up", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto("/zh/03-token/");
  const level = page.locator("fencelab-level");
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect(level).toHaveAttribute("data-awake");
  await expect(page.locator("footer.site")).toBeInViewport();
});

test("a reload, or going back, keeps the reader among a lesson's last questions", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto("/zh/03-token/");
  await wake(page, "main > fencelab-quiz, fencelab-level");
  const asked = page.locator("[data-item=uuid-by-time]");
  await asked.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 200));
  for (const comeBack of [() => page.reload(), () => page.goto("/zh/glossary/").then(() => page.goBack())]) {
    await comeBack();
    await expect(page.locator("fencelab-quiz", { has: asked })).toHaveAttribute("data-awake");
    await expect(asked.locator(".fl-stem")).toBeInViewport();
  }
});

test.describe("touch", () => {
  test.use({ viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true });
  test("a finger drags the end of the pause", async ({ page }) => {
    const timeline = await Timeline.open(page, "zh");
    await timeline.pause.scrollIntoViewIfNeeded();
    const { x, y, second } = await timeline.grip();
    const client = await page.context().newCDPSession(page);
    const touch = (type: string, at?: number) =>
      client.send("Input.dispatchTouchEvent", {
        type: type as "touchStart",
        touchPoints: at === undefined ? [] : [{ x: at, y }],
      });
    await touch("touchStart", x);
    for (let step = 1; step <= 10; step += 1) await touch("touchMove", x - step * 2.5 * second);
    await expect(timeline.headline).toHaveText(timeline.words.inOrder);
    await touch("touchEnd");
    await expect(timeline.text).toHaveValue(/A pause [345](\.\d)?s/);
    await timeline.button(timeline.words.undo).click();
    await expect(timeline.text).toHaveValue(/A pause 30s/);
  });
});
