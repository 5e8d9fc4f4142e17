// The programs in docs/library.md, docs/workers.md and examples/, as a user of the installed package runs them.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { output, project, tool } from "./project.mjs";
import { read, root } from "./support.mjs";

const { place } = project();
const page = read("docs/library.md");
const blocks = [...page.matchAll(/^```(js|ts)\n(.*?)^```/gms)];

function compile(files) {
  const options = ["--strict", "--module", "nodenext", "--target", "es2022"];
  const nodeTypes = ["--types", "node", "--typeRoots", join(root, "web/e2e/node_modules/@types")];
  output(tool("web/e2e", "tsc"), [...options, ...nodeTypes, ...files], place);
}

test("the manual's programs pass `tsc --strict`, and their assertions hold", () => {
  assert.equal(blocks.length, page.match(/^```rust/gm).length, "each Rust program has a twin");

  for (const [number, [, , source]] of blocks.entries()) writeFileSync(join(place, `${number}.mts`), source);
  compile(blocks.map((_, number) => `${number}.mts`));

  for (const [number, [, language, source]] of blocks.entries()) {
    // A JavaScript block has to run without the compiler, too.
    if (language === "js") writeFileSync(join(place, `${number}.mjs`), source);
    output("node", [`${number}.mjs`], place);
  }
});

test("the first program prints its machines, and loses the price without the fence", () => {
  const [[, , source]] = blocks;
  writeFileSync(join(place, "first.mjs"), source);
  assert.match(output("node", ["first.mjs"], place), /^LeaseManager .*holder: 'B'.*FencedStore .*watermark: 42n/s);

  writeFileSync(join(place, "first.mjs"), source.replace('"greater"', '"any"'));
  assert.throws(() => output("node", ["first.mjs"], place), /accepted: true/);
});

/** Runs a file of tests. Within a test, Node would take it for a part of this one. */
function runTests(file) {
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  return spawnSync("node", [file], { cwd: place, env, encoding: "utf8" });
}

test("the tests of a worker pass, and the guide's fails as shown once its raise is gone", () => {
  const guide = read("docs/workers.md");
  const block = (language) => guide.split(`\`\`\`${language}\n`)[1].split("```")[0];
  writeFileSync(join(place, "visits.test.mts"), block("ts"));
  writeFileSync(join(place, "example.test.mts"), read("examples/every-pause.test.ts"));
  compile(["visits.test.mts", "example.test.mts"]);
  for (const file of ["visits.test.mts", "example.test.mts"]) {
    const { status, stdout } = runTests(file);
    assert.ok(status === 0 && /pass [12]/.test(stdout), stdout);
  }

  const broken = block("ts")
    .replace(/.*store\.raise.*\n/, "")
    .replace(/^ {2}\}\);/m, "  }).catch(savePicture);");
  writeFileSync(join(place, "visits.test.mts"), broken + block("js"));
  const printed = runTests("visits.test.mts").stdout.replace("visits.test.mts:10", "visits.test.ts:10");
  for (const line of block("text").split("\n")) assert.ok(printed.includes(line), `${line} is not in\n${printed}`);
  assert.match(readFileSync(join(place, "lost.svg"), "utf8"), /A's write is lost/);
});
