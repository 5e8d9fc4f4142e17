// The layout of the editor: the picture stays in view, what can be added opens at the pointer, the rest is in tabs.
import { expect, type Locator } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, Timeline } from "./lesson";

const TABS = {
  zh: ["判定结果", "发生了什么", "此刻", "设置", "按键与图例", "导出"],
  en: ["Verdicts", "What happened", "This moment", "Settings", "Keys and legend", "Export"],
} as const;

async function box(locator: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await locator.boundingBox();
  if (!box) throw new Error("it is not drawn");
  return box;
}

for (const lang of LANGS) {
  test(`${lang}: one tab is open at a time, by pointer and by key`, async ({ page }) => {
    const { root } = await Timeline.open(page, lang);
    const [tabs, panels] = [root.getByRole("tab"), root.getByRole("tabpanel")];
    await expect(tabs).toHaveText([...TABS[lang]]);
    const isOpen = async (place: number): Promise<void> => {
      const name = TABS[lang][place] ?? "";
      await expect(panels).toHaveCount(1);
      await expect(root.getByRole("tabpanel", { name })).not.toBeEmpty();
      await expect(root.getByRole("tab", { selected: true })).toHaveText(name);
    };
    await isOpen(0);
    await tabs.nth(2).click();
    await isOpen(2);
    for (const [key, place] of [["ArrowRight", 3], ["ArrowLeft", 2], ["End", 5], ["ArrowRight", 0], ["ArrowLeft", 5], ["Home", 0]] as const) {
      await page.keyboard.press(key);
      await isOpen(place);
      await expect(tabs.nth(place)).toBeFocused();
    }
    await expect(root.locator("[role=tab][tabindex='0']")).toHaveCount(1);
  });

  test(`${lang}: a link is copied beside the verdict, which says so`, async ({ page }) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const { root } = await Timeline.open(page, lang);
    await root.getByRole("button", { name: lang === "zh" ? "复制链接" : "Copy link" }).click();
    const said = root.locator(".fl-head").getByRole("status");
    await expect(said).toHaveText(lang === "zh" ? /已复制/ : /copied/);
    await expect(said).toBeInViewport();
  });
}

test("the picture stays in view while numbers and text are changed, and hides nothing that has the focus", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const { root, text, field } = await Timeline.open(page, "en");
  const picture = root.locator(".fl-svg").first();
  const bottom = async (): Promise<number> => root.locator(".fl-view").evaluate((it) => it.getBoundingClientRect().bottom);
  // What the page loads above the editor moves it.
  await expect(async () => {
    await text.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 100));
    await expect(picture).toBeInViewport({ ratio: 1, timeout: 300 });
  }).toPass();
  await root.getByRole("tab").first().focus();
  for (const it of [text, field]) {
    await it.focus();
    expect((await box(it)).y).toBeGreaterThanOrEqual(await bottom());
    await expect(picture).toBeInViewport({ ratio: 1 });
  }
  // In a low window, it would leave no room for them.
  await page.setViewportSize({ width: 1280, height: 600 });
  await text.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 10));
  await expect(picture).not.toBeInViewport({ ratio: 0.9 });
});

test("what can be added opens at the pointer, within the window", async ({ page }) => {
  const { root } = await Timeline.open(page, "en");
  const menu = root.locator(".fl-menu");
  for (const [width, height] of [[1100, 900], [390, 780]] as const) {
    await page.setViewportSize({ width, height });
    await root.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top));
    // In the lane of A, the end of the pause would be in the way.
    const lanes = await root.locator(".fl-line, .fl-tank").all();
    for (const lane of lanes.filter((_, place) => place !== 1)) {
      for (const part of [0.45, 0.98]) {
        const { x, y, width: long, height: deep } = await box(lane);
        const at = { x: x + part * long, y: y + Math.max(8, deep - 14) };
        await page.mouse.click(at.x, at.y);
        await expect(menu.getByRole("button").first()).toBeFocused();
        const { x: left, y: top, width: wide, height: high } = await box(menu);
        expect(left).toBeGreaterThanOrEqual(0);
        expect(top).toBeGreaterThanOrEqual(0);
        expect(left + wide).toBeLessThanOrEqual(width);
        expect(top + high).toBeLessThanOrEqual(height);
        const far = Math.max(left - at.x, at.x - left - wide, top - at.y, at.y - top - high);
        expect(far).toBeLessThan(60);
        await page.keyboard.press("Escape");
        await expect(menu).toHaveCount(0);
        await expect(root.locator("[data-stop]:focus")).toHaveCount(1);
      }
    }
  }
});

test("the axis grows when something is dragged to its end, and fits again afterwards", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const { x, y } = await timeline.grip();
  const picture = await box(timeline.root.locator(".fl-svg"));
  const last = timeline.root.locator(".fl-tick").last();
  const before = Number.parseFloat((await last.textContent()) ?? "");
  await page.mouse.move(x, y);
  await page.mouse.down();
  const end = picture.x + picture.width - 24;
  for (let step = 1; step <= 8; step += 1) {
    const to = x + ((end - x) * step) / 8;
    await page.mouse.move(to, y);
    await expect.poll(async () => {
      const grip = await box(timeline.pause.locator("circle"));
      return Math.abs(grip.x + grip.width / 2 - to);
    }).toBeLessThan(4);
  }
  const longest = Number.parseFloat((await last.textContent()) ?? "");
  expect(longest).toBeGreaterThan(2 * before);
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(/A pause 1\d\d(\.\d)?s/);
  const grip = await box(timeline.pause.locator("circle"));
  expect(grip.x).toBeLessThan(end);
});
