// A started attempt shows the questions that it began with, and is scored by them, however its lesson has changed.
import { readFileSync } from "node:fs";
import { expect, type FrameLocator, mergeTests, type Page } from "@playwright/test";
import aae5069 from "../../tests/stored/questions/aae5069.json" with { type: "json" };
import b0b87db from "../../tests/stored/questions/b0b87db.json" with { type: "json" };
import { pack } from "../loader/link/codec";
import { test as inCourse } from "./course";
import { turnTo } from "./lesson";
import { test as inLms, type TestLms, type Values } from "./lms";
import { answer, download, type Files, questionIn } from "./scorm-package";
import { samplePath, samplesIn } from "./stored/samples";

const test = mergeTests(inCourse, inLms);
const SCORE = "cmi.core.score.raw";
const STATUS = "cmi.core.lesson_status";

// States of b0b87db have no `began`.
function state(answered: string[], right: string[], began?: string[]): string {
  const parts = began ? [answered, right, [], began] : [answered, right, []];
  return pack(new TextEncoder().encode(JSON.stringify(parts)));
}

const record = (data: string, score: number, status = "incomplete"): Values => ({
  "cmi.suspend_data": data,
  [SCORE]: String(score),
  [STATUS]: status,
});

async function expectShown(frame: FrameLocator, ids: string[]): Promise<void> {
  const shown = frame.locator("[data-item]:not([data-kind=predict])");
  await expect.poll(() => shown.evaluateAll((all) => all.map((question) => question.dataset["item"]))).toEqual(ids);
}

async function answerRight(frame: FrameLocator, files: Files, id: string): Promise<void> {
  await answer(frame.locator(`[data-awake] [data-item=${id}]`), questionIn(files, id));
}

// Leaves the lesson, and returns what the LMS has then.
async function leave(page: Page, lms: TestLms): Promise<Values | undefined> {
  await page.locator("iframe").evaluate((frame: HTMLIFrameElement) => (frame.src = "about:blank"));
  await expect.poll(() => lms.records["ada"]).toHaveProperty(["cmi.core.total_time"]);
  return lms.records["ada"];
}

for (const [release, lessons] of Object.entries({ b0b87db, aae5069 })) {
  for (const [lesson, ids] of Object.entries(lessons)) {
    test(`${release}, ${lesson}: a partly answered attempt opens with its questions, and keeps its grade`, async ({
      page,
      lms,
    }) => {
      lms.files = await download(page, `/en/scorm/${lesson}.zip`);
      const began = release === "b0b87db" ? undefined : ids;
      const second = ids.slice(1, 2);
      const score = Math.round(100 / ids.length);
      // Without a stored score, so that the package has to work it out.
      lms.records["ada"] = { ...record(state(ids.slice(0, 2), second, began), 0), [SCORE]: "" };
      await expectShown(await lms.launch(page), ids);
      expect(await leave(page, lms)).toMatchObject({ [SCORE]: String(score), [STATUS]: "incomplete" });
    });
  }
}

interface LessonVersion {
  // One of the samples that have it.
  sample: string;
  lesson: string;
  ids: string[];
}

// A release leaves many lessons as they were, and their attempts are then the same bytes.
function lessonVersions(): LessonVersion[] {
  const versions = new Map<string, LessonVersion>();
  for (const sample of samplesIn("questions")) {
    const lessons: Record<string, string[]> = JSON.parse(readFileSync(samplePath(sample), "utf8"));
    for (const [lesson, ids] of Object.entries(lessons)) {
      const key = JSON.stringify([lesson, ids]);
      if (!versions.has(key)) versions.set(key, { sample, lesson, ids });
    }
  }
  return [...versions.values()];
}

// Some of these lessons have only one question.
for (const { sample, lesson, ids } of lessonVersions()) {
  test(`${sample}, ${lesson}: an attempt with one answer opens with its questions, and keeps its grade`, async ({
    page,
    lms,
  }) => {
    lms.files = await download(page, `/en/scorm/${lesson}.zip`);
    const first = ids.slice(0, 1);
    const status = ids.length === 1 ? "completed" : "incomplete";
    lms.records["ada"] = { ...record(state(first, first, ids), 0, status), [SCORE]: "" };
    await expectShown(await lms.launch(page), ids);
    expect(await leave(page, lms)).toMatchObject({ [SCORE]: String(Math.round(100 / ids.length)), [STATUS]: status });
  });
}

test("a wrong answer to a question that has moved can be put right, over two sessions", async ({ page, lms }) => {
  const ids = b0b87db["07-misconceptions"];
  lms.files = await download(page, "/en/scorm/07-misconceptions.zip");
  lms.records["ada"] = record(state(["told-its-turn", "numbers-from-a-table"], ["numbers-from-a-table"]), 33);
  let frame = await lms.launch(page);
  await expect(frame.locator(".fl-note-later").last()).toContainText("isn't in your attempt");
  await answerRight(frame, lms.files, "told-its-turn");
  expect(await leave(page, lms)).toMatchObject({ [SCORE]: "67", [STATUS]: "incomplete" });

  frame = await lms.launch(page);
  await expectShown(frame, ids);
  await turnTo(frame.locator("[data-item=told-its-turn]"));
  await expect(frame.locator("[data-item=told-its-turn] [data-right=true]")).toBeVisible();
  await answerRight(frame, lms.files, "report-with-nobody");
  await expect.poll(() => lms.records["ada"]).toMatchObject({ [SCORE]: "100", [STATUS]: "completed" });
  await expectShown(await lms.launch(page, "bob"), [
    "colleague-key",
    "colleague-uuid",
    "colleague-renewal",
    "colleague-if",
    "colleague-update",
    "level-tickets",
  ]);
});

test("where the first attempt counts, it also does for a question that has moved", async ({ page, lms }) => {
  const began = ["asked-first", "three-machines"];
  lms.files = await download(page, "/en/scorm/02-timeline.first-attempt.zip");
  lms.records["ada"] = record(state(began, ["asked-first"], began), 50, "completed");
  await answerRight(await lms.launch(page), lms.files, "three-machines");
  expect(await leave(page, lms)).toMatchObject({ [SCORE]: "50" });
});

test("deleted questions change no grade until the next answer, and then don't stand in the way", async ({
  page,
  lms,
}) => {
  const began = ["gone-right", "gone-wrong", "gone-unanswered", "asked-first", "from-the-grant"];
  const answered = ["gone-right", "gone-wrong", "asked-first"];
  const stored = record(state(answered, ["gone-right", "asked-first"], began), 40);
  lms.files = await download(page, "/en/scorm/02-timeline.zip");
  lms.records["ada"] = stored;
  await expectShown(await lms.launch(page), ["asked-first", "from-the-grant"]);
  expect(await leave(page, lms)).toMatchObject(stored);
  await answerRight(await lms.launch(page), lms.files, "from-the-grant");
  await expect.poll(() => lms.records["ada"]).toMatchObject({ [SCORE]: "100", [STATUS]: "completed" });
});

test("if the only open question was deleted, a repeated answer completes the lesson", async ({ page, lms }) => {
  lms.files = await download(page, "/en/scorm/02-timeline.zip");
  lms.records["ada"] = record(state(["asked-first"], ["asked-first"], ["asked-first", "gone"]), 50);
  await answerRight(await lms.launch(page), lms.files, "asked-first");
  await expect.poll(() => lms.records["ada"]).toMatchObject({ [SCORE]: "100", [STATUS]: "completed" });
});

test("a lesson that shows no question any more still has those of an attempt", async ({ page, lms }) => {
  const files = await download(page, "/en/scorm/02-timeline.zip");
  const html = Buffer.from(files["index.html"] ?? []).toString();
  files["index.html"] = Buffer.from(html.replaceAll(/<fencelab-(quiz|level)\b.*?<\/fencelab-\1>/gs, ""));
  lms.files = files;
  const began = ["three-machines", "unlocked-by-hand"];
  lms.records["ada"] = record(state(["three-machines"], ["three-machines"], began), 50);
  await answerRight(await lms.launch(page), files, "unlocked-by-hand");
  await expect.poll(() => lms.records["ada"]).toMatchObject({ [SCORE]: "100", [STATUS]: "completed" });
});

test("a level that has left its lesson is still played and scored", async ({ page, lms }) => {
  // A package in which `sync` is among the lesson's former levels.
  const files = await download(page, "/en/scorm/02-timeline.zip");
  const spare = JSON.stringify({ id: "level-sync", src: "level-sync.json", once: true }).replaceAll('"', "&quot;");
  const html = Buffer.from(files["index.html"] ?? []).toString();
  files["index.html"] = Buffer.from(html.replace('data-spare="[', `data-spare="[${spare},`));
  files["level-sync.json"] = await (await page.request.get("/en/07-misconceptions/level-sync.json")).body();
  lms.files = files;
  const began = ["asked-first", "level-sync"];
  lms.records["ada"] = record(state(["asked-first"], ["asked-first"], began), 50);
  const frame = await lms.launch(page);
  await expectShown(frame, began);
  await answerRight(frame, files, "level-sync");
  await expect.poll(() => lms.records["ada"]).toMatchObject({ [SCORE]: "100", [STATUS]: "completed" });
});

test("a SPLICE host's attempt gets its questions in a lesson, and no others in the frame of one", async ({
  page,
  course,
  baseURL,
}) => {
  const kept = JSON.stringify({ fencelab: state(["numbers-from-a-table"], ["numbers-from-a-table"]) });
  const open = (path: string): Promise<FrameLocator> =>
    course.open(`<script>
      scores = [];
      onmessage = ({ data: { subject, message_id, score }, source }) => {
        if (subject === "SPLICE.getState") source.postMessage({ subject: "SPLICE.getState.response", message_id, state: ${kept} }, "*");
        if (subject === "SPLICE.reportScoreAndState") scores.push(score);
      };
    </script><iframe width="1000" height="850" src="${baseURL}/en/${path}/"></iframe>`);
  const files = await download(page, "/en/scorm/07-misconceptions.zip");
  const lesson = await open("07-misconceptions");
  await lesson.locator(".fl-note-later").last().scrollIntoViewIfNeeded();
  await expectShown(lesson, b0b87db["07-misconceptions"]);
  expect(await page.evaluate("scores")).toEqual([]);
  await answerRight(lesson, files, "report-with-nobody");
  await expect.poll(() => page.evaluate("scores.at(-1)")).toBe(2 / 3);

  const question = await open("embed/07-misconceptions/numbers-from-a-table");
  await answerRight(question, files, "numbers-from-a-table");
  await expectShown(question, ["numbers-from-a-table"]);
  await expect.poll(() => page.evaluate("scores.at(-1)")).toBe(1);
});
