// The programs in docs/library.md and docs/machines.md, as a user of the installed package runs them.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { output, project, tool } from "./project.mjs";
import { read, root } from "./support.mjs";

const { place } = project();

test("the manual's programs pass `tsc --strict`, and their assertions hold", () => {
  const page = read("docs/library.md");
  const programs = (text) => [...text.matchAll(/^```(js|ts)\n(.*?)^```/gms)];
  assert.equal(programs(page).length, page.match(/^```rust/gm).length, "each Rust program has a twin");
  const blocks = [...programs(page), ...programs(read("docs/machines.md"))];

  for (const [number, [, , source]] of blocks.entries()) writeFileSync(join(place, `${number}.mts`), source);
  const options = ["--strict", "--module", "nodenext", "--target", "es2022", "--skipLibCheck"];
  const nodeTypes = ["--types", "node", "--typeRoots", join(root, "web/e2e/node_modules/@types")];
  const files = blocks.map((_, number) => `${number}.mts`);
  output(tool("web/e2e", "tsc"), [...options, ...nodeTypes, ...files], place);

  for (const [number, [, language, source]] of blocks.entries()) {
    // A JavaScript block has to run without the compiler, too.
    if (language === "js") writeFileSync(join(place, `${number}.mjs`), source);
    output("node", [`${number}.mjs`], place);
  }
});

test("the three machines print their state, and lose the price without the fence", () => {
  const [, source] = read("docs/machines.md").match(/^```js\n(.*?)^```/ms);
  writeFileSync(join(place, "machines.mjs"), source);
  const printed = output("node", ["machines.mjs"], place);
  assert.match(printed, /^TokenGenerator .*nextToken: 3n.*LeaseManager .*holder: 'B'.*FencedStore .*watermark: 42n/s);

  writeFileSync(join(place, "machines.mjs"), source.replace('"greater"', '"any"'));
  assert.throws(() => output("node", ["machines.mjs"], place), /accepted: true/);
});
