import { FencedStore, LeaseManager } from "fencelab";

const locks = new LeaseManager();
locks.define("product 7", { lease: 10_000 });
const prices = new FencedStore("greater"); // the same rule as the SQL above

const a = locks.acquire({ lock: "product 7", client: "A" }); // gets token 1
locks.advance(30_000); // A is paused, and its lease expires
const b = locks.acquire({ lock: "product 7", client: "B" }); // gets token 2
if (!a.granted || !b.granted) throw new Error("the lock was denied");

prices.write({ row: "product 7", value: "95", token: b.token });
console.log(prices.write({ row: "product 7", value: "90", token: a.token }));
// { accepted: false, reason: 'stale', seen: 2n }
