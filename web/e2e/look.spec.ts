// Compares screenshots of the editor with approved ones in web/e2e/pictures. The tests use their own text, so that
// editing a lesson changes no screenshot. docs/contributing/testing.md says how to update them.
import { expect, type Locator, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { setInOwnFonts } from "./fonts";
import { type Lang, scrollToTop, Timeline } from "./lesson";

const SEED = `lock L  lease 10s  tokens from 41
store S  accepts token > seen

t0  A acquire -> lease=10s, token=41
t1  A pause 30s
t2  lease expires
t3  B acquire -> token=42 -> storage accepts
t4  A resumes -> token=41 -> storage rejects
`;

// A stale write that is accepted, and a write with a long delay.
const LATE = `lock L  lease 10s  tokens from 41
store S  accepts any

0s   A acquire
1s   A pause 14s
12s  B acquire
13s  B write "new"
16s  A write "old" delay 3s
`;

const WRONG = `lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s  A aquire -> token=41
1s  A write "a" -> rejected
`;

// Replaces the lesson's text.
const SENTENCE = {
  zh: "存储只认它见过的最大令牌，持有锁的人是谁，它并不知道。",
  en: "A store knows the highest token that it has seen, and not who holds the lock.",
};

// Each theme and width in each language, but not every combination: screenshots stay in the repository forever.
const LOOKS = [
  { name: "desk-light", width: 1000, colorScheme: "light", langs: ["zh"] },
  { name: "desk-dark", width: 1000, colorScheme: "dark", langs: ["en"] },
  { name: "phone-light", width: 360, colorScheme: "light", langs: ["en"] },
  { name: "phone-dark", width: 360, colorScheme: "dark", langs: ["zh"] },
] as const;

// Takes a screenshot of fixed height below the top edge of an element. Other fonts may need more lines, and
// screenshots of different sizes can't be compared.
async function look(page: Page, top: Locator, height: number, name: string): Promise<void> {
  await scrollToTop(top, 8);
  // Content above it may end on a fraction of a pixel, which would blur the screenshot.
  await top.evaluate((it) => {
    if (!(it instanceof HTMLElement)) return;
    const over = it.getBoundingClientRect().top % 1;
    it.style.position = "relative";
    it.style.top = `${over > 0 ? 1 - over : 0}px`;
  });
  const y = await top.evaluate((it) => Math.round(it.getBoundingClientRect().top) - 8);
  const width = page.viewportSize()?.width ?? 0;
  await expect(page).toHaveScreenshot(`${name}.png`, { clip: { x: 0, y, width, height } });
}

// Uses the project's own fonts, so that screenshots from one can be compared on another.
async function visit(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await setInOwnFonts(page);
}

async function open(page: Page, lang: Lang, text: string): Promise<Timeline> {
  await visit(page, `/${lang}/lab/`);
  const lab = new Timeline(page, lang);
  await paste(lab.text, text);
  return lab;
}

for (const { name, width, colorScheme, langs } of LOOKS) {
  test.describe(name, () => {
    test.use({ viewport: { width, height: 900 }, colorScheme });
    const isPhone = width < 500;

    for (const lang of langs) {
      const as = (state: string): string => `${state}-${lang}-${name}`;

      test(`${lang}: an editor`, async ({ page }) => {
        const lab = await open(page, lang, SEED);
        await expect(page).toHaveScreenshot(`${as("editor")}.png`);
      });

      test(`${lang}: a figure`, async ({ page }) => {
        await visit(page, `/${lang}/glossary/`);
        const props = JSON.stringify({ lang, lesson: "look", name: "look", text: LATE });
        await page.evaluate((props) => {
          const figure = document.createElement("fencelab-timeline");
          figure.dataset["props"] = props;
          document.querySelector("main")?.prepend(figure);
        }, props);
        const figure = page.locator("fencelab-timeline");
        await expect(figure).toHaveAttribute("data-awake");
        await look(page, figure, isPhone ? 600 : 500, as("figure"));
      });

      test(`${lang}: while something is dragged`, async ({ page }) => {
        const lab = await open(page, lang, SEED);
        await lab.showPanel("change");
        const { x, y, second } = await lab.grip();
        await page.mouse.move(x, y);
        await page.mouse.down();
        await page.mouse.move(x - 8 * second, y, { steps: 4 });
        await expect(lab.root.locator(".fl-held-now")).toBeVisible();
        await expect(lab.root.locator(".fl-flip").first()).toBeAttached();
        await look(page, lab.root.locator(".fl-figure"), 460, as("dragging"));
      });

      test(`${lang}: two runs compared`, async ({ page }) => {
        const lab = await open(page, lang, LATE);
        await lab.show("more");
        await lab.root.locator("[name=compare]").click();
        await lab.root.locator(".fl-policies input").nth(1).check();
        await expect(lab.root.locator(".fl-differs").first()).toBeAttached();
        await expect(page).toHaveScreenshot(`${as("compared")}.png`);
      });

      test(`${lang}: a mistake in the text`, async ({ page }) => {
        const lab = await open(page, lang, WRONG);
        await lab.showPanel("text");
        await expect(lab.root.locator(".cm-lintRange")).toBeVisible();
        await expect(page).toHaveScreenshot(`${as("mistake")}.png`);
      });

      test(`${lang}: an answered question`, async ({ page }) => {
        await page.addInitScript(() => localStorage.setItem("fencelab:order", "1"));
        await visit(page, `/${lang}/02-timeline/`);
        const question = page.locator("[data-item=renewed-and-checked]");
        const quiz = page.locator("fencelab-quiz", { has: question });
        await quiz.scrollIntoViewIfNeeded();
        await expect(quiz).toHaveAttribute("data-awake");
        await question.locator("input[value=fresh]").check();
        await question.locator(".fl-main").click();
        await expect(question.locator("[data-outcome]")).toBeVisible();
        // The text of the lesson doesn't matter here.
        await question.evaluate((it, text) => {
          for (const part of it.querySelectorAll(".fl-stem, .fl-says, .fl-choice-text, .fl-feedback p, .fl-card-side > p:first-child")) {
            // Text beside elements is wrapped in a `span` of its own.
            const nodes = [...part.childNodes].flatMap((it) => (it instanceof Element && it.matches("span:not([class])") ? [...it.childNodes] : it));
            const words = nodes.filter((node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim());
            for (const node of words.slice(-1)) node.textContent = text;
          }
        }, SENTENCE[lang]);
        // The page scrolls under the mouse, and nothing may look hovered.
        await page.mouse.move(0, 0);
        await look(page, question, isPhone ? 720 : 520, as("answered"));
      });
    }
  });
}
