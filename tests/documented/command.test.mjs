// The documented command lines keep their exit statuses, and write their files.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { read } from "../../web/npm/tests/support.mjs";

// Commands write files, so they run in a copy.
const cwd = mkdtempSync(join(tmpdir(), "fencelab-documented-"));
cpSync(new URL(".", import.meta.url), cwd, { recursive: true });
after(() => rmSync(cwd, { recursive: true }));

function fencelab(line, status, input = "") {
  const result = spawnSync(process.env.FENCELAB_CLI, line.split(" "), { cwd, input, encoding: "utf8" });
  assert.equal(result.status, status, `fencelab ${line}\n${result.stdout}${result.stderr}`);
  return result.stdout;
}

function assertHas(object, fields) {
  for (const field of fields.split(" ")) assert.ok(field in object, field);
}

const STATUSES = {
  "run timelines/late.tl": 0,
  "run timelines/late-fenced.tl": 0,
  "run timelines/watchdog.tl": 0,
  "run timelines/no-unit.tl": 2,
  "check timelines/seed.tl timelines/job.tl timelines/restore.tl timelines/verdicts.tl": 0,
  "check timelines/stock-raised.tl timelines/unique-key.tl": 0,
  "check timelines/missing-arrow.tl": 2,
  "check timelines/never-denied.tl": 2,
  "explore timelines/counter.tl": 1,
  "explore timelines/stock.tl": 1,
  "explore timelines/stock.tl --short-pauses": 0,
  "explore timelines/stock-raised.tl": 0,
  "explore timelines/stock-raised.tl --faults 1": 1,
  "explore timelines/stock-raised.tl --fault-kinds crash": 0,
  "explore timelines/stock-raised.tl --states 5": 3,
  "explore timelines/late-fenced.tl --policies --clocks-differ --out-of-order": 0,
  "explore sql/price.sql": 1,
  "explore sql/price-fenced.sql": 0,
  "explore sql/timeout.sql": 1,
  "explore sql/timeout-checked.sql": 0,
  "check markdown/figure.md markdown/dragged-figure.md markdown/counter.md markdown/claim-with-fix.md": 0,
  "check markdown": 0,
  "check lessons": 0,
  "fmt --check timelines/stock.tl": 0,
  "explain no-unit": 0,
};

for (const [line, status] of Object.entries(STATUSES)) {
  test(`fencelab ${line}`, () => void fencelab(line, status));
}

test("the JSON has the fields that the manual names", () => {
  const { headline, passed } = JSON.parse(fencelab("run timelines/seed.tl --json", 0));
  assert.deepEqual([headline.kind, headline.impact, passed], ["late-refused", "blocked", true]);

  const explored = JSON.parse(fencelab("explore timelines/stock.tl --json", 1));
  assert.deepEqual([explored.answer, explored.needsLongPause], ["broken", true]);
  assert.match(explored.broken[0].text, /A pause/);
  assertHas(explored, "version worst near harm possible");
});

test("the JSON of a folder's check has the fields that the manual names", () => {
  const report = JSON.parse(fencelab("check markdown timelines/no-unit.tl --json", 2));
  assertHas(report, "version skipped");
  assert.deepEqual([report.passed, report.status], [false, 2]);

  const page = report.checked.find(({ path }) => path === "markdown/kinds.md");
  assert.deepEqual([page.kind, page.status], ["page", 0]);
  const mistake = report.messages.find(({ severity }) => severity === "error");
  assertHas(mistake, "says item help");
  assert.deepEqual([mistake.file, mistake.line, mistake.code], ["timelines/no-unit.tl", 2, "no-unit"]);
});

test("the JSON of a SQL script has the fields that the reference names", () => {
  const broken = JSON.parse(fencelab("explore sql/price.sql --json", 1));
  assert.equal(broken.answer, "broken");
  assertHas(broken, "version verdict says states rules needsLongPause longPauseMs guards doubt limit deadlock races");
  assertHas(broken.points[0], "says topic");

  const { example } = broken;
  assertHas(example, "tables requests violates result right rightOrder titles note furtherData");
  for (const event of example.events) assertHas(event, "worker kind says");
  const change = example.events.find((event) => event.tables);
  assertHas(change, "line lastLine");
  assertHas(change.tables[0], "columns rows differs");

  const safe = JSON.parse(fencelab("explore sql/price-fenced.sql --json", 0));
  assert.equal(safe.answer, "safe");
  assertHas(safe.stopsAt, "zeroRows violation");

  const stopped = JSON.parse(fencelab("explore sql/price-fenced.sql --json --states 1", 3));
  assert.equal(stopped.answer, "stopped");
  assertHas(stopped.limit, "code line");
});

test("the JSON says why a SQL script isn't proved, or can't be read", () => {
  const unproved = JSON.parse(fencelab("explore - --json", 4, read("tests/stored/sql/346db866/unused-result.sql")));
  assert.equal(unproved.answer, "nothing-to-break");
  assertHas(unproved.doubt, "code line");

  const { diagnostics } = JSON.parse(fencelab("explore - --json", 2, read("tests/stored/sql/64b823dc/dialect.sql")));
  assertHas(diagnostics[0], "code line message help dialect inExercise");
});

test("draw writes a picture", () => {
  fencelab("draw timelines/late.tl -o late.svg --theme dark --width 960 --slider --lang zh", 0);
  assert.match(readFileSync(join(cwd, "late.svg"), "utf8"), /^<svg/);
});

test("a new lesson and a copy of ours pass their check", () => {
  fencelab("new my-lessons --lang en", 0);
  fencelab("new my-lessons --from 03-token", 0);
  fencelab("check my-lessons", 0);
});

test("a new lesson is one Markdown file, which takes the manual's changes and builds", () => {
  fencelab("new one-file --lang en", 0);
  const file = join(cwd, "one-file/01-first/en.md");
  const started = readFileSync(file, "utf8");
  assert.ok(started.includes("lease 10s"));
  const figure = read("tests/documented/markdown/lesson-figure.md");
  writeFileSync(file, `${started.replace("lease 10s", "lease 8s")}\n${figure}\nThe lease lasts {{lease fenced L}}.\n`);
  cpSync(join(cwd, "one-file/01-first"), join(cwd, "one-file/02-second"), { recursive: true });

  fencelab("build one-file", 0);
  for (const lesson of ["01-first", "02-second"]) {
    assert.match(readFileSync(join(cwd, "one-file/site/en", lesson, "index.html"), "utf8"), /The lease lasts 10\ss/);
    assert.ok(existsSync(join(cwd, "one-file/site/en/embed", lesson, "fenced/index.html")));
  }
});

test("the manual's lessons build, with a page for each part", () => {
  fencelab("build lessons", 0);
  const embeds = ["fenced", "just-renewed", "quiz-1"].map((name) => `embed/01-first/${name}`);
  for (const page of ["01-first", "self-test", "embed/levels/sync", "embed/levels/sql-last-item", ...embeds]) {
    assert.ok(existsSync(join(cwd, "lessons/site/en", page, "index.html")), page);
  }
});

test("grade scores a class", () => {
  fencelab("grade sql-price homework/submissions --roster homework/class.csv --answer price.sql -o grades.csv", 1);
  const table = readFileSync(join(cwd, "grades.csv"), "utf8");
  assert.match(table, /,2026001,Ana Ruiz,1,/);
  assert.match(table, /,2026002,Bo Chen,0,/);
});
