import assert from "node:assert/strict";
import { FencedStore, LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("product 7", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
const prices = new FencedStore("greater");

const a = locks.acquire({ lock: "product 7", client: "A" });
locks.advance(30_000); // A is paused, and its lease expires
const b = locks.acquire({ lock: "product 7", client: "B" });
assert(a.granted && b.granted);

assert(prices.write({ row: "product 7", value: "95", token: b.token }).accepted);
const late = prices.write({ row: "product 7", value: "90", token: a.token });
assert.deepEqual(late, { accepted: false, reason: "stale", seen: 42n });
assert.equal(prices.row("product 7").value, "95");
