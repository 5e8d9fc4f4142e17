// Questions with choices: each reader has their own order, and each question fits a screen.
import { expect, type Locator, type Page } from "@playwright/test";
import type { Question } from "../loader/generated";
import { optionsOf } from "../loader/islands/question";
import { test } from "./fixtures";
import { LANGS, type Lang, question, resize, uncover, wake } from "./lesson";
import { sampleIn, variantsAt } from "./sample";

const LESSON = "/en/02-timeline/";

// The ids of all choices on the page, in the order in which they're seen.
const order = (page: Page): Promise<string[]> =>
  page.locator(".fl-answer-part input").evaluateAll((all: HTMLInputElement[]) => {
    const top = (it: Element): number => it.closest("label")?.getBoundingClientRect().top ?? 0;
    const form = (input: HTMLInputElement): number => [...document.forms].indexOf(input.form as HTMLFormElement);
    return all.sort((one, other) => form(one) - form(other) || top(one) - top(other)).map((it) => it.value);
  });

const wakeAll = (page: Page): Promise<void> => wake(page, "fencelab-quiz");

test("each reader has an order of their own, before and after waking up and reloading, and all print the same", async ({
  page,
}) => {
  await page.setViewportSize({ width: 600, height: 800 });
  await page.goto(LESSON);
  const [seen, printed] = [new Set<string>(), new Set<string>()];
  for (const reader of [undefined, "0.25", "0.75"]) {
    const before = await order(page);
    if (reader) await page.evaluate((seed) => localStorage.setItem("fencelab:order", seed), reader);
    await page.reload();
    const asleep = await order(page);
    if (!reader) expect(asleep).toEqual(before);
    await wakeAll(page);
    expect(await order(page)).toEqual(asleep);
    if (reader) seen.add(asleep.join());
    await page.emulateMedia({ media: "print" });
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    printed.add((await order(page)).join());
    await page.emulateMedia({ media: "screen" });
  }
  expect([seen.size, printed.size]).toEqual([2, 1]);
});

test("with blocked storage, the order survives a reload, too", async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", {
      get: () => {
        throw new Error("blocked");
      },
    }),
  );
  await page.goto(LESSON);
  const before = await order(page);
  await page.reload();
  await wakeAll(page);
  expect(await order(page)).toEqual(before);
});

test("the facts are in words, and the text is one tap away", async ({ page }) => {
  const asked = await question(page, "/en/embed/02-timeline/renewed-and-fenced/", "renewed-and-fenced");
  await expect(asked.locator(".fl-given")).toContainText("The database accepts only tokens above its watermark.");
  await expect(asked.locator("pre")).toBeHidden();
  await asked.getByText("See this timeline as text").click();
  await expect(asked.locator("pre")).toBeVisible();
  await expect(asked.locator("pre")).not.toContainText(/->|expect|#/);
});

// Each click draws the whole quiz again, so several short reviews are quicker than a long one.
const ROUND = 3;

// Runs in the page. Gives a review other questions, as "Practice now" does.
function replaceQuiz(old: HTMLElement, props: string): void {
  const quiz = document.createElement("fencelab-quiz");
  quiz.className = old.className;
  quiz.lang = old.lang;
  quiz.dataset["props"] = props;
  old.replaceWith(quiz);
}

// The open page's questions with choices, by id. These have to be among them.
async function shownQuestions(page: Page, expected: Question[]): Promise<Map<string, Locator>> {
  await uncover(page);
  await wakeAll(page);
  const questions = page.locator(
    "[data-item]:is([data-kind=choice], [data-kind=happened], [data-kind=schedule], [data-kind=predict])",
  );
  const ids = await questions.evaluateAll((all) => all.map((asked) => asked.dataset["item"] ?? ""));
  expect(ids).toEqual(expect.arrayContaining(expected.map(({ id }) => id)));
  return new Map(ids.map((id) => [id, page.locator(`[data-item="${id}"]`)]));
}

// Opens the lessons, and then reviews with the questions that no lesson's page has. Yields each page's questions by id.
async function* everyPage(page: Page, lang: Lang): AsyncGenerator<Map<string, Locator>> {
  const review = (await (await page.request.get(`/${lang}/review/review.json`)).json()) as {
    quiz: { items: Question[] };
  };
  const items = review.quiz.items.filter((item) => optionsOf(item).length > 0);
  expect(items.length).toBeGreaterThan(40);

  await page.goto(`/${lang}/`);
  const lessons = [];
  for (const entry of await page.locator("li[data-lesson]").all()) {
    const path = `/${lang}/${await entry.getAttribute("data-lesson")}/`;
    const html = await (await page.request.get(path)).text();
    lessons.push({ path, asked: items.filter(({ id }) => html.includes(`data-item="${id}"`)) });
  }
  for (const { path, asked } of sampleIn(lang, lessons)) {
    await page.goto(path);
    yield await shownQuestions(page, asked);
  }

  const inLessons = lessons.flatMap(({ asked }) => asked);
  const onlyInReviews = items.filter((item) => !inLessons.includes(item));
  const sample = sampleIn(lang, onlyInReviews);
  await page.goto(`/${lang}/review/`);
  for (let start = 0; start < sample.length; start += ROUND) {
    const round = sample.slice(start, start + ROUND);
    const props = { ...review, variants: undefined, review: false, quiz: { items: round } };
    await page.locator("fencelab-quiz.review").evaluate(replaceQuiz, JSON.stringify(props));
    yield await shownQuestions(page, round);
  }
}

// Runs in the page. As `turnTo`, without the frames that Playwright's own click waits for.
async function turnAtOnce(asked: HTMLElement): Promise<void> {
  if (!asked.matches(".fl-other-question")) return;
  const part = asked.parentElement?.querySelector<HTMLElement>(`.fl-progress [value="${asked.dataset["item"]}"]`);
  if (!part) throw new Error(`the bar doesn't have ${asked.dataset["item"]}`);
  part.click();
  while (asked.matches(".fl-other-question")) await new Promise((resolve) => setTimeout(resolve));
  // A diagram learns its exact width when it's first laid out, and is drawn again.
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

// Runs in the page. `screens` is the height from the question's text to its button.
function measure(asked: Element): { screens: number; pictures: number; faults: string[] } {
  const box = (part: string): DOMRect =>
    asked.querySelector(part)?.getBoundingClientRect() ?? new DOMRect(Number.NaN, Number.NaN);
  const pictures = [...asked.querySelectorAll(":is(.fl-asked-picture, .fl-guess-picture) .fl-svg")];
  const faults = pictures.flatMap((picture) =>
    Object.entries({
      "leaves nothing open": !/[?？]/.test(picture.textContent),
      "shows harm": picture.querySelector(".fl-harm"),
      "has a step without a word": picture.getAttribute("data-unsaid") !== "0",
      "is cut off": [...picture.querySelectorAll("text, circle")].some(
        (part) => part.getBoundingClientRect().right > innerWidth,
      ),
    }).flatMap(([fault, isSo]) => (isSo ? [fault] : [])),
  );
  return {
    screens: (box(".fl-buttons").bottom - box(".fl-stem").top) / innerHeight,
    pictures: pictures.length,
    faults,
  };
}

// Runs in the page. Checks these choices with the button at the foot of the screen, and returns those that aren't in view
// then, with all their feedback and the start of one figure.
async function hiddenResults(asked: Element, ids: string[]): Promise<string[]> {
  const press = async (control: HTMLElement | null, until: string): Promise<void> => {
    control?.click();
    const end = Date.now() + 10_000;
    do {
      if (Date.now() > end) throw new Error(`${asked.getAttribute("data-item")} has no ${until}`);
      await new Promise((resolve) => setTimeout(resolve));
    } while (!asked.querySelector(until));
  };
  const button = (): HTMLElement | null => asked.querySelector(".fl-buttons button");
  const hidden = [];
  for (const choice of asked.querySelectorAll<HTMLInputElement>(".fl-choices input")) {
    if (!ids.includes(choice.value)) continue;
    await press(choice, "[type=submit]:enabled");
    button()?.scrollIntoView({ block: "end" });
    await press(button(), ".fl-feedback");
    await new Promise(requestAnimationFrame);
    const chosen = choice.closest("label")?.getBoundingClientRect();
    const figures = [...asked.querySelectorAll(".fl-alive > *")].map((figure) => figure.getBoundingClientRect());
    const isInView =
      chosen?.height && chosen.top >= 0 && figures.length === 1 && figures.every(({ top }) => top < innerHeight);
    if (!isInView) hidden.push(choice.value);
    await press(button(), "[type=submit]:disabled");
  }
  return hidden;
}

// How many screens a question may take: with one timeline, and with one for each choice. The smallest comes last.
const SCREENS = [
  { width: 1280, height: 800, one: 1, several: 1 },
  { width: 390, height: 844, one: 1, several: 1.2 },
  { width: 360, height: 640, one: 1.35, several: 1.6 },
];

for (const lang of LANGS) {
  test(`${lang}: each question fits each screen, and its result comes into view`, async ({ page }) => {
    test.setTimeout(600_000);
    let place = 0;
    for await (const questions of everyPage(page, lang)) {
      for (const { width, height, one, several } of SCREENS) {
        await resize(page, width, height);
        for (const [id, asked] of questions) {
          const what = `${id}, ${width} pixels wide`;
          await asked.evaluate(turnAtOnce);
          const { screens, pictures, faults } = await asked.evaluate(measure);
          const listsFacts = (await asked.locator(".fl-facts > .fl-given").count()) > 0;
          expect.soft(pictures > 0, what).toBe(listsFacts);
          expect.soft(faults, what).toEqual([]);
          expect.soft(screens, what).toBeLessThanOrEqual(pictures > 1 ? several : one);
        }
      }
      // A result that fits the smallest screen fits the others. On those, `exercises.spec.ts` tries each kind of question.
      for (const [id, asked] of questions) {
        await asked.evaluate(turnAtOnce);
        const choices = await asked
          .locator(".fl-choices input")
          .evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ value }) => value));
        expect(choices.length, id).toBeGreaterThan(1);
        expect.soft(await asked.evaluate(hiddenResults, variantsAt(place, choices)), `results of ${id}`).toEqual([]);
        place += 1;
      }
    }
  });
}
