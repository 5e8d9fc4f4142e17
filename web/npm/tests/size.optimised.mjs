// The size of the optimised package. Its name keeps it out of the step `package`, whose modules aren't optimised.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brotliCompressSync } from "node:zlib";
import { folder } from "./support.mjs";

// The element has more than the site's first figure, since it also has to explain the mistakes in a text.
for (const [name, gate] of Object.entries({ element: 440_000, quiz: 870_000 })) {
  test(`the script of the ${name} is within its gate`, () => {
    const size = brotliCompressSync(readFileSync(join(folder, `script/${name}.js`))).length;
    assert.ok(size <= gate, `${size} bytes after brotli, of ${gate}`);
  });
}
