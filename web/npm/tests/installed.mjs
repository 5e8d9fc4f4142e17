// Uses each entry of an installed package. `cargo xtask release` copies this into a project that has one.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);
const slim = await import("fencelab/slim");
await slim.init(readFile(require.resolve("fencelab/fencelab_bg.wasm")));
const drawing = [await import("fencelab/draw"), require("fencelab/draw")];
const text = 'lock L\nstore S\nA acquire -> token=1\nA write "a" -> accepted\n';
for (const { run } of [await import("fencelab"), require("fencelab"), slim, ...drawing]) {
  assert.deepEqual(
    run(text).expectations.map((it) => it.passed),
    [true, true],
  );
}
for (const { draw } of drawing) assert.match(draw(text), /<svg/);
for (const plugin of ["fencelab/markdown-it", "fencelab/remark"])
  assert.equal(typeof (await import(plugin)).default, "function");
assert.equal(typeof require("fencelab/markdown-it"), "function");
for (const { everyPause } of [await import("fencelab/test"), require("fencelab/test")])
  await everyPause({ workers: ["A", "B"], run: ({ store }) => store.write({ row: "x", value: 1 }) });
await readFile("node_modules/fencelab/script/element.js");
assert.match(await readFile("node_modules/fencelab/README.md", "utf8"), /^# fencelab\n/);
// Without a page, it only has to be there.
await import("fencelab/element");
require("fencelab/element");
for (const quiz of [await import("fencelab/quiz"), require("fencelab/quiz")])
  assert.deepEqual(await quiz.startCodeBlocks(), []);
console.log("Each entry of the package works.");
