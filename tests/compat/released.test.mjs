// Tries the frozen command lines, JavaScript programs, timelines, URLs and lessons of each release (docs/testing.md).
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { output, project, tool } from "../../web/npm/tests/project.mjs";
import { folder, load, root, target } from "../../web/npm/tests/support.mjs";
import { brokenOrders, fields } from "./fields.mjs";
import { beliefs, questions } from "./questions.mjs";

const api = await load(folder, "index.js");
// Commands write files, so everything runs in a copy.
const { place } = project();
cpSync(join(root, "tests/compat"), place, { recursive: true });
symlinkSync(join(root, "web/e2e/node_modules/markdown-it"), join(place, "node_modules/markdown-it"));

const text = (name) => readFileSync(join(place, name), "utf8");
const json = (name) => JSON.parse(text(name));

function fencelab(release, line, input = "") {
  const options = { cwd: join(place, release), input, encoding: "utf8", maxBuffer: 2 ** 26 };
  return spawnSync(process.env.FENCELAB_CLI, line.split(" "), options);
}

// Release 346db866 passed this script, which was a wrong result. It's "not proved" now, and only a pass fills in `stopsAt`.
const WRONG_PASS = "explore sql/unused-result.sql --json";
const NOT_PROVED = 4;

function hasFields(result, frozen) {
  const found = new Set(fields(result));
  assert.deepEqual(frozen.filter((field) => !found.has(field)), [], "these fields are gone");
}

function hasUrls(site, list) {
  const isThere = (url) => {
    const [path, anchor] = url.split("#");
    const file = join(site, path.replace(/\/$/, "/index.html"));
    return existsSync(file) && (!anchor || readFileSync(file, "utf8").includes(` id="${anchor}"`));
  };
  const urls = text(list).trim().split("\n");
  assert.ok(urls.length > 20);
  assert.deepEqual(urls.filter((url) => !isThere(url)), [], "these URLs are gone");
}

for (const release of ["8885458", "b0b87db", "aae5069", "c7b2835c", "64b823dc", "334499e7", "6db2e749", "346db866"]) {
  test(`${release}: a TypeScript program compiles and runs, and no type is gone`, () => {
    const node = ["--types", "node", "--typeRoots", join(root, "web/e2e/node_modules/@types"), "--skipLibCheck"];
    const options = ["--strict", "--module", "nodenext", "--target", "es2022", ...node];
    output(tool("web/e2e", "tsc"), [...options, "program.mts", "types.mts"], join(place, release));
    output("node", ["program.mjs"], join(place, release));
  });

  test(`${release}: its timelines still parse`, () => {
    const timelines = Object.entries(json(`${release}/timelines.json`));
    assert.ok(timelines.length > 20);
    assert.deepEqual(timelines.filter(([, text]) => !api.parse(text).readable).map(([name]) => name), []);
  });

  for (const { line, input, status, prints = [], writes = [], fields } of json(`${release}/commands.json`)) {
    test(`${release}: fencelab ${line}`, () => {
      const result = fencelab(release, line, input);
      assert.equal(result.status, line === WRONG_PASS ? NOT_PROVED : status, result.stdout + result.stderr);
      for (const piece of prints) assert.ok(result.stdout.includes(piece), piece);
      for (const file of writes) assert.ok(existsSync(join(place, release, file)), file);
      if (fields) hasFields(JSON.parse(result.stdout), fields);
    });
  }
}

for (const release of ["b0b87db", "aae5069", "c7b2835c", "64b823dc", "334499e7", "6db2e749", "346db866"]) {
  for (const { call, args, fields } of json(`${release}/calls.json`)) {
    test(`${release}: the fields of ${call}()`, () => hasFields(api[call](...args), fields));
  }

  test(`${release}: every URL of the site`, () => hasUrls(join(target, "site"), `${release}/urls.txt`));

  test(`${release}: a folder of lessons builds, with the same URLs`, () => {
    const { status, stderr } = fencelab(release, "build lessons --output hosted --base https://example.org/course/");
    assert.equal(status, 0, stderr);
    hasUrls(join(place, release, "hosted"), `${release}/lesson-urls.txt`);
  });
}

test("b0b87db: the fields of every kind of event, in the command and in the package", () => {
  const texts = Object.values(json("b0b87db/timelines.json"));
  const frozen = json("b0b87db/run-fields.json");
  hasFields(texts.map((text) => JSON.parse(fencelab("b0b87db", "run - --json", text).stdout)), frozen.command);
  hasFields(texts.map((text) => api.run(text)), frozen.package);
});

const order = json("64b823dc/field-order.json");

function hasOrders(result, frozen) {
  assert.deepEqual(brokenOrders(result, frozen), [], "these fields are gone, or in another order");
}

for (const { release, line, input, orders } of order.commands) {
  test(`64b823dc: the order of the fields of fencelab ${line}`, () => hasOrders(JSON.parse(fencelab(release, line, input).stdout), orders));
}

for (const { call, args, orders } of order.calls) {
  test(`64b823dc: the order of the fields of ${call}()`, () => hasOrders(api[call](...args), orders));
}

test("64b823dc: the order of the fields of every kind of event, in the command and in the package", () => {
  const texts = Object.values(json("b0b87db/timelines.json"));
  hasOrders(texts.map((text) => JSON.parse(fencelab("b0b87db", "run - --json", text).stdout)), order.runs.command);
  hasOrders(texts.map((text) => api.run(text)), order.runs.package);
});

for (const release of ["334499e7", "6db2e749", "346db866"]) {
  const laterOrder = json(`${release}/field-order.json`);

  for (const { line, input, orders } of laterOrder.commands) {
    const expected = line === WRONG_PASS ? orders.filter((order) => !order.startsWith("stopsAt:")) : orders;
    test(`${release}: the order of the fields of fencelab ${line}`, () => hasOrders(JSON.parse(fencelab(release, line, input).stdout), expected));
  }

  for (const { call, args, orders } of laterOrder.calls) {
    test(`${release}: the order of the fields of ${call}()`, () => hasOrders(api[call](...args), orders));
  }
}

test("an order allows new fields, but none that are swapped or gone", () => {
  const frozen = ["list[]: a b"];
  assert.deepEqual(brokenOrders({ list: [{ a: 1, added: 1, b: 1 }, { b: 1 }] }, frozen), []);
  assert.deepEqual(brokenOrders({ list: [{ a: 1, b: 1 }, { b: 1, a: 1 }] }, frozen), frozen);
  assert.deepEqual(brokenOrders({ list: [{ a: 1 }] }, frozen), frozen);
});

// The table may gain columns at its end, and `why` is a sentence.
for (const { line, status, header, rows } of json("aae5069/grades.json")) {
  test(`aae5069: the table of fencelab ${line}`, () => {
    const result = fencelab("aae5069", line);
    assert.equal(result.status, status, result.stdout + result.stderr);
    const [columns, ...graded] = result.stdout.trim().split("\n").map((row) => row.split(","));
    assert.deepEqual(columns.slice(0, header.length), header);
    assert.deepEqual(graded.map((cells) => cells.slice(0, 2)), rows);
  });
}

// The rows of a CSV text. A quoted cell keeps its quotes.
function table(csv) {
  const rows = [[]];
  for (const [, cell, end] of csv.matchAll(/((?:"[^"]*")+|[^,\r\n]*)(,|\r?\n)/g)) {
    rows.at(-1).push(cell);
    if (end !== ",") rows.push([]);
  }
  return rows.slice(0, -1);
}

// Since c7b2835c, a row has every frozen column but `why`.
for (const { line, status, header, rows, filled } of json("c7b2835c/grades.json")) {
  test(`c7b2835c: the table of fencelab ${line}`, () => {
    const result = fencelab("c7b2835c", line);
    assert.equal(result.status, status, result.stdout + result.stderr);
    const [columns, ...graded] = table(result.stdout);
    assert.deepEqual(columns.slice(0, header.length), header);
    assert.deepEqual(graded.map(([who, result, _why, id, name, score]) => [who, result, id, name, score]), rows);
    if (filled) assert.equal(text(`c7b2835c/${filled.file}`), filled.text);
  });
}

// 334499e7 added `stamp` and `graded`.
for (const release of ["334499e7", "6db2e749", "346db866"]) {
  for (const { line, status, header, rows } of json(`${release}/grades.json`)) {
    test(`${release}: the table of fencelab ${line}`, () => {
      const result = fencelab(release, line);
      assert.equal(result.status, status, result.stdout + result.stderr);
      const [columns, ...graded] = table(result.stdout);
      assert.deepEqual(columns.slice(0, header.length), header);
      assert.deepEqual(graded.map((cells) => cells.slice(0, header.length).toSpliced(header.indexOf("why"), 1)), rows);
    });
  }
}

for (const lang of ["zh", "en"]) {
  test(`6db2e749, ${lang}: each question has its id, its story, its options and its key`, () => {
    const published = Object.entries(json("6db2e749/keys.json"));
    assert.ok(published.length > 100);
    const today = questions(join(target, "site"), lang, api.run);
    for (const [name, before] of published) assert.deepEqual({ [name]: today[name] }, { [name]: before });
  });
}

function hasEntries(today, frozen, countMin) {
  const published = Object.entries(json(frozen));
  assert.ok(published.length >= countMin);
  for (const [name, before] of published) assert.deepEqual({ [name]: today[name] }, { [name]: before });
}

for (const lang of ["zh", "en"]) {
  test(`346db866, ${lang}: each new question has its id, its story, its options and its key`, () => {
    hasEntries(questions(join(target, "site"), lang, api.run), "346db866/keys.json", 50);
  });

  // A stored answer or card has only the option's id, so this is what keeps its belief named.
  test(`346db866, ${lang}: each option states the same belief`, () => {
    hasEntries(beliefs(join(target, "site"), lang), "346db866/beliefs.json", 100);
  });
}

// An earlier test has built `hosted`.
test("346db866: an author's claims keep their keys and beliefs, and those beliefs their `answer` and `fix`", () => {
  const site = join(place, "346db866/hosted");
  hasEntries(questions(site, "en", api.run), "346db866/lesson-keys.json", 5);
  hasEntries(beliefs(site, "en"), "346db866/lesson-beliefs.json", 5);

  const sentences = [...text("346db866/lessons/misconceptions.toml").matchAll(/^(?:answer|fix) = "(.+)"$/gm)];
  assert.equal(sentences.length, 4);
  const quiz = text("346db866/hosted/en/self-test/quiz-claims.json");
  for (const [, sentence] of sentences) assert.ok(quiz.includes(sentence), sentence);
});

for (const lang of ["zh", "en"]) {
  test(`841fec2e, ${lang}: each new question has its id, its options, its key and its beliefs`, () => {
    hasEntries(questions(join(target, "site"), lang, api.run), "841fec2e/keys.json", 40);
    hasEntries(beliefs(join(target, "site"), lang), "841fec2e/beliefs.json", 100);
  });
}

test("841fec2e: an author's quiz blocks and fixes build, with the same keys and every promise", () => {
  const { status, stderr } = fencelab("841fec2e", "build lessons --output hosted");
  assert.equal(status, 0, stderr);
  const site = join(place, "841fec2e/hosted");
  hasEntries(questions(site, "en", api.run), "841fec2e/lesson-keys.json", 10);

  const promises = [...text("841fec2e/lessons/self-test/lesson.toml").matchAll(/^promise = "([^`]+?)"$/gm)];
  assert.ok(promises.length >= 5);
  const quiz = text("841fec2e/hosted/en/self-test/quiz-claims.json");
  for (const [, promise] of promises) assert.ok(quiz.includes(promise), promise);
  assert.ok(text("841fec2e/hosted/en/01-blocks/quiz-quiz-1.json").includes("The second buyer has to be told."));
});
