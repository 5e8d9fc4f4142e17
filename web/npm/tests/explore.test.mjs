// Trying every order: the four answers, what they come with, and options that don't fit.
import assert from "node:assert/strict";
import { test } from "node:test";
import { folder, load, read, refuses, thrown } from "./support.mjs";

const { FencedStore, explore, format, parse, run, toJSON } = await load(folder, "index.js");

const fenced = read("tests/timelines/truths/02-lost-update.bites.tl");
const fixed = read("tests/timelines/truths/02-lost-update.cured.tl");

test("what can go wrong comes with a timeline that shows it, one that works, and a fix", () => {
  const it = explore(fenced, { fix: true });
  assert.equal(it.answer, "broken");
  const [{ problem, text, name }] = it.broken;
  assert.equal(problem, "acknowledged-write-lost");
  assert.equal(it.worst.problem, problem);
  assert.match(name.zh, /\p{Script=Han}/u);
  const isLost = (text) => run(text).verdicts.some((it) => it.property === problem && !it.holds);
  assert.ok(isLost(text));
  assert.ok(!isLost(it.near.text));
  assert.match(it.near.sentence.en, /earlier|later/);
  assert.equal(explore(it.fix.text).answer, "safe");
});

test("safe means that all orders were tried", () => {
  const it = explore(fixed, { fix: true });
  assert.equal(it.answer, "safe");
  assert.deepEqual(it.broken, []);
  assert.ok(it.orders > 100 && it.states > 20);
  assert.equal(it.near ?? it.fix, undefined);
  assert.deepEqual(it.policies, []);
  assert.equal(JSON.parse(toJSON(it)).orders, it.orders);
});

test("a design gets the verdict that the command gives it", () => {
  const explored = (name) => explore(read(`tests/cases/verdicts/${name}.tl`));
  assert.equal(explored("goal-hides-harm.broken").answer, "broken");

  const allowing = explored("heartbeat.holds");
  assert.equal(allowing.answer, "safe");
  assert.match(allowing.sentence.en, /`allow job-ran-twice`/);

  const { answer, reason, fromRead } = explored("unused-read.refused");
  assert.deepEqual([answer, reason], ["nothing-to-break", "unused-read"]);
  assert.equal(explore(fromRead.text).answer, "broken");
});

test("a search that stops early proves nothing", () => {
  assert.equal(explore(fixed, { statesMax: 20 }).answer, "stopped");
  const counts = [];
  const onProgress = (states) => { counts.push(states); return false; };
  const { answer, states } = explore(fixed, { faults: 3, onProgress });
  assert.deepEqual([answer, counts.length, counts[0] <= states], ["stopped", 1, true]);
});

test("without a late write there is nothing to break", () => {
  assert.equal(explore(read("tests/timelines/truths/05-equal.cured.tl")).answer, "nothing-to-break");
});

test("each assumption can be dropped", () => {
  const answers = [{}, { faults: 1 }].map((options) => explore(fixed, options).answer);
  assert.deepEqual(answers, ["safe", "broken"]);
  const late = fixed.replace(/accepts .*/, "accepts any");
  const bare = late.replace("23s  A", "11s  A");
  const short = { shortPauses: true };
  assert.equal(explore(late, short).answer, "broken", "its own run loses a write");
  assert.equal(explore(bare, short).broken.length, 0);
  assert.equal(explore(bare, { ...short, clocksAgree: false }).answer, "broken");
});

test("every policy of the store is tried on demand", () => {
  const { policies } = explore(fixed, { policies: true });
  assert.equal(policies.length, 10);
  assert.ok(policies.some(({ policy, answer }) => policy === "any" && answer === "broken"));
  for (const { broken } of policies) for (const { text } of broken) run(text);
});

test("a program is explored, run and formatted", () => {
  const cron = read("tests/cases/programs/cron.broken.tl");
  const [example] = explore(cron).broken;
  assert.equal(example.problem, "goal");
  assert.equal(example.sentence.en, "Sent is 2, but should always be at most 1.");
  assert.deepEqual([run(example.text).outcome.kind, run(example.text).passed], ["goal-missed", true]);
  assert.deepEqual([run(cron).outcome.impact, run(cron).passed], ["harm", false]);
  assert.match(run(cron).timeline, /A release\n.* B acquire/);
  assert.equal(explore(read("tests/cases/programs/runs-table.safe.tl")).answer, "safe");
  assert.equal(format(cron.replaceAll("\n  ", "\n\t")), format(cron));
  const { diagnostics } = thrown("unreadable-timeline", () => explore(cron.replace("try ", "")));
  assert.deepEqual(diagnostics.map(({ code }) => code), ["never-denied"]);
});

test("a timeline that leaves something open comes back as a program", () => {
  const it = explore(read("tests/cases/timelines/looked-and-left.unproven.tl"));
  assert.deepEqual([it.answer, it.reason, parse(it.program.text).program], ["nothing-to-break", "open", true]);
  assert.equal(explore(read("tests/timelines/ok/job.tl")).answer, "safe");
  thrown("unreadable-timeline", () => explore("A flies"));
});

test("kinds of fault can be chosen", () => {
  const turns = "lock L  lease forever\nworker A, B:\n  acquire\n  release\n";
  assert.equal(explore(turns, { faultKinds: ["crash"] }).answer, "broken");
  const { answer, faultKinds } = explore(turns, { faults: 2, faultKinds: ["restart", "duplicate"] });
  assert.deepEqual([answer, faultKinds], ["safe", ["duplicate", "restart"]]);
  refuses("options.faultKinds[1]", () => explore(turns, { faultKinds: ["crash", "crashes"] }));
  for (const faultKinds of ["crash", []]) refuses("options.faultKinds", () => explore(turns, { faultKinds }));
});

test("an option that doesn't fit is refused by name", () => {
  for (const [name, value] of [["shortPauses", 1], ["faults", -1], ["faults", 256], ["statesMax", "9"], ["onProgress", {}]]) {
    refuses(`options.${name}`, () => explore(fixed, { [name]: value }));
  }
  refuses("options.pauses", () => explore(fixed, { pauses: true }));
});

test("what onProgress throws reaches the caller, and nothing else breaks", () => {
  const store = new FencedStore("greater");
  const enough = new RangeError("enough");
  const onProgress = () => { throw enough; };
  assert.throws(() => explore(fixed, { faults: 3, onProgress }), (error) => error === enough);
  assert.ok(store.write({ token: 1n, value: "x" }).accepted);
});
