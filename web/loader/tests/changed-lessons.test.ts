// A student's answers stay with their questions, however an author changes a lesson's quiz blocks.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { STATE_MAX } from "../frame/attempt-state";
import { followChangedLessons } from "../page/changed-lessons";
import type { Fingerprint } from "../page/fingerprints";
import { answerKey, cards, PREFIX, stored } from "../page/kept";
import { Renaming } from "../page/renaming";
import { FakeBrowser } from "./fake-browser";
import { FakeFrame } from "./fake-frame";

const LESSON = "locks";

// A question or an option as its author sees it. It's the same one for as long as it's the same object.
interface Written {
  name?: string;
  zh: string;
  en: string;
  options: Written[];
}

let texts = 0;
const newText = (): string => createHash("sha256").update(String(++texts)).digest("hex").slice(0, 6);
const option = (): Written => ({ zh: newText(), en: newText(), options: [] });
const question = (): Written => ({ ...option(), options: [option(), option(), option()] });

const questionId = (lesson: Written[], one: Written): string => one.name ?? `${LESSON}-q${lesson.indexOf(one) + 1}`;
const optionId = ({ options }: Written, one: Written): string => one.name ?? "abcdefghij".charAt(options.indexOf(one));

function fingerprints(lesson: Written[]): Fingerprint[] {
  const of = ({ name, zh, en }: Written, id: string): Fingerprint => ({ id, ...(name && { name }), words: [zh, en] });
  return lesson.map((one) => ({
    ...of(one, questionId(lesson, one)),
    options: one.options.map((own) => of(own, optionId(one, own))),
  }));
}

// Where a student's answers are kept between visits.
interface Carrier {
  open(lesson: Written[]): void;
  answer(id: string, given: string, isRight: boolean): void;
  // How many answers count as right, if it has a score.
  right(): number | undefined;
}

function visit(browser: FakeBrowser, lesson: Written[]): (() => void)[] {
  const listeners = browser.loadPage();
  followChangedLessons({ [LESSON]: fingerprints(lesson) });
  return listeners;
}

const save = (id: string, given: string): void => localStorage.setItem(answerKey(LESSON, id), `${given}\t`);
const given = (id: string): string | undefined => stored(answerKey(LESSON, id))?.split("\t")[0];
const rightIn = ({ summary }: FakeFrame): number => Math.round(summary.score * summary.questions);

function questionsOf(lesson: Written[]) {
  const current = lesson.map((one) => questionId(lesson, one));
  return { current, spare: [], once: current };
}

function onSite(): Carrier {
  const browser = new FakeBrowser();
  return { open: (lesson) => visit(browser, lesson), answer: save, right: () => undefined };
}

function inEmbed(): Carrier {
  const browser = new FakeBrowser();
  let attempt: FakeFrame;
  return {
    open(lesson) {
      visit(browser, lesson);
      attempt = new FakeFrame(LESSON, questionsOf(lesson), { page: `${LESSON}/` });
    },
    answer(id, given, isRight) {
      save(id, given);
      attempt.record(id, isRight, "correct");
    },
    right: () => undefined,
  };
}

function resume(state: string, lesson: Written[], firstSeen = lesson): FakeFrame {
  new FakeBrowser().loadPage();
  const versions = { current: fingerprints(lesson), firstSeen: fingerprints(firstSeen) };
  const attempt = new FakeFrame(LESSON, questionsOf(lesson), { versions });
  attempt.restore(state);
  return attempt;
}

// Each visit is from another browser.
function inLms(): Carrier {
  let attempt: FakeFrame | undefined;
  return {
    open(lesson) {
      attempt = resume(attempt?.state() ?? "", lesson);
    },
    answer(id, given, isRight) {
      save(id, given);
      attempt?.record(id, isRight, `wrong/${given}`);
    },
    right: () => attempt && rightIn(attempt),
  };
}

for (const carrier of [onSite, inEmbed, inLms]) {
  test(`${carrier.name}: after any changes, each question has its own answer or none`, () => {
    for (let seed = 1; seed <= 60; seed++) {
      let state = seed;
      const below = (count: number): number => {
        state = (state * 48_271) % 2_147_483_647;
        return state % count;
      };
      const pick = <T>(all: T[]): T => all[below(all.length)] as T;
      const insert = <T>(all: T[], one: T): unknown => all.splice(below(all.length + 1), 0, one);
      const take = <T>(all: T[]): T => all.splice(below(all.length), 1)[0] as T;

      // The first one is never deleted, so that the attempt goes on.
      const lesson = [question(), question(), question(), question()];
      const [anchor] = lesson;
      const deleted: Written[] = [];
      const changes = [
        () => insert(lesson, question()),
        () => insert(lesson, take(lesson)),
        () => {
          const one = pick(lesson);
          if (one !== anchor) deleted.push(...lesson.splice(lesson.indexOf(one), 1));
        },
        () => deleted.length > 0 && insert(lesson, take(deleted)),
        () => {
          const { options } = pick(lesson);
          insert(options, options.length < 5 && below(2) === 0 ? option() : take(options));
        },
        () => Object.assign(pick(lesson), { [pick(["zh", "en"])]: newText() }),
        () => Object.assign(pick(pick(lesson).options), { [pick(["zh", "en"])]: newText() }),
        () => {
          const one = pick([pick(lesson), pick(pick(lesson).options)]);
          if (one.name) Object.assign(one, { zh: newText(), en: newText() });
          one.name ??= `own-${newText()}`;
        },
      ];

      const student = carrier();
      student.open(lesson);
      const answers = new Map<Written, Written>();
      for (const one of lesson.filter((own) => own === anchor || below(3) > 0)) {
        const chosen = pick(one.options);
        answers.set(one, chosen);
        student.answer(questionId(lesson, one), optionId(one, chosen), true);
      }

      for (let round = 0; round < 12; round++) {
        pick(changes)();
        student.open(lesson);
        for (const one of lesson) {
          const chosen = answers.get(one);
          assert.equal(given(questionId(lesson, one)), chosen && optionId(one, chosen), `seed ${seed}, round ${round}`);
        }
        assert.equal(student.right() ?? answers.size, answers.size, `seed ${seed}, round ${round}`);
      }
    }
  });
}

test("a reworded question is asked again, and so is one whose chosen option is reworded", () => {
  const [first, second] = [question(), question()];
  const browser = new FakeBrowser();
  visit(browser, [first, second]);
  save("locks-q1", "a");
  save("locks-q2", "a");
  localStorage.setItem(`${PREFIX}card:locks-q1`, "1\t0\t0\tlocks-q1");

  visit(browser, [
    { ...first, zh: "other", en: "other" },
    { ...second, options: [option(), ...second.options.slice(1)] },
  ]);
  assert.equal(given("locks-q1"), undefined);
  assert.match(given("locks-q2") ?? "", /^\.gone-/);
  assert.equal(cards().size, 0, "no card is due for a question that nobody can ask");
});

test("an attempt asks a reworded question anew, wherever it has moved, unless its score is final", () => {
  const lesson = [question(), question(), question(), question()];
  const reworded = [question(), ...lesson.map((one, place) => (place < 3 ? { ...one, zh: "z", en: newText() } : one))];
  const attempt = resume("", lesson);
  attempt.record("locks-q1", true, "correct");
  attempt.record("locks-q2", false, "wrong/a");

  const first = resume(attempt.state(), reworded);
  assert.deepEqual([first.asked, first.score], [["locks-q4", "locks-q5"], 1 / 4]);

  const versions = { current: fingerprints(reworded), firstSeen: [] };
  const best = new FakeFrame(LESSON, { ...questionsOf(reworded), once: [] }, { versions });
  best.restore(attempt.state());
  assert.deepEqual([best.asked, best.score], [["locks-q3", "locks-q4", "locks-q5"], 1 / 4]);

  const renaming = new Renaming(LESSON, fingerprints(lesson), fingerprints(reworded));
  const [, ofSelfTest] = renaming.entry([answerKey(LESSON, ".questions"), "locks-q1\tlocks-q4"], () => true);
  assert.equal(ofSelfTest, "locks-q2\tlocks-q5");
});

test("answers from before fingerprints stay with their lesson when a copy of it has the same ids", () => {
  const named = (id: string): Fingerprint[] => [{ id, name: "cat", position: "x-q1", words: [] }];
  for (const lessons of [
    { copy: named("cat"), [LESSON]: named("locks-cat") },
    { [LESSON]: named("cat"), copy: named("copy-cat") },
  ]) {
    const id = lessons[LESSON][0]?.id ?? "";
    new FakeBrowser({ [answerKey(LESSON, "cat")]: "a\t", [`${PREFIX}card:cat`]: "1\t0\t0\tcat" }).loadPage();
    followChangedLessons(lessons);
    assert.deepEqual([given(id), [...cards().keys()]], ["a", [id]]);
  }
});

test("answers from before fingerprints go by their positions once", () => {
  const lesson = [question(), question()];
  const changed = [question(), ...lesson];
  const browser = new FakeBrowser({ [answerKey(LESSON, "locks-q1")]: "b\t" });
  visit(browser, lesson);
  visit(browser, changed);
  assert.deepEqual([given("locks-q1"), given("locks-q2")], [undefined, "b"]);

  new FakeBrowser().loadPage();
  const released = new FakeFrame(LESSON, questionsOf(lesson));
  released.record("locks-q1", false, "wrong/b");
  const attempt = resume(released.state(), changed, lesson);
  assert.ok(attempt.host.isForOtherVersion(released.state()) && !attempt.host.isForOtherVersion(attempt.state()));
  assert.deepEqual([...attempt.firstAnswers], [["locks-q2", { isRight: false, code: "wrong/b" }]]);
});

test("answers from before fingerprints survive ids that were added since", () => {
  const browser = new FakeBrowser({
    [answerKey(LESSON, "locks-q1")]: "b\t",
    [answerKey(LESSON, "locks-q2")]: "a\t",
    [answerKey(LESSON, "renewed")]: "yes\t",
  });
  const options = [
    { id: "yes", name: "yes", position: "a", words: ["yes"] },
    { id: "no", name: "no", position: "b", words: ["no"] },
  ];
  const named = (name: string, position: string): Fingerprint => ({ id: name, name, position, words: [name], options });
  browser.loadPage();
  followChangedLessons({ [LESSON]: [named("paused", "locks-q1"), named("renewed", "locks-q2")] });
  assert.deepEqual([given("paused"), given("renewed"), given("locks-q1")], ["no", "yes", undefined]);
});

test("a tab with an earlier version stores its answer for its own question", () => {
  const lesson = [question(), question()];
  const changed = [question(), ...lesson];
  const browser = new FakeBrowser();
  const [beforeClick] = visit(browser, lesson);
  visit(browser, changed);
  save("locks-q1", "c");

  beforeClick?.();
  save("locks-q1", "a");
  visit(browser, changed);
  assert.deepEqual([given("locks-q1"), given("locks-q2"), given("locks-q3")], ["c", "a", undefined]);
});

test("cards, drafts, edited pictures and a self-test's lists follow their questions", () => {
  const [first, second] = [question(), question()];
  const reversed = { ...first, options: [...first.options].reverse() };
  const renaming = new Renaming(LESSON, fingerprints([first, second]), fingerprints([second, reversed]));
  for (const [key, value, newKey, newValue] of [
    ["locks:quiz:locks-q1", "a b\t0", "locks:quiz:locks-q2", "b c\t0"],
    ["locks:quiz:locks-q1", "\t", "locks:quiz:locks-q2", "\t"],
    ["locks:quiz:.questions", "locks-q1\tlocks-q2", "locks:quiz:.questions", "locks-q2\tlocks-q1"],
    [
      "locks:quiz:.first-result",
      "locks-q1/a\tlocks-q2/\nuuid",
      "locks:quiz:.first-result",
      "locks-q2/c\tlocks-q1/\nuuid",
    ],
    ["locks:locks-q1", "a text", "locks:locks-q2", "a text"],
    ["locks:locks-q1.fixed:before", "a text", "locks:locks-q2.fixed:before", "a text"],
    ["locks:locks-q1-a", "a text", "locks:locks-q2-c", "a text"],
    ["card:locks-q1", "5\t1\t0\tlocks-q1\t1", "card:locks-q2", "5\t1\t0\tlocks-q2\t1"],
    ["card:uuid", "5\t0\t0\tx\t0\ta\tx/a\tlocks-q1/a", "card:uuid", "5\t0\t0\tx\t0\tc\tx/a\tlocks-q2/c"],
    ["other:quiz:locks-q1", "a\t", "other:quiz:locks-q1", "a\t"],
  ] as const) {
    assert.deepEqual(
      renaming.entry([PREFIX + key, value], () => true),
      [PREFIX + newKey, newValue],
    );
  }
});

test("a long lesson's state fits an LMS, and its unchanged questions keep their answers", () => {
  const lesson = Array.from({ length: 100 }, question);
  const attempt = resume("", lesson);
  for (const one of lesson) {
    save(questionId(lesson, one), "a");
    attempt.record(questionId(lesson, one), true, "correct");
  }
  const state = attempt.state();
  assert.ok(state.length <= STATE_MAX);

  assert.equal(rightIn(resume(state, lesson)), 100);
  assert.equal(given("locks-q100"), "a");

  const changed = lesson.map((one, place) => (place === 0 ? { ...one, options: [...one.options].reverse() } : one));
  assert.equal(rightIn(resume(state, [question(), ...changed])), 100);
  assert.deepEqual([given("locks-q1"), given("locks-q2"), given("locks-q101")], [undefined, undefined, "a"]);
});
