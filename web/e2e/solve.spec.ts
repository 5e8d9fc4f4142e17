// Every exercise is solved with its controls alone, and shows its result on the same screen.
import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { type Lang, question, scrollToTop, turnTo, wake } from "./lesson";
import { inBothLangs, sampleFor } from "./sample";

const LESSONS = new URL("../../lessons/", import.meta.url);
const EXERCISES = readdirSync(LESSONS)
  .filter((name) => /^\d/.test(name))
  .flatMap((lesson) =>
    ["lesson.toml", "former.toml"]
      .map((name) => readFileSync(new URL(`${lesson}/${name}`, LESSONS), "utf8"))
      .join("")
      .split("[[quiz.items]]")
      .flatMap((item) => {
        const [id, kind] = [/^id = "(.+)"/m.exec(item)?.[1], /^kind = "(break|fix|place|order)"/m.exec(item)?.[1]];
        return id && kind ? [{ lesson, id, kind }] : [];
      }),
  );

const ORDERS: Record<string, string[]> = {
  "order-of-two": ["one-acquires", "one-stands-still", "lease-ends", "two-acquires"],
  "upside-down": ["one-acquires", "one-releases", "two-acquires", "two-mints", "one-mints"],
  "conflict-and-nobody": ["ann-writes", "bob-writes", "deleted"],
  "remember-order": ["r-a-acquires", "r-pause", "r-resumes", "r-expires", "r-b-acquires", "r-b-writes"],
};

const VARIANTS = inBothLangs([
  { width: 1280, height: 800, showsAll: true },
  { width: 390, height: 844, showsAll: true },
  { width: 360, height: 640, showsAll: false },
]);

const WHOLE = { ratio: 0.99 };
const isRight = async (asked: Locator): Promise<boolean> => (await asked.locator("[data-right=true]").count()) > 0;

// The writes and answers that reach beyond the picture or the window.
const cutOff = (asked: Locator): Promise<string[]> =>
  asked.locator(".fl-svg").evaluate((svg) => {
    const edge = Math.min(svg.getBoundingClientRect().right, innerWidth);
    const all = [...svg.querySelectorAll(".fl-request, .fl-dot")];
    return all.filter((it) => it.getBoundingClientRect().right > edge + 1).map((it) => it.outerHTML);
  });

// Runs in the page, while the mouse holds the handle. Moves it from right to left, in steps that a finger can make, and
// returns where it's right. Playwright's mouse would wait for a frame at each step.
async function findRightPlace(asked: Element, y: number): Promise<number> {
  const MOUSE = 1;
  const held = [...asked.querySelectorAll(".fl-handle *")].find((shape) => shape.hasPointerCapture(MOUSE));
  const picture = asked.querySelector(".fl-svg")?.getBoundingClientRect();
  if (!held || !picture) throw new Error("the mouse holds no handle");
  let x = picture.right;
  while (x > picture.left && !asked.querySelector("[data-right=true]")) {
    x -= picture.width / 36;
    held.dispatchEvent(
      new PointerEvent("pointermove", { bubbles: true, pointerId: MOUSE, buttons: 1, clientX: x, clientY: y }),
    );
    // Yew draws in a microtask, or in a timer if it was busy.
    await new Promise((resolve) => setTimeout(() => setTimeout(resolve)));
  }
  return x;
}

// Drags to the right edge, and then to where it's right.
async function sweep(asked: Locator): Promise<void> {
  const [{ mouse }, reach] = [asked.page(), asked.locator(".fl-handle .fl-reach")];
  await reach.hover();
  const [grip, picture] = [await reach.boundingBox(), await asked.locator(".fl-svg").boundingBox()];
  if (!grip || !picture) throw new Error("the picture isn't drawn");
  expect(Math.round(Math.min(grip.width, grip.height))).toBeGreaterThanOrEqual(44);
  await mouse.down();
  await mouse.move(picture.x + picture.width, grip.y);
  expect(await cutOff(asked)).toEqual([]);
  await mouse.move(await asked.evaluate(findRightPlace, grip.y), grip.y);
  await mouse.up();
}

async function change(asked: Locator): Promise<void> {
  await expect(asked.locator("[data-band], [data-right], textarea:visible")).toHaveCount(0);
  expect(await asked.locator(":is(button:enabled, summary, [tabindex='0']):visible").count(), "tab stops").toBeLessThan(
    7,
  );
  const options = await asked.locator(".fl-offers button").all();
  // For some readers the right one is last, and the browser scrolls to keep a margin below it.
  await options.at(-1)?.scrollIntoViewIfNeeded();
  if (options.length === 0) await sweep(asked);
  for (const option of options) {
    await option.click();
    await expect(asked.locator(".fl-so-far")).toBeInViewport(WHOLE);
    expect(await cutOff(asked)).toEqual([]);
    if ((await asked.getByRole("slider").count()) > 0) await sweep(asked);
    if (await isRight(asked)) return;
  }
}

async function order(asked: Locator, id: string): Promise<void> {
  await expect(asked.locator("pre:visible")).toHaveCount(0);
  expect(ORDERS).toHaveProperty(id);
  for (const step of ORDERS[id] ?? []) await asked.locator(`button[value=${step}]`).click();
  await asked.locator("button[type=submit]").click();
}

test("there are exercises of each kind", () => {
  expect(new Set(EXERCISES.map(({ kind }) => kind)).size).toBe(4);
});

// Runs in the page. The parts of an exercise that aren't all in the window.
function outOfView(asked: Element): string[] {
  const parts = [...asked.querySelectorAll(".fl-stem, .fl-goals, .fl-svg, .fl-offers button, .fl-step")];
  const isWhole = (part: Element): boolean => {
    const { left, top, right, bottom, width, height } = part.getBoundingClientRect();
    const shownWidth = Math.max(0, Math.min(right, innerWidth) - Math.max(left, 0));
    const shownHeight = Math.max(0, Math.min(bottom, innerHeight) - Math.max(top, 0));
    return (shownWidth * shownHeight) / (width * height) >= 0.99;
  };
  return parts.filter((part) => !isWhole(part)).map((part) => part.outerHTML.slice(0, 80));
}

// Runs in the page. A row of options is as high as its longer one, so the reader's order decides the height. No order needs more than this.
function useTallestLayout(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(".fl-offers { grid-auto-rows: 1fr }");
  document.adoptedStyleSheets.push(sheet);
}

type Exercise = (typeof EXERCISES)[number];

// Some exercises are only asked in reviews and embeds, and not on their lesson's page.
async function pathOf(page: Page, lang: Lang, { lesson, id }: Exercise): Promise<string> {
  const html = await (await page.request.get(`/${lang}/${lesson}/`)).text();
  return html.includes(`data-item="${id}"`) ? `/${lang}/${lesson}/` : `/${lang}/embed/${lesson}/${id}/`;
}

async function solve(page: Page, { id, kind }: Exercise, showsAll: boolean): Promise<void> {
  await wake(page, `fencelab-quiz:has([data-item=${id}])`);
  const asked = page.locator(`[data-item=${id}]`);
  await turnTo(asked);
  await scrollToTop(asked.locator(".fl-stem"), 2);
  await (kind === "order" ? order(asked, id) : change(asked));
  await expect(asked.locator("[data-right=true]")).toBeInViewport(WHOLE);
  expect(await cutOff(asked)).toEqual([]);
  if (showsAll) await expect.poll(() => asked.evaluate(outOfView)).toEqual([]);
}

for (const variant of VARIANTS) {
  const { lang, width, height, showsAll } = variant;
  for (const exercise of sampleFor(EXERCISES, variant, VARIANTS)) {
    test(`${lang}, ${width} pixels wide: ${exercise.id} is solved without typing, on one screen`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.goto(await pathOf(page, lang, exercise));
      await page.evaluate(useTallestLayout);
      await solve(page, exercise, showsAll);
    });
  }
}

test("a wrong order gets a hint, and the right one doesn't", async ({ page }) => {
  const asked = await question(page, "/en/embed/03-token/upside-down/", "upside-down");
  for (const step of ["one-acquires", "one-mints", "one-releases", "two-acquires", "two-mints"])
    await asked.locator(`button[value=${step}]`).click();
  await asked.locator("button[type=submit]").click();
  await expect(asked.locator("[data-right=false]")).toContainText("How late can A fetch?");
  await asked.getByRole("button", { name: "Try again" }).click();
  await order(asked, "upside-down");
  await expect(asked.locator("[data-right=true]")).not.toContainText("How late");
});
