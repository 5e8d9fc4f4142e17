// The three machines on the site's pages. Their rules are tested in Rust, and their boxes in web/playground/tests/machines.rs.
import { expect, type Locator } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { LANGS, Timeline } from "./lesson";
import { button, LOSE_PRICE } from "./machines";

function controls(root: Locator): Locator {
  return root.locator(".fl-machines :is(button, input)");
}

function places(root: Locator): Promise<string[]> {
  return controls(root).evaluateAll((all) => all.map((control) => JSON.stringify(control.getBoundingClientRect())));
}

/** Taps each, and expects no control to move or to leave the screen. */
async function tapInPlace(root: Locator, taps: string[]): Promise<void> {
  for (const control of await controls(root).all()) await expect(control).toBeInViewport({ ratio: 0.99 });
  const before = await places(root);
  for (const tap of taps) {
    const sentence = root.locator(".fl-machine-sentence");
    const said = await sentence.innerText();
    await button(root, tap).tap();
    await expect(sentence).not.toHaveText(said, { useInnerText: true });
    expect(await places(root), tap).toEqual(before);
  }
}

test("the end of a pause can be dragged where the machines' playhead stands", async ({ page }) => {
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await expect(lab.editor).toBeAttached();
  const { x, y, second } = await lab.grip();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 13 * second, y, { steps: 4 });
  await page.mouse.up();
  await expect(lab.headline).toHaveAttribute("data-outcome", "in-order");
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true });

  for (const lang of LANGS) {
    test(`${lang}: the front page leads to three tasks, and nothing moves under a finger`, async ({ page }) => {
      await page.goto(`/${lang}/`);
      await page.locator("main a[href$='#by-hand']").tap();
      const root = page.locator("fencelab-machines[data-awake]");
      await expect(root.locator(".fl-tasks")).toBeInViewport();
      await root.locator(".fl-machine-clock").scrollIntoViewIfNeeded();
      await tapInPlace(root, LOSE_PRICE);
      await expect(root.locator("[data-done]")).toHaveCount(1);

      await root.locator("[value='token >= seen']").tap();
      await expect(root.locator("[data-done]")).toHaveCount(2);
      await page.reload();
      await expect(root.locator("[data-done]")).toHaveCount(2);
      for (const tap of ["start-over", "A acquire", "expire", "A write"]) await button(root, tap).tap();
      await expect(root.locator("[data-done]")).toHaveCount(3);
    });

    test(`${lang}: the lab opens on the machines, which fit the screen`, async ({ page }) => {
      await page.goto(`/${lang}/lab/`);
      const lab = new Timeline(page, lang);
      await expect(lab.editor).toBeAttached();
      await tapInPlace(lab.root, ["start-over", ...LOSE_PRICE]);
      await expect(lab.text).toHaveValue(/14s +A write "(price |价格)90"/);
      await expect(lab.root.locator(".fl-machine-picture .fl-tick").first()).toBeInViewport();

      const tabs = await lab.root.locator(".fl-panels").boundingBox();
      await lab.showPanel("change");
      expect(await lab.root.locator(".fl-panels").boundingBox()).toEqual(tabs);
      await page.reload();
      await expect(lab.root.locator(".fl-machine-clock b")).toHaveText("14s");
    });
  }

  test("after a mistake, the lab's editor keeps its lines, and the repair is in sight", async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    const lab = await Timeline.open(page, "en");
    await lab.showPanel("text");
    await paste(lab.text, (await lab.text.inputValue()).replace("A pause", "A pasue"));
    await expect(lab.button("change to pause")).toBeInViewport({ ratio: 0.99 });
    const editor = await lab.root.locator(".fl-source").boundingBox();
    expect(editor?.height).toBeGreaterThan(150);
  });
});

test("a link to a counterexample opens on that counterexample", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await lab.button(lab.words.explore).click();
  await expect(lab.root.locator(".fl-shown-example")).toContainText("The shortest example");
  await lab.copyLink();
  await expect(lab.root.locator(".fl-share-said")).toContainText("copied");

  const reader = await context.newPage();
  await reader.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(reader.locator(".fl-tried")).toHaveAttribute("data-answer", "broken");
  await expect(reader.locator(".fl-shown-example")).toContainText("The order in the link");
  await expect(reader.locator(".fl-view")).toContainText("paused 11s");
});

test("by keyboard, a token travels to its worker, unless motion is reduced", async ({ page }) => {
  await page.goto("/en/02-timeline/#by-hand");
  const root = page.locator("fencelab-machines[data-awake]");
  await button(root, "A acquire").press("Enter");
  const token = root.locator("[aria-label=A] .fl-machine-token");
  await expect(token).toHaveCSS("animation-name", "fl-token-travels");
  await expect(button(root, "A acquire")).toBeFocused();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await expect(token).toHaveCSS("animation-name", "none");
});
