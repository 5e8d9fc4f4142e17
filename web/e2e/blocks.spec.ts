// A lesson that is one Markdown file, as a SCORM package: each kind of question in a block counts.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { unzipSync } from "fflate";
import { test } from "./lms";
import { button } from "./machines";

const command = process.env["FENCELAB_CLI"] ?? "fencelab";

function block(name: string): string {
  return readFileSync(new URL(`../../tests/cases/blocks/${name}.right.md`, import.meta.url), "utf8");
}

test("a prediction, checkboxes and an exercise reach the grade and the report", async ({ page, lms }, testInfo) => {
  test.slow();
  const lessons = testInfo.outputPath("lessons");
  mkdirSync(join(lessons, "01-first"), { recursive: true });
  const blocks = ["predict", "several", "exercise"].map(block);
  writeFileSync(join(lessons, "01-first/en.md"), ["# Week 7", ...blocks].join("\n\n"));
  execFileSync(command, ["build", lessons]);
  lms.files = unzipSync(readFileSync(join(lessons, "site/en/scorm/01-first.zip")));

  const frame = await lms.launch(page);
  const question = (number: number) => frame.locator(`[data-item="01-first-q${number}"]`);
  await question(1).getByRole("radio", { name: "It's accepted" }).check();
  await question(1).getByRole("button", { name: "Run it" }).click();
  await expect(question(1).locator("fencelab-timeline")).toHaveAttribute("data-awake");
  for (const name of ["B's value", "was lost"]) await question(2).getByRole("checkbox", { name }).check();
  await question(2).getByRole("button", { name: "Run it" }).click();
  await question(3).getByRole("slider").press("End");

  await expect.poll(() => lms.records["ada"]?.["cmi.core.lesson_status"]).toBe("completed");
  expect(Number(lms.records["ada"]?.["cmi.core.score.raw"])).toBeCloseTo(66.7, 0);
  expect(lms.report("ada", "student_response")).toEqual({ 0: "correct", 1: "wrong/b+c", 2: "correct" });
});

const BOARD = "lock L  lease 10s\nstore S\n";
const TASK = [
  "~~~fencelab-quiz\nGet a write in without the lock.",
  `\`\`\`timeline machines\n${BOARD}expect non-holder-write-accepted violated\n\`\`\``,
  `\`\`\`timeline solution\n${BOARD}0s A acquire\n11s A write "late"\n\`\`\`\n~~~`,
].join("\n\n");

test("a task on the machines is scored, and comes back with its steps", async ({ page, lms }, testInfo) => {
  test.slow();
  const lessons = testInfo.outputPath("lessons");
  mkdirSync(join(lessons, "01-first"), { recursive: true });
  writeFileSync(join(lessons, "01-first/en.md"), `# Week 7\n\n${TASK}`);
  execFileSync(command, ["build", lessons]);
  lms.files = unzipSync(readFileSync(join(lessons, "site/en/scorm/01-first.zip")));

  const question = (await lms.launch(page)).locator('[data-item="01-first-q1"]');
  for (const tap of ["A acquire", "expire", "A write"]) await button(question, tap).click();
  await expect(question.locator(".fl-so-far")).toHaveAttribute("data-right");
  await expect.poll(() => lms.records["ada"]?.["cmi.core.score.raw"]).toBe("100");

  const again = await lms.launch(page);
  await expect(again.locator(".fl-machine-store")).toContainText("late");
  await expect(again.locator(".fl-so-far")).toHaveAttribute("data-right");
});

test("a typed exercise offers its statements, and shows the order that fails", async ({ page, lms }, testInfo) => {
  test.slow();
  const lessons = testInfo.outputPath("lessons");
  const exercise = new URL("../../tests/cases/exercises/compare-and-set.right.md", import.meta.url);
  mkdirSync(join(lessons, "01-first"), { recursive: true });
  writeFileSync(join(lessons, "01-first/en.md"), `# Week 7\n\n${readFileSync(exercise, "utf8")}`);
  execFileSync(command, ["build", lessons]);
  lms.files = unzipSync(readFileSync(join(lessons, "site/en/scorm/01-first.zip")));

  const question = (await lms.launch(page)).locator('[data-item="01-first-q1"]');
  const offer = (name: string) => question.getByRole("button", { name });
  await offer("B read fenced").press("Enter");
  await expect(question.getByRole("textbox")).toBeFocused();
  await expect(question.locator(".fl-so-far")).toContainText("another order may still lead to");
  await expect(offer("The order that fails")).toHaveAttribute("aria-pressed", "true");
  const failing = await question.locator(".fl-figure").innerHTML();
  await offer("Your order").click();
  await expect.poll(() => question.locator(".fl-figure").innerHTML()).not.toBe(failing);

  await offer("A read fenced").click();
  await expect.poll(() => lms.records["ada"]?.["cmi.core.score.raw"]).toBe("100");
});
