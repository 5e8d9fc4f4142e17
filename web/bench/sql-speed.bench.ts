// How long the SQL checker takes: for each labelled case in a browser, and for a class in the command.
import { expect, test } from "@playwright/test";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { askWorker, CASES, labelledCases } from "../e2e/sql";
import { Table } from "./figures";

const STUDENTS = 800;

test("i: SQL scripts", async ({ page }, { outputDir }) => {
  const cases = labelledCases();
  const questions = cases.map(({ question }) => question);
  // The first question waits for SQLite to start.
  const [, ...replies] = await askWorker(page, [...questions.slice(0, 1), ...questions]);

  const answers = cases.filter(({ name }) => name.startsWith("withdraw-")).map(({ name }) => readFileSync(new URL(name, CASES), "utf8"));
  mkdirSync(outputDir, { recursive: true });
  for (let student = 0; student < STUDENTS; student += 1) {
    // Equal texts would be graded only once.
    writeFileSync(`${outputDir}/${student}.sql`, `-- ${student}\n${answers[student % answers.length]}`);
  }
  const exercise = fileURLToPath(new URL("withdraw.broken.sql", CASES));
  const from = performance.now();
  const { stdout } = spawnSync(process.env["FENCELAB_CLI"] ?? "", ["grade", exercise, outputDir], { encoding: "utf8" });
  const grading = performance.now() - from;
  expect(stdout.match(/,(pass|fail),/g)).toHaveLength(STUDENTS);

  const table = new Table("(i) SQL scripts");
  table.spread("a case in the browser", replies.map(({ time }) => time));
  table.spread(`grading ${STUDENTS} different answers`, [grading]);
  table.print();
});
