// Users' own timelines keep the controls that a release gave them, because their pages describe those controls.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { launchBrowser } from "../../web/npm/tests/project.mjs";
import { folder, load, read, target } from "../../web/npm/tests/support.mjs";
import { inDrawing, inElement, inFrame, inLesson, OWN_FIGURES } from "./controls.mjs";

// The newest comes first: where two releases gave a figure different controls, the newer one's stay.
// Release 346db866 gave the same controls as 6db2e749.
const RELEASES = ["6db2e749", "334499e7", "64b823dc"].map((release) => JSON.parse(read(`tests/compat/${release}/controls.json`)));

function assertKept(place, today) {
  const lost = [];
  for (const [name] of OWN_FIGURES) {
    const published = RELEASES.flatMap((release) => release[place][name] ?? []);
    assert.notEqual(published.length, 0, `no release has recorded ${name}`);
    const now = today[name];

    const slider = published.find((before) => before.slider)?.slider;
    if (slider && now.slider !== slider) lost.push(`${name} has lost the slider ${slider}`);

    const { store, rules = [] } = published.find((before) => before.rules?.length > 0) ?? {};
    for (const rule of rules) {
      if (now.store !== store || !now.rules.includes(rule)) lost.push(`${name} has lost the button ${rule}`);
    }
  }
  assert.deepEqual(lost, []);
}

async function newTab(context) {
  const browser = await launchBrowser();
  context.after(() => browser.close());
  return browser.newPage();
}

test("own timelines keep their controls in the element", async (context) => {
  assertKept("element", await inElement(await newTab(context), join(folder, "script/element.js")));
});

test("own timelines keep their controls in an iframe", async (context) => {
  assertKept("frame", await inFrame(await newTab(context), join(target, "site")));
});

test("own timelines keep their controls in an author's lesson", (context) => {
  const place = mkdtempSync(join(tmpdir(), "fencelab-"));
  context.after(() => rmSync(place, { recursive: true }));
  assertKept("lesson", inLesson(process.env.FENCELAB_CLI, place));
});

test("own timelines keep their slider in a drawing", async () => {
  const { draw } = await load(folder, "draw.js");
  assertKept("drawing", inDrawing(draw));
});
