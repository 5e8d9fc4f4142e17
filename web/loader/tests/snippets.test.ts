import assert from "node:assert/strict";
import { test } from "node:test";
import { elementHtml, frameHtml, markdownBlock } from "../lab/snippets";
import { decode } from "../link/codec";

test("a Markdown block is fenced by more marks than its text has", () => {
  assert.equal(markdownBlock("lock L\n\n"), "```timeline\nlock L\n```\n");
  assert.equal(markdownBlock("# ```\n"), "````timeline\n# ```\n````\n");
});

test("the element's text stays text, and has no empty line", () => {
  const html = elementHtml('store S  accepts token > seen\n\n0s A write "</b>&"\n', "zh");
  assert.equal(
    html,
    '<fencelab-timeline lang="zh">\nstore S  accepts token > seen\n0s A write "&lt;/b>&amp;"\n</fencelab-timeline>\n',
  );
});

test("a frame's address has the whole text, and its assumptions", () => {
  const state = { text: '0s 甲 write "<&>"\n', assumptions: { faults: 1 } };
  const address = new URL(frameHtml(state, new URL("https://host/a/en/embed/"), 640)?.split('"')[1] ?? "");
  assert.equal(address.pathname, "/a/en/embed/");
  assert.deepEqual(decode(address.hash), { name: "shared", state });
});
