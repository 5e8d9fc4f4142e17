// The class on its slides: two keys run all of it, the back row can read it, and nothing tells an answer too early.
import { expect, type Locator, type Page } from "@playwright/test";
import { check, openChallenge } from "./challenge";
import { test } from "./fixtures";
import { LANGS, type Lang } from "./lesson";

// Each word, and the slide that explains it.
const NEW_WORDS: [RegExp, string][] = [
  [/lease|租约/i, "s2"],
  [/watchdog|看门狗/i, "s3"],
  [/token|令牌/i, "s5"],
  [/watermark|水位/i, "s5-2"],
  [/fence/, "s5-3"],
];
const SENTENCES = ".quote, .fl-stem, .fl-case-text, .fl-result > p, .fl-solution, .fl-do";

test.use({ viewport: { width: 1280, height: 720 } });

async function open(page: Page, lang: Lang, id = "s0"): Promise<Locator> {
  await page.goto(`/${lang}/teach/slides/#${id}`);
  await expect(page.locator("#s6-3 [data-touched]")).toBeAttached();
  await expectOnScreen(page.locator(`#${id}`));
  return page.locator(`#${id}`);
}

async function expectOnScreen(slide: Locator): Promise<void> {
  const misfit = (section: Element): number => {
    const { top, bottom } = section.getBoundingClientRect();
    return Math.max(Math.abs(top), Math.abs(bottom - innerHeight));
  };
  await expect.poll(() => slide.evaluate(misfit)).toBeLessThan(2);
}

// Runs in the page. The size on the screen of the smallest label or statement.
function smallestLabel(slide: HTMLElement): number {
  const labels = [...slide.querySelectorAll("svg text, .fl-logs code")].filter((label) => label.checkVisibility());
  const sizes = labels.map((label) => Number.parseFloat(getComputedStyle(label).fontSize) * label.currentCSSZoom);
  return Math.min(...sizes);
}

// The stages that a slide has to go through, going by what it prints.
async function stagesOf(slide: Locator): Promise<string[]> {
  const repeated = async (stage: string, selector: string) => (await slide.locator(selector).all()).map(() => stage);
  return [
    ...(await repeated("question", ".printed")),
    ...(await repeated("step", ".printed .fl-case-text")),
    ...(await repeated("outcome", ".printed")),
    ...(await repeated("answer", ".predict")),
    ...(await repeated("quote", ".printed ~ .quote")),
  ];
}

async function expectStage(slide: Locator, stage: string | undefined, place: number): Promise<void> {
  await expectOnScreen(slide);
  if (!stage) return;
  await expect(slide).toHaveAttribute("data-stage", stage);
  await expect(slide.locator(".vote:visible")).toHaveCount(stage === "answer" ? 1 : 0);
  if (stage === "step") await expect(slide.locator(".fl-case-steps li:visible > button")).toHaveText(String(place));
  await expect(slide.locator(SENTENCES).locator("visible=true")).toHaveText([stage === "question" ? /[?？]/ : /\S/]);
  await expect.poll(() => slide.evaluate(smallestLabel)).toBeGreaterThanOrEqual(20);
  if (stage === "question") await expect(slide.locator(".fl-band:visible, [data-kind=ran]:visible")).toHaveCount(0);
}

for (const lang of LANGS) {
  test(`${lang}: the keys go through every guess, step and outcome, and back, with one sentence at a time`, async ({
    page,
  }) => {
    test.slow();
    await open(page, lang);
    const screens: [Locator, string | undefined, number][] = [];
    for (const slide of await page.locator("[data-slides] > section").all()) {
      const stages = await stagesOf(slide);
      for (let place = 0; place < Math.max(1, stages.length); place += 1) screens.push([slide, stages[place], place]);
    }
    expect(screens.length).toBeGreaterThan(45);

    const said: { id: string | null; text: string }[] = [];
    for (const [count, screen] of screens.entries()) {
      await expectStage(...screen);
      said.push({ id: await screen[0].getAttribute("id"), text: await screen[0].innerText() });
      await page.keyboard.press(["PageDown", "ArrowRight", " "][count % 3] ?? "");
    }
    for (const [word, id] of NEW_WORDS) expect(said.find(({ text }) => word.test(text))?.id, String(word)).toBe(id);

    for (const [count, screen] of screens.reverse().entries()) {
      await expectStage(...screen);
      await page.keyboard.press(["PageUp", "ArrowLeft", "Shift+Space"][count % 3] ?? "");
    }
  });

  test(`${lang}: each slide prints on one landscape page, with its result`, async ({ page }) => {
    await open(page, lang);
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
    const isLandscape = [...pdf.matchAll(/MediaBox \[0 0 ([\d.]+) ([\d.]+)/g)].map(
      ([, width, height]) => Number(width) > Number(height),
    );
    expect(isLandscape).toEqual((await page.locator("[data-slides] > section").all()).map(() => true));
    await page.emulateMedia({ media: "print" });
    await expect(page.locator(".fl-result > p:visible")).toHaveText(new Array(7).fill(/9[05]/));
  });
}

test("the room's choice has a letter, and the next class doesn't see it", async ({ page }) => {
  const slide = await open(page, "en", "s2-2");
  const choice = slide.locator(".fl-choice-text").first();
  expect(await choice.evaluate((text) => getComputedStyle(text, "::before").content)).toContain("lower-alpha");
  await choice.click();
  for (let count = 0; count < 5; count += 1) await page.keyboard.press("ArrowRight");
  await expect(slide.locator(".fl-mark-of-choice:visible strong")).toHaveText(/\S/);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain(":card:");
  await page.reload();
  await expect(slide.locator("[data-awake] .fl-choices")).toBeVisible();
});

test("after a click, each key goes on, wherever the figure puts the focus", async ({ page }) => {
  const vote = await open(page, "en", "s2-2");
  await vote.locator("[data-awake] .fl-choice-text").first().click();
  const stages = await stagesOf(vote);
  for (let place = 1; place < stages.length; place += 1) {
    await page.keyboard.press(place % 2 === 0 ? " " : "ArrowRight");
    await expect(vote).toHaveAttribute("data-stage", stages[place] ?? "");
    if (stages[place] === "step") await expectStage(vote, "step", place);
  }

  await vote.getByRole("slider").locator(".fl-reach").click();
  await page.keyboard.press("ArrowRight");
  await expectOnScreen(page.locator("#s2-2 + section"));
});

test("the room schedules two connections", async ({ page }) => {
  const slide = await open(page, "en", "s6-2");
  await slide.getByRole("button", { name: "Run as B" }).click();
  await expect(slide.locator(".quote")).toBeVisible();
  for (const worker of "BBAA") await slide.getByRole("button", { name: `Run as ${worker}` }).click();
  await expect(slide.locator(".fl-result > p:visible")).toHaveAttribute("data-impact", "fine");
  // The room hasn't found the bug, so the keys show it.
  await page.keyboard.press("ArrowRight");
  await expectStage(slide, "step", 1);
  await page.keyboard.press("ArrowLeft");
  await expectStage(slide, "question", 0);
  for (const worker of "ABBBAA") await slide.getByRole("button", { name: `Run as ${worker}` }).click();
  await expect(slide.locator(".fl-result > p:visible")).toHaveAttribute("data-impact", "harm");
  await slide.locator("a.next").click();
  await expectOnScreen(page.locator("#s6-3"));
});

for (const [width, height] of [
  [1920, 1080],
  [1024, 768],
] as const) {
  test(`at ${width} × ${height}, a figure can be dragged, and has its other controls`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const slide = await open(page, "en", "s5-2");
    for (let count = 0; count < 4; count += 1) await page.keyboard.press("PageDown");
    await expect(slide).toHaveAttribute("data-stage", "outcome");
    const thumb = slide.getByRole("slider").locator(".fl-reach");
    const from = (await thumb.boundingBox()) ?? new DOMRect();
    await thumb.hover();
    await page.mouse.down();
    await page.mouse.move(from.x + from.width / 2 - 200, from.y + from.height / 2, { steps: 4 });
    expect(Math.abs(((await thumb.boundingBox())?.x ?? 0) - (from.x - 200))).toBeLessThan(25);
    await page.mouse.up();

    await slide.getByRole("button", { name: "Controls" }).click();
    await slide.getByRole("radio", { name: "no check" }).check();
    await expect(slide.locator(".fl-result > p:visible")).toHaveAttribute("data-impact", "harm");
    await slide.locator(".fl-more > summary:visible").click();
    await slide.getByRole("button", { name: "Try to break it" }).click();
    await slide.getByRole("button", { name: "Close" }).click();
    await page.keyboard.press("ArrowRight");
    await expect(slide).toHaveAttribute("data-stage", "quote");
    await page.setViewportSize({ width: 1100, height: 600 });
    await expectOnScreen(slide);
  });
}

for (const lang of LANGS) {
  test(`${lang}: no slide shows the solution of the suggested homework`, async ({ page }) => {
    await page.goto(`/${lang}/teach/`);
    const [, , homework = ""] = (await page.locator("#homework pre").innerText()).split(" ");
    await open(page, lang);
    const listings = await page.locator("[data-slides] .quote pre code").allTextContents();
    // Figures show statements with their values filled in.
    const shape = (sql: string): string => sql.replace(/:\w+|\d+/g, "?").replace(/[\s;]/g, "");
    const shown = shape((await page.locator("[data-slides]").textContent()) ?? "");

    const { root, challenge } = await openChallenge(page, lang, homework);
    for (const { script } of challenge.fixes) expect(shown).not.toContain(shape(script));
    expect(listings).not.toEqual([]);
    for (const listing of listings) await check(root, "broken", listing);
  });
}

test("a vote's answer comes with its question and its letter, and the room's choice keeps its own", async ({
  page,
}) => {
  for (const id of ["s2-2", "s6"]) {
    const slide = await open(page, "zh", id);
    const question = await slide.locator(".fl-stem").innerText();
    const options = await slide.locator(".fl-choice-text").allInnerTexts();
    await slide.locator("[data-awake] .fl-choice-text").nth(2).click();
    for (let count = 0; count < 5; count += 1) await page.keyboard.press("PageDown");
    await expectStage(slide, "answer", 5);

    const solution = await slide.locator(".fl-solution p").first().textContent();
    const right = options.findIndex((option) => solution?.includes(`“${option}”`));
    await expect(slide.locator(".fl-stem:visible")).toHaveText(question);
    await expect(slide.locator(".vote strong:visible")).toContainText(`${"abcd"[right]}) ${options[right]}`);
    // The letters are a counter, which skips what isn't displayed.
    for (const option of await slide.locator(".fl-choice").all()) await expect(option).not.toHaveCSS("display", "none");
    await expect(slide.locator(".fl-choice-text:visible")).toHaveText([options[2] ?? ""]);
  }
});
