import assert from "node:assert/strict";
import { FencedStore, LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("product 7", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
const prices = new FencedStore("greater");
const lockBackup = locks.backup();
const storeBackup = prices.backup();

const a = locks.acquire({ lock: "product 7", client: "A" });
locks.advance(30_000); // A is paused, and its lease expires
const b = locks.acquire({ lock: "product 7", client: "B" });
assert(a.granted && b.granted);
assert(prices.write({ row: "product 7", value: "95", token: b.token }).accepted);

prices.restore(storeBackup, { keepWatermarks: true }); // without the option, A would get in
assert(!prices.write({ row: "product 7", value: "90", token: a.token }).accepted);

locks.restore(lockBackup);
locks.skipTokens("product 7", 1_000n); // without this, C would get 41n
const c = locks.acquire({ lock: "product 7", client: "C" });
assert(c.granted && c.token === 1_041n);
assert(prices.write({ row: "product 7", value: "99", token: c.token }).accepted);
