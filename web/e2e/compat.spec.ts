// What earlier releases stored still opens whole, and pages that embed them still work. The data is in tests/compat/.
import { readFileSync } from "node:fs";
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";
import { unzipSync } from "fflate";
import answers from "../../tests/compat/b0b87db/answers.json" with { type: "json" };
import scorm from "../../tests/compat/b0b87db/scorm.json" with { type: "json" };
import splice from "../../tests/compat/b0b87db/splice.json" with { type: "json" };
import storage from "../../tests/compat/b0b87db/storage.json" with { type: "json" };
import goneFigures from "../../tests/compat/8885458/storage.json" with { type: "json" };
import levelLinks from "../../tests/compat/aae5069/links.json" with { type: "json" };
import levelScorm from "../../tests/compat/aae5069/scorm.json" with { type: "json" };
import levelSplice from "../../tests/compat/aae5069/splice.json" with { type: "json" };
import levelStorage from "../../tests/compat/aae5069/storage.json" with { type: "json" };
import sqlLinks from "../../tests/compat/c7b2835c/links.json" with { type: "json" };
import sqlScorm from "../../tests/compat/c7b2835c/scorm.json" with { type: "json" };
import sqlSplice from "../../tests/compat/c7b2835c/splice.json" with { type: "json" };
import sqlStorage from "../../tests/compat/c7b2835c/storage.json" with { type: "json" };
import topicScorm from "../../tests/compat/64b823dc/scorm.json" with { type: "json" };
import topicSplice from "../../tests/compat/64b823dc/splice.json" with { type: "json" };
import topicStorage from "../../tests/compat/64b823dc/storage.json" with { type: "json" };
import draftLinks from "../../tests/compat/334499e7/links.json" with { type: "json" };
import draftScorm from "../../tests/compat/334499e7/scorm.json" with { type: "json" };
import draftSplice from "../../tests/compat/334499e7/splice.json" with { type: "json" };
import draftStorage from "../../tests/compat/334499e7/storage.json" with { type: "json" };
import embedStorage from "../../tests/compat/6db2e749/embed-storage.json" with { type: "json" };
import mistakes from "../../tests/compat/6db2e749/mistakes.json" with { type: "json" };
import finishedCourse from "../../tests/compat/6db2e749/progress.json" with { type: "json" };
import startedScorm from "../../tests/compat/6db2e749/scorm.json" with { type: "json" };
import startedSplice from "../../tests/compat/6db2e749/splice.json" with { type: "json" };
import startedStorage from "../../tests/compat/6db2e749/storage.json" with { type: "json" };
import tabStorage from "../../tests/compat/6db2e749/tab.json" with { type: "json" };
import { check } from "./challenge";
import { type Answer, expectAnswers, frozen, spliceHost, store, stored, wake } from "./compat/released";
import { test } from "./course";
import { LANGS, Timeline, otherRule, turnTo } from "./lesson";
import { openList } from "./lesson";
import { play, press, readLevel, solve } from "./level";

type Lesson = keyof typeof answers;

const TYPES: Record<string, string> = { html: "text/html", js: "text/javascript", css: "text/css", wasm: "application/wasm" };

// The answered questions that a new attempt is still asked. The others have only their own pages.
const ON_THE_PAGE = new Set(["asleep", "close", "clock"]);

// A started attempt keeps its questions. A prediction has no score, and is no part of one.
const ofAttempt = (lesson: Lesson): Answer[] => answers[lesson].filter(({ question, kind }) => kind !== "predict" || ON_THE_PAGE.has(question));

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
  test(`${lesson}: answers in the browser's storage`, async ({ page }) => {
    await store(page, storage);
    for (const answer of answers[lesson]) {
      const own = `embed/${lesson}/${answer.kind === "predict" ? "predict-" : ""}${answer.question}`;
      await page.goto(`/zh/${ON_THE_PAGE.has(answer.question) ? lesson : own}/`);
      await expectAnswers(page, [answer]);
    }
    expect(await stored(page)).toMatchObject(storage);
  });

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
    await expect.poll(() => page.evaluate('Number(cmi["cmi.core.score.raw"])')).toBe(Number(scorm[lesson]["cmi.core.score.raw"]));
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe("completed");
  });
}

test("answers that a SPLICE host kept", async ({ course, baseURL }) => {
  const frame = await course.open(spliceHost(`${baseURL}/en/02-timeline/`, splice["02-timeline"]));
  await expectAnswers(frame, ofAttempt("02-timeline"));
});

test("a progress file brings back edits, the lab's undo, and the cards to review", async ({ page }) => {
  // By then, every card is due.
  await page.clock.setFixedTime("2027-06-01");
  await page.goto("/en/review/");
  await page.locator("[data-progress] input").setInputFiles(frozen("b0b87db/progress.json"));
  await expect.poll(() => stored(page)).toMatchObject(storage);
  await page.reload();
  const cards = Object.keys(storage).filter((key) => key.includes(":card:")).length;
  await expect(page.locator("[data-item]")).toHaveCount(cards);

  await page.goto("/en/");
  await expect(page.locator(".mark-count")).toContainText(String(cards));
  const marked = await page.locator("[data-lesson]:has(.mark-answered)").evaluateAll((all) => all.map((it) => it.getAttribute("data-lesson")));
  expect(marked, "none of lesson 1's answered questions is on its page").toEqual(["02-timeline", "03-token"]);

  await page.goto("/en/02-timeline/");
  const figure = new Timeline(page, "en", "seed");
  await wake(figure.root);
  await figure.button("Your last version").click();
  await expect(figure.text).toHaveValue(storage["fencelab:1:02-timeline:seed"]);

  const lab = await Timeline.open(page, "en");
  await expect(lab.text).toHaveValue(storage["fencelab:1:lab:lab"]);
  await lab.button(lab.words.undo).click();
  await expect(lab.text).toHaveValue(storage["fencelab:1:lab:lab:before"]);
});

for (const lang of LANGS) {
  test(`${lang}: the lab opens edits of figures that are gone, and keeps its own text`, async ({ page }) => {
    const edits = { ...goneFigures, "fencelab:1:any:<b>100% 任意": "not even a timeline" };
    const own = "lock Mine\n";
    await store(page, { ...edits, "fencelab:1:lab:lab": own, "fencelab:1:card:a": "1\t0\t0\ta", "fencelab:1:any:quiz:a": "b\t" });
    const lab = await Timeline.open(page, lang);
    await openList(page);
    await page.locator('.ways a[href="#edited"]').click();
    await expect(page.locator("#edited a")).toHaveCount(Object.keys(edits).length);
    for (const [key, text] of Object.entries(edits)) {
      await page.locator("#edited a", { has: page.getByText(key.split(":").slice(2).join(" · "), { exact: true }) }).focus();
      await page.locator("#edited").getByText(key.split(":").slice(2).join(" · "), { exact: true }).press("Enter");
      await expect(lab.text).toHaveValue(text);
      await openList(page);
    }
    await page.keyboard.press("Escape");
    expect(await stored(page)).toMatchObject(edits);
    await lab.button(lab.words.undo).click();
    await expect(lab.text).toHaveValue(own);
  });
}

test("a page with embeds keeps its attributes and events", async ({ page, course, baseURL }) => {
  await course.open(readFileSync(frozen("b0b87db/embed.html"), "utf8").replace("https://example.org", baseURL ?? ""));
  const embed = async (id: string): Promise<FrameLocator> => {
    const frame = page.frameLocator(`#${id} iframe`);
    // A frame above it may still grow, and push it out of view, where it doesn't wake up.
    await expect(async () => {
      await page.locator(`#${id}`).scrollIntoViewIfNeeded();
      await expect(frame.locator("fencelab-timeline, fencelab-quiz").first()).toHaveAttribute("data-awake", { timeout: 1_000 });
    }).toPass();
    return frame;
  };
  const figure = await embed("figure");
  await expect(figure.locator("html")).toHaveAttribute("lang", "zh-CN");
  await expect(figure.locator("html")).toHaveCSS("color-scheme", "dark");
  await expect(figure.locator("[data-outcome]")).toBeHidden();
  await otherRule(figure).click();
  await expect.poll(() => page.evaluate("heard.change")).toMatchObject({ outcome: "overwritten", text: expect.stringContaining("accepts any") });

  const question = await embed("question");
  await question.locator('input[value="still-holder"]').check();
  await question.locator(".fl-guess").click();
  await expect.poll(() => page.evaluate("heard")).toMatchObject({
    answer: { lesson: "02-timeline", question: "asked-first", kind: "choice", correct: false, confidence: "guess" },
    score: { score: 0 },
  });

  await expect((await embed("link")).locator("textarea")).toHaveValue(/A pause 30s/);
});

test.describe("aae5069", () => {
  // `seat` was solved, and then started again.
  const SOLVED = ["sync", "seat", "tickets"];

  async function wakeLevel(page: Page | FrameLocator): Promise<Locator> {
    await wake(page.locator("fencelab-level"));
    return page.locator(".fl-level");
  }

  async function expectSolvedLevels(page: Page): Promise<void> {
    await page.goto("/en/levels/");
    await expect(page.locator("li:has(.mark-solved)")).toHaveCount(SOLVED.length);
    for (const id of SOLVED) await expect(page.locator(`li[data-level=${id}] .mark-solved`)).toBeAttached();
  }

  // What the student did in both `scorm.json` and `splice.json`.
  async function expectAttempt(frame: FrameLocator): Promise<void> {
    await wake(frame.locator('fencelab-quiz:has([data-item="asked-first"])'));
    await turnTo(frame.locator('[data-item="asked-first"]'));
    await expect(frame.locator('[data-item="asked-first"] [data-right=true]')).toBeVisible();
    await expect((await wakeLevel(frame)).locator("[data-right=true]")).toBeVisible();
  }

  test("levels go on at each stage, and an instructor's test is remembered", async ({ page }) => {
    await store(page, levelStorage);
    await expectSolvedLevels(page);
    for (const [id, stage] of Object.entries({ sync: "done", tickets: "done", charge: "fix", ship: "break" })) {
      await page.goto(`/en/levels/${id}/`);
      await expect(await wakeLevel(page)).toHaveAttribute("data-stage", stage);
    }
    await expect(page.locator(".fl-values")).toContainText(["41", "42"]);
    await expect(page.getByRole("button", { name: "Java" })).toHaveAttribute("aria-pressed", "true");

    await page.goto("/en/teach/");
    await expect(page.getByLabel("Secret word")).toHaveValue("autumn");
    await expect(page.getByRole("spinbutton", { name: "Students" })).toHaveValue("12");
  });

  test("a progress file brings back levels", async ({ page }) => {
    await page.goto("/en/review/");
    await page.locator("[data-progress] input").setInputFiles(frozen("aae5069/progress.json"));
    await expect.poll(() => stored(page)).toHaveProperty(["fencelab:1:level:sync"]);
    await expectSolvedLevels(page);
  });

  test("links replay a level's break, and open a program", async ({ page }) => {
    for (const link of levelLinks.levels) {
      await page.goto(link);
      const level = await wakeLevel(page);
      const actions = Number(/#order=(\d+)/.exec(link)?.[1]);
      for (let shown = 0; shown < actions; shown += 1) await press(level, "next");
      await expect(level.locator(".fl-must")).toHaveAttribute("data-broken");
    }
    await page.goto(levelLinks.program.link);
    await expect(page.locator(".fl-text")).toHaveValue(levelLinks.program.text);
  });

  test("a partly answered lesson keeps its level and its score in an LMS", async ({ page, course }) => {
    const record = levelScorm["02-timeline"];
    await expectAttempt(await course.open(await lmsPage(page, "02-timeline", record), "here"));
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("a level that a SPLICE host kept", async ({ course, baseURL }) => {
    await expectAttempt(await course.open(spliceHost(`${baseURL}/en/02-timeline/`, levelSplice["02-timeline"])));
  });

  test("an embedded level keeps its events, and counts the first attempt", async ({ page, course, baseURL }) => {
    const html = readFileSync(frozen("aae5069/embed.html"), "utf8");
    const level = await wakeLevel(await course.open(html.replace("https://example.org", baseURL ?? "")));
    await press(level, "approve");
    await play(level, "11x21");
    await press(level, "fix");
    await level.locator("[name=patch][value=script]").click();
    const answer = { lesson: "levels", question: "level-sync", kind: "level" };
    await expect.poll(() => page.evaluate("heard")).toMatchObject({
      answer: [{ ...answer, correct: false }, { ...answer, correct: true }],
      score: [{ score: 0 }, { score: 0 }],
    });
  });
});

test.describe("c7b2835c", () => {
  // That release's checker accepted this script for `sql-price`. A stored win stays a win, so no test checks it again.
  const WON_WITH = "UPDATE product SET price = :price WHERE id = :id;\nUPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
  const MARKS = { "sql-price": "★", "sql-two-writes": "☆", "sql-withdraw": "✓", sync: "★" };

  async function wakeChallenge(page: Page | FrameLocator): Promise<Locator> {
    await wake(page.locator("fencelab-level"));
    return page.locator(".fl-challenge");
  }

  async function expectMarks(page: Page): Promise<void> {
    await page.goto("/en/levels/");
    await expect(page.locator("li:has(.mark-solved)")).toHaveCount(Object.keys(MARKS).length);
    for (const [id, mark] of Object.entries(MARKS)) await expect(page.locator(`li[data-level=${id}] .mark-solved`)).toContainText(mark);
    await expect(page.locator("li[data-level=sql-null] .mark-started")).toBeAttached();
  }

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

  test("challenges keep their drafts, wins and stars", async ({ page }) => {
    await store(page, sqlStorage);
    for (const id of ["sql-null", "sql-two-writes", "sql-withdraw"] as const) {
      await page.goto(`/en/levels/${id}/`);
      const [, draft = ""] = sqlStorage[`fencelab:1:level:${id}`].split("\t");
      await expect((await wakeChallenge(page)).locator("textarea")).toHaveValue(draft);
    }
    for (const path of ["levels/sql-price", "04-checking"]) {
      await page.goto(`/en/${path}/`);
      await expect((await wakeChallenge(page)).locator("textarea")).toHaveValue(WON_WITH);
    }
    await expectMarks(page);
    await page.goto("/en/");
    await expect(page.locator('[data-lesson="04-checking"] progress')).toHaveJSProperty("value", 1);
    expect(await stored(page)).toMatchObject(sqlStorage);
  });

  test("“Check my SQL” has its draft, and the interview goes on", async ({ page }) => {
    await store(page, sqlStorage);
    await page.goto("/en/lab/sql/");
    await expect(page.locator("#sql-text")).toHaveValue(readFileSync(frozen("c7b2835c/sql/pay-key.sql"), "utf8"));
    await expect(page.locator("[name=faults]")).toBeChecked();
    await expect(page.locator("[name=short-pauses]")).toBeChecked();

    await page.goto("/en/08-remember/");
    await wake(page.locator("fencelab-interview"));
    const interview = page.locator(".fl-interview");
    await expect(interview).toHaveAttribute("data-stage", "tick");
    await expect(interview).toContainText("A is paused, and B gets a higher token.");
    await expect(interview.locator("input:checked")).toHaveCount(2);
    for (const point of ["pause", "token"]) await expect(interview.locator(`input[value=${point}]`)).toBeChecked();
  });

  test("a progress file brings back challenges, stars, the draft and the interview", async ({ page }) => {
    await page.goto("/en/review/");
    await page.locator("[data-progress] input").setInputFiles(frozen("c7b2835c/progress.json"));
    await expect.poll(() => stored(page)).toMatchObject(sqlStorage);
    await expectMarks(page);
  });

  test("links open a script with its assumptions, and a challenge's script", async ({ page }) => {
    for (const { link, file, faults, shortPauses, answer } of sqlLinks.lab) {
      await page.goto(link);
      await expect(page.locator("#sql-text")).toHaveValue(readFileSync(frozen(`c7b2835c/${file}`), "utf8"));
      await expect(page.locator("[name=faults]")).toBeChecked({ checked: faults });
      await expect(page.locator("[name=short-pauses]")).toBeChecked({ checked: shortPauses });
      await expect(page.locator(".sql-verdict p")).toHaveAttribute("data-answer", answer);
    }
    await page.goto(sqlLinks.challenge.link);
    const challenge = await wakeChallenge(page);
    await expect(challenge.locator("textarea")).toHaveValue(sqlLinks.challenge.text);
    await check(challenge, "safe");
  });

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

  test("an embedded challenge keeps its events, and scores after a wrong answer", async ({ page, course, baseURL }) => {
    const html = readFileSync(frozen("c7b2835c/embed.html"), "utf8");
    const challenge = await wakeChallenge(await course.open(html.replace("https://example.org", baseURL ?? "")));
    await check(challenge, "broken", readFileSync(frozen("c7b2835c/prices/Bo.sql"), "utf8"));
    await press(challenge, "edit");
    await check(challenge, "safe", readFileSync(frozen("c7b2835c/prices/Ana.sql"), "utf8"));
    const answer = { lesson: "levels", question: "level-sql-price", kind: "challenge" };
    await expect.poll(() => page.evaluate("heard")).toMatchObject({
      answer: [{ ...answer, correct: false }, { ...answer, correct: true }],
      score: [{ score: 0 }, { score: 1 }],
    });
  });
});

test.describe("64b823dc", () => {
  const ANSWERED = [{ question: "asked-first", right: true, choice: "overwritten" }];

  async function expectTopics(page: Page): Promise<void> {
    await page.goto("/en/review/");
    await expect(page.locator("[data-ideas=known] [data-belief=keep-alive]")).toBeVisible();
    // The card remembers the chosen option, which states the myth.
    await expect(page.locator("[data-ideas=held] [data-belief=renew-first] [data-stated-by]")).toBeVisible();
  }

  test("the site opens in the stored language, and the review knows the topics of cards", async ({ page }) => {
    await store(page, topicStorage);
    await page.goto("/");
    await expect(page).toHaveURL(/\/zh\/$/);
    await expectTopics(page);
    await page.goto("/en/embed/02-timeline/asked-first/");
    await expectAnswers(page, [{ question: "asked-first", right: false, choice: "b-is-safe" }]);
    expect(await stored(page)).toMatchObject(topicStorage);
  });

  test("a progress file brings back the topics of cards", async ({ page }) => {
    await page.goto("/en/review/");
    await page.locator("[data-progress] input").setInputFiles(frozen("64b823dc/progress.json"));
    await expect.poll(() => stored(page)).toHaveProperty(["fencelab:1:card:renew-first"]);
    await expectTopics(page);
  });

  test("a partly answered lesson keeps its answer and its score in an LMS", async ({ page, course }) => {
    const record = topicScorm["02-timeline"];
    await expectAnswers(await course.open(await lmsPage(page, "02-timeline", record), "here"), ANSWERED);
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("an answer that a SPLICE host kept", async ({ course, baseURL }) => {
    await expectAnswers(await course.open(spliceHost(`${baseURL}/en/02-timeline/`, topicSplice["02-timeline"].state)), ANSWERED);
  });
});

test.describe("334499e7", () => {
  const ANSWERED = [{ question: "asked-first", right: true, choice: "overwritten" }];
  const STORY = readFileSync(frozen("334499e7/story.tl"), "utf8");
  const DRAFTS = { "A lock isn't enough": STORY, 还没写完: "# 还没写完\nlock 订单锁\nA aquire\n" };

  // This asks the pages, so it also holds if the drafts are migrated to other keys.
  async function expectDrafts(page: Page): Promise<void> {
    await page.goto("/en/lab/");
    const lab = new Timeline(page, "en");
    await expect(lab.text).toHaveValue(draftStorage["fencelab:1:lab:lab"]);
    for (const [title, text] of Object.entries(DRAFTS)) {
      await (await openList(page)).locator("#edited a", { hasText: title }).click();
      await expect(lab.text).toHaveValue(text);
    }

    await page.goto("/en/lab/sql/");
    await expect(page.locator("#sql-text")).toHaveValue(readFileSync(frozen("334499e7/sql/lease.sql"), "utf8"));
  }

  test("the lab has its drafts, the interview its points, and the instructor's page its address", async ({ page }) => {
    await store(page, draftStorage);
    await expectDrafts(page);

    await page.goto("/en/08-remember/");
    await wake(page.locator("fencelab-interview"));
    await expect(page.locator(".fl-interview input:checked")).toHaveCount(5);

    await page.goto("/en/teach/");
    await expect(page.locator("#public-address")).toHaveValue("https://example.org/locks/");
  });

  test("a progress file brings back drafts and answers", async ({ page }) => {
    await page.goto("/en/review/");
    await page.locator("[data-progress] input").setInputFiles(frozen("334499e7/progress.json"));
    await expect.poll(() => stored(page)).toHaveProperty(["fencelab:1:02-timeline:quiz:asked-first"]);
    await expectDrafts(page);
    await page.goto("/en/embed/02-timeline/asked-first/");
    await expectAnswers(page, ANSWERED);
  });

  test("links open a story with its title, question, note and slider", async ({ page, course, baseURL }) => {
    await page.goto(draftLinks.lab);
    await expect(new Timeline(page, "en").text).toHaveValue(STORY);

    const frame = await course.open(`<iframe width="800" height="640" src="${baseURL}${draftLinks.frame}"></iframe>`);
    for (const words of ["A lock isn't enough", "How long can Client 1 be paused?", "stop-the-world"]) {
      await expect(frame.locator(".fl-fig")).toContainText(words);
    }
    await expect(frame.getByRole("slider")).toHaveAttribute("aria-valuenow", "15000");
  });

  test("a finished lesson keeps its answer and its score in an LMS", async ({ page, course }) => {
    const record = draftScorm["02-timeline"];
    await expectAnswers(await course.open(await lmsPage(page, "02-timeline", record), "here"), ANSWERED);
    await expect.poll(() => page.evaluate('cmi["cmi.core.score.raw"]')).toBe(record["cmi.core.score.raw"]);
    expect(await page.evaluate('cmi["cmi.core.lesson_status"]')).toBe(record["cmi.core.lesson_status"]);
  });

  test("an answer that a SPLICE host kept", async ({ course, baseURL }) => {
    await expectAnswers(await course.open(spliceHost(`${baseURL}/en/02-timeline/`, draftSplice["02-timeline"].state)), ANSWERED);
  });
});

test.describe("6db2e749", () => {
  const EMBEDDED = [{ question: "slow-clock-fenced", right: true, choice: "rejected" }];
  const STARRED = ["01-two-executors", "03-token", "04-checking", "06-limits", "07-misconceptions"];
  // No option stated these beliefs, so their cards name only a topic.
  const UNNAMED = ["application-check", "counter-deleted", "number-second", "watermark-restored"];
  const IN_LMS = {
    "02-timeline": [{ question: "asked-first", right: true, choice: "overwritten" }],
    "04-checking": [{ question: "which-zero", right: true }],
    "07-misconceptions.first-attempt": [{ question: "slow-clock-fenced", right: false }],
  };

  const beliefsOf = (entries: object): string[] => Object.keys(entries).flatMap((key) => key.split(":card:")[1] ?? []);

  async function expectFinishedCourse(page: Page): Promise<void> {
    await page.goto("/en/");
    await expect(page.locator("li[data-lesson][data-finished]")).toHaveCount(8);
    for (const lesson of STARRED) await expect(page.locator(`li[data-lesson="${lesson}"]`)).toContainText("★");

    await page.goto("/en/review/");
    for (const belief of beliefsOf(finishedCourse.kept)) {
      await expect(page.locator(`[data-ideas=known] [data-belief=${belief}]`)).toBeAttached();
    }

    await page.goto("/en/08-remember/");
    await wake(page.locator("fencelab-interview"));
    await expect(page.locator(".fl-interview")).toContainText("You made every point");
  }

  test("a finished course stays finished, with its stars, its cards and its interview", async ({ page }) => {
    await store(page, finishedCourse.kept);
    await expectFinishedCourse(page);
  });

  test("a progress file brings a finished course to a browser that has already seen today's", async ({ page }) => {
    await page.goto("/en/");
    await expect(page.locator("li[data-next]")).toBeAttached();
    await page.goto("/en/review/");
    await page.locator("[data-progress] input").setInputFiles(frozen("6db2e749/progress.json"));
    await expect.poll(() => stored(page)).toMatchObject(finishedCourse.kept);
    await expectFinishedCourse(page);
  });

  test("each belief's card is due, and names its belief if the chosen option did", async ({ page }) => {
    await page.clock.setFixedTime("2027-06-01");
    await store(page, mistakes);
    await page.goto("/en/review/");
    expect(beliefsOf(mistakes)).toHaveLength(24);
    for (const belief of beliefsOf(mistakes)) {
      const card = page.locator(`[data-ideas=held] [data-belief=${belief}]`);
      await expect(card).toBeAttached();
      if (!UNNAMED.includes(belief)) await expect(card.locator("[data-stated-by]")).toBeVisible();
    }
    await expect(page.locator("[data-item]").first()).toBeAttached();

    await page.goto("/en/");
    await expect(page.locator(".mark-count")).toContainText("24");
    expect(await stored(page)).toMatchObject(mistakes);
  });

  test("a started lesson has its answer and its half-written script, and a figure its edit", async ({ page }) => {
    await store(page, startedStorage);
    await page.goto("/en/embed/04-checking/which-zero/");
    await expectAnswers(page, [{ question: "which-zero", right: false, choice: "request-lost" }]);
    await page.goto("/en/04-checking/");
    await wake(page.locator("#Level-sql-price"));
    await expect(page.locator(".fl-challenge textarea")).toHaveValue("UPDATE product SET price = :price, fence =");

    await page.goto("/en/02-timeline/");
    const figure = new Timeline(page, "en", "seed");
    await wake(figure.root);
    await figure.button("Your last version").click();
    await expect(figure.text).toHaveValue(startedStorage["fencelab:1:02-timeline:seed"]);
  });

  test("a tab has its own story and script, and another tab's are among the drafts", async ({ page }) => {
    await store(page, startedStorage);
    await page.evaluate((entries) => void Object.assign(sessionStorage, entries), tabStorage);
    for (const [path, kind] of Object.entries({ "/en/lab/": "story", "/en/lab/sql/": "script" })) {
      await page.goto(path);
      const text = page.locator("[data-awake] fl-editor > textarea");
      await expect(text).toHaveValue(new RegExp(`This tab's ${kind}`));
      await (await openList(page)).locator("#edited a", { hasText: `Another tab's ${kind}` }).click();
      await expect(text).toHaveValue(new RegExp(`Another tab's ${kind}`));
    }
  });

  for (const [name, record] of Object.entries(startedScorm)) {
    test(`${name}: an attempt keeps its answers and its score in an LMS`, async ({ page, course }) => {
      await expectAnswers(await course.open(await lmsPage(page, name, record), "here"), IN_LMS[name as keyof typeof IN_LMS]);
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
    await finishEmbed(page, await course.open(spliceHost(`${baseURL}/en/07-misconceptions/`, startedSplice["07-misconceptions"].state)));
  });

  test("an attempt that an embed kept in the browser is scored by its own questions", async ({ page, course, baseURL }) => {
    // The keys name the embed's host.
    await store(page, JSON.parse(JSON.stringify(embedStorage).replaceAll("https://example.org", new URL("/", baseURL).origin)));
    await finishEmbed(page, await course.open('<iframe width="1000" height="850" src="/en/07-misconceptions/"></iframe>', "here"));
  });
});
