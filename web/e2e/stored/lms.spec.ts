// Attempts that an LMS, a SPLICE host or an embed has stored keep their answers and their scores.
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { unzipSync } from "fflate";
import answers from "../../../tests/stored/local-storage/b0b87db-answers.json" with { type: "json" };
import scorm from "../../../tests/stored/scorm/b0b87db.json" with { type: "json" };
import splice from "../../../tests/stored/splice/b0b87db.json" with { type: "json" };
import levelScorm from "../../../tests/stored/scorm/aae5069.json" with { type: "json" };
import levelSplice from "../../../tests/stored/splice/aae5069.json" with { type: "json" };
import sqlScorm from "../../../tests/stored/scorm/c7b2835c.json" with { type: "json" };
import sqlSplice from "../../../tests/stored/splice/c7b2835c.json" with { type: "json" };
import topicScorm from "../../../tests/stored/scorm/64b823dc.json" with { type: "json" };
import topicSplice from "../../../tests/stored/splice/64b823dc.json" with { type: "json" };
import draftScorm from "../../../tests/stored/scorm/334499e7.json" with { type: "json" };
import draftSplice from "../../../tests/stored/splice/334499e7.json" with { type: "json" };
import embedStorage from "../../../tests/stored/frames/6db2e749.json" with { type: "json" };
import startedScorm from "../../../tests/stored/scorm/6db2e749.json" with { type: "json" };
import startedSplice from "../../../tests/stored/splice/6db2e749.json" with { type: "json" };
import {
  type Answer,
  expectAnswers,
  spliceHost,
  store,
  wake,
  wakeChallenge,
  wakeLevel,
  ON_THE_PAGE,
  WON_WITH,
} from "./samples";
import { test } from "../course";
import { turnTo } from "../lesson";
import { readLevel, solve } from "../level";

type Lesson = keyof typeof answers;

const TYPES: Record<string, string> = {
  html: "text/html",
  js: "text/javascript",
  css: "text/css",
  wasm: "application/wasm",
};

// A started attempt keeps its questions. A prediction has no score, and is no part of one.
const ofAttempt = (lesson: Lesson): Answer[] =>
  answers[lesson].filter(({ question, kind }) => kind !== "predict" || ON_THE_PAGE.has(question));

// Serves a lesson's package, and returns the page of an LMS that has this record of it.
async function lmsPage(page: Page, lesson: string, record: Record<string, string>): Promise<string> {
  const files = unzipSync(await (await page.request.get(`/en/scorm/${lesson}.zip`)).body());
  await page.route("**/package/**", (route) => {
    const name = new URL(route.request().url()).pathname.slice("/package/".length);
    const [file, contentType = "text/plain"] = [files[name], TYPES[name.split(".").at(-1) ?? ""]];
    return route.fulfill(file ? { contentType, body: Buffer.from(file) } : { status: 404 });
  });
  // Without the grade, so that it can only come from the state.
  const cmi = { ...record, "cmi.core.score.raw": "", "cmi.core.lesson_status": "incomplete" };
  return `<script>
    cmi = ${JSON.stringify(cmi)};
    ok = () => "true";
    API = { LMSInitialize: ok, LMSCommit: ok, LMSFinish: ok, LMSGetLastError: () => "0",
      LMSGetValue: (name) => cmi[name] ?? "", LMSSetValue: (name, value) => ok(cmi[name] = value) };
  </script><iframe width="1000" height="850" src="/package/index.html"></iframe>`;
}

for (const lesson of Object.keys(answers) as Lesson[]) {
  test(`${lesson}: answers and score in an LMS`, async ({ page, course }) => {
    const frame = await course.open(await lmsPage(page, lesson, scorm[lesson]), "here");
    await expectAnswers(frame, ofAttempt(lesson));

    // The same answer again leads to the same grade.
    const { question, choice } = answers[lesson].find(({ kind }) => kind === "happened") as Answer;
    const asked = frame.locator(`[data-item="${question}"]`);
    await turnTo(asked);
    await asked.getByRole("button", { name: "Try again" }).click();
    await asked.locator(`input[value="${choice}"]`).check();
    await asked.locator("button[type=submit]").click();
    await expect
      .poll(() => page.evaluate('Number(cmi["cmi.core.score.raw"])'))
      .toBe(Number(scorm[lesson]["cmi.core.score.raw"]));
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe("completed");
  });
}

test("answers that a SPLICE host kept", async ({ course, baseURL }) => {
  const frame = await course.open(spliceHost(`${baseURL}/en/02-timeline/`, splice["02-timeline"]));
  await expectAnswers(frame, ofAttempt("02-timeline"));
});

test.describe("aae5069", () => {
  // What the student did in both `scorm.json` and `splice.json`.
  async function expectAttempt(frame: FrameLocator): Promise<void> {
    await wake(frame.locator('fencelab-quiz:has([data-item="asked-first"])'));
    await turnTo(frame.locator('[data-item="asked-first"]'));
    await expect(frame.locator('[data-item="asked-first"] [data-right=true]')).toBeVisible();
    await expect((await wakeLevel(frame)).locator("[data-right=true]")).toBeVisible();
  }

  test("a partly answered lesson keeps its level and its score in an LMS", async ({ page, course }) => {
    const record = levelScorm["02-timeline"];
    await expectAttempt(await course.open(await lmsPage(page, "02-timeline", record), "here"));
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("a level that a SPLICE host kept", async ({ course, baseURL }) => {
    await expectAttempt(await course.open(spliceHost(`${baseURL}/en/02-timeline/`, levelSplice["02-timeline"])));
  });
});

test.describe("c7b2835c", () => {
  // What the student did in both `scorm.json` and `splice.json`. A frame has no list of levels, so the marks are read from its storage.
  async function expectAttempt(frame: FrameLocator): Promise<void> {
    await expectAnswers(frame, [{ question: "which-zero", right: true }]);
    const challenge = await wakeChallenge(frame);
    await expect(challenge.locator("textarea")).toHaveValue(WON_WITH);
    expect(await challenge.evaluate(() => ({ ...localStorage }))).toMatchObject({
      "fencelab:1:level:sql-price": expect.stringMatching(/^solved\t/),
      "fencelab:1:level:sql-price:stars": expect.stringMatching(/^first\t/),
    });
  }

  // Only an answer has the page work out the score anew, and report it.
  async function answerAgain(frame: FrameLocator): Promise<void> {
    const asked = frame.locator('[data-item="which-zero"]');
    const choice = await asked.locator(".fl-choices input:checked").inputValue();
    await turnTo(asked);
    await asked.getByRole("button", { name: "Try again" }).click();
    await asked.locator(`input[value="${choice}"]`).check();
    await asked.locator("button[type=submit]").click();
    await expect(asked.locator("[data-right=true]")).toBeVisible();
  }

  test("a won challenge keeps its star and its score in an LMS", async ({ page, course }) => {
    const record = sqlScorm["04-checking"];
    const frame = await course.open(await lmsPage(page, "04-checking", record), "here");
    await expectAttempt(frame);
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    await answerAgain(frame);
    expect(await page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("a won challenge keeps its star and its score with a SPLICE host", async ({ page, course, baseURL }) => {
    const { state, score } = sqlSplice["04-checking"];
    const listener = `<script>
      scores = [];
      addEventListener("message", ({ data }) => data.subject === "SPLICE.reportScoreAndState" && scores.push(data.score));
    </script>`;
    const frame = await course.open(listener + spliceHost(`${baseURL}/en/04-checking/`, state));
    await expectAttempt(frame);
    await answerAgain(frame);
    await expect.poll(() => page.evaluate("scores.at(-1)")).toBe(score);
  });
});

test.describe("64b823dc", () => {
  const ANSWERED = [{ question: "asked-first", right: true, choice: "overwritten" }];

  test("a partly answered lesson keeps its answer and its score in an LMS", async ({ page, course }) => {
    const record = topicScorm["02-timeline"];
    await expectAnswers(await course.open(await lmsPage(page, "02-timeline", record), "here"), ANSWERED);
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("an answer that a SPLICE host kept", async ({ course, baseURL }) => {
    await expectAnswers(
      await course.open(spliceHost(`${baseURL}/en/02-timeline/`, topicSplice["02-timeline"].state)),
      ANSWERED,
    );
  });
});

test.describe("334499e7", () => {
  const ANSWERED = [{ question: "asked-first", right: true, choice: "overwritten" }];

  test("a finished lesson keeps its answer and its score in an LMS", async ({ page, course }) => {
    const record = draftScorm["02-timeline"];
    await expectAnswers(await course.open(await lmsPage(page, "02-timeline", record), "here"), ANSWERED);
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("an answer that a SPLICE host kept", async ({ course, baseURL }) => {
    await expectAnswers(
      await course.open(spliceHost(`${baseURL}/en/02-timeline/`, draftSplice["02-timeline"].state)),
      ANSWERED,
    );
  });
});

test.describe("6db2e749", () => {
  const EMBEDDED = [{ question: "slow-clock-fenced", right: true, choice: "rejected" }];
  const IN_LMS = {
    "02-timeline": [{ question: "asked-first", right: true, choice: "overwritten" }],
    "04-checking": [{ question: "which-zero", right: true }],
    "07-misconceptions.first-attempt": [{ question: "slow-clock-fenced", right: false }],
  };

  for (const [name, record] of Object.entries(startedScorm)) {
    test(`${name}: an attempt keeps its answers and its score in an LMS`, async ({ page, course }) => {
      await expectAnswers(
        await course.open(await lmsPage(page, name, record), "here"),
        IN_LMS[name as keyof typeof IN_LMS],
      );
      await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
      expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
    });
  }

  // The student had answered one of lesson 7's two tasks, so solving the other gives the full score.
  async function finishEmbed(page: Page, frame: FrameLocator): Promise<void> {
    await page.evaluate('addEventListener("message", ({ data }) => { window.score = data.score ?? window.score })');
    await expectAnswers(frame, EMBEDDED);
    await wake(frame.locator("fencelab-level"));
    await solve(frame.locator(".fl-level"), await readLevel(page, "en", "tickets"));
    await expect.poll(() => page.evaluate("window.score")).toBe(1);
  }

  test("an attempt that a SPLICE host kept is scored by its own questions", async ({ page, course, baseURL }) => {
    await finishEmbed(
      page,
      await course.open(spliceHost(`${baseURL}/en/07-misconceptions/`, startedSplice["07-misconceptions"].state)),
    );
  });

  test("an attempt that an embed kept in the browser is scored by its own questions", async ({
    page,
    course,
    baseURL,
  }) => {
    // The keys name the embed's host.
    await store(
      page,
      JSON.parse(JSON.stringify(embedStorage).replaceAll("https://example.org", new URL("/", baseURL).origin)),
    );
    await finishEmbed(
      page,
      await course.open('<iframe width="1000" height="850" src="/en/07-misconceptions/"></iframe>', "here"),
    );
  });
});
