// What the browser remembers of first answers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { firstAnswer, keepFirstAnswer } from "../frame/first-answers";
import { blockStorage, FakeBrowser } from "./fake-browser";

test("a later answer doesn't replace the first one", () => {
  new FakeBrowser().loadPage();
  for (const isRight of [false, true]) keepFirstAnswer("locks", "a", isRight);
  for (const isRight of [true, false]) keepFirstAnswer("locks", "b", isRight);

  assert.equal(firstAnswer("locks", "a"), false);
  assert.equal(firstAnswer("locks", "b"), true);
});

test("a first answer is kept by lesson and question, outside the keys of a progress file", () => {
  const browser = new FakeBrowser();
  browser.loadPage();
  keepFirstAnswer("locks", "a", true);

  assert.deepEqual({ ...browser.storage }, { "fencelab:first:locks:a": "true" });
  assert.equal(firstAnswer("locks", "b"), undefined);
  assert.equal(firstAnswer("leases", "a"), undefined);
});

test("blocked or full storage keeps no first answer, and causes no error", () => {
  const browser = new FakeBrowser();
  for (const breakStorage of [blockStorage, () => browser.storage.fillUp()]) {
    browser.loadPage();
    breakStorage();
    keepFirstAnswer("locks", "a", true);
    assert.equal(firstAnswer("locks", "a"), undefined);
  }
});
