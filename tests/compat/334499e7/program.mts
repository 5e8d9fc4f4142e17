// A program for what release 334499e7 added to the package: the option `slider`, and the Markdown plugins.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { draw } from "fencelab/draw";
import markdownIt from "fencelab/markdown-it";
import remark from "fencelab/remark";

const story = readFileSync("story.tl", "utf8");
assert.ok(draw(story).includes("stop-the-world"));
assert.equal(draw(story, { slider: false }), draw(story));
assert.notEqual(draw(story, { slider: true }), draw(story));

const require = createRequire(import.meta.url);
for (const plugin of [markdownIt, require("fencelab/markdown-it")]) {
  const md = require("markdown-it")().use(plugin, { lang: "zh", theme: "dark", width: 400 });
  const html: string = md.render(`~~~timeline ask="Why?"\n${story}~~~\n`);
  for (const part of ["<fencelab-timeline", 'lang="zh"', 'theme="dark"', 'ask="Why?"', "<svg"]) assert.ok(html.includes(part), part);
}

const tree = { type: "root", children: [{ type: "code", lang: "timeline", meta: "lang=zh", value: story }] };
remark({ width: 400 })(tree, {});
assert.ok(JSON.stringify(tree).includes("fencelab-timeline"));
