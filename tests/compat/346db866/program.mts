// A program for what release 346db866 added to the package: backups, narrow counters, and the recorded value of a key.
import assert from "node:assert/strict";
import { FencedStore, LeaseManager, type LockBackup, type StoreBackup, TokenGenerator } from "fencelab";

const locks = new LeaseManager();
locks.define("book", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
const lockBackup: LockBackup = locks.backup();
assert.ok(locks.acquire({ lock: "book", client: "A", now: 0 }).granted);
locks.restore(lockBackup);
locks.skipTokens("book", 1_000n);
const lease = locks.acquire({ lock: "book", client: "B", now: 0 });
assert.ok(lease.granted);
const token: bigint = lease.token;
assert.equal(token, 1_041n);

const prices = new FencedStore("greater");
const storeBackup: StoreBackup = prices.backup();
assert.ok(prices.write({ value: "95", token: 42n }).accepted);
prices.restore(storeBackup, { keepWatermarks: true });
assert.ok(!prices.write({ value: "90", token: 41n }).accepted);
prices.restore(storeBackup);
assert.ok(prices.write({ value: "90", token: 41n }).accepted);

const bank = new FencedStore("keyed");
bank.write({ value: "70", token: 41n, key: "payment" });
const replay = bank.write({ value: "40", token: 42n, key: "payment" });
assert.ok(replay.accepted && replay.replayed);
const recorded: (string | undefined)[] = [replay.recorded, bank.recorded("payment"), bank.recorded("refund")];
assert.deepEqual(recorded, ["70", "70", undefined]);
const fields = ["accepted", "row", "replayed", "recorded"];
assert.deepEqual(Object.keys(replay).filter((field) => fields.includes(field)), fields);

for (const [atEnd, next] of [["refuse", undefined], ["wrap", 0n], ["epoch", 256n]] as const) {
  const tokens = new TokenGenerator();
  tokens.setSource("book", { kind: "per-key", from: 255n });
  tokens.setWidth("book", { bits: 8, atEnd });
  assert.deepEqual([tokens.mint("book"), tokens.mint("book")], [255n, next]);

  const narrow = new LeaseManager();
  narrow.define("book", { lease: 1, tokens: { kind: "per-key", from: 255n }, width: { bits: 8, atEnd } });
  narrow.acquire({ lock: "book", client: "A", now: 0 });
  const second = narrow.acquire({ lock: "book", client: "B", now: 1 });
  assert.equal(second.granted ? second.token : second.reason, next ?? "no-token-left");
}
