// The programs in docs/library.md, as a user of the installed package runs them.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { output, project, tool } from "./project.mjs";
import { read, root } from "./support.mjs";

const { place } = project(["vitest"]);
const page = read("docs/library.md");
const blocks = [...page.matchAll(/^```(js|ts)\n(.*?)^```/gms)];

test("the manual's programs pass `tsc --strict`, and their assertions hold", () => {
  assert.equal(blocks.length, page.match(/^```rust/gm).length, "each Rust program has a twin");

  for (const [number, [, , source]] of blocks.entries()) writeFileSync(join(place, `${number}.mts`), source);
  const options = ["--strict", "--module", "nodenext", "--target", "es2022", "--skipLibCheck"];
  const nodeTypes = ["--types", "node", "--typeRoots", join(root, "web/e2e/node_modules/@types")];
  const files = blocks.map((_, number) => `${number}.mts`);
  output(tool("web/e2e", "tsc"), [...options, ...nodeTypes, ...files], place);

  for (const [number, [, language, source]] of blocks.entries()) {
    if (source.includes('from "vitest"')) {
      writeFileSync(join(place, "worker.test.ts"), source);
      output(tool("web/e2e", "vitest"), ["run"], place);
      continue;
    }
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
