// An embed scores only the page that its host asked for, and only answers that were given in it.
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";
import { allowAllOrigins, test } from "./course";
import { turnTo } from "./lesson";
import { readLevel, solve } from "./level";

const LISTENER = `<script>
  scores = [];
  answers = 0;
  addEventListener("message", ({ data }) => {
    if (data.subject === "SPLICE.reportScoreAndState") scores.push(data.score);
    if (data.name === "answer") answers += 1;
  });
</script>`;

const host = (src: string, attributes = ""): string =>
  `${LISTENER}<iframe ${attributes} width="1000" height="850" src="${src}"></iframe>`;

const expectScores = (page: Page, scores: number[]): Promise<void> =>
  expect.poll(() => page.evaluate("scores")).toEqual(scores);

async function awake(within: Page | FrameLocator, id: string): Promise<Locator> {
  await within.locator(`:is(fencelab-quiz, fencelab-level):has([data-item=${id}])`).scrollIntoViewIfNeeded();
  const question = within.locator(`[data-awake] [data-item=${id}]`);
  await turnTo(question);
  await expect(question).toBeVisible();
  return question;
}

async function choose(within: Page | FrameLocator, id: string, choice: string): Promise<void> {
  const question = await awake(within, id);
  await question.locator(`input[value=${choice}]`).check();
  await question.locator("button[type=submit]").click();
  await expect(question.locator(".fl-feedback")).toBeVisible();
}

test("the next lesson sends no score, and the embedded one goes on after the way back", async ({
  page,
  course,
  baseURL,
}) => {
  const frame = await course.open(host(`${baseURL}/en/01-two-executors/`));
  await choose(frame, "slow-supplier", "runs-on");
  await frame.locator("a[rel=next]").click();
  await choose(frame, "renewed-and-checked", "fresh");

  await frame.getByRole("link", { name: "Back to where you started" }).click();
  await solve(await awake(frame, "level-invoices"), await readLevel(page, "en", "invoices"));
  await expectScores(page, [1 / 4, 2 / 4]);
  await expect(frame.getByText("Your score for this lesson: 2 of 4. 2 still to answer.")).toBeVisible();
  expect(await page.evaluate("answers")).toBe(3);
});

test("a page that a script has led to sends no score, but one that the host loads does", async ({
  page,
  course,
  baseURL,
}) => {
  const frame = await course.open(
    `${LISTENER}<script src="${baseURL}/embed.js"></script><fencelab-figure lesson="03-token" lang="en"></fencelab-figure>`,
  );
  await frame.locator("main").evaluate(() => location.assign("../02-timeline/"));
  await choose(frame, "renewed-and-checked", "fresh");

  await page.locator("fencelab-figure").evaluate((element) => element.setAttribute("lesson", "02-timeline"));
  await expect(frame.locator(".fl-note-earlier")).toBeVisible();
  await choose(frame, "renewed-and-checked", "database");
  await expectScores(page, [1 / 3]);
});

test("a frame without storage or referrer remembers its host's page, too", async ({ page, course, baseURL }) => {
  await allowAllOrigins(page);
  const frame = await course.open(host(`${baseURL}/en/01-two-executors/`, 'sandbox="allow-scripts"'));
  await choose(frame, "slow-supplier", "runs-on");
  await frame.locator("a[rel=next]").click();
  await expect(frame.locator(".fl-note-unscored")).toBeVisible();
  await choose(frame, "renewed-and-checked", "fresh");
  await expectScores(page, [1 / 4]);
});

test("the other language is scored, and doesn't bring a second first attempt", async ({ page, course, baseURL }) => {
  const frame = await course.open(host(`${baseURL}/en/02-timeline/?attempts=first`));
  await choose(frame, "renewed-and-checked", "fresh");
  await frame.locator("header .menu > summary").click();
  await frame.getByRole("link", { name: "中文" }).click();
  await expect(frame.locator("html")).toHaveAttribute("lang", "zh-CN");

  await (await awake(frame, "renewed-and-checked")).getByRole("button", { name: /^再/ }).click();
  await choose(frame, "renewed-and-checked", "database");
  await expectScores(page, [0, 0]);
});

test("an LMS hears nothing from the next lesson", async ({ page, course }) => {
  const lms = `<script>
    cmi = {};
    ok = () => "true";
    API = { LMSInitialize: ok, LMSCommit: ok, LMSFinish: ok,
      LMSGetValue: (name) => cmi[name] ?? "", LMSSetValue: (name, value) => ok(cmi[name] = value) };
  </script>`;
  const frame = await course.open(lms + host("/en/01-two-executors/"), "here");
  await choose(frame, "slow-supplier", "runs-on");
  await frame.locator("a[rel=next]").click();
  await expect(frame.locator(".fl-note-unscored")).toBeVisible();
  const record = await page.evaluate("cmi");
  expect(record).toMatchObject({ "cmi.core.score.raw": "25" });

  await choose(frame, "renewed-and-checked", "database");
  await frame.locator("a[rel=next]").click();
  await awake(frame, "uuid-by-time");
  expect(await page.evaluate("cmi")).toEqual(record);
});

// web/loader/tests/embed-answers.test.ts has the same for exercises, levels and challenges.
test("what was answered on the site is asked again, and scored", async ({ page, course }) => {
  await page.goto("/en/02-timeline/");
  await choose(page, "renewed-and-checked", "database");

  const frame = await course.open(host("/en/02-timeline/"), "here");
  await expect(frame.locator(".fl-note-earlier")).toBeVisible();
  await choose(frame, "renewed-and-checked", "database");
  await expectScores(page, [1 / 3]);
});

test("where first answers count, the frame doesn't lead to an unscored copy of itself", async ({ page, course }) => {
  await page.goto("/en/embed/02-timeline/renewed-and-checked/");
  await choose(page, "renewed-and-checked", "fresh");

  const frame = await course.open(host("/en/embed/02-timeline/check/?attempts=first"), "here");
  await choose(frame, "renewed-and-checked", "database");
  await expectScores(page, [1 / 3]);
  await expect(frame.locator(".fl-note-earlier")).toHaveCount(0);
});

test("an answer from the site can be seen in the frame, and the embed doesn't replace it", async ({ page, course }) => {
  const path = "/en/embed/02-timeline/asked-first/";
  await page.goto(path);
  await choose(page, "asked-first", "overwritten");

  const frame = await course.open(host(path), "here");
  await choose(frame, "asked-first", "b-is-safe");
  await frame.getByRole("link", { name: "See earlier answers" }).click();
  await expect(frame.locator("[data-right=true]")).toBeVisible();
  await frame.getByRole("link", { name: "Back to where you started" }).click();
  await expect(frame.locator("[data-right=false]")).toBeVisible();
  await expectScores(page, [0]);
});
