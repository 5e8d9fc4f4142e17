// The scripts read what the islands store. crates/lesson/src/record/tests.rs checks the islands against the same strings.
import assert from "node:assert/strict";
import { test } from "node:test";
import fixture from "../../../tests/cases/stored.json";
import { keysOf } from "../frame/page-storage";
import { cards, hasSeenHint, levelProgress, levelStar, noteHint, stored } from "../page/kept";
import { FakeBrowser } from "./fake-browser";

const MINUTE_MS = 60_000;

test("cards read as the islands read them", () => {
  new FakeBrowser(fixture.storage).loadPage();
  for (const [topic, expected] of Object.entries(fixture.cards)) {
    const card = cards().get(topic);
    const found = card && { due: card.due / MINUTE_MS, isKnown: card.isKnown, mistake: card.option, picks: card.picks };
    assert.deepEqual(found ?? null, expected, topic);
  }
});

test("levels read as the islands read them", () => {
  new FakeBrowser(fixture.storage).loadPage();
  for (const [id, expected] of Object.entries(fixture.levels)) {
    const progress = levelProgress(id);
    const found = { isSolved: progress === "solved", star: levelStar(id) ?? "none", wasHinted: hasSeenHint(id) };
    assert.deepEqual(progress ? found : null, expected, id);
  }
});

test("a frame finds the work on a question or a level under the islands' keys", () => {
  new FakeBrowser(fixture.storage).loadPage();
  const { lesson, id, answer, text } = fixture.question;
  assert.deepEqual(Object.values(keysOf(lesson, id)).map(stored), [answer, text]);
  assert.deepEqual(Object.values(keysOf(lesson, "level-won")).map(stored), ["solved\tdone\t1221\tfence", "first\t"]);
});

test("a script notes a hint as the islands do", () => {
  new FakeBrowser().loadPage();
  noteHint("begun");
  const key = "fencelab:1:level:begun:stars";
  assert.equal(stored(key), fixture.storage[key]);
});
