import assert from "node:assert/strict";
import { LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("report", {
  lease: 10_000,
  tokens: { kind: "global", from: 255n },
  width: { bits: 8, atEnd: "wrap" }, // or "refuse", "epoch"
});

const a = locks.acquire({ lock: "report", client: "A" });
locks.advance(30_000);
const b = locks.acquire({ lock: "report", client: "B" });
assert(a.granted && b.granted);
assert.deepEqual([a.token, b.token], [255n, 0n]);
