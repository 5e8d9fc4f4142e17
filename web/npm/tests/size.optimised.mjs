// The size of the optimised package. Its name keeps it out of the step `package`, whose modules aren't optimised.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { imported, output, project, tool } from "./project.mjs";
import { folder } from "./support.mjs";

// The element has more than the site's first figure, since it also explains the mistakes in a text, and judges tasks.
for (const [name, gate] of Object.entries({ element: 700_000, quiz: 975_000 })) {
  test(`the script of the ${name} is within its gate`, () => {
    const size = brotliCompressSync(readFileSync(join(folder, `script/${name}.js`))).length;
    assert.ok(size <= gate, `${size} bytes after brotli, of ${gate}`);
  });
}

const PROGRAM = `
  import { FencedStore, LeaseManager, TokenGenerator } from "fencelab";
  const locks = new LeaseManager();
  locks.define("L", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
  const { token } = locks.acquire({ lock: "L", client: "A", now: 0 });
  const { row } = new FencedStore("greater").write({ token, value: "x" });
  console.log(row.watermark, new TokenGenerator().mint("L"));
`;

const PRINTED = "41n 1n\n";

/**
 * Bundles the program as a user's build for production does, and returns each bundler's script.
 * @param {string} place a project that has the package installed
 * @returns {Promise<Record<string, string>>}
 */
async function bundlesOfClasses(place) {
  writeFileSync(join(place, "classes.js"), PROGRAM);
  const esbuild = output(tool("web", "esbuild"), ["classes.js", "--bundle", "--minify"], place);

  writeFileSync(join(place, "index.html"), '<script type="module" src="./classes.js"></script>');
  const vite = await imported("vite");
  // The polyfill needs a page, and the test runs the script in Node.
  await vite.build({ root: place, logLevel: "error", build: { modulePreload: { polyfill: false } } });
  const assets = join(place, "dist/assets");
  const scripts = readdirSync(assets).map((name) => readFileSync(join(assets, name), "utf8"));
  return { esbuild, Vite: scripts.join("\n") };
}

const CLASSES_GATE = 60_000;
const { place } = project();

test("a bundle of the three classes works, and is within its gate", async (context) => {
  for (const [bundler, script] of Object.entries(await bundlesOfClasses(place))) {
    writeFileSync(join(place, "bundle.mjs"), script);
    assert.equal(output("node", ["bundle.mjs"], place), PRINTED, bundler);
    const size = gzipSync(script).length;
    context.diagnostic(`${bundler}: ${size} bytes after gzip`);
    assert.ok(size <= CLASSES_GATE, `${bundler}: ${size} bytes after gzip, of ${CLASSES_GATE}`);
  }
});
