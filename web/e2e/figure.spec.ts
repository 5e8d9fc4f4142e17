// Figures: one thing to drag, one switch, play, and the way to the workbench. Each fits on one screen.
import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, resize, Timeline, uncover, wake, type Lang } from "./lesson";

const WORDS = {
  zh: { handle: "进程A的暂停时长", older: "拒绝过时令牌", lost: "进程A覆盖了进程B在数据库中已确认的写入。", reset: "还原" },
  en: {
    handle: "Length of worker A's pause",
    older: "reject older tokens",
    lost: "Worker A overwrote worker B's acknowledged write in the database.",
    reset: "Reset",
  },
} as const;

async function open(page: Page, lang: Lang): Promise<Locator> {
  await page.goto(`/${lang}/`);
  const figure = page.locator("fencelab-timeline");
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute("data-awake");
  return figure;
}

// The centre of the handle, and the width of a second, in pixels.
async function grip(figure: Locator): Promise<{ x: number; y: number; second: number }> {
  const box = await figure.locator(".fl-handle circle").last().boundingBox();
  const ticks = figure.locator(".fl-tick");
  const [from, to] = [await ticks.first().boundingBox(), await ticks.nth(1).boundingBox()];
  if (!box || !from || !to) throw new Error("the figure isn't drawn");
  const step = Number.parseFloat((await ticks.nth(1).textContent()) ?? "");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2, second: (to.x + to.width / 2 - from.x - from.width / 2) / step };
}

for (const lang of LANGS) {
  test(`${lang}: a late write gets lost under the pointer, and the switch stops it`, async ({ page }) => {
    const [figure, words] = [await open(page, lang), WORDS[lang]];
    const result = figure.locator("[data-outcome]");
    await expect(result).toHaveAttribute("data-outcome", "in-order");
    const axis = await figure.locator(".fl-tick").allTextContents();
    const { x, y, second } = await grip(figure);
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 7 * second, y, { steps: 8 });
    await expect(result).toHaveAttribute("data-outcome", "overwritten");
    await expect(result).toHaveText(words.lost);
    const held = await grip(figure);
    expect(Math.abs(held.x - x - 7 * second), "the handle stays under the pointer").toBeLessThan(second / 4);
    await page.mouse.up();
    expect(await figure.locator(".fl-tick").allTextContents(), "the axis doesn't move").toEqual(axis);

    await figure.getByRole("switch", { name: words.older }).click();
    await expect(result).toHaveAttribute("data-outcome", "late-refused");
    await expect(figure.locator(".fl-before"), "what it would be without").toContainText(words.lost);
    await figure.getByRole("button", { name: words.reset }).click();
    await expect(result).toHaveAttribute("data-outcome", "in-order");
    await expect(figure.getByRole("switch")).not.toBeChecked();
  });
}

test("by keyboard, the handle is a slider", async ({ page }) => {
  const figure = await open(page, "en");
  const handle = figure.getByRole("slider", { name: WORDS.en.handle });
  await handle.focus();
  for (let key = 0; key < 7; key += 1) await page.keyboard.press("Shift+ArrowRight");
  await expect(handle).toHaveAttribute("aria-valuetext", /^pause of 14\s?s: .*overwrote/);
  await page.keyboard.press("Home");
  await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-outcome", "in-order");
});

test("a tap elsewhere adds nothing", async ({ page }) => {
  const figure = await open(page, "en");
  await figure.locator(".fl-svg").click({ position: { x: 500, y: 20 } });
  await expect(figure.getByRole("button", { name: "Reset" })).toBeDisabled();
});

for (const reducedMotion of ["no-preference", "reduce"] as const) {
  test(`playing hides the future and stops at each answer (${reducedMotion})`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    const figure = await open(page, "en");
    await figure.getByRole("button", { name: "Play" }).click();
    await expect(figure.locator(".fl-handle")).toBeHidden();
    await expect(figure.locator("[data-band]").first()).toBeHidden();
    const said = figure.locator("[data-outcome]");
    await expect(said).toContainText("accepts “A” from worker A");
    await expect(said).toContainText("accepts “B” from worker B");
    await expect(figure.getByRole("button", { name: "Play" }), "and it ends").toBeVisible();
    await expect(figure.locator(".fl-handle")).toBeVisible();
  });
}

test("playing can be paused, and goes on step by step", async ({ page }) => {
  const figure = await open(page, "en");
  const press = (name: string): Promise<void> => figure.getByRole("button", { name, exact: true }).click();
  const [said, past] = [figure.locator("[data-outcome]"), figure.locator("clipPath rect")];
  await expect(figure.getByText(/Blue line: .* the token/)).toBeVisible();
  await page.clock.install();
  for (let count = 0; count < 3; count++) await press("Step");
  await expect(said).toContainText("accepts “A” from worker A");
  await press("Play");
  await press("Pause");
  const width = (await past.getAttribute("width")) ?? "";
  await page.clock.runFor(20_000);
  await expect(past).toHaveAttribute("width", width);
  await expect(figure.locator(".fl-handle")).toBeHidden();
  await press("Stop");
  await expect(figure.locator(".fl-handle")).toBeVisible();
});

test("the workbench opens with what the figure shows, and the reader's own version is kept", async ({ page }) => {
  const figure = await open(page, "en");
  const bench = new Timeline(page, "en", "first");
  await figure.getByRole("button", { name: "Open in the lab" }).click();
  await expect(bench.text).toHaveValue(/A pause 7s/);
  await bench.text.fill((await bench.text.inputValue()).replace("pause 7s", "pause 3s"));
  await page.getByRole("button", { name: "Back to the figure" }).click();
  await expect(figure.getByRole("slider")).toHaveAttribute("aria-valuenow", "7000");

  // The figure is as the page has it; the own version is a tap away.
  await figure.getByRole("slider").focus();
  await page.keyboard.press("Shift+ArrowRight");
  await figure.getByRole("button", { name: "Open in the lab" }).click();
  await expect(bench.text).toHaveValue(/A pause 8s/);
  await expect(page).toHaveURL(/#v1\.first\./);
  await page.goBack();
  await figure.getByRole("button", { name: "Your last version" }).click();
  await expect(bench.text).toHaveValue(/A pause 3s/);
});

// Every page with a figure.
function pages(): string[] {
  const folder = new URL("../../lessons/", import.meta.url);
  const has = (file: string): boolean => /\{\{timeline |^timeline = /m.test(readFileSync(new URL(file, folder), "utf8"));
  const lessons = readdirSync(folder).filter((name) => /^\d\d-/.test(name) && has(`${name}/en.md`));
  const incidents = readdirSync(new URL("incidents/", folder)).filter((name) => has(`incidents/${name}/en.md`));
  const notes = readdirSync(new URL("field/", folder)).filter((name) => has(`field/${name}`));
  return [
    ...lessons.map((name) => (name === "00-front" ? "" : `${name}/`)),
    ...incidents.map((name) => `incidents/${name}/`),
    ...notes.map((name) => `field/${name.replace(".toml", "")}/`),
  ];
}

const SCREENS = [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
];

for (const lang of LANGS) {
  test(`${lang}: every figure on every page fits on one screen`, async ({ page }) => {
    test.setTimeout(400_000);
    const screens = [...SCREENS];
    for (const path of pages()) {
      await page.goto(`/${lang}/${path}`);
      await uncover(page);
      await wake(page, "fencelab-timeline");
      // Each page starts at the size that the last one ended with.
      for (const { width, height } of screens.reverse()) {
        await resize(page, width, height);
        const figures = await page.evaluate(() =>
          [...document.querySelectorAll("fencelab-timeline")].map((it) => ({
            name: it.getAttribute("name"),
            high: it.getBoundingClientRect().height,
            isInside: it.scrollWidth <= it.clientWidth + 1,
          })),
        );
        expect(figures.length, path).toBeGreaterThan(0);
        for (const { name, high, isInside } of figures) {
          const what = `${path} ${name}, ${width} pixels wide`;
          expect.soft(high, what).toBeGreaterThan(0);
          expect.soft(high, what).toBeLessThanOrEqual(height);
          expect.soft(isInside, `${what}, isn't wider than its place`).toBe(true);
        }
      }
    }
  });
}
