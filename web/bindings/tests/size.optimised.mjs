// The size of the optimised package. Its name keeps it out of the step `package`, whose modules aren't optimised.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brotliCompressSync } from "node:zlib";
import { folder } from "./support.mjs";

test("the element is within its gate", () => {
  // More than the site's first figure, since it also has to explain the mistakes in a text.
  const gate = 362_000;
  const size = brotliCompressSync(readFileSync(join(folder, "script/element.js"))).length;
  assert.ok(size <= gate, `${size} bytes after brotli, of ${gate}`);
});
