import assert from "node:assert/strict";
import { LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("report", { lease: 10_000 });
const a = locks.acquire({ lock: "report", client: "A" });
assert(a.granted);
locks.advance(6_000);
assert(locks.renew(a).renewed);

locks.advance(30_000);
const b = locks.acquire({ lock: "report", client: "B" });
assert(b.granted);
assert(!locks.release(a).released);
assert(locks.release(b).released);
