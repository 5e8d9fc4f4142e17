// A program for release b0b87db: every entry, function and method of the package.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import * as fencelab from "fencelab";
import { draw } from "fencelab/draw";
import * as slim from "fencelab/slim";

const { edit, explore, FencedStore, flips, format, handles, LeaseManager, parse, run, setPolicy, setTime, TokenGenerator, toJSON } = fencelab;

// Results may gain fields.
function has<T extends object>(result: T | undefined, fields: Record<string, unknown>): void {
  assert.deepEqual({ ...result, ...fields }, result);
}

const require = createRequire(import.meta.url);
const module = readFileSync(require.resolve("fencelab/fencelab_bg.wasm"));
await slim.init(module);
slim.initSync(module);
for (const entry of [slim, require("fencelab"), require("fencelab/draw")]) has(entry.run(""), { version: 1, passed: true });

const tokens = new TokenGenerator();
tokens.setSource("G", { kind: "global", from: 7n });
tokens.setSource("T", { kind: "client-time" });
assert.deepEqual([tokens.mint("G"), tokens.mint("T", 1_500)], [7n, 1_500n]);
tokens.free();
assert.throws(() => tokens.mint("G"), { code: "gone" });

const locks = new LeaseManager();
locks.define("L", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
const [a, b] = [{ lock: "L", client: "A" }, { lock: "L", client: "B" }];
has(locks.acquire({ ...a, now: 0 }), { granted: true, holder: "A", token: 41n, number: 1, grantedAt: 0, expiresAt: 10_000 });
has(locks.acquire({ ...b, now: 1 }), { granted: false, reason: "held", by: "A" });
has(locks.renew({ ...a, now: 5_000 }), { renewed: true, expiresAt: 15_000 });
has(locks.check({ ...a, now: 6_000 }), { holds: true });
has(locks.release({ ...b, now: 6_000 }), { released: false, reason: "not-holder" });
has(locks.holder({ lock: "L", now: 6_000 }), { holder: "A" });
has(locks.expire({ lock: "L", now: 15_000 }), { holder: "A" });

const store = new FencedStore("greater-or-equal");
assert.equal(store.policy, "greater-or-equal");
has(store.raise({ row: "r", token: 42n }), { accepted: true });
has(store.check({ row: "r", token: 41n }), { accepted: false, reason: "stale", seen: 42n });
has(store.write({ row: "r", token: 42n, value: "B", operation: 1, key: "k", read: { version: 0 } }), { accepted: true, replayed: false });
has(store.row("r"), { value: "B", watermark: 42n, isNull: false, version: 1 });
assert.throws(() => store.raise({ token: -1n }), { code: "bad-argument", argument: "request.token" });
assert.equal(toJSON({ token: 42n }, 0), '{"token":"42"}');

const text = 'lock L lease 10s\nstore S accepts any\n0s A acquire\n1s A pause 15s\n2s A write "A"\n11s B acquire\n12s B write "B"\n';
has(parse(format(text)), { version: 1, readable: true });
has(run(text).outcome, { kind: "overwritten", impact: "harm", by: "A", lost: "B", store: "S" });
const pause = handles(text).findIndex(({ kind }) => kind === "pause-end");
has(flips(text, pause)[0], { value: 9_000, at: 10_000 });
has(run(edit(text, setTime(text, handles(text)[pause].span, 5_000))).outcome, { kind: "in-order" });
has(run(edit(text, setPolicy(text, "S", "greater"))).outcome, { kind: "late-refused" });
assert.throws(() => run("lock L\nA aquire\n"), { code: "unreadable-timeline" });
assert.match(draw(text, { lang: "zh", theme: "dark", width: 960 }), /^<svg/);

const assumptions = { shortPauses: false, clocksAgree: true, inOrder: true, faults: 0, onlyClientsFail: false };
const explored = explore(text, { ...assumptions, statesMax: 100_000, fix: true, policies: true, onProgress: () => true });
has(explored, { answer: "broken", complete: true });
has(explore(explored.fix?.text ?? ""), { answer: "safe" });
