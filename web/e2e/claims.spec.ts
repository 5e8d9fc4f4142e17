// A colleague's claim: one at a time, and a wrong answer shows its belief fail.
import { expect, type Locator } from "@playwright/test";
import { test } from "./course";
import { LANGS, question } from "./lesson";

const LESSON = "/en/02-timeline/";
const CLAIM = "renewed-and-checked";
const CURRENT = "[data-kind=choice]:visible";
const WHOLE = { ratio: 0.99 };

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

async function pick(asked: Locator, option: string): Promise<void> {
  await asked.locator(`input[value=${option}]`).tap();
  await asked.locator("[type=submit]").tap();
}

for (const lang of LANGS) {
  test(`${lang}: a wrong answer, its belief and its failure share one screen`, async ({ page }) => {
    const asked = await question(page, `/${lang}/02-timeline/`, CLAIM);
    await expect(asked.locator("svg")).toHaveCount(0);
    await pick(asked, "fresh");

    await expect(asked.locator(".fl-choice:visible")).toContainText(/Not quite\.|没答对/);
    await expect(asked.locator(".fl-named-belief")).toContainText(/renew|续/);
    for (const part of [".fl-choice:visible", ".fl-named-belief", ".fl-svg", ".fl-result > [data-impact=harm]"]) {
      await expect(asked.locator(part)).toBeInViewport(WHOLE);
    }
    await expect(asked.locator(".fl-do")).toBeHidden();
    await expect(asked.getByRole("slider")).toBeVisible();
    await asked.getByRole("link").tap();
    await expect(page.locator("#ask-first")).toBeInViewport();
  });
}

test("the right verdict for a wrong reason is told so", async ({ page }) => {
  const asked = await question(page, LESSON, CLAIM);
  await pick(asked, "watchdog");
  await expect(asked.locator(".fl-choice:visible")).toContainText("right verdict, wrong reason");
  await expect(asked.locator("[data-right=false]")).toContainText("watchdog");
});

test("the words about the failing picture leave with it", async ({ page }) => {
  const asked = await question(page, LESSON, CLAIM);
  await pick(asked, "fresh");
  const feedback = asked.locator(".fl-card-side:not([data-remedy]) > p").first();
  await expect(feedback).toBeVisible();
  const words = asked.getByText(await feedback.innerText());
  await asked.getByRole("button", { name: "With the fix" }).tap();
  await expect(words).toBeHidden();
});

test("two connections hold or fail without SQLite, and no green follows a wrong answer", async ({ page }) => {
  const modules: string[] = [];
  page.on("request", (request) => modules.push(...(/[^/]+\.wasm$/.exec(request.url()) ?? [])));
  const asked = await question(page, "/en/embed/04-checking/card-without-lock/", "card-without-lock");
  await expect(asked).toContainText("SQL that we ran");
  const headline = asked.locator(".fl-connections .fl-result > p");

  await pick(asked, "both-pass");
  await expect(headline).toHaveAttribute("data-impact", "fine");
  await expect(headline).toHaveCSS("color", await asked.evaluate((form) => getComputedStyle(form).color));
  await asked.getByRole("button", { name: "Try again" }).click();
  await pick(asked, "any-transaction");
  await expect(headline).toHaveAttribute("data-impact", "harm");
  await expect(asked.locator(".fl-logs")).toContainText(/BEGIN.*BEGIN.*COMMIT.*COMMIT/s);
  expect(modules.join()).toContain("lab");
  expect(modules.join()).not.toContain("sql");
});

test("the keyboard goes from question to question, and a reload goes on", async ({ page }) => {
  const asked = await question(page, LESSON, CLAIM);
  await asked.getByRole("button", { name: "I don't know" }).press("Enter");
  await expect(asked.locator("[data-right=false]")).toContainText("The answer is “No.");
  await expect(asked.locator(".fl-named-belief")).toHaveCount(0);
  await asked.getByRole("button", { name: "Next question" }).press("Enter");

  const title = page.locator(CURRENT).getByRole("heading");
  await expect(title).toContainText("2 of 3");
  await expect(title).toBeFocused();
  await expect(title).toBeInViewport();
  await page.reload();
  await expect(title).toContainText("2 of 3");
  await page.getByRole("button", { name: "Question 1 of 3" }).press("Enter");
  await expect(asked.locator(".fl-solution")).toBeVisible();
});

test("an anchor opens its question, on arrival and later", async ({ page }) => {
  for (const id of ["etcd-and-tokens", "deleted-by-mistake"]) {
    await page.goto(`${LESSON}#fl-02-timeline-${id}-stem`);
    await expect(page.locator(CURRENT)).toHaveAttribute("data-item", id);
    await expect(page.locator(`${CURRENT} .fl-stem`)).toBeInViewport(WHOLE);
    await expect(page.locator(`${CURRENT} .fl-title`)).toBeFocused();
  }
});

test("an anchor also finds a question that has been answered", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("fencelab:1:04-checking:quiz:card-without-lock", "\t"));
  await page.goto("/en/04-checking/#fl-04-checking-card-without-lock-stem");
  await expect(page.locator(`${CURRENT} .fl-connections`)).toBeVisible();
  await expect(page.locator(`${CURRENT} .fl-stem`)).toBeInViewport(WHOLE);
});

test("in a frame, the link opens beside the question", async ({ page, course, baseURL }) => {
  const address = new URL(`/en/embed/02-timeline/${CLAIM}/`, baseURL);
  const frame = await course.open(`<iframe src="${address}" width="370" height="800"></iframe>`);
  await pick(frame.locator("form"), "fresh");
  await expect(frame.locator("[data-outcome]")).toBeVisible();
  const [tab] = await Promise.all([page.waitForEvent("popup"), frame.locator("form a").click()]);
  await expect(tab).toHaveURL(/02-timeline\/#ask-first$/);
});

test("lesson 7 shows no track before an answer", async ({ page }) => {
  await page.goto("/en/07-misconceptions/");
  await expect(page.locator(".fl-says")).toHaveCount(5);
  await expect(
    page.locator("main > :is(fencelab-timeline, fencelab-connections), main > fencelab-quiz svg"),
  ).toHaveCount(0);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("all questions can be read", async ({ page }) => {
    await page.goto(`${LESSON}#check`);
    await expect(page.locator(CURRENT)).toHaveCount(3);
  });
});
