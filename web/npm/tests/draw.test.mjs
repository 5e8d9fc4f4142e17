// Pictures: those of the command, and so those of the pages.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { folder, load, read, refuses, root, target, thrown } from "./support.mjs";

const { draw, run } = await load(folder, "draw.js");
const command = process.env.FENCELAB_CLI ?? join(target, "debug/fencelab");

test("a picture is the command's, byte for byte", () => {
  const looks = [{}, { lang: "zh", theme: "dark" }, { lang: "en", width: 320 }, { lang: "zh", width: 4_000 }];
  const timelines = ["tests/timelines/ok/seed.tl", "web/npm/tests/everything.tl"];
  for (const timeline of timelines) {
    for (const look of looks) {
      const options = Object.entries({ lang: "en", ...look }).flatMap(([name, it]) => [`--${name}`, it]);
      const drawn = execFileSync(command, ["draw", timeline, ...options], { cwd: root, encoding: "utf8" });
      assert.equal(draw(read(timeline), look), drawn, `${timeline} ${options}`);
    }
  }
});

test("a slider is drawn only if it's asked for", () => {
  const timeline = "tests/timelines/ok/seed.tl";
  const drawn = execFileSync(command, ["draw", timeline, "--lang", "en", "--slider"], { cwd: root, encoding: "utf8" });
  assert.equal(draw(read(timeline), { slider: true }), drawn);
  assert.notEqual(draw(read(timeline)), drawn);
  refuses("options.slider", () => draw("", { slider: "yes" }));
});

test("a text with errors gives the error that running it gives", () => {
  const text = "lock L\nA aquire\n";
  const [drawing, running] = [draw, run].map((call) => thrown("unreadable-timeline", () => call(text)));
  assert.equal(drawing.message, running.message);
  assert.deepEqual(drawing.diagnostics, running.diagnostics);
});

test("options that don't exist are refused", () => {
  assert.match(refuses("options.theme", () => draw("", { theme: "red" })), /one of light, dark/);
  assert.match(refuses("options.lang", () => draw("", { lang: "fr" })), /one of en, zh/);
  for (const width of [319, 4_001, -1, 500.5, "500"]) refuses("options.width", () => draw("", { width }));
  refuses("options.colour", () => draw("", { colour: "red" }));
  refuses("options", () => draw("", "dark"));
  refuses("text", () => draw());
});
