// A program for what release aae5069 added to the package: programs, goals and headlines.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { type ExploreReason, explore, format, parse, run, type Words } from "fencelab";
import { draw } from "fencelab/draw";

const broken = readFileSync("programs/check-stock.tl", "utf8");
const safe = readFileSync("programs/raise-first.tl", "utf8");

const isProgram: boolean = parse(broken).program;
assert.ok(isProgram);
assert.equal(parse("lock L\nworker A\n  acquire\n").diagnostics[0]?.code, "missing-colon");
assert.match(format("store S\nworker A:\n\tread\n"), /\n {2}read\n/);
assert.match(draw(broken), /^<svg/);

const inTurn = run(broken);
const timeline: string | undefined = inTurn.timeline;
assert.ok(inTurn.passed);
assert.equal(parse(timeline ?? broken).program, false);

const explored = explore(broken, { policies: true });
assert.equal(explored.answer, "broken");
assert.equal(explored.broken[0]?.problem, "goal");
assert.equal(explored.policies[0]?.store, "Stock");
const headline: { kind: string; impact: string; sentence: Words } = run(explored.broken[0]?.text ?? "").headline;
assert.deepEqual([headline.kind, headline.impact], ["goal-missed", "harm"]);

const proved: { answer: string; reason: ExploreReason | undefined; bounds: Words[] } = explore(safe);
assert.deepEqual([proved.answer, proved.reason], ["safe", undefined]);
