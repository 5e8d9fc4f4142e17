// How an attempt is scored, and what its state keeps.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import type { Questions } from "../frame/frame-attempt";
import { pack } from "../link/codec";
import { blockStorage, FakeBrowser } from "./fake-browser";
import { FakeFrame } from "./fake-frame";

const QUESTIONS: Questions = { current: ["a", "b", "c", "d"], spare: [], once: [] };
const FIRST_COUNTS = { once: QUESTIONS.current };
const PREFIX = "fencelab:1:locks:";
const LEVEL_KEY = "fencelab:1:level:seat";

// An attempt on a new page, which hasn't heard from an LMS or a host.
function open(questions: Partial<Questions> = {}, browser = new FakeBrowser(), lesson = "locks"): FakeFrame {
  browser.loadPage();
  return new FakeFrame(lesson, { ...QUESTIONS, ...questions });
}

// An attempt that goes on in another browser. The state of a new attempt is empty.
function resume(state: string, questions: Partial<Questions> = {}, lesson = "locks"): FakeFrame {
  const attempt = open(questions, new FakeBrowser(), lesson);
  attempt.restore(state);
  return attempt;
}

function answerRight(attempt: FakeFrame, ...questions: string[]): void {
  for (const question of questions) attempt.record(question, true, "correct");
}

function answerWrong(attempt: FakeFrame, ...questions: string[]): void {
  for (const question of questions) attempt.record(question, false, "wrong");
}

const packText = (text: string): string => pack(new TextEncoder().encode(text));

// Without `began`, it's a state of version 1.
function stateOf({ answered, right, began }: { answered: string[]; right: string[]; began?: string[] }): string {
  return packText(JSON.stringify(began ? [answered, right, [], began] : [answered, right, []]));
}

// A text that takes about its own length in a state.
function noise(seed: string, length: number): string {
  return createHash("shake256", { outputLength: length }).update(seed).digest("base64url").slice(0, length);
}

// The score

test("the score is the share of right answers among all questions, and there's none before the first answer", () => {
  const attempt = open();
  assert.equal(attempt.score, undefined);

  answerWrong(attempt, "a");
  assert.equal(attempt.score, 0);

  answerRight(attempt, "b", "b");
  assert.equal(attempt.score, 1 / 4);
});

test("a retry can put an answer right, and a later mistake takes nothing away", () => {
  const attempt = open();
  answerWrong(attempt, "a");
  answerRight(attempt, "a");
  assert.equal(attempt.score, 1 / 4);

  answerWrong(attempt, "a");
  assert.equal(attempt.score, 1 / 4);
});

test("an attempt is complete when each question has an answer, right or wrong", () => {
  const attempt = open();
  answerRight(attempt, "a", "b", "c");
  assert.equal(attempt.summary.complete, false);

  answerWrong(attempt, "d");
  assert.equal(attempt.summary.complete, true);
});

test("an answer to a prediction or a spare question gives no score, and isn't reported", () => {
  const attempt = open({ spare: ["spare"] });
  answerRight(attempt, "prediction", "spare");
  assert.equal(attempt.score, undefined);
  assert.equal(attempt.firstAnswers.size, 0);

  answerWrong(attempt, "a");
  assert.equal(attempt.score, 0);
});

// First answers

test("where the first answer counts, a retry changes nothing, but other questions can be put right", () => {
  const attempt = resume("", { once: ["a", "b"] });
  answerWrong(attempt, "a", "c");
  answerRight(attempt, "a", "b", "c");
  answerWrong(attempt, "b");
  assert.equal(attempt.score, 2 / 4);
});

test("with blocked storage, the first answer counts while the page is open, and only a host makes that trusted", () => {
  const attempt = open(FIRST_COUNTS);
  blockStorage();
  answerWrong(attempt, "a");
  answerRight(attempt, "a", "b");
  assert.equal(attempt.score, 1 / 4);
  assert.equal(attempt.summary.trusted, false);
  assert.deepEqual(resume(attempt.state(), FIRST_COUNTS).summary, {
    score: 1 / 4,
    questions: 4,
    answered: 2,
    complete: false,
  });
  assert.equal(open().summary.trusted, undefined);
});

test("a wrong first answer stays final in a later session", () => {
  const before = resume("", FIRST_COUNTS);
  answerWrong(before, "a");

  const after = resume(before.state(), FIRST_COUNTS);
  answerRight(after, "a");
  assert.equal(after.score, 0);
});

test("the report has the first answer to each question, even where the best one counts", () => {
  const attempt = open();
  attempt.record("a", false, "uuid");
  answerRight(attempt, "a", "b");
  assert.deepEqual(Object.fromEntries(attempt.firstAnswers), {
    a: { isRight: false, code: "uuid" },
    b: { isRight: true, code: "correct" },
  });
});

test("a retry of an answer from a state without first answers isn't reported as the first", () => {
  const attempt = resume(stateOf({ answered: ["a"], right: [], began: ["a", "b"] }));
  answerRight(attempt, "a", "b");
  assert.deepEqual([...attempt.firstAnswers.keys()], ["b"]);
});

// Lessons that have changed

test("an attempt keeps the questions that it began with, in their order, also in its next state", () => {
  const began = ["spare", "a"];
  const attempt = resume(stateOf({ answered: ["a"], right: ["a"], began }), { spare: ["spare", "other"] });
  assert.deepEqual(attempt.asked, began);
  assert.equal(attempt.score, 1 / 2);

  answerRight(attempt, "spare");
  assert.equal(attempt.score, 1);
  assert.equal(attempt.summary.complete, true);
  assert.deepEqual(resume(attempt.state()).attempt.began, began);
});

test("an attempt without an answer gets today's questions", () => {
  const attempt = resume(stateOf({ answered: [], right: [], began: ["a"] }));
  assert.deepEqual(attempt.asked, QUESTIONS.current);
});

test("an attempt whose questions were all deleted starts again with today's", () => {
  const attempt = resume(stateOf({ answered: ["gone"], right: ["gone"], began: ["gone"] }));
  assert.deepEqual(attempt.asked, QUESTIONS.current);
  assert.equal(attempt.score, undefined);
});

const WITH_DELETED = stateOf({
  answered: ["gone-right", "gone-wrong"],
  right: ["gone-right"],
  began: ["gone-right", "gone-wrong", "gone-unanswered", "a"],
});

test("a deleted question isn't asked, and counts only if it was answered right", () => {
  const attempt = resume(WITH_DELETED);
  assert.deepEqual(attempt.asked, ["a"]);
  assert.equal(attempt.score, 1 / 2);

  answerRight(attempt, "a");
  assert.equal(attempt.score, 1);
  assert.equal(attempt.summary.complete, true);
});

test("where first answers count, a wrong answer to a deleted question counts too", () => {
  const attempt = resume(WITH_DELETED, FIRST_COUNTS);
  answerRight(attempt, "a");
  assert.equal(attempt.score, 2 / 3);
  assert.equal(attempt.summary.complete, true);
});

const SCOPE_IN_V1 = ["counter-with-the-lock", "sequence-after-a-crash", "after-the-backup"];

test("a state of version 1 gets the questions that our lesson had then, whatever was predicted", () => {
  const state = stateOf({ answered: ["prediction", "after-the-backup"], right: ["after-the-backup"] });
  const attempt = resume(state, { spare: SCOPE_IN_V1 }, "05-scope");
  assert.deepEqual(attempt.asked, SCOPE_IN_V1);
  assert.equal(attempt.score, 1 / 3);
});

test("in an author's lesson, even one named like ours, it gets today's questions and the answered spare ones", () => {
  const state = stateOf({ answered: ["a", "spare", "prediction"], right: ["spare"] });
  for (const lesson of ["locks", "05-scope"]) {
    const attempt = resume(state, { spare: ["spare", ...SCOPE_IN_V1] }, lesson);
    assert.deepEqual(attempt.attempt.began, [...QUESTIONS.current, "spare"]);
  }
});

// The state

test("a state brings back the score, the first answers, and the work in the lesson and its levels", () => {
  const work = { [`${PREFIX}quiz:a`]: "答案\t2", [`${PREFIX}figure`]: "lease 13s", [LEVEL_KEY]: "started\t1" };
  const before = resume("");
  for (const [key, value] of Object.entries(work)) localStorage.setItem(key, value);
  answerWrong(before, "a", "b");
  answerRight(before, "a");

  const after = resume(before.state());
  assert.equal(after.score, 1 / 4);
  assert.deepEqual(after.firstAnswers, before.firstAnswers);
  assert.deepEqual({ ...localStorage }, work);
  assert.deepEqual(after.attempt.newTries, []);
});

test("a state has no cards, no other lessons and no texts for Undo", () => {
  const attempt = resume("");
  for (const key of ["fencelab:1:card:uuid", "fencelab:1:leases:quiz:a", `${PREFIX}figure:before`]) {
    localStorage.setItem(key, "text");
  }

  resume(attempt.state());
  assert.deepEqual({ ...localStorage }, {});
});

test("a state that comes late adds to the answers on the page, and doesn't replace their texts", () => {
  const earlier = resume("");
  for (const question of ["a", "b"]) localStorage.setItem(`${PREFIX}quiz:${question}`, "earlier");
  answerRight(earlier, "a", "b");
  const state = earlier.state();

  const attempt = open({}, new FakeBrowser({ [`${PREFIX}quiz:b`]: "new" }));
  answerWrong(attempt, "b");
  answerRight(attempt, "c");
  attempt.restore(state);
  assert.equal(attempt.score, 3 / 4);
  assert.deepEqual({ ...localStorage }, { [`${PREFIX}quiz:a`]: "earlier", [`${PREFIX}quiz:b`]: "new" });
});

test("a wrong answer in a state that comes late takes nothing away where the best answer counts", () => {
  const attempt = open();
  answerRight(attempt, "a");
  attempt.restore(stateOf({ answered: ["a"], right: [] }));
  assert.equal(attempt.score, 1 / 4);
});

test("the first answers of a state that comes late replace those on the page", (context) => {
  const clock = context.mock.method(Date, "now", () => 1_000);
  const earlier = resume("", FIRST_COUNTS);
  answerWrong(earlier, "a");
  const state = earlier.state();

  clock.mock.restore();
  const attempt = open(FIRST_COUNTS);
  answerRight(attempt, "a", "b");
  attempt.restore(state);
  assert.equal(attempt.score, 1 / 4);
  assert.deepEqual(attempt.firstAnswers.get("a"), { isRight: false, code: "wrong" });
});

test("a level in a state that comes late replaces the play on the page only if it's solved", () => {
  for (const { inState, expected } of [
    { inState: "solved\tearlier", expected: "solved\tearlier" },
    { inState: "started\tearlier", expected: "started\tnew" },
  ]) {
    const earlier = resume("");
    localStorage.setItem(LEVEL_KEY, inState);
    const state = earlier.state();

    const attempt = open({ current: ["level-seat"] }, new FakeBrowser({ [LEVEL_KEY]: "started\tnew" }));
    answerWrong(attempt, "level-seat");
    attempt.restore(state);
    assert.equal(localStorage.getItem(LEVEL_KEY), expected);
  }
});

test("a state says whether it brings a credit, and whether it lacks one", () => {
  const wrong = stateOf({ answered: ["a"], right: [] });
  const { host } = resume(wrong);
  assert.deepEqual(host.restore(wrong), { hasGained: false, isBehind: false });
  assert.deepEqual(host.restore(stateOf({ answered: ["a"], right: ["a"] })), { hasGained: true, isBehind: false });
  assert.deepEqual(host.restore(wrong), { hasGained: false, isBehind: true });
  assert.deepEqual(host.restore(""), { hasGained: false, isBehind: true });
});

test("a point that was earned where the best answer counted stays where the first one does", () => {
  const best = resume("");
  answerWrong(best, "a");
  answerRight(best, "a");
  assert.equal(resume(best.state(), FIRST_COUNTS).score, 1 / 4);
});

test("a damaged or foreign state is ignored", () => {
  const good = stateOf({ answered: ["b"], right: ["b"], began: ["b"] });
  const damaged = [good.slice(0, -4), "d.damaged", "d.!!!"];
  const foreign = [`x${good.slice(1)}`, "page=3", packText("no JSON"), packText("null"), packText('{"page":3}')];
  for (const state of [...damaged, ...foreign]) {
    const attempt = open();
    answerRight(attempt, "a");
    attempt.restore(state);
    assert.equal(attempt.score, 1 / 4, state);
    assert.deepEqual(attempt.asked, QUESTIONS.current, state);
  }
});

// States that are too long

test("a state never has more than 4,095 characters, and uses that room", () => {
  const attempt = resume("");
  let longest = 0;
  for (let length = 3_800; length < 4_100; length += 1) {
    localStorage.setItem(`${PREFIX}figure`, noise("figure", length));
    longest = Math.max(longest, attempt.state().length);
  }
  // Base64 skips every fourth length.
  assert.ok(longest === 4_094 || longest === 4_095, `the longest state has ${longest} characters`);
});

test("the longest changed text is left out first, even if an answer is longer", () => {
  const attempt = resume("");
  const lengths = { long: 1_500, "quiz:a": 2_000, short: 1_000 };
  for (const [name, length] of Object.entries(lengths)) localStorage.setItem(PREFIX + name, noise(name, length));
  answerRight(attempt, "a");

  const restored = resume(attempt.state());
  assert.deepEqual(Object.keys(localStorage).sort(), [`${PREFIX}quiz:a`, `${PREFIX}short`]);
  assert.deepEqual(restored.firstAnswers, attempt.firstAnswers);
});

test("next, the oldest first answers are left out, but the attempt still has them", () => {
  const attempt = resume("");
  localStorage.setItem(`${PREFIX}quiz:a`, noise("answer", 2_000));
  for (const question of ["c", "a", "b"]) attempt.record(question, false, noise(question, 800));

  const restored = resume(attempt.state());
  assert.deepEqual([...restored.firstAnswers.keys()], ["a", "b"]);
  assert.deepEqual(Object.keys(localStorage), [`${PREFIX}quiz:a`]);
  assert.equal(attempt.firstAnswers.size, 3);
});

test("the score stays even if the text of an answer has no room", () => {
  const attempt = resume("");
  localStorage.setItem(`${PREFIX}quiz:a`, noise("answer", 5_000));
  answerRight(attempt, "a");

  assert.equal(resume(attempt.state()).score, 1 / 4);
  assert.deepEqual({ ...localStorage }, {});
});

// What readers have stored in the browser

const READERS_OWN = { [`${PREFIX}quiz:a`]: "mine", [`${PREFIX}figure`]: "mine", [LEVEL_KEY]: "solved\tmine" };

test("once a system has given its state, the page neither sees nor changes what readers have stored", () => {
  const earlier = resume("");
  localStorage.setItem(`${PREFIX}quiz:b`, "from the system");
  const state = earlier.state();

  const browser = new FakeBrowser(READERS_OWN);
  const attempt = open(FIRST_COUNTS, browser);
  attempt.restore(state);
  assert.deepEqual({ ...localStorage }, { [`${PREFIX}quiz:b`]: "from the system" });

  localStorage.setItem(`${PREFIX}quiz:a`, "new");
  answerRight(attempt, "a");
  assert.deepEqual({ ...browser.storage }, READERS_OWN);
});

test("until then, a state has only the questions that were answered since the page was opened", () => {
  const exercise = { [`${PREFIX}quiz:b`]: "answer", [`${PREFIX}b`]: "text" };
  const attempt = open({}, new FakeBrowser({ ...READERS_OWN, ...exercise }));
  answerRight(attempt, "b");

  resume(attempt.state());
  assert.deepEqual({ ...localStorage }, exercise);
});

test("a second state, such as another tab's, keeps the work on the page", () => {
  const attempt = resume("");
  localStorage.setItem(`${PREFIX}figure`, "lease 13s");
  attempt.restore(stateOf({ answered: ["a"], right: ["a"] }));
  assert.equal(localStorage.getItem(`${PREFIX}figure`), "lease 13s");
});

test("a state that the page has had before brings back no older draft, and no answer after “Take it again”", () => {
  const earlier = resume("");
  for (const name of ["figure", "quiz:a"]) localStorage.setItem(PREFIX + name, "earlier");
  answerRight(earlier, "a");
  const atLaunch = earlier.state();

  const attempt = resume(atLaunch);
  answerRight(attempt, "b");
  const reported = attempt.state();
  localStorage.setItem(`${PREFIX}figure`, "later");
  localStorage.removeItem(`${PREFIX}quiz:a`);
  for (const state of [atLaunch, reported]) attempt.restore(state);
  assert.deepEqual({ ...localStorage }, { [`${PREFIX}figure`]: "later" });
});
