// What an LMS's report shows of first answers, after retries, outages and updates, and where the LMS refuses them.
import { readFileSync } from "node:fs";
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { turnTo } from "./lesson";
import { type TestLms, test } from "./lms";
import { answer, download, itemsOf, questionIn } from "./scorm-package";
import { answerClaims } from "./self-test";

const SCORE = "cmi.core.score.raw";
// The belief's id and its sentence, without a stand-in's space at the end.
const UUID = expect.stringMatching(/^uuid: .+ UUID .+\w$/);

test.beforeEach(async ({ page, lms }) => {
  lms.files = await download(page, "/en/scorm/07-misconceptions.zip");
});

// Without an option, the student doesn't know.
async function choose(frame: FrameLocator, claim: string, option?: string): Promise<void> {
  const question = frame.locator(`[data-item=colleague-${claim}]`);
  for (const again of await question.locator("[name=again]").all()) await again.click();
  if (option) await question.locator(`input[value=${option}]`).check();
  await question.locator(option ? "[type=submit]" : ".fl-skip").click();
  await expect(question.locator(".fl-card")).toBeVisible();
}

// By column.
const expectResponses = (lms: TestLms, responses: Record<number, unknown>, student = "ada"): Promise<void> =>
  expect.poll(() => lms.report(student, "student_response"), { intervals: [100], timeout: 20_000 }).toEqual(responses);
const expectScore = (lms: TestLms, score: string): Promise<void> =>
  expect.poll(() => lms.records["ada"]?.[SCORE]).toBe(score);
const loadFrame = (page: Page, address: string): Promise<void> =>
  page.locator("iframe").evaluate((frame, src) => frame.setAttribute("src", src), address);

test("the stored data of three students names the most common belief", async ({ page, lms }) => {
  test.slow();
  lms.files = await download(page, "/en/scorm/self-test.zip");
  const items = itemsOf(lms.files);
  const students = [["uuid"], [], ["uuid", "lock-once"]];
  for (const [student, beliefs] of students.entries()) {
    const frame = await lms.launch(page, String(student));
    await answerClaims(frame, items, beliefs);
    await expect.poll(() => lms.records[student]?.["cmi.core.lesson_status"]).toBe("completed");
    if (student > 0) continue;
    await frame.locator("[name=retake]").click();
    await answerClaims(frame, items, []);
    await expect(frame.locator(".fl-standing")).toContainText("10 of 10 right");
    await expect(frame.locator(".fl-credit:visible")).toContainText(/your score stays \d of 10/);
  }

  const holders = new Map<string, number>();
  for (const student of Object.keys(lms.records)) {
    expect(Object.values(lms.report(student, "id"))).toEqual(items.map(({ id }) => id));
    for (const response of new Set(Object.values(lms.report(student, "student_response")))) {
      holders.set(response, (holders.get(response) ?? 0) + 1);
    }
  }
  holders.delete("correct");
  expect([...holders].sort(([, one], [, other]) => other - one)[0]).toEqual([UUID, 2]);
});

test("a first answer stays through a retry, a second tab and a later session", async ({ page, context, lms }) => {
  const frame = await lms.launch(page);
  const otherTab = await lms.launch(await context.newPage());
  await choose(frame, "uuid", "unique");
  await choose(frame, "uuid", "stamp");
  await choose(otherTab, "uuid", "stopped");
  await choose(otherTab, "renewal");
  await expectResponses(lms, { 1: UUID, 2: "dont-know" });

  await choose(await lms.launch(page), "uuid", "number");
  await choose(frame, "key", "outlasts");
  await expectScore(lms, "33");
  await expectResponses(lms, { 0: "correct", 1: UUID, 2: "dont-know" });
  expect(lms.report("ada", "result")).toEqual({ 0: "correct", 1: "wrong", 2: "wrong" });
});

// web/loader/tests/attempt-model.test.ts has the other failures, and the student who stays or launches again.
test("a dropped first answer arrives if the LMS loads only the frame again", async ({ page, lms }) => {
  const frame = await lms.launch(page);
  lms.network = "drops commits";
  await choose(frame, "uuid", "unique");
  await choose(frame, "uuid", "number");
  await expect(frame.locator(".fl-note-grade")).toContainText("aren't saved");
  await loadFrame(page, "about:blank");
  await expect.poll(() => lms.lost.some((commit) => "cmi.core.total_time" in commit)).toBe(true);

  lms.network = "up";
  await loadFrame(page, "package/index.html");
  await expectResponses(lms, { 1: UUID });
  const rest = ["id", "type", "result"].map((field) => lms.report("ada", field)[1]);
  expect(rest).toEqual(["colleague-uuid", "fill-in", "wrong"]);
  await expectScore(lms, "17");
});

for (const refusal of ["refuses", "throws", "has no count", "throws at the count"] as const) {
  test(`an LMS that ${refusal} keeps the score, and the student sees no error`, async ({ page, lms }) => {
    lms.interactions = refusal;
    const frame = await lms.launch(page);
    await choose(frame, "uuid", "number");
    await expectScore(lms, "17");
    await choose(await lms.launch(page), "key", "outlasts");
    await expectScore(lms, "33");
    await expect(frame.locator(".fl-note:visible")).toHaveCount(0);
    expect(lms.report("ada", "id")).toEqual({});
  });
}

test("a Chinese package reports Chinese, or only the belief's id where the LMS insists on ASCII", async ({
  page,
  lms,
}) => {
  lms.files = await download(page, "/zh/scorm/07-misconceptions.first-attempt.zip");
  await choose(await lms.launch(page), "uuid", "unique");
  await expectResponses(lms, { 1: expect.stringMatching(/^uuid: .*\p{Script=Han}/u) });
  lms.interactions = "takes ASCII";
  await choose(await lms.launch(page, "bob"), "uuid", "unique");
  await expectResponses(lms, { 1: "uuid" }, "bob");
});

test("an option without a belief is reported by its text, on one line that fits", async ({ page, lms }) => {
  const data = JSON.parse(new TextDecoder().decode(lms.files["quiz-uuid.json"]));
  for (const { choice } of data.quiz.items[0].kind.claim.options)
    Object.assign(choice, { belief: null, text: `\`ab\`\n${"🔒".repeat(200)}` });
  lms.files["quiz-uuid.json"] = Buffer.from(JSON.stringify(data));
  await choose(await lms.launch(page), "uuid", "unique");
  await expectResponses(lms, { 1: `wrong/unique: ab ${"🔒".repeat(118)}` });
});

test("a retry of an answer from an earlier release isn't taken for a first answer", async ({ page, lms }) => {
  const released = readFileSync(new URL("../../tests/stored/scorm/64b823dc.json", import.meta.url), "utf8");
  lms.records["ada"] = JSON.parse(released)["02-timeline"];
  lms.files = await download(page, "/en/scorm/02-timeline.zip");
  const frame = await lms.launch(page);
  const answered = frame.locator("[data-item=asked-first]");
  await turnTo(answered);
  await answered.locator("[name=again]").click();
  await answer(answered, questionIn(lms.files, "asked-first"));

  await answer(frame.locator(".fl-level"), questionIn(lms.files, "level-payout"));
  await expectScore(lms, "67");
  await expectResponses(lms, { 2: "correct" });
});
