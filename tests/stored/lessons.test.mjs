// Our course and authors' stored lesson folders keep their addresses, and the ids, keys and beliefs of their questions.
// A stored answer or card has only an option's id, so the keys and beliefs are what give it its meaning.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { test } from "node:test";
import { folder, load } from "../../web/npm/tests/support.mjs";
import { beliefs, questions } from "./questions.mjs";
import { copyOfSamples, entriesOf, fencelab, SITE, samplesIn, text } from "./samples.mjs";

const { run } = await load(folder, "index.js");
const copy = copyOfSamples();

/** Builds the lesson folder that has the same name as this sample, once. Returns its site. */
function siteOf(sample) {
  const { name } = parse(sample);
  const site = join(copy, "sites", name);
  if (!existsSync(site)) {
    fencelab(copy, `build lessons/${name} --output sites/${name} --base https://example.org/course/`, 0);
  }
  return site;
}

function hasAddress(site, address) {
  const [path, anchor] = address.split("#");
  const file = join(site, path.replace(/\/$/, "/index.html"));
  return existsSync(file) && (!anchor || readFileSync(file, "utf8").includes(` id="${anchor}"`));
}

function assertHasAddresses(site, sample) {
  const addresses = text(sample).trim().split("\n");
  assert.ok(addresses.length > 20);
  const gone = addresses.filter((address) => !hasAddress(site, address));
  assert.deepEqual(gone, [], "these addresses are gone");
}

function assertHasEntries(today, sample) {
  for (const [name, before] of entriesOf(sample)) assert.deepEqual({ [name]: today[name] }, { [name]: before });
}

for (const sample of samplesIn("addresses")) {
  test(sample, () => assertHasAddresses(SITE, sample));
}

for (const lang of ["zh", "en"]) {
  for (const sample of samplesIn("keys")) {
    test(`${sample}, ${lang}`, () => assertHasEntries(questions(SITE, lang, run), sample));
  }
  for (const sample of samplesIn("beliefs")) {
    test(`${sample}, ${lang}`, () => assertHasEntries(beliefs(SITE, lang), sample));
  }
}

for (const lessons of samplesIn("lessons")) {
  test(`${lessons} passes its check, and builds`, () => {
    fencelab(copy, `check ${lessons}`, 0);
    assert.ok(existsSync(join(siteOf(lessons), "index.html")));
  });
}

for (const sample of samplesIn("lesson-addresses")) {
  test(sample, () => assertHasAddresses(siteOf(sample), sample));
}

for (const sample of samplesIn("lesson-keys")) {
  test(sample, () => assertHasEntries(questions(siteOf(sample), "en", run), sample));
}

for (const sample of samplesIn("lesson-beliefs")) {
  test(sample, () => assertHasEntries(beliefs(siteOf(sample), "en"), sample));
}

const quizData = (lessons, path) => readFileSync(join(siteOf(lessons), "en", path), "utf8");

test("an author's beliefs keep their `answer` and `fix`", () => {
  const sentences = [...text("lessons/346db866/misconceptions.toml").matchAll(/^(?:answer|fix) = "(.+)"$/gm)];
  assert.equal(sentences.length, 4);
  const quiz = quizData("346db866", "self-test/quiz-claims.json");
  for (const [, sentence] of sentences) assert.ok(quiz.includes(sentence), sentence);
});

test("an author's fixes and quiz blocks keep every promise", () => {
  const promises = [...text("lessons/841fec2e/self-test/lesson.toml").matchAll(/^promise = "([^`]+?)"$/gm)];
  assert.ok(promises.length >= 5);
  const quiz = quizData("841fec2e", "self-test/quiz-claims.json");
  for (const [, promise] of promises) assert.ok(quiz.includes(promise), promise);
  assert.ok(quizData("841fec2e", "01-blocks/quiz-quiz-1.json").includes("The second buyer has to be told."));
});

test("an author's Markdown lessons keep their titles, facts, captions and promises, in both languages", () => {
  const site = siteOf("887b4642-blocks");
  const expected = {
    "en/02-named": ["Every kind of question", "B gets token 42", "A wakes up. S rejects token 41."],
    "zh/02-named": ["各种题型", "B的令牌是42", "A醒来，S拒绝令牌41。"],
    "en/03-unnamed": ["Blocks without ids", "<fencelab-machines"],
  };
  for (const [lesson, phrases] of Object.entries(expected)) {
    const page = readFileSync(join(site, lesson, "index.html"), "utf8");
    for (const phrase of phrases) assert.ok(page.includes(phrase), `${lesson}: ${phrase}`);
    assert.ok(!page.includes("Ask the class"), "a private note is published");
  }
  assert.ok(quizData("887b4642-blocks", "02-named/quiz-quiz-1.json").includes("A still wakes up and writes"));
});
