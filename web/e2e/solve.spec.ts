// Every exercise is solved with its controls alone, and shows its result on the same screen.
import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, test } from "@playwright/test";
import { LANGS, question } from "./lesson";

const LESSONS = new URL("../../lessons/", import.meta.url);
const EXERCISES = readdirSync(LESSONS)
  .filter((name) => /^\d/.test(name))
  .flatMap((lesson) =>
    readFileSync(new URL(`${lesson}/lesson.toml`, LESSONS), "utf8")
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

const SCREENS = [
  { width: 1280, height: 800, showsAll: true },
  { width: 390, height: 844, showsAll: true },
  { width: 360, height: 640, showsAll: false },
];

const WHOLE = { ratio: 0.99 };
const box = (element: Locator): Promise<DOMRect> => element.evaluate((it) => it.getBoundingClientRect().toJSON());
const isRight = async (asked: Locator): Promise<boolean> => (await asked.locator("[data-right=true]").count()) > 0;

// The writes and answers that reach beyond the picture or the window.
const cutOff = (asked: Locator): Promise<string[]> =>
  asked.locator(".fl-svg").evaluate((svg) => {
    const edge = Math.min(svg.getBoundingClientRect().right, innerWidth);
    const all = [...svg.querySelectorAll(".fl-write, .fl-mark")];
    return all.filter((it) => it.getBoundingClientRect().right > edge + 1).map((it) => it.outerHTML);
  });

// Drags from right to left, in steps that a finger can make, until it's right.
async function sweep(asked: Locator): Promise<void> {
  const [{ mouse }, reach] = [asked.page(), asked.locator(".fl-reach")];
  await reach.hover();
  const [grip, picture] = [await box(reach), await box(asked.locator(".fl-svg"))];
  expect(Math.round(Math.min(grip.width, grip.height))).toBeGreaterThanOrEqual(44);
  await mouse.down();
  await mouse.move(picture.right, grip.y);
  expect(await cutOff(asked)).toEqual([]);
  for (let x = picture.right; x > picture.left && !(await isRight(asked)); x -= picture.width / 36) {
    await mouse.move(x, grip.y);
  }
  await mouse.up();
}

async function change(asked: Locator): Promise<void> {
  await expect(asked.locator("[data-band], [data-right], textarea:visible")).toHaveCount(0);
  expect(await asked.locator(":is(button:enabled, summary, [tabindex='0']):visible").count(), "tab stops").toBeLessThan(7);
  const options = await asked.locator(".fl-offers button").all();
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

for (const lang of LANGS) {
  for (const { lesson, id, kind } of EXERCISES) {
    test(`${lang}: ${id} is solved without typing, on one screen`, async ({ page }) => {
      // It's solved three times.
      test.slow();
      await page.addInitScript(() => localStorage.clear());
      // Some are only asked in reviews and embeds.
      const isInLesson = (await (await page.request.get(`/${lang}/${lesson}/`)).text()).includes(`data-item="${id}"`);
      const path = isInLesson ? `/${lang}/${lesson}/` : `/${lang}/embed/${lesson}/${id}/`;
      for (const { showsAll, ...size } of SCREENS) {
        await page.setViewportSize(size);
        const asked = await question(page, path, id);
        await asked.locator(".fl-stem").evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 2));
        await (kind === "order" ? order(asked, id) : change(asked));
        await expect(asked.locator("[data-right=true]"), `at ${size.width} px`).toBeInViewport(WHOLE);
        expect(await cutOff(asked)).toEqual([]);
        const parts = showsAll ? await asked.locator(".fl-stem, .fl-goals, .fl-svg, .fl-offers button, .fl-step").all() : [];
        // Together, because each waits for a frame.
        await Promise.all(parts.map((part) => expect(part, `at ${size.width} px`).toBeInViewport(WHOLE)));
      }
    });
  }
}
