// One text has one verdict: the package's is the command's. The lab shows the package's.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { folder, load, root, target } from "./support.mjs";

const { array, constantFrom, sample, tuple } = createRequire(join(root, "web/e2e/package.json"))("fast-check");
const { explore } = await load(folder, "index.js");
const command = process.env.FENCELAB_CLI ?? join(target, "debug/fencelab");

const step = constantFrom(
  "raise",
  "read\n  write +1 from read",
  'read\n  write "merged"',
  "read\n  if value > 0: write -1",
  "write +1",
  "work 8s renewing every 3s",
);

const program = tuple(
  constantFrom("any", "token >= seen", "version = read"),
  array(step, { minLength: 1, maxLength: 3 }),
  constantFrom("", "always S >= 0", "finally S <= 3"),
  constantFrom("", "allow job-ran-twice", "allow acknowledged-write-lost"),
).map(
  ([policy, steps, goal, allowed]) =>
    `lock L\nstore S = 1  accepts ${policy}\nworker A, B:\n  acquire\n  ${steps.join("\n  ")}\n  release\n${goal}\n${allowed}\n`,
);

test("the package and the command agree on random programs", async () => {
  const answers = new Set();
  for (const text of await sample(program, { seed: 1, numRuns: 60 })) {
    const ours = explore(text, { fix: true });
    const { stdout } = spawnSync(command, ["explore", "-", "--json", "--lang", "en"], {
      input: text,
      encoding: "utf8",
    });
    const theirs = JSON.parse(stdout);

    assert.deepEqual(
      [ours.answer, ours.reason, ours.sentence.en, ours.fix?.text, ours.fromRead?.text],
      [theirs.answer, theirs.reason, theirs.says, theirs.fix?.text, theirs.fromRead?.text],
      text,
    );
    answers.add(ours.answer);
  }
  assert.deepEqual([...answers].sort(), ["broken", "nothing-to-break", "safe"]);
});
