// Figures: one thing to drag, its rules, play, and the way to the lab. Each fits on one screen.
import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { LANGS, resize, Timeline, uncover, wake, type Lang, withoutLabPage } from "./lesson";

const WORDS = {
  zh: { handle: "A的暂停时长", older: "拒绝过时令牌", lost: "B把价格改成了95，A迟到的写入又把它改成了90。", why: "41 < 42", reset: "重置" },
  en: { handle: "Length of A's pause", older: "reject older tokens", lost: "B set the price to 95. Then A's late write replaced it with 90.", why: "41 < 42", reset: "Reset" },
} as const;

async function open(page: Page, lang: Lang): Promise<Locator> {
  await page.goto(`/${lang}/`);
  const figure = page.locator("fencelab-timeline");
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute("data-awake");
  return figure;
}

// The centre of the handle, and the width of a second, in pixels.
async function grip(figure: Locator, part: string): Promise<{ x: number; y: number; second: number }> {
  const box = await figure.locator(part).boundingBox();
  const ticks = figure.locator(".fl-tick");
  const [from, to] = [await ticks.first().boundingBox(), await ticks.nth(1).boundingBox()];
  if (!box || !from || !to) throw new Error("the figure isn't drawn");
  const step = Number.parseFloat((await ticks.nth(1).textContent()) ?? "");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2, second: (to.x + to.width / 2 - from.x - from.width / 2) / step };
}

// The thumb on the track, and the thing itself.
for (const [lang, part] of [["zh", ".fl-thumb"], ["en", ".fl-knob circle"]] as const) {
  test(`${lang}: a write is saved under the pointer, and by the rule`, { tag: "@journey" }, async ({ page }) => {
    const [figure, words] = [await open(page, lang), WORDS[lang]];
    const result = figure.locator("[data-outcome]");
    await expect(result).toHaveText(words.lost);
    const axis = await figure.locator(".fl-tick").allTextContents();
    const { x, y, second } = await grip(figure, part);
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x - 11 * second, y, { steps: 8 });
    await expect(result).toHaveAttribute("data-outcome", "in-order");
    const held = await grip(figure, part);
    expect(Math.abs(held.x - x + 11 * second), "the handle stays under the pointer").toBeLessThan(second / 4);
    await page.mouse.up();
    expect(await figure.locator(".fl-tick").allTextContents(), "the axis doesn't move").toEqual(axis);
    await figure.getByRole("button", { name: words.reset }).click();

    const rule = figure.getByRole("radio", { name: words.older });
    const before = await rule.boundingBox();
    await rule.click();
    await expect(result).toHaveAttribute("data-outcome", "late-refused");
    await expect(figure.locator(".fl-answers-part")).toContainText(words.why);
    expect(await rule.boundingBox(), "nor does the button").toEqual(before);
    await figure.getByRole("button", { name: words.reset }).click();
    await expect(result).toHaveAttribute("data-outcome", "overwritten");
    await expect(rule).not.toBeChecked();
  });
}

test("by keyboard, the handle is a slider, and the rules are radio buttons", async ({ page }) => {
  const figure = await open(page, "en");
  const handle = figure.getByRole("slider", { name: WORDS.en.handle });
  await handle.focus();
  for (let key = 0; key < 4; key += 1) await page.keyboard.press("Shift+ArrowLeft");
  await expect(handle).toHaveAttribute("aria-valuetext", /^pause of 14\s?s: .*replaced it with 90/);
  await expect(handle, "it says where it sits").toHaveText(/^15\ss$/);
  await page.keyboard.press("Tab");
  await page.keyboard.press("ArrowRight");
  await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-outcome", "late-refused");
  await handle.press("Home");
  await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-outcome", "in-order");
});

test("a tap elsewhere adds nothing", async ({ page }) => {
  const figure = await open(page, "en");
  await figure.locator(".fl-svg").click({ position: { x: 500, y: 20 } });
  await expect(figure.getByRole("button", { name: "Reset" })).toBeHidden();
});

for (const reducedMotion of ["no-preference", "reduce"] as const) {
  test(`playing hides the future and stops at each event that matters (${reducedMotion})`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    const figure = await open(page, "en");
    await page.clock.install();
    await figure.getByRole("button", { name: "Play" }).click();
    await expect(figure.locator(".fl-knob")).toBeHidden();
    await expect(figure.locator(".fl-value")).toHaveCount(0);
    const said = figure.locator("[data-outcome]");
    const sentences = new Set<string>();
    for (let half = 0; half < 36; half += 1) {
      sentences.add(await said.innerText());
      await page.clock.runFor(500);
    }
    expect([...sentences].join("\n")).toMatch(/A gets .*paused.*expires.*B gets .*accepts “price 95” from B.*accepts “price 90” from A/s);
    await expect(figure.getByRole("button", { name: "Play" }), "and it ends").toBeVisible();
    await expect(figure.locator(".fl-knob")).toBeVisible();
  });
}

test("playing can be paused, and goes on step by step", async ({ page }) => {
  const figure = await open(page, "en");
  await figure.getByText("More").click();
  const press = (name: string): Promise<void> => figure.getByRole("button", { name, exact: true }).click();
  const [said, past] = [figure.locator("[data-outcome]"), figure.locator(".fl-so-far-line")];
  await page.clock.install();
  // With a running clock, a slow machine could reach the story's end before "Pause" is pressed.
  await page.clock.pauseAt(Date.now() + 60_000);
  for (let count = 0; count < 5; count++) await press("Step");
  await expect(said).toContainText("accepts “price 95” from B");
  await expect(figure.locator(".fl-value")).toHaveText(["price 95"]);
  await press("Play");
  await page.clock.runFor(500);
  await press("Pause");
  const end = (await past.getAttribute("x2")) ?? "";
  await page.clock.runFor(20_000);
  await expect(past).toHaveAttribute("x2", end);
  await expect(figure.locator(".fl-knob")).toBeHidden();
  await press("Stop");
  await expect(figure.locator(".fl-knob")).toBeVisible();
  await press("Step");
  await figure.getByRole("slider").press("Home");
  await expect(said, "the slider ends the story").toHaveAttribute("data-impact", "fine");
  await expect(past).toHaveCount(0);
});

test("without a lab's page, the lab opens with what the figure shows, and the reader's own version is kept", async ({ page }) => {
  const figure = await open(page, "en");
  await withoutLabPage(page);
  const bench = new Timeline(page, "en", "first");
  await figure.getByText("More").click();
  await figure.getByRole("button", { name: "Open in the lab" }).click();
  await expect(bench.text).toHaveValue(/A pause 18s/);
  await paste(bench.text, (await bench.text.inputValue()).replace("pause 18s", "pause 3s"));
  await page.getByRole("button", { name: "Back to the figure" }).click();
  await expect(figure.getByRole("slider")).toHaveAttribute("aria-valuenow", "18000");

  // The figure is as the page has it; the own version is a tap away.
  await figure.getByRole("slider").focus();
  await page.keyboard.press("Shift+ArrowRight");
  await figure.getByText("More").click();
  await figure.getByRole("button", { name: "Open in the lab" }).click();
  await expect(bench.text).toHaveValue(/A pause 19s/);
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
  const questions = readdirSync(new URL("questions/", folder));
  const notes = readdirSync(new URL("field/", folder)).filter((name) => has(`field/${name}`));
  return [
    ...lessons.map((name) => (name === "00-front" ? "" : `${name}/`)),
    ...questions.map((name) => `questions/${name.replace(/^\d+-/, "")}/`),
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
            // On a phone, a case's list stands above its figure, as the rest of the prose does.
            high: it.getBoundingClientRect().height - (innerWidth < 700 ? (it.querySelector(".fl-case-steps")?.clientHeight ?? 0) : 0),
            isInside: it.scrollWidth <= it.clientWidth + 1,
            unsaid: it.querySelector(".fl-svg")?.getAttribute("data-unsaid"),
          })),
        );
        expect(figures.length, path).toBeGreaterThan(0);
        for (const { name, high, isInside, unsaid } of figures) {
          const what = `${path} ${name}, ${width} pixels wide`;
          expect.soft(high, what).toBeGreaterThan(0);
          expect.soft(high, what).toBeLessThanOrEqual(height);
          expect.soft(isInside, `${what}, isn't wider than its place`).toBe(true);
          if (!path.startsWith("field/")) expect.soft(unsaid, `${what}, has room for all its words`).toBe("0");
        }
      }
    }
  });
}
