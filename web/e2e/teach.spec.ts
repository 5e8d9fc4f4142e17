// The instructor page: what it gives to copy works on another site, and its tests have one right answer to each question.
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { parse, type MultipleChoice } from "gift-pegjs";
import { readFile } from "node:fs/promises";
import { test } from "./course";
import { otherRule, LANGS, WORDS, type Lang } from "./lesson";
import { IS_WHOLE, sampleIn } from "./sample";
import { download, itemsOf } from "./scorm-package";

const SAID = {
  zh: { page: "复制到网页", lms: "复制到教学平台", gift: "存成Moodle题库（GIFT）", print: "打印试卷", printKey: "打印答案", save: "下载试卷", saveKey: "下载答案", word: "口令", blocked: "不能保存口令", renew: "换一套题", students: "学生人数" },
  en: { page: "Copy for a web page", lms: "Copy for an LMS", gift: "Save for Moodle (GIFT)", printKey: "Print answer key", blocked: "can't remember the secret word", students: "Students" },
} as const;

async function open(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/`);
  await page.locator("footer a[href$='/teach/']").click();
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
}

// What the button puts on the clipboard.
async function copied(page: Page, choice: string, button: string): Promise<string> {
  await expect(page.locator(".preview iframe")).toBeAttached();
  await page.locator("[name=group]").selectOption({ index: Number.parseInt(choice, 10) - 1 });
  await page.locator("[name=embed]").selectOption(choice);
  await page.locator(".preview").scrollIntoViewIfNeeded();
  await expect(page.frameLocator(".preview iframe").locator("[data-awake], [data-outcome]").first()).toBeVisible();
  await page.getByRole("button", { name: button }).click();
  return page.evaluate(() => navigator.clipboard.readText());
}

for (const lang of LANGS) {
  const words = SAID[lang];

  test.describe(`${lang}: from the front page to another site`, () => {
    test.use({ permissions: ["clipboard-read", "clipboard-write"] });
    // Each language tries one of the two buttons.
    const button = lang === "zh" ? "page" : "lms";
    test(`a figure, a question and a lesson, for ${button}`, async ({ page, course }) => {
      test.slow();
      await open(page, lang);
      for (const name of [words.page, words.lms]) await expect(page.getByRole("button", { name })).toBeVisible();
      const figure = await copied(page, "02-timeline/seed", words[button]);
      const question = await copied(page, "02-timeline/renewed-and-checked", words[button]);
      const lesson = await copied(page, "02-timeline", words[button]);

      const frame = await course.open(figure);
      await expect(frame.locator("[data-outcome]").first()).toHaveText(WORDS[lang].inFigure.refused);
      await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
      await otherRule(frame).click();
      await expect(frame.locator("[data-outcome]").first()).toHaveText(WORDS[lang].inFigure.overwritten);

      const asked = await course.open(question);
      await asked.locator("input[value=database]").check();
      await asked.locator("button[type=submit]").click();
      await expect(asked.locator(".fl-feedback").first()).toBeVisible();

      const whole = await course.open(lesson);
      await expect(whole.getByRole("heading", { level: 2 }).first()).toBeVisible();
    });
  });

  test(`${lang}: a file for Moodle has a question for each student and idea, with one right answer`, async ({ page }) => {
    await page.goto(`/${lang}/teach/`);
    await page.getByRole("spinbutton", { name: words.students }).fill("12");
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: words.gift }).click()]);
    const questions = parse(await readFile(await download.path(), "utf8"));
    expect(questions.filter(({ type }) => type === "Category")).toHaveLength(4);
    const asked = questions.filter((it): it is MultipleChoice => it.type === "MC");
    expect(asked).toHaveLength(48);
    expect(new Set(asked.map(({ stem }) => stem.text)).size).toBe(48);
    for (const { choices } of asked) expect(choices.filter(({ isCorrect }) => isCorrect)).toHaveLength(1);
    // The link of a question leads to its timeline.
    const link = /href="([^"]+)"/.exec(asked[0]?.globalFeedback?.text ?? "")?.[1] ?? "";
    await page.goto(link);
    await expect(page.locator("fencelab-timeline[name=lab] textarea").first()).toHaveValue(/^lock Lock {2}lease/);
  });

  test(`${lang}: where storage is blocked, the page says so and still prints`, async ({ page }) => {
    await page.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => { throw new Error("blocked"); } }));
    await page.goto(`/${lang}/teach/`);
    await expect(page.getByText(words.blocked)).toBeVisible();
    await page.getByRole("button", { name: words.printKey }).click();
    await expect(page.locator(".sheet-key")).toBeVisible();
  });
}

test.describe("what the page gives to paste", () => {
  test.use({ permissions: ["clipboard-read", "clipboard-write"] });

  for (const button of [SAID.en.page, SAID.en.lms]) {
    test(`${button}: a wrong answer in the preview, or in another copy, doesn't count`, async ({ page, course }) => {
      const answer = async (frame: FrameLocator, option: string): Promise<void> => {
        await frame.locator(`[data-awake] input[value=${option}]`).check();
        await frame.getByRole("button", { name: "Check" }).click();
      };
      await page.goto("/en/teach/");
      const first = await copied(page, "02-timeline/renewed-and-checked", button);
      await answer(page.frameLocator(".preview iframe"), "fresh");
      await page.getByRole("button", { name: "Copied" }).click();
      const second = await page.evaluate(() => navigator.clipboard.readText());
      expect(await page.locator(".snippets pre").allTextContents()).toContain(second);

      const listener = "<script>scores = []; onmessage = ({ data }) => 'score' in data && scores.push(data.score)</script>";
      const frames = await course.open(listener + first + second, "here");
      await answer(frames.first(), "database");
      await page.locator("iframe").last().scrollIntoViewIfNeeded();
      await answer(frames.last(), "fresh");
      await expect.poll(() => page.evaluate("scores")).toEqual([1, 0]);
    });
  }

  test("the self-test's snippet keeps its attempt under any query, and receives the score", async ({ page, course }) => {
    await page.goto("/en/teach/");
    await page.locator("[name=group]").selectOption("Self-test");
    await page.getByRole("button", { name: SAID.en.page }).click();
    const frame = await course.open(await page.evaluate(() => navigator.clipboard.readText()));
    const logged = page.waitForEvent("console", (message) => message.text() === "0");
    await frame.locator("[data-awake] [name=skip]:visible").press("Enter");
    await logged;

    await page.goto(`${page.url()}?ref=mail`);
    await expect(frame.locator("[data-awake] .fl-question:visible")).toContainText("2 of 10");
  });

  // With FENCELAB_SWEEPS=whole, this tries every part that has a score or a guess.
  for (const lang of LANGS) {
    test(`${lang}: a frame for an LMS shows each question's buttons on a phone`, async ({ page, context }) => {
      test.setTimeout(IS_WHOLE ? 1_200_000 : 180_000);
      await page.goto(`/${lang}/teach/`);
      const phone = await context.newPage();
      await phone.setViewportSize({ width: 320, height: 2_400 });
      await phone.goto(`/${lang}/glossary/`);
      await expect(page.locator(".preview iframe")).toBeAttached();

      const sample = sampleIn(lang, ONE_OF_EACH_KIND);
      let tried = 0;
      for (const group of await page.locator("[name=group] option").allTextContents()) {
        await page.locator("[name=group]").selectOption(group);
        const offers = page.locator("[name=embed] option:is([data-scored], [value*='/predict-'])");
        for (const offer of await offers.evaluateAll((all: HTMLOptionElement[]) => all.map(({ value }) => value))) {
          const isLesson = /^\d[^/]*$/.test(offer);
          if (isLesson || !(IS_WHOLE || sample.includes(offer))) continue;
          await page.bringToFront();
          await page.locator("[name=embed]").selectOption(offer);
          await page.getByRole("button", { name: SAID[lang].lms }).click();
          const html = await page.evaluate(() => navigator.clipboard.readText());
          await phone.bringToFront();
          await expectButtonsInFrame(phone, html);
          tried += 1;
        }
      }
      expect(tried).toBeGreaterThanOrEqual(sample.length);
    });
  }
});

const ONE_OF_EACH_KIND = ["02-timeline/renewed-and-checked", "02-timeline/check", "self-test", "levels/invoices", "levels/sql-price"];

async function expectButtonsInFrame(phone: Page, html: string): Promise<void> {
  await phone.locator("body").evaluate((body, frame) => {
    body.innerHTML = frame;
    body.style.padding = "0 16px";
  }, html);
  const frame = phone.frameLocator("iframe");
  const island = frame.locator(":is(fencelab-quiz, fencelab-level)[data-awake]");
  const expectAllShown = async (): Promise<void> => {
    await expect(island.locator("button:visible").first()).toBeVisible();
    const hidden = await island.evaluate((element) => element.getBoundingClientRect().bottom + scrollY - innerHeight);
    expect(hidden, html).toBeLessThanOrEqual(0);
  };

  await expectAllShown();
  for (const step of (await island.locator(".fl-progress button").all()).slice(1)) {
    await step.click();
    await expectAllShown();
  }
  const skip = island.locator(".fl-self-test [name=skip]");
  for (const button of (await skip.all()).slice(0, -1)) {
    await button.click();
    await expectAllShown();
  }
}

test("the students' sheets and the answer key are separate, on paper and as files", async ({ page }) => {
  await page.goto("/zh/teach/");
  const click = (name: string): Promise<void> => page.getByRole("button", { name }).click();
  const pages = async (): Promise<string[]> => (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g) ?? [];
  const file = async (button: string): Promise<string> => {
    const [download] = await Promise.all([page.waitForEvent("download"), click(button)]);
    return readFile(await download.path(), "utf8");
  };
  await page.getByRole("spinbutton", { name: SAID.zh.students }).fill("5");
  await page.getByRole("textbox", { name: SAID.zh.word }).fill("quokka");
  await click(SAID.zh.printKey);
  const rows = page.locator(".sheet-key tbody tr");
  await expect(rows).toHaveCount(5);
  await expect(rows.first().locator("b")).toHaveCount(4);
  expect(await pages()).toHaveLength(1);
  await click(SAID.zh.print);
  await expect(page.locator(".sheet")).toHaveCount(5);
  await expect(page.locator(".sheet-key")).toHaveCount(0);
  await expect(page.locator(".sheet-name").first()).toContainText("学号");
  await expect(page.locator(".sheet img")).toHaveCount(15);
  expect(await pages()).toHaveLength(5);
  const [sheets, key] = [await file(SAID.zh.save), await file(SAID.zh.saveKey)];
  expect(sheets.match(/<section/g)).toHaveLength(5);
  expect(sheets).not.toMatch(/quokka|<table|<b>/);
  expect(key.match(/<section/g)).toHaveLength(1);
  expect(key).toContain("quokka");
});

test("a reprint matches, after a reload and after new questions", async ({ page }) => {
  await page.goto("/zh/teach/");
  const printed = async (): Promise<string[]> => {
    await page.getByRole("button", { name: SAID.zh.print }).click();
    await expect(page.locator(".sheet")).toHaveCount(2);
    return page.locator(".sheet").allTextContents();
  };
  await expect(page.getByRole("textbox", { name: SAID.zh.word })).not.toHaveValue("");
  await page.getByRole("spinbutton", { name: SAID.zh.students }).fill("2");
  await page.locator("[name=idea]").first().uncheck();
  const first = await printed();
  await page.reload();
  expect(await printed()).toEqual(first);
  await page.getByRole("button", { name: SAID.zh.renew }).click();
  await expect(page.locator(".sheet")).toHaveCount(0);
  expect(await printed()).not.toEqual(first);
  await page.locator(".used button").last().press("Enter");
  await expect(page.getByRole("button", { name: SAID.zh.print })).toBeFocused();
  expect(await printed()).toEqual(first);
});

for (const lang of LANGS) {
  test(`${lang}: the page begins with slides, self-test and packages, each package with its scored questions`, async ({ page }) => {
    await page.goto(`/${lang}/teach/`);
    const rows = await page.locator("#packages tbody tr").all();
    for (const row of rows) {
      const files = await download(page, await row.getByRole("link").evaluate((link: HTMLAnchorElement) => link.href));
      await expect(row.getByRole("cell").last()).toHaveText(String(itemsOf(files).length));
    }
    expect(rows).toHaveLength(10);
    const sections = await page.locator("main section").evaluateAll((all) => all.map(({ id }) => id));
    expect(sections).toEqual(["class", "self-test", "scoring", "packages", "embed", "address", "homework", "questions"]);
  });

  test(`${lang}: each embed has a label of its own, which says if there's no score, and the default has one`, async ({ page }) => {
    await page.goto(`/${lang}/teach/`);
    await expect(page.locator(".preview iframe")).toHaveAttribute("src", /slow-supplier\/\?attempts=first$/);
    const labels = [];
    for (const group of await page.locator("[name=group] option").allTextContents()) {
      await page.locator("[name=group]").selectOption(group);
      const offers = await page.locator("[name=embed] option").evaluateAll((all: HTMLOptionElement[]) => all.map(({ value, text }) => ({ value, text })));
      for (const { value, text } of offers) {
        const response = await page.request.get(`/${lang}/${value.includes("/") ? "embed/" : ""}${value}/`);
        await expect(response).toBeOK();
        const questions = (await response.text()).match(/<[^<>]* data-item=[^<>]*>/g) ?? [];
        expect(/no score|不计分/.test(text), text).toBe(questions.every((tag) => tag.includes('data-kind="predict"')));
        labels.push(text);
      }
    }
    expect(labels.length).toBeGreaterThan(100);
    expect(labels).toEqual([...new Set(labels)]);
  });
}
