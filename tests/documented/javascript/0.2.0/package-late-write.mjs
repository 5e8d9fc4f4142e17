import { FencedStore, LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("L", { lease: 10_000 });
const store = new FencedStore("greater"); // The database. Each write needs a greater token than the last.

const a = locks.acquire({ lock: "L", client: "A" });
locks.advance(11_000); // A is paused, and its lease expires.
const b = locks.acquire({ lock: "L", client: "B" });
if (!a.granted || !b.granted) throw new Error("the lock was denied");
console.log(a.token, b.token); // 1n 2n

store.write({ token: b.token, value: "from B" });
const late = store.write({ token: a.token, value: "from A" });
console.log(late); // { accepted: false, reason: 'stale', seen: 2n }
