// A published figure keeps its story and its controls, because other people's pages describe them (docs/frames.md).
import assert from "node:assert/strict";
import { test } from "node:test";
import { connections, figures } from "./figures.mjs";
import { entriesOf, SITE, samplesIn } from "./samples.mjs";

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

// Release 64b823dc told most stories anew, and these can't have the slider that they had before. They have another one.
const OTHER_SLIDER = {
  "01-two-executors/crash": "when A restarts changes nothing",
  "02-timeline/predict-raised": "64b823dc gave it another slider",
  "02-timeline/raised": "64b823dc gave it another slider",
  "03-token/clock": "a client would write after it was denied the lock",
  "03-token/predict-clock": "a client would write after it was denied the lock",
  "03-token/wrap": "when A writes changes nothing",
  "05-scope/bumped": "the snapshot's age changes nothing",
  "05-scope/predict-bumped": "the snapshot's age changes nothing",
  "06-limits/reads": "its story has no pause",
  "07-misconceptions/overlap": "its story has no pause",
  "cron/fixed": "no length on its axis changes anything",
  "never-expires/fixed": "`handle` would drag the length of B's job, which changes nothing",
  "pooler/fixed": "no length on its axis changes anything",
};

// In these, the switch to the solution is what turns the database's check on.
const CHECK_IS_THE_FIX = ["04-checking/gate", "07-misconceptions/in-the-app"];

/** What a slider moves, whatever its numbers: `pause-end A pause`. */
function dragged(slider) {
  const [kind, statement] = slider.split(": ");
  const words = statement.replace(/^[\d+t]\S* /, "").split(" ");
  return [kind, ...words.slice(0, 2)].join(" ");
}

/** Beside "no check", `>` and `>=` are the same button: "reject older tokens". */
function buttons(rules) {
  const isToggle = rules.length === 2 && rules[0] === "any";
  return isToggle ? rules.map((rule) => rule.replace(">=", ">")) : rules;
}

/** The controls of c7b2835c that a figure lacks. Its story is frozen only since 64b823dc. */
function lostControls(name, before, now) {
  const lost = [];
  if (before.slider) {
    const isKept = now.slider && (name in OTHER_SLIDER || dragged(now.slider) === dragged(before.slider));
    if (!isKept) lost.push(`the slider ${before.slider}`);
  }
  if (before.hasFix && !now.fixed) lost.push("the switch to its solution");
  if (CHECK_IS_THE_FIX.includes(name)) return lost;
  const gone = buttons(before.rules).filter((rule) => !buttons(now.rules).includes(rule));
  return [...lost, ...gone.map((rule) => `the button ${rule}`)];
}

for (const lang of ["zh", "en"]) {
  const today = figures(SITE, lang);

  for (const sample of samplesIn("figures")) {
    test(`${sample}, ${lang}: each embedded figure has its story and its controls`, () => {
      const lost = [];
      for (const [name, before] of entriesOf(sample)) {
        for (const what of losses(before, today[name])) lost.push(`${name} has lost ${what}`);
      }
      assert.deepEqual(lost, [], "give a figure with another story or other controls a new name");
    });
  }

  for (const sample of samplesIn("figure-controls")) {
    test(`${sample}, ${lang}: each embedded figure has its controls`, () => {
      const lost = [];
      for (const [name, before] of entriesOf(sample)) {
        for (const what of lostControls(name, before, today[name])) lost.push(`${name} has lost ${what}`);
      }
      assert.deepEqual(lost, []);
    });
  }

  for (const sample of samplesIn("connections")) {
    test(`${sample}, ${lang}: each embedded figure of connections has its scripts and its order`, () => {
      const found = connections(SITE, lang);
      for (const [name, { scripts, story }] of entriesOf(sample)) {
        assert.deepEqual(found[name]?.scripts.slice(0, scripts.length), scripts, name);
        assert.deepEqual(found[name].story, story, name);
      }
    });
  }
}
