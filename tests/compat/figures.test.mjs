// A published figure keeps its story and its controls, because other people's pages describe them (docs/embedding.md).
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { read, target } from "../../web/bindings/tests/support.mjs";
import { figures } from "./figures.mjs";

const frozen = (release) => Object.entries(JSON.parse(read(`tests/compat/${release}/figures.json`)));

/** What a figure no longer has. It may have gained controls. */
function losses(before, now) {
  if (!now) return ["its address"];
  const lost = [];
  if (now.story.join("\n") !== before.story.join("\n")) lost.push("its story");
  if (before.slider && now.slider !== before.slider) lost.push(`the slider ${before.slider}`);
  if (before.fixed && now.fixed?.join("\n") !== before.fixed.join("\n")) lost.push("the switch to its solution");
  for (const rule of before.rules) {
    if (now.store !== before.store || !now.rules.includes(rule)) lost.push(`the button ${rule}`);
  }
  return lost;
}

for (const lang of ["zh", "en"]) {
  const today = figures(join(target, "site"), lang);

  test(`64b823dc, ${lang}: each embedded figure has its story and its controls`, () => {
    const published = frozen("64b823dc");
    assert.ok(published.length > 100);
    const lost = published.flatMap(([name, before]) => losses(before, today[name]).map((what) => `${name} has lost ${what}`));
    assert.deepEqual(lost, [], "give a figure with another story or other controls a new name");
  });
}
