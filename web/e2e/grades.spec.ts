// What an LMS's server has after reviews, network failures and other students. web/loader/tests/attempt-model.test.ts
// mixes failures, reloads and tabs.
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";
import { type TestLms, test } from "./lms";
import { answer, download, itemsOf } from "./scorm-package";

const SCORE = "cmi.core.score.raw";
const STATUS = "cmi.core.lesson_status";

test.beforeEach(async ({ page, lms }) => {
  lms.files = await download(page, "/en/scorm/07-misconceptions.zip");
});

const note = (frame: FrameLocator): Locator => frame.locator(".fl-note-grade");
const rightAnswers = (frame: FrameLocator): Locator => frame.locator("[data-item]:has([data-right=true])");
const leave = (page: Page): Promise<unknown> => page.goto("about:blank");

async function answerRight(lms: TestLms, frame: FrameLocator, from = 0, to?: number): Promise<void> {
  for (const item of itemsOf(lms.files).slice(from, to)) {
    await answer(frame.locator(`[data-item="${item.id}"]`), item);
  }
}

// Waits until the server has the score of so many right answers.
async function expectScore(lms: TestLms, right: number): Promise<void> {
  const score = String(Math.round((100 * right) / itemsOf(lms.files).length));
  await expect.poll(() => lms.records["ada"]?.[SCORE], { intervals: [100], timeout: 20_000 }).toBe(score);
}

// Leaves, and waits for the last request, which has the session's time.
async function finish(page: Page, lms: TestLms): Promise<void> {
  await leave(page);
  await expect.poll(() => lms.records["ada"]?.["cmi.core.total_time"]).toMatch(/^00:(?!00:00)\d\d:\d\d$/);
}

test("a review shows the answers, and neither it nor a preview changes anything", async ({ page, lms }) => {
  await answerRight(lms, await lms.launch(page), 0, 1);
  await finish(page, lms);
  const before = structuredClone(lms.records);
  for (const [student, mode, shown] of [
    ["bob", "browse", 0],
    ["ada", "review", 1],
  ] as const) {
    const frame = await lms.launch(page, student, mode);
    await expect(rightAnswers(frame)).toHaveCount(shown);
    await answerRight(lms, frame, 1, 2);
    await expect(note(frame)).toContainText("your grade won't change");
    await expect(note(frame)).toBeInViewport();
  }
  await expect(rightAnswers(await lms.launch(page))).toHaveCount(1);
  expect(lms.records).toEqual(before);
});

for (const failure of ["is offline", "drops commits"] as const) {
  test(`network ${failure}: score, status and state arrive if the student leaves as soon as it's back`, async ({
    page,
    context,
    lms,
  }) => {
    const frame = await lms.launch(page);
    if (failure === "is offline") await context.setOffline(true);
    else lms.network = failure;
    await answerRight(lms, frame);
    await expect(note(frame)).toContainText("aren't saved in your course yet");
    // The note may be about an earlier answer. Wait until the page has noticed that the last commit is lost, too.
    if (failure === "drops commits") await expect.poll(() => lms.lost.at(-1)?.[SCORE]).toBe("99.99");
    expect(lms.records["ada"]?.[SCORE]).toBeUndefined();
    lms.network = "up";
    await context.setOffline(false);
    await finish(page, lms);
    await expect
      .poll(() => lms.records["ada"])
      .toMatchObject({ [SCORE]: "100", [STATUS]: "completed", "cmi.core.score.max": "100" });
    // A review shows only what the server has.
    await expect(rightAnswers(await lms.launch(page, "ada", "review"))).toHaveCount(itemsOf(lms.files).length);
  });
}

test("a lost answer is sent again without any event, and then nothing of it stays in the browser", async ({
  page,
  lms,
}) => {
  const frame = await lms.launch(page);
  lms.network = "drops commits";
  await answerRight(lms, frame, 0, 1);
  await expect(note(frame)).toContainText("aren't saved");
  lms.network = "up";
  await expectScore(lms, 1);
  await expect(note(frame)).toBeHidden();
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

// Answers a question without a network, and closes the lesson's frame.
async function leaveOffline(page: Page, lms: TestLms): Promise<void> {
  const frame = await lms.launch(page);
  lms.network = "down";
  await answerRight(lms, frame, 0, 1);
  await expect(note(frame)).toContainText("open this lesson again in this browser");
  const lost = page.waitForEvent("requestfailed", (request) => request.resourceType() === "ping");
  await page.locator("iframe").evaluate((it) => it.setAttribute("src", "about:blank"));
  await lost;
  lms.network = "up";
  expect(lms.records["ada"]?.[SCORE]).toBeUndefined();
}

test("after leaving offline, the answers wait for that student and no other", async ({ page, lms }) => {
  await leaveOffline(page, lms);
  await expect(rightAnswers(await lms.launch(page, "bob"))).toHaveCount(0);
  await expect(rightAnswers(await lms.launch(page))).toHaveCount(1);
  await expectScore(lms, 1);
  expect(lms.records["bob"]?.[SCORE]).toBeUndefined();
});

test("they also arrive if the LMS loads only the frame again", async ({ page, lms }) => {
  await leaveOffline(page, lms);
  await page.locator("iframe").evaluate((it) => it.setAttribute("src", "package/index.html"));
  await expectScore(lms, 1);
});

test("a new attempt starts without them", async ({ page, lms }) => {
  await leaveOffline(page, lms);
  lms.records["ada"] = {};
  await expect(rightAnswers(await lms.launch(page))).toHaveCount(0);
});

test("without a student's id, the browser keeps nothing and asks before leaving", async ({ page, lms }) => {
  const frame = await lms.launch(page, "");
  lms.network = "down";
  await answerRight(lms, frame, 0, 1);
  await expect(note(frame)).toContainText("Keep this page open");
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
  const [dialog] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
  expect(dialog.type()).toBe("beforeunload");
  await Promise.all([page.waitForEvent("close"), dialog.accept()]);
});

test("a stored grade stays when its state can't be read", async ({ page, lms }) => {
  const grade = { [SCORE]: "90", [STATUS]: "passed" };
  lms.records["ada"] = { ...grade, "cmi.suspend_data": "d.damaged" };
  await answerRight(lms, await lms.launch(page), 0, 1);
  await finish(page, lms);
  expect(lms.records["ada"]).toMatchObject(grade);
});
