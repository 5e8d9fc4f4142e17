// How the elements and the Markdown plugins lay out a message of several lines.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toHtml } from "../../npm/plugins/hast";
import { notes } from "../../npm/plugins/rendered";

test("indented lines stay together as a listing, with their indentation", () => {
  const message = "This order fails:\n    lock L\n\n    0s  A acquire\nMove the `[x]`.";
  const html = toHtml(notes([[message, "", ""]]));
  const listing = "<pre><code>    lock L&#10;&#10;    0s  A acquire</code></pre>";
  assert.ok(html.includes(`<div>This order fails:</div>${listing}<div>Move the <code>[x]</code>.</div>`), html);
});
