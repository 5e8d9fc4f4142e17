// A progress file never mixes two attempts at a self-test, and neither does undoing it.
import assert from "node:assert/strict";
import { test } from "node:test";
import fixture from "../../../tests/cases/stored.json";
import { type Change, merge, undoing } from "../course/merge";
import { answerKey, type Entry } from "../page/kept";

type Stored = Map<string, string>;

const TESTS = ["self-test", "self-test-2"];

function answers(lesson: string, given: Record<string, string>): Stored {
  return new Map(Object.entries(given).map(([question, option]) => [answerKey(lesson, question), option]));
}

const attempt = (given: Record<string, string>): Stored => answers("self-test", given);

function after(stored: Stored, entries: Entry[]): Stored {
  const result = new Map(stored);
  for (const [key, value] of entries) {
    if (value === undefined) result.delete(key);
    else result.set(key, value);
  }
  return result;
}

// Every store with these entries: each is missing, or has one of two values.
function allAttempts(names: string[]): Stored[] {
  let stores: Stored[] = [new Map()];
  for (const name of names) {
    const additions = [attempt({}), attempt({ [name]: "one" }), attempt({ [name]: "other" })];
    stores = stores.flatMap((stored) => additions.map((added) => new Map([...stored, ...added])));
  }
  return stores;
}

const has = (whole: Stored, part: Stored): boolean => [...part].every(([key, value]) => whole.get(key) === value);

test("either choice leaves one side's attempt, whole, and undoing brings back the browser's", () => {
  const attempts = allAttempts(["a", "b", ".questions", ".first-result"]);
  for (const own of attempts) {
    for (const file of attempts) {
      const { missing, replacing } = merge(own, file, TESTS);
      assert.deepEqual(after(own, missing), has(file, own) ? file : own);

      const entries = [...missing, ...replacing];
      const replaced = after(own, entries);
      assert.deepEqual(replaced, has(own, file) ? own : file);

      const changes = entries.map(([key, value]): Change => [key, own.get(key), value]);
      assert.deepEqual(after(replaced, undoing(changes, replaced, TESTS)), own);
    }
  }
});

test("the other form and a lesson's answers are merged on their own", () => {
  const own = new Map([...attempt({ a: "mine" }), ...answers("02-timeline", { a: "mine" })]);
  const added = new Map([...answers("self-test-2", { a: "theirs" }), ...answers("02-timeline", { b: "theirs" })]);
  const file = new Map([...attempt({ a: "theirs", b: "theirs" }), ...added]);
  assert.deepEqual(after(own, merge(own, file, TESTS).missing), new Map([...own, ...added]));
});

test("a first result that the islands have stored belongs to its test", () => {
  const own = answers(fixture.selfTest.id, { a: "mine" });
  const { missing } = merge(own, new Map(Object.entries(fixture.storage)), TESTS);
  const isFirstResult = ([key]: Entry): boolean => key.endsWith(".first-result");
  assert.ok(Object.entries(fixture.storage).some(isFirstResult));
  assert.ok(!missing.some(isFirstResult));
});

test("undoing leaves an attempt that the reader has gone on with", () => {
  const inLesson = answerKey("02-timeline", "a");
  const changes: Change[] = [
    [answerKey("self-test", "a"), "mine", "theirs"],
    [inLesson, "mine", "theirs"],
  ];
  const now = new Map([...attempt({ a: "theirs", b: "new" }), [inLesson, "theirs"]]);
  assert.deepEqual(undoing(changes, now, TESTS), [[inLesson, "mine"]]);
});
