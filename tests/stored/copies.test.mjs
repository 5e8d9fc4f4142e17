// Whole copies of our lessons keep building in an author's folder, however much stricter the check has become.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { copyOfSamples, fencelab, samplesIn } from "./samples.mjs";

const copy = copyOfSamples();

/** Unpacks a sample, and builds its folder `lessons`. Returns the sample's folder, and the warnings. */
function build(sample) {
  const folder = join(copy, basename(sample, ".tar.xz"));
  mkdirSync(folder);
  execFileSync("tar", ["-xf", join(copy, sample), "-C", folder]);
  const words = ["build", "lessons", "--output", "site", "--lang", "en"];
  const { status, stderr } = spawnSync(process.env.FENCELAB_CLI, words, { cwd: folder, encoding: "utf8" });
  assert.equal(status, 0, stderr);
  return { folder, warnings: stderr };
}

function fixOf(folder, lesson, id) {
  const pages = join(folder, "site/en", lesson);
  const quizzes = readdirSync(pages).filter((name) => name.startsWith("quiz-"));
  const questions = quizzes.flatMap((name) => JSON.parse(readFileSync(join(pages, name), "utf8")).quiz.items);
  return questions.find((question) => question.id === id).kind.claim.fix;
}

/** 0.1.4 accepted two proofs with nothing to break, and a fix that drops its claim's fault. */
function assertUnproved(folder, warnings) {
  const unproved = [...warnings.matchAll(/\((\S+)\): warning: not proved: /g)].map(([, item]) => item);
  assert.deepEqual(unproved, ["power-cut/proof", "suspended-holder/proof", "counter-with-expiry/fix/proof"]);
  const { promise, figure, picture } = fixOf(folder, "05-scope", "counter-with-expiry");
  assert.deepEqual([promise !== "", figure, picture], [true, null, null]);
  fencelab(folder, "check lessons", 1);
}

for (const sample of samplesIn("copies")) {
  test(`${sample} builds`, () => {
    const { folder, warnings } = build(sample);
    const lessons = readdirSync(join(folder, "lessons")).filter((name) => /^0[1-9]-/.test(name));
    assert.equal(lessons.length, 8);
    for (const lesson of lessons) assert.ok(existsSync(join(folder, "site/en", lesson, "index.html")), lesson);

    if (sample === "copies/841fec2e-new.tar.xz") assertUnproved(folder, warnings);
    rmSync(folder, { recursive: true });
  });
}
