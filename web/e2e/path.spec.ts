// The course as a learner takes it: one path from the front page to the interview, on a phone.
import { expect } from "@playwright/test";
import { check, FENCED } from "./challenge";
import { test } from "./fixtures";
import { LANGS, wake } from "./lesson";
import { press, readLevel, solve } from "./level";

const PHONE = { width: 390, height: 844 };
// Of each lesson before the last.
const LEVELS = ["invoices", undefined, "price", "sql-price", undefined, "charge", "tickets"];

test.use({ viewport: PHONE });

test("the big buttons lead from the front page to the interview", async ({ page }) => {
  test.slow();
  await page.goto("/zh/");
  await page.locator("main .go").first().click();
  for (const [place, id] of LEVELS.entries()) {
    await page.waitForURL(`**/0${place + 1}-*/`);
    if (!id) {
      await page.locator("nav .go").click();
      continue;
    }
    await wake(page, "main > fencelab-level");
    const root = page.locator(`[data-item=level-${id}]`);
    await (id.startsWith("sql-") ? check(root, "safe", FENCED) : solve(root, await readLevel(page, "zh", id)));
    await expect(root.locator(".fl-stars")).toHaveAttribute("data-star", "first");
    await root.locator(".fl-onward, .fl-aside").click();
    // Lesson 4 goes on below its challenge.
    if (id === "sql-price") {
      await expect(page.locator("#check")).toBeFocused();
      await expect(page.locator("#check")).toBeInViewport();
      await page.locator("nav .go:not(.quiet)").click();
    }
  }
  await page.waitForURL("**/08-remember/");
  await expect(page.locator(".fl-interview [name=answer]")).toBeInViewport();
});

test("the interview covers its answer, outlasts a reload, follows up on what was missed, and has no score", async ({
  page,
}) => {
  await page.clock.install();
  await page.goto("/en/08-remember/");
  const root = page.locator("[data-awake] .fl-interview");
  await press(root, "answer");
  expect(await page.locator("main").innerText()).not.toMatch(/higher number|atomic/);
  await root.getByRole("textbox").fill("A is paused.\tThen B writes.");
  await page.clock.runFor(31_000);
  await expect(root.getByRole("timer")).toHaveText("0:00");
  await expect(root.getByRole("status").first()).toContainText("Time's up");
  await page.reload();
  await page.evaluate('heard = []; addEventListener("fencelab-answer", (event) => heard.push(event))');
  await expect(root.getByRole("textbox")).toHaveValue("A is paused.\tThen B writes.");
  await press(root, "tick");
  for (const point of [/The pause/, /The token/]) await root.getByRole("checkbox", { name: point }).press("Space");
  await press(root, "follow-up");
  await expect(root.locator("[data-point] summary")).toHaveText([/Redlock/, /equal tokens/, /idempotency keys/]);
  await expect(root.getByText("writes don't pass through it")).toBeHidden();
  expect(await page.evaluate("heard")).toEqual([]);
  await page.getByRole("link", { name: "Get your card" }).click();
  await page.getByRole("link", { name: "See how you did" }).click();
  await expect(page.locator("[data-ideas=held] li")).toHaveText([
    /Retries with an equal token/,
    /Where the token has to be checked/,
    /Making a job happen once/,
  ]);
  await expect(page.locator("[data-missed]:visible")).toHaveText([
    /^The check: /,
    /^The equal token: /,
    /^The limit: /,
  ]);
  await expect(page.locator("[data-ideas=known] li")).toHaveCount(0);
});

test("a card opens with one tap or by a link to it, and its figure folds the controls that few need", async ({
  page,
}) => {
  await page.goto("/en/07-misconceptions/#s5");
  await expect(page.locator(".covered[open] h2")).toHaveText([/auto-increment/]);
  await page.goto("/en/04-checking/");
  const figure = page.locator("[name=object]");
  await expect(figure).toBeHidden();
  await page.getByRole("heading", { name: "What if it isn't a database?" }).click();
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute("data-awake");
  await expect(figure.getByRole("button", { name: /^(Play|Reset|Edit)$/ })).toHaveText(["Play", "Edit"]);
  const inTheOpen = await figure.getByRole("button").count();
  await figure.getByText("More").click();
  await expect(figure.getByRole("button")).toHaveCount(inTheOpen + 3);
});

// Runs in the page. The words of these elements that reach over two lines, by the browser's own dictionary.
function brokenWords(elements: Element[]): string[] {
  const broken: string[] = [];
  for (const element of elements) {
    const letters: [Node, number][] = [];
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { currentNode } = texts;
      for (let at = 0; at < (currentNode.textContent?.length ?? 0); at += 1) letters.push([currentNode, at]);
    }
    const top = (place: number): number => {
      const [node, at] = letters[place] as [Node, number];
      const range = new Range();
      range.setStart(node, at);
      range.setEnd(node, at + 1);
      return [...range.getClientRects()].at(-1)?.top ?? 0;
    };
    for (const { segment, index } of new Intl.Segmenter("zh", { granularity: "word" }).segment(element.textContent)) {
      const isChinese = /^\p{Script=Han}{2,}$/u.test(segment);
      if (isChinese && top(index + segment.length - 1) - top(index) > 8)
        broken.push(`${segment} in ${element.textContent}`);
    }
  }
  return broken;
}

test("no Chinese headline of the course wraps inside a word", async ({ page }) => {
  await page.goto("/zh/");
  const lessons = await page
    .locator("li[data-lesson] > a")
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")));
  expect(lessons).toHaveLength(8);
  const broken: string[] = [];
  for (const path of ["", ...lessons]) {
    await page.goto(`/zh/${path}`);
    await page
      .locator(".covered")
      .evaluateAll((sections) => sections.map((section) => section.setAttribute("open", "")));
    broken.push(...(await page.locator("h1, h2, .fl-result p").evaluateAll(brokenWords)));
  }
  expect(broken).toEqual([]);
});

test("the front page tells the story above its figure, whose track names each outcome", async ({ page }) => {
  await page.goto("/en/");
  await wake(page, "main > fencelab-timeline");
  const story = page.locator("main > p:has(+ fencelab-timeline)");
  await expect(story).toContainText(/clients, A and B.*price.*90.*95.*a number, its token: 41/);
  const fromLeft = (labels: Element[]): string[] =>
    labels
      .sort((one, other) => one.getBoundingClientRect().x - other.getBoundingClientRect().x)
      .map((label) => label.textContent);
  await expect
    .poll(() => page.locator(".fl-band text").evaluateAll(fromLeft))
    .toEqual(["in order", "late", "write lost"]);
});

for (const lang of LANGS) {
  test(`${lang}: the front page's first screen has the figure and the way into lesson 1`, async ({ page }) => {
    await page.goto(`/${lang}/`);
    await expect(page.locator("fencelab-timeline")).toHaveAttribute("data-awake");
    for (const part of [".fl-svg", "main .go"]) await expect(page.locator(part).first()).toBeInViewport({ ratio: 1 });
  });
}

test("a link to the front page's questions unfolds them", async ({ page }) => {
  await page.goto("/zh/#questions");
  await expect(page.locator("main .questions a").first()).toBeInViewport();
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });
  test("the front page's questions are folded, and a key unfolds them", async ({ page }) => {
    await page.goto("/en/");
    const links = page.locator("main .questions a");
    await expect(links.first()).toBeHidden();
    await page.locator("summary:has(#questions)").press("Enter");
    await expect(links.last()).toBeVisible();
  });
});

test("on a wide screen, a lesson's title, prose and figures have one left edge", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto("/en/02-timeline/");
  const parts = page.locator(
    "main > :is(h1, h2:not(.fl-said), p, .short, .predict, fencelab-timeline, fencelab-quiz):visible",
  );
  const edges = await parts.evaluateAll((all) => all.map((part) => Math.round(part.getBoundingClientRect().left)));
  expect(new Set(edges).size).toBe(1);
});
