import assert from "node:assert/strict";
import { LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("report", { lease: 10_000, tokens: { kind: "per-key", from: 1n } });
assert(locks.acquire({ lock: "report", client: "A", now: 0 }).granted);
assert(locks.renew({ lock: "report", client: "A", now: 6_000 }).renewed);

assert(locks.acquire({ lock: "report", client: "B", now: 36_000 }).granted);
assert(!locks.release({ lock: "report", client: "A", now: 36_000 }).released);
assert(locks.release({ lock: "report", client: "B", now: 36_000 }).released);
