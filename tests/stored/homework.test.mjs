// Stored submissions, downloads and rosters keep their grades. `cli/tests/cli/corrections.rs` has the corrected tables.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { copyOfSamples, fencelab, json, samplesIn, text } from "./samples.mjs";

const copy = copyOfSamples();
const WHY = 2;

const STOCK = "../../programs/aae5069/check-stock.tl";
const WITHDRAW = "../../sql/c7b2835c/withdraw.sql";
const WITHDRAWALS = [
  "2026003-李雷.md,pass,2026003,李雷,1",
  "Ana Ruiz_101_assignsubmission_file,pass,101,Ana Ruiz,1",
  "Dai.txt,fail,,Dai,",
  "chenbo_202_9001_answer.sql,fail,202,chenbo,0",
];
const NO_WORK = "unreadable-00000000,";
const BO = "hw3-bchen,fail,2026002,Bo Chen,0,fail-ad713479,hw3-bchen/price.sql";
const CY = `Cy Diaz (2026003),fail,2026003,Cy Diaz,,${NO_WORK}`;
const WORKBOOK = [
  "1 2026-11-02 09:00:00 202601020304,pass,202601020304,林晓,1,pass-c17821a0,Answer (E3)",
  "4 2026-10-05 14:00:00 202601020305,fail,202601020305,周敏,0,fail-452f218c,Answer (E6)",
  `王五 (0088121),fail,0088121,王五,,${NO_WORK}`,
];

// By folder: the arguments of `grade`, its exit status, and its rows. A row has the columns of its release, except `why`.
const GRADES = {
  aae5069: [
    [`${STOCK} submissions`, 1, ["'=Cy.tl,fail", "Ana.tl,pass", "Bo.tl,fail", "Dai Wu,pass"]],
    [`${STOCK} submissions/Ana.tl --states 1`, 3, ["submissions/Ana.tl,stopped"]],
    [`${STOCK} submissions/Ana.tl --keep store`, 0, ["submissions/Ana.tl,pass"]],
    ["../../lessons/aae5069/02-timeline/when-to-raise links.csv", 1, ["Ana Ruiz,pass", "Bo Chen,fail", "李雷,pass"]],
  ],
  c7b2835c: [
    [`${WITHDRAW} withdrawals`, 1, WITHDRAWALS],
    [`${WITHDRAW} withdrawals.zip`, 1, WITHDRAWALS],
    ["sql-price prices", 1, ["Ana.sql,pass,,Ana,1", "Bo.sql,fail,,Bo,0", "Cy.sql,fail,,Cy,0"]],
    [
      "../../sql/c7b2835c/coupon.sql answers.csv",
      3,
      ["2026001 Ana Ruiz,pass,2026001,Ana Ruiz,1", "2026002 Bo Chen,stopped,2026002,Bo Chen,"],
    ],
  ],
  "334499e7": [
    [
      "sql-price class --roster roster.csv --answer price.sql",
      1,
      ["2026001,pass,2026001,Ana Ruiz,1,pass-01ef34db,2026001/price.sql", BO, CY],
    ],
    ["sql-price class --roster roster.csv", 1, ["2026001,fail,2026001,Ana Ruiz,,unreadable-01ef34db,", BO, CY]],
  ],
  "6db2e749": [
    ["sql-price answers.xlsx --roster roster.xlsx", 1, WORKBOOK],
    ["sql-price answers.xls --roster roster.xlsx", 1, WORKBOOK],
  ],
};

// The rows of a CSV text. A quoted cell keeps its quotes.
function table(csv) {
  const rows = [[]];
  for (const [, cell, end] of csv.matchAll(/((?:"[^"]*")+|[^,\r\n]*)(,|\r?\n)/g)) {
    rows.at(-1).push(cell);
    if (end !== ",") rows.push([]);
  }
  return rows.slice(0, -1);
}

// Returns the header. The table may have gained columns at its end.
function assertGrades(folder, line, status, expected) {
  const [header, ...rows] = table(fencelab(join(copy, "homework", folder), line, status));
  const graded = rows.map((cells) => cells.toSpliced(WHY, 1).slice(0, expected[0].length));
  assert.deepEqual(graded, expected);
  return header;
}

for (const [folder, runs] of Object.entries(GRADES)) {
  for (const [line, status, rows] of runs) {
    const expected = rows.map((row) => row.split(","));
    test(`${folder}: grade ${line}`, () => void assertGrades(folder, `grade ${line}`, status, expected));
  }
}

test("346db866: a download with several attempts keeps its grades, and the table its columns", () => {
  const [{ line, status, header, rows }] = json("homework/346db866/grades.json");
  assert.deepEqual(assertGrades("346db866", line, status, rows).slice(0, header.length), header);
});

test("every folder is graded", () => {
  // 64b823dc's class belongs to the corrected tables.
  const graded = [...Object.keys(GRADES), "346db866", "64b823dc"].map((folder) => `homework/${folder}`);
  assert.deepEqual(samplesIn("homework"), graded.sort());
});

test("c7b2835c: Moodle's worksheet is filled in", () => {
  const folder = join(copy, "homework/c7b2835c");
  fencelab(folder, `grade ${WITHDRAW} withdrawals.zip --gradebook worksheet.csv`, 1);
  assert.equal(
    readFileSync(join(folder, "worksheet.filled.csv"), "utf8"),
    "Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed\n" +
      "Participant 101,Ana Ruiz,ana@example.org,Submitted,20.00,20.00,Yes\n" +
      "Participant 105,Ed,ed@example.org,No submission,,20.00,Yes\n",
  );
});

test("an author's challenge accepts its solution, and an exercise rejects its own text", () => {
  const solution = "UPDATE item SET stock = stock - 1 WHERE id = :id AND stock > 0;\n";
  fencelab(copy, "grade lessons/c7b2835c/levels/01-stock.toml -", 0, solution);
  const exercise = "programs/aae5069/check-stock.tl";
  fencelab(copy, `grade ${exercise} -`, 1, text(exercise));
});
