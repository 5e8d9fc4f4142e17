// What an embed keeps in the browser, what it shares with the site, and how that's scored.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { EmbedAnswers } from "../frame/embed-answers";
import { blockStorage, FakeBrowser, type PageOptions, setLocalStorage } from "./fake-browser";
import { FakeFrame } from "./fake-frame";

const ANSWER = "fencelab:1:locks:quiz:a";
const TEXT = "fencelab:1:locks:a";
const LEVEL = "fencelab:1:level:seat";
const CURRENT = ["a", "level-seat"];

interface EmbedOptions extends PageOptions {
  page?: string;
  lesson?: string;
  current?: string[];
  spare?: string[];
}

interface Embed {
  answers: EmbedAnswers;
  attempt: FakeFrame;
  began: string[];
}

// Loads an embed. From then on, `localStorage` is what its islands see.
function open(browser: FakeBrowser, options: EmbedOptions = {}): Embed {
  const { lesson = "locks", page = `${lesson}/`, current = CURRENT, spare = [] } = options;
  const questions = { current, spare, once: options.firstCounts ? current : [] };
  browser.loadPage(options);
  const attempt = new FakeFrame(lesson, questions, { page });
  assert.ok(attempt.inBrowser);
  return { answers: attempt.inBrowser, attempt, began: attempt.attempt.began };
}

// The key of an embed's own entry up to 841fec2e. Readers' browsers have such keys, so their form can't change.
function embedKey(name: string, { lesson = "locks", firstCounts = false }: EmbedOptions = {}): string {
  return `fencelab:embed:["https://school.example","${lesson}/","${lesson}",${firstCounts}]:${name}`;
}

// Apart from the site

test("a question that was answered on the site is asked again, without its exercise's text", () => {
  const { answers } = open(new FakeBrowser({ [ANSWER]: "site", [TEXT]: "solution" }));
  assert.deepEqual({ ...localStorage }, {});
  assert.equal(localStorage.getItem(ANSWER), null);
  assert.equal(answers.hidesAnswers, true);
});

test("a level that was solved on the site is played again, without its stars", () => {
  const { answers } = open(new FakeBrowser({ [LEVEL]: "solved\t1", [`${LEVEL}:stars`]: "first\t" }));
  assert.deepEqual({ ...localStorage }, {});
  assert.equal(answers.hidesAnswers, true);
});

test("unfinished work from the site goes on in the embed, and is saved for both", () => {
  const unfinished = { [TEXT]: "half a timeline", [LEVEL]: "started\thalf a script" };
  const browser = new FakeBrowser(unfinished);
  const { answers } = open(browser);
  assert.deepEqual({ ...localStorage }, unfinished);
  assert.equal(answers.hidesAnswers, false);

  localStorage.setItem(LEVEL, "solved\ta script");
  assert.equal(browser.storage.getItem(LEVEL), "solved\ta script");
  assert.equal(localStorage.getItem(LEVEL), "solved\ta script");
});

test("an embed has its answer after a reload, and the site keeps its own", () => {
  const browser = new FakeBrowser({ [ANSWER]: "site" });
  open(browser);
  localStorage.setItem(ANSWER, "embed");

  const { answers } = open(browser);
  assert.equal(localStorage.getItem(ANSWER), "embed");
  assert.equal(answers.hidesAnswers, false);
  assert.equal(browser.storage.getItem(ANSWER), "site");
});

test("“Try again” doesn't delete the site's answer, even if the embed's is the same", () => {
  const browser = new FakeBrowser({ [ANSWER]: "same" });
  open(browser);
  localStorage.setItem(ANSWER, "same");

  open(browser);
  localStorage.removeItem(ANSWER);
  assert.equal(localStorage.getItem(ANSWER), null);
  assert.equal(browser.storage.getItem(ANSWER), "same");
});

test("an answer in the embed counts for the site, until the reader answers differently there", () => {
  const browser = new FakeBrowser();
  open(browser);
  localStorage.setItem(ANSWER, "first");
  assert.equal(browser.storage.getItem(ANSWER), "first");

  localStorage.removeItem(ANSWER);
  assert.equal(browser.storage.getItem(ANSWER), null);

  localStorage.setItem(ANSWER, "second");
  browser.storage.setItem(ANSWER, "site");
  localStorage.setItem(ANSWER, "third");
  assert.equal(browser.storage.getItem(ANSWER), "site");
});

test("the embed lists its own answer even if the site has none any more", () => {
  const browser = new FakeBrowser();
  open(browser);
  localStorage.setItem(ANSWER, "embed");
  browser.storage.removeItem(ANSWER);
  assert.ok(Object.keys(localStorage).includes(ANSWER));
});

test("cards and figures are shared with the site, and changing them starts no attempt", () => {
  const browser = new FakeBrowser({ "fencelab:1:card:uuid": "due" });
  open(browser);
  assert.equal(localStorage.getItem("fencelab:1:card:uuid"), "due");

  localStorage.removeItem("fencelab:1:card:uuid");
  localStorage.setItem("fencelab:1:locks:figure", "lease 13s");
  assert.deepEqual({ ...browser.storage }, { "fencelab:1:locks:figure": "lease 13s" });
});

test("another host, another page and another way to count each get their own answers", () => {
  const browser = new FakeBrowser();
  const { attempt } = open(browser);
  localStorage.setItem(ANSWER, "embed");
  attempt.record("a", true, "correct");

  for (const other of [{ host: "https://blog.example" }, { page: "embed/locks/a/" }, { firstCounts: true }]) {
    const { summary } = open(browser, other).attempt;
    assert.equal(localStorage.getItem(ANSWER), null, JSON.stringify(other));
    assert.equal(summary.answered, 0, JSON.stringify(other));
  }
});

// The score

test("what was finished on the site is scored only when it's answered in the embed", () => {
  for (const firstCounts of [false, true]) {
    const { attempt } = open(new FakeBrowser({ [ANSWER]: "right", [LEVEL]: "solved\t1" }), { firstCounts });
    assert.equal(attempt.score, undefined);

    attempt.record("a", true, "correct");
    assert.equal(attempt.score, 1 / 2);
  }
});

test("a right retry still counts after a reload, and a wrong answer doesn't", () => {
  const browser = new FakeBrowser();
  const before = open(browser).attempt;
  before.record("a", false, "wrong");
  before.record("a", true, "correct");
  before.record("level-seat", false, "wrong");

  const after = open(browser).attempt;
  after.record("a", false, "wrong");
  assert.equal(after.score, 1 / 2);
});

// First answers

const FIRST = { firstCounts: true, name: "fencelab:week-1" };
const OTHER_EMBEDS: EmbedOptions[] = [
  { page: "embed/locks/a/", current: ["a"] },
  { host: "https://blog.example" },
  { name: "fencelab:week-12" },
  { name: "" },
  { search: "?place=exam" },
];

test("first answers outlast a reload, and a second tab that was open before", () => {
  const browser = new FakeBrowser();
  const otherTab = open(browser, FIRST).attempt;
  const before = open(browser, FIRST).attempt;
  before.record("a", false, "wrong");
  before.record("level-seat", true, "correct");

  for (const attempt of [otherTab, open(browser, FIRST).attempt]) {
    attempt.record("a", true, "correct");
    attempt.record("level-seat", false, "wrong");
    assert.deepEqual(attempt.summary, { score: 1 / 2, questions: 2, answered: 2, complete: true });
  }
});

test("a first answer counts only in the embed where it was given, be it right or wrong", () => {
  for (const other of OTHER_EMBEDS) {
    for (const isRight of [true, false]) {
      const browser = new FakeBrowser();
      open(browser, { ...FIRST, ...other }).attempt.record("a", !isRight, "");

      const { attempt } = open(browser, FIRST);
      assert.equal(attempt.summary.answered, 0, JSON.stringify(other));
      attempt.record("a", isRight, "");
      assert.equal(attempt.score, isRight ? 1 / 2 : 0, JSON.stringify(other));
    }
  }
});

test("embeds that the host has given the same place share their answers", () => {
  const browser = new FakeBrowser();
  open(browser, { ...FIRST, search: "?place=exam" }).attempt.record("a", true, "correct");
  assert.equal(open(browser, { firstCounts: true, search: "?place=exam" }).attempt.summary.score, 1 / 2);
});

test("an answer where the best one counts doesn't use up the first attempt, and isn't held to it", () => {
  const browser = new FakeBrowser({ "fencelab:first:locks:level-seat": "false" });
  const best = open(browser).attempt;
  best.record("a", false, "wrong");
  best.record("level-seat", true, "correct");
  assert.equal(best.score, 1 / 2);

  const first = open(browser, { firstCounts: true }).attempt;
  first.record("a", true, "correct");
  assert.equal(first.score, 1 / 2);
});

test("with a system's state, the browser's first answers don't count, because they may be another student's", () => {
  const browser = new FakeBrowser();
  open(browser, FIRST).attempt.record("a", false, "wrong");
  const { attempt } = open(browser, FIRST);
  attempt.restore("");
  attempt.record("a", true, "correct");
  assert.equal(attempt.score, 1 / 2);
});

test("where the first answer counts, a level starts at its review, however far it is elsewhere", () => {
  const browser = new FakeBrowser({ [LEVEL]: "started\tbreak" });
  assert.equal(open(browser, FIRST).answers.hidesAnswers, true);
  assert.equal(localStorage.getItem(LEVEL), null);

  localStorage.setItem(LEVEL, "started\tfix");
  assert.equal(browser.storage.getItem(LEVEL), "started\tbreak");
});

// Self-tests

const SELF_TEST = { ...FIRST, isSelfTest: true, current: ["a", "b"] };
const SECOND_ANSWER = "fencelab:1:locks:quiz:b";
const RESULT = "fencelab:1:locks:quiz:.result";

test("a self-test neither reads nor adds to a test that was begun on the site", () => {
  const onSite = { [ANSWER]: "site", [RESULT]: "site" };
  const browser = new FakeBrowser(onSite);
  open(browser, SELF_TEST);
  assert.deepEqual({ ...localStorage }, {});

  const inEmbed = { [ANSWER]: "site", [SECOND_ANSWER]: "embed", [RESULT]: "embed" };
  for (const [key, value] of Object.entries(inEmbed)) localStorage.setItem(key, value);
  open(browser, SELF_TEST);
  assert.deepEqual({ ...localStorage }, inEmbed);
  const progress = Object.entries(browser.storage).filter(([key]) => key.startsWith("fencelab:1:"));
  assert.deepEqual(Object.fromEntries(progress), onSite);
});

test("a self-test counts for the site, until the reader starts again there", () => {
  const browser = new FakeBrowser();
  open(browser, SELF_TEST);
  localStorage.setItem(ANSWER, "embed");
  localStorage.setItem(RESULT, "embed");
  assert.equal(browser.storage.getItem(RESULT), "embed");

  browser.storage.removeItem(ANSWER);
  localStorage.setItem(SECOND_ANSWER, "embed");
  assert.equal(browser.storage.getItem(SECOND_ANSWER), null);
});

// Attempts from before embeds had a place

const OLD_ATTEMPT = {
  [embedKey("questions", FIRST)]: "a\tlevel-seat",
  [embedKey(ANSWER, FIRST)]: "retry",
  [embedKey("wrong:a", FIRST)]: "",
  [embedKey("right:a", FIRST)]: "",
  [embedKey("right:level-seat", FIRST)]: "",
  "fencelab:first:locks:a": "false",
  "fencelab:first:locks:level-seat": "true",
};

test("an attempt without a place opens with its answers and its score in each place, and goes on apart", () => {
  const browser = new FakeBrowser(OLD_ATTEMPT);
  for (const name of ["fencelab:week-1", "fencelab:week-12", ""]) {
    const { attempt } = open(browser, { ...FIRST, name });
    assert.deepEqual(attempt.summary, { score: 1 / 2, questions: 2, answered: 2, complete: true });
    assert.equal(localStorage.getItem(ANSWER), "retry");

    localStorage.removeItem(ANSWER);
    attempt.record("a", true, "correct");
    assert.equal(open(browser, { ...FIRST, name }).attempt.summary.score, 1 / 2);
    assert.equal(localStorage.getItem(ANSWER), null);
  }
});

test("such an attempt opens with full storage, too", () => {
  const browser = new FakeBrowser(OLD_ATTEMPT);
  browser.storage.fillUp();
  const { attempt } = open(browser, FIRST);
  attempt.record("a", true, "correct");
  assert.equal(attempt.score, 1 / 2);
});

test("its first answers don't count in an embed that wasn't begun", () => {
  const { attempt } = open(new FakeBrowser(OLD_ATTEMPT), { ...FIRST, page: "embed/locks/a/", current: ["a"] });
  attempt.record("a", true, "correct");
  assert.equal(attempt.score, 1);
});

test("a finished self-test without a place keeps the beliefs that its result compares with", () => {
  const beliefs = "fencelab:1:locks:quiz:.earlier-beliefs";
  open(new FakeBrowser({ ...OLD_ATTEMPT, [beliefs]: "uuid" }), { ...FIRST, isSelfTest: true });
  assert.equal(localStorage.getItem(beliefs), "uuid");
});

// A host's state

test("a host's state replaces the questions and the right answers that the browser has kept", () => {
  const browser = new FakeBrowser({ [embedKey("questions")]: "a\tspare", [embedKey("right:a")]: "" });
  const { attempt } = open(browser, { spare: ["spare"] });
  assert.deepEqual(attempt.asked, ["a", "spare"]);

  attempt.restore("");
  attempt.record("level-seat", true, "correct");
  assert.deepEqual(attempt.asked, CURRENT);
  assert.equal(attempt.score, 1 / 2);
  assert.ok(!Object.keys(browser.storage).some((key) => key.endsWith("right:level-seat")));
});

test("the browser's questions stay if one was answered before the host's empty state came", () => {
  const { attempt } = open(new FakeBrowser({ [embedKey("questions")]: "spare" }), { spare: ["spare"] });
  attempt.record("spare", true, "correct");
  attempt.restore("");
  assert.equal(attempt.score, 1);
});

// Lessons that have changed

test("an attempt keeps its questions from the first saved work on", () => {
  const browser = new FakeBrowser();
  const changed = { current: ["new"], spare: CURRENT };
  open(browser);
  localStorage.removeItem(ANSWER);
  assert.deepEqual(open(browser, changed).began, ["new"]);

  open(browser);
  localStorage.setItem(TEXT, "half a timeline");
  assert.deepEqual(open(browser, changed).began, CURRENT);
});

test("an attempt whose questions were all deleted starts again with today's", () => {
  const browser = new FakeBrowser({ [embedKey("questions")]: "gone\tgone-too" });
  assert.deepEqual(open(browser).began, CURRENT);
});

// Attempts from before they listed their questions

test("an unlisted attempt gets today's questions, and the spare ones with an answer, a text or a point", () => {
  const browser = new FakeBrowser({
    [embedKey("fencelab:1:locks:quiz:answered")]: "embed",
    [embedKey("fencelab:1:locks:edited")]: "half a timeline",
    [embedKey("right:right")]: "",
    "fencelab:1:locks:quiz:on-site": "site",
  });
  const { began } = open(browser, { spare: ["answered", "edited", "right", "on-site", "untouched"] });
  assert.deepEqual(began, [...CURRENT, "answered", "edited", "right"]);
});

test("an unlisted attempt at our lesson gets the questions that the lesson had then", () => {
  const options = { lesson: "03-token", spare: ["upside-down", "level-price"], isOurLesson: true };
  assert.deepEqual(open(new FakeBrowser(), options).began, CURRENT);

  const browser = new FakeBrowser({ [embedKey("right:upside-down", options)]: "" });
  assert.deepEqual(open(browser, options).began, ["upside-down", "level-price"]);
  assert.deepEqual(open(browser, { ...options, isOurLesson: false }).began, [...CURRENT, "upside-down"]);
});

test("an unlisted attempt keeps its questions when “Try again” deletes its only answer", () => {
  const browser = new FakeBrowser({ [embedKey("fencelab:1:locks:quiz:spare")]: "wrong" });
  open(browser, { spare: ["spare"] });
  localStorage.removeItem("fencelab:1:locks:quiz:spare");
  assert.deepEqual(open(browser, { spare: ["spare"] }).began, [...CURRENT, "spare"]);
});

const FIRST_ANSWER = { "fencelab:first:locks:spare": "false" };

test("a first answer alone shows an unlisted attempt, but only where first answers count", () => {
  const browser = new FakeBrowser(FIRST_ANSWER);
  assert.deepEqual(open(browser, { spare: ["spare"], firstCounts: true }).began, [...CURRENT, "spare"]);
  assert.deepEqual(open(browser, { spare: ["spare"] }).began, CURRENT);
});

test("a first answer that was given in another embed starts no attempt", () => {
  const otherEmbed = 'fencelab:embed:["https://school.example","embed/locks/spare/","locks",true]:';
  for (const name of ["questions", "fencelab:1:locks:quiz:spare"]) {
    const browser = new FakeBrowser({ ...FIRST_ANSWER, [otherEmbed + name]: "spare" });
    assert.deepEqual(open(browser, { spare: ["spare"], firstCounts: true }).began, CURRENT, name);
  }
});

// Storage that fails

test("an embed keeps no answers if storage is blocked or missing", () => {
  for (const breakStorage of [blockStorage, () => setLocalStorage(() => null)]) {
    new FakeBrowser().loadPage();
    breakStorage();
    const frame = new FakeFrame("locks", { current: CURRENT, spare: [], once: CURRENT }, { page: "locks/" });
    assert.deepEqual([frame.inBrowser, frame.summary.trusted], [undefined, false]);
  }
});

test("with full storage, the island learns that its answer isn't saved, and the answer still counts", () => {
  const browser = new FakeBrowser();
  browser.storage.fillUp();
  const { attempt } = open(browser);
  assert.throws(() => localStorage.setItem(ANSWER, "embed"), { name: "QuotaExceededError" });

  attempt.record("a", true, "correct");
  assert.equal(attempt.score, 1 / 2);
});

test("a score of first answers isn't trusted once storage has had no room for one", () => {
  const browser = new FakeBrowser();
  const { attempt } = open(browser, FIRST);
  attempt.record("a", true, "correct");
  assert.equal(attempt.summary.trusted, undefined);

  browser.storage.fillUp();
  attempt.record("level-seat", true, "correct");
  assert.equal(attempt.summary.trusted, false);
});

test("an answer that another tab has saved, and not yet marked, isn't taken for a wrong first one", () => {
  const browser = new FakeBrowser();
  const otherTab = open(browser, FIRST).attempt;
  const { attempt } = open(browser, FIRST);
  localStorage.setItem(ANSWER, "right");
  otherTab.update();
  attempt.record("a", true, "correct");
  otherTab.update();
  assert.equal(otherTab.score, 1 / 2);
});
