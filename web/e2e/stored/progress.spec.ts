// A reader's answers, levels, drafts and cards open whole, from the browser's storage and from a progress file.
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import answers from "../../../tests/stored/local-storage/b0b87db-answers.json" with { type: "json" };
import storage from "../../../tests/stored/local-storage/b0b87db.json" with { type: "json" };
import goneFigures from "../../../tests/stored/local-storage/8885458.json" with { type: "json" };
import levelStorage from "../../../tests/stored/local-storage/aae5069.json" with { type: "json" };
import sqlStorage from "../../../tests/stored/local-storage/c7b2835c.json" with { type: "json" };
import topicStorage from "../../../tests/stored/local-storage/64b823dc.json" with { type: "json" };
import draftStorage from "../../../tests/stored/local-storage/334499e7.json" with { type: "json" };
import mistakes from "../../../tests/stored/local-storage/6db2e749-mistakes.json" with { type: "json" };
import finishedCourse from "../../../tests/stored/progress/6db2e749.json" with { type: "json" };
import startedStorage from "../../../tests/stored/local-storage/6db2e749.json" with { type: "json" };
import tabStorage from "../../../tests/stored/session-storage/6db2e749.json" with { type: "json" };
import {
  expectAnswers,
  samplePath,
  store,
  stored,
  wake,
  wakeChallenge,
  wakeLevel,
  ON_THE_PAGE,
  WON_WITH,
} from "./samples";
import { test } from "../course";
import { LANGS, openList, Timeline } from "../lesson";

type Lesson = keyof typeof answers;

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
}

test("a progress file brings back edits, the lab's undo, and the cards to review", async ({ page }) => {
  // By then, every card is due.
  await page.clock.setFixedTime("2027-06-01");
  await page.goto("/en/review/");
  await page.locator("[data-progress] input").setInputFiles(samplePath("progress/b0b87db.json"));
  await expect.poll(() => stored(page)).toMatchObject(storage);
  await page.reload();
  const cards = Object.keys(storage).filter((key) => key.includes(":card:")).length;
  await expect(page.locator("[data-item]")).toHaveCount(cards);

  await page.goto("/en/");
  await expect(page.locator(".mark-count")).toContainText(String(cards));
  const marked = await page
    .locator("[data-lesson]:has(.mark-answered)")
    .evaluateAll((all) => all.map((it) => it.getAttribute("data-lesson")));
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
    await store(page, {
      ...edits,
      "fencelab:1:lab:lab": own,
      "fencelab:1:card:a": "1\t0\t0\ta",
      "fencelab:1:any:quiz:a": "b\t",
    });
    const lab = await Timeline.open(page, lang);
    await openList(page);
    await page.locator('.ways a[href="#edited"]').click();
    await expect(page.locator("#edited a")).toHaveCount(Object.keys(edits).length);
    for (const [key, text] of Object.entries(edits)) {
      await page
        .locator("#edited a", { has: page.getByText(key.split(":").slice(2).join(" · "), { exact: true }) })
        .focus();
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

test.describe("aae5069", () => {
  // `seat` was solved, and then started again.
  const SOLVED = ["sync", "seat", "tickets"];

  async function expectSolvedLevels(page: Page): Promise<void> {
    await page.goto("/en/levels/");
    await expect(page.locator("li:has(.mark-solved)")).toHaveCount(SOLVED.length);
    for (const id of SOLVED) await expect(page.locator(`li[data-level=${id}] .mark-solved`)).toBeAttached();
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
    await page.locator("[data-progress] input").setInputFiles(samplePath("progress/aae5069.json"));
    await expect.poll(() => stored(page)).toHaveProperty(["fencelab:1:level:sync"]);
    await expectSolvedLevels(page);
  });
});

test.describe("c7b2835c", () => {
  const MARKS = { "sql-price": "★", "sql-two-writes": "☆", "sql-withdraw": "✓", sync: "★" };

  async function expectMarks(page: Page): Promise<void> {
    await page.goto("/en/levels/");
    await expect(page.locator("li:has(.mark-solved)")).toHaveCount(Object.keys(MARKS).length);
    for (const [id, mark] of Object.entries(MARKS))
      await expect(page.locator(`li[data-level=${id}] .mark-solved`)).toContainText(mark);
    await expect(page.locator("li[data-level=sql-null] .mark-started")).toBeAttached();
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
    await expect(page.locator("#sql-text")).toHaveValue(readFileSync(samplePath("sql/c7b2835c/pay-key.sql"), "utf8"));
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
    await page.locator("[data-progress] input").setInputFiles(samplePath("progress/c7b2835c.json"));
    await expect.poll(() => stored(page)).toMatchObject(sqlStorage);
    await expectMarks(page);
  });
});

test.describe("64b823dc", () => {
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
    await page.locator("[data-progress] input").setInputFiles(samplePath("progress/64b823dc.json"));
    await expect.poll(() => stored(page)).toHaveProperty(["fencelab:1:card:renew-first"]);
    await expectTopics(page);
  });
});

test.describe("334499e7", () => {
  const ANSWERED = [{ question: "asked-first", right: true, choice: "overwritten" }];
  const STORY = readFileSync(samplePath("timeline-files/334499e7/story.tl"), "utf8");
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
    await expect(page.locator("#sql-text")).toHaveValue(readFileSync(samplePath("sql/334499e7/lease.sql"), "utf8"));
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
    await page.locator("[data-progress] input").setInputFiles(samplePath("progress/334499e7.json"));
    await expect.poll(() => stored(page)).toHaveProperty(["fencelab:1:02-timeline:quiz:asked-first"]);
    await expectDrafts(page);
    await page.goto("/en/embed/02-timeline/asked-first/");
    await expectAnswers(page, ANSWERED);
  });
});

test.describe("6db2e749", () => {
  const STARRED = ["01-two-executors", "03-token", "04-checking", "06-limits", "07-misconceptions"];
  // No option stated these beliefs, so their cards name only a topic.
  const UNNAMED = ["application-check", "counter-deleted", "number-second", "watermark-restored"];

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
    await page.locator("[data-progress] input").setInputFiles(samplePath("progress/6db2e749.json"));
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
});
