import assert from "node:assert/strict";
import { FencedStore, LeaseManager, TokenGenerator } from "fencelab";

// The token generator is a counter for each lock. A lease manager has one built in.
const tokens = new TokenGenerator();
assert.deepEqual([tokens.mint("price"), tokens.mint("price")], [1n, 2n]);

// The lease manager grants a lock and mints its token, in one step.
const locks = new LeaseManager();
locks.define("price", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
const a = locks.acquire({ lock: "price", client: "A" });
locks.advance(30_000); // A is paused, and its lease expires
const b = locks.acquire({ lock: "price", client: "B" });
assert(a.granted && b.granted);
assert.deepEqual([a.token, b.token, locks.nextToken("price")], [41n, 42n, 43n]);

// The fenced store has seen 42, so it rejects 41.
const store = new FencedStore("greater", { rows: { price: "100" } });
assert(store.write({ row: "price", value: "95", token: b.token }).accepted);
const late = store.write({ row: "price", value: "90", token: a.token });
assert.deepEqual(late, { accepted: false, reason: "stale", seen: 42n });
assert.deepEqual(store.state.rows, [{ name: "price", value: "95", watermark: 42n, version: 2 }]);

console.log(tokens, locks, store);
assert(!locks.release(a).released); // A's lease is over
assert(locks.release(b).released);
