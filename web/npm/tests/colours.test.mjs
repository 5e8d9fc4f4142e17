// A drawing has its theme's colours in a program that knows SVG and no style sheets. That's resvg, from npm: its crate
// would take two minutes to compile.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { root, target } from "./support.mjs";

const { Resvg } = createRequire(join(root, "web/e2e/"))("@resvg/resvg-js");
const command = process.env.FENCELAB_CLI ?? join(target, "debug/fencelab");

// Letters are drawn so large that some points have nothing but their colour.
const SCALE = 2;

// As in `web/styles/`: panel, the first worker's lease, ink of letters, and the water's surface.
const COLOURS = {
  light: [0xf5f3ec, 0x5238d0, 0x1d1f24, 0x1a5a9e],
  dark: [0x1d2027, 0xa08cff, 0xe6e4de, 0x86bdf5],
};

function drawn(theme, lang) {
  const options = ["draw", "tests/timelines/ok/seed.tl", "--slider", "--theme", theme, "--lang", lang];
  const svg = execFileSync(command, options, { cwd: root, encoding: "utf8" });
  return new Resvg(svg, { fitTo: { mode: "zoom", value: SCALE } }).render().pixels;
}

function count(pixels, colour) {
  const opaque = colour * 256 + 255;
  let found = 0;
  for (let at = 0; at < pixels.length; at += 4) {
    if (pixels.readUInt32BE(at) === opaque) found += 1;
  }
  return found;
}

for (const [theme, colours] of Object.entries(COLOURS)) {
  for (const lang of ["zh", "en"]) {
    test(`${theme}, ${lang}: ground, bars and letters have the colours of the theme`, () => {
      const pixels = drawn(theme, lang);
      const [ground, bars, ink, surface] = colours.map((colour) => count(pixels, colour));
      assert.ok(ground > 500_000 && bars > 20_000, `${ground}, ${bars}`);
      assert.ok(ink > 500 && surface > 50, `${ink}, ${surface}: are there fonts?`);
      assert.equal(count(pixels, 0x000000), 0, "black is what was not understood");
    });
  }
}
