// A program for release 8885458, with the names that have changed since.
import assert from "node:assert/strict";
import { FencedStore, flips, handles, type Instead, run, toJSON, type What } from "fencelab";

const text = `
lock  L  lease 10s  tokens from 41
store S  accepts token > seen

t0  A acquire      -> lease=10s, token=41
t1  A pause 30s
t2  lease expires
t3  B acquire      -> token=42 -> storage accepts
t4  A resumes      -> token=41 -> storage rejects
`;
const { met, outcome, events } = run(text);
const first: What = events[0];
assert.deepEqual([met, outcome.kind, outcome.harm, first.kind], [true, "late-refused", false, "granted"]);

const unfenced = text.replace("token > seen", "any");
const instead: Instead[] = run(unfenced).expectations.filter((it) => !it.met).map((it) => it.instead);
assert.deepEqual(instead, [{ kind: "accepted" }]);
const json = JSON.parse(toJSON(run(unfenced)));
assert.deepEqual([json.met, json.outcome.harm], [false, true]);

const pause = handles(unfenced).findIndex(({ kind }) => kind === "pause-end");
assert.deepEqual(flips(unfenced, pause).map(({ before, after }) => [before.harm, after.harm]), [[false, false], [false, true]]);

const store = new FencedStore("operation");
assert.equal(store.write({ token: 42n, owner: "A", operation: 1, value: "a" }).accepted, true);
assert.equal(store.check({ token: 42n, owner: "B", operation: 1 }).accepted, false);
