import { FencedStore, LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("L", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
const store = new FencedStore("greater");

const a = locks.acquire({ lock: "L", client: "A", now: 0 });
// A is paused for longer than its lease lasts. Nobody tells it.
const b = locks.acquire({ lock: "L", client: "B", now: 11_000 });
if (!a.granted || !b.granted) throw new Error("the lock was denied");
console.log(a.token, b.token); // 41n 42n

store.write({ token: b.token, value: "from B" });
const late = store.write({ token: a.token, value: "from A" });
console.log(late); // { accepted: false, reason: 'stale', seen: 42n }
