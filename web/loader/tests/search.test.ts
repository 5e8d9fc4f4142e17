// The search's rules, on a few sentences. `search.spec.ts` asks the real site.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Entry, Index } from "../search/search-rank";
import { termsOf } from "../search/search-terms";
import { FILLERS, SYNONYMS } from "../search/search-words";

function lesson(path: string, title: string, text: string): Entry {
  return { path, title, text, also: "" };
}

function manual(path: string, title: string, text: string): Entry {
  return { ...lesson(path, title, text), within: "Manual" };
}

function found(entries: Entry[], query: string): string[] {
  const index = new Index();
  index.add(entries);
  return index.find(query).map(({ path }) => path);
}

test("all forms of a word are one term", () => {
  for (const forms of [
    "overwrite overwrites overwriting overwrote overwritten",
    "rewrite rewrote rewritten",
    "hold holds held",
    "embed embeds embedded embedding",
    "reject rejected rejection",
    "status statuses",
  ]) {
    assert.equal(new Set(termsOf(forms)).size, 1, forms);
  }
  assert.notDeepEqual(termsOf("cases"), termsOf("CAS"));
});

test("a Chinese sentence has the terms of the English one", () => {
  assert.deepEqual(termsOf("旧数据覆盖了新数据"), termsOf("outdated data overwrote the newer value"));
  assert.deepEqual(termsOf("更新数据库"), termsOf("update the database"));
});

test("no word is listed with two meanings", () => {
  for (const words of SYNONYMS) {
    const meaning = termsOf(words[0] ?? "");
    assert.equal(meaning.length, 1, words[0]);
    for (const word of words) assert.deepEqual(termsOf(word), meaning, word);
  }
  assert.equal(new Set(SYNONYMS.map((words) => termsOf(words[0] ?? "").join())).size, SYNONYMS.length);
  for (const word of FILLERS) assert.deepEqual(termsOf(word), [], word);
});

test("the manual's page about a word comes before its headings, and before a lesson that mentions it", () => {
  const entries = [
    lesson("redis/", "Redis", "Install Redis first."),
    manual("package/#installing", "Installing", "Use npm."),
    { ...manual("install/", "Install and host", "The course and the command."), also: "install" },
  ];
  for (const query of ["install", "安装"]) assert.equal(found(entries, query)[0], "install/", query);
});

test("the course comes first where the manual fits as well", () => {
  const entries = [manual("manual/", "Backups", "Restore it."), lesson("lesson/", "Backups", "Restore it.")];
  assert.deepEqual(found(entries, "backup"), ["lesson/", "manual/"]);
});

test("for a term of the glossary, the course comes first even where the manual fits a little better", () => {
  const page = manual("manual/", "Lease length", "Choose one.");
  const section = lesson("lesson/", "Lease length and pauses", "Choose a lease length.");
  assert.equal(found([page, section], "lease length")[0], "manual/");
  assert.equal(found([page, { ...section, explains: ["lease"] }], "lease length")[0], "lesson/");
});
