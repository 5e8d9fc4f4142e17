// The three machines as classes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { folder, load, refuses, row } from "./support.mjs";

const { FencedStore, LeaseManager, TokenGenerator } = await load(folder, "index.js");

const MAX = 2n ** 64n - 1n;

test("tokens come from where they are said to come from", () => {
  const tokens = new TokenGenerator();
  assert.deepEqual([tokens.mint("K"), tokens.mint("K")], [1n, 2n]);
  tokens.setSource("K", { kind: "per-key", from: 41n });
  assert.deepEqual([tokens.mint("K"), tokens.mint("K")], [41n, 42n]);
  tokens.setSource("M", { kind: "global", from: 7n });
  tokens.setSource("N", { kind: "global", from: 1n });
  assert.deepEqual([tokens.mint("M"), tokens.mint("N")], [7n, 8n]);
  tokens.setSource("T", { kind: "client-time" });
  assert.deepEqual([tokens.mint("T", 1_500), tokens.mint("T")], [1_500n, 0n]);
  tokens.setSource("U", { kind: "uuid" });
  assert.notEqual(tokens.mint("U"), tokens.mint("U"));
});

test("a counter at its end mints nothing instead of starting again", () => {
  const tokens = new TokenGenerator();
  tokens.setSource("K", { kind: "per-key", from: MAX - 1n });
  assert.equal(tokens.mint("K"), MAX - 1n);
  assert.equal(tokens.mint("K"), MAX);
  assert.equal(tokens.mint("K"), undefined);
});

const manager = () => {
  const manager = new LeaseManager();
  manager.define("L", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
  return manager;
};

test("a lock is held by one client until its lease is over", () => {
  const locks = manager();
  const lease = locks.acquire({ lock: "L", client: "A", now: 0 });
  const grant = { lock: "L", holder: "A", token: 41n, number: 1, manager: lease.manager, grantedAt: 0, expiresAt: 10_000 };
  assert.deepEqual(lease, { granted: true, ...grant });
  const refused = { granted: false, reason: "held", by: "A" };
  assert.deepEqual(locks.acquire({ lock: "L", client: "B", now: 9_999 }), refused);
  assert.deepEqual(locks.holder({ lock: "L", now: 9_999 }), grant);
  assert.deepEqual(locks.check({ lock: "L", client: "A", now: 9_999 }), { holds: true, ...grant });
  assert.equal(locks.holder({ lock: "L", now: 10_000 }), undefined);
  const lost = { holds: false, reason: "not-holder" };
  assert.deepEqual(locks.check({ lock: "L", client: "A", now: 10_000 }), lost);
  assert.equal(locks.acquire({ lock: "L", client: "B", now: 10_000 }).token, 42n);
});

test("renewing keeps the token, and releasing is the holder's alone", () => {
  const locks = manager();
  const lease = locks.acquire({ lock: "L", client: "A", now: 0 });
  const grant = { lock: "L", holder: "A", token: 41n, number: 1, manager: lease.manager, grantedAt: 0, expiresAt: 15_000 };
  assert.deepEqual(locks.renew({ lock: "L", client: "A", now: 5_000 }), { renewed: true, ...grant });
  const ask = { lock: "L", client: "B", now: 6_000 };
  assert.deepEqual(locks.renew(ask), { renewed: false, reason: "not-holder" });
  assert.deepEqual(locks.release(ask), { released: false, reason: "not-holder" });
  assert.deepEqual(locks.release({ ...ask, client: "A" }), { released: true, ...grant });
  assert.equal(locks.acquire(ask).token, 42n);
});

test("a lock without tokens left is not granted", () => {
  const locks = new LeaseManager();
  locks.define("L", { lease: 1, tokens: { kind: "per-key", from: MAX } });
  assert.equal(locks.acquire({ lock: "L", client: "A", now: 0 }).token, MAX);
  const answer = locks.acquire({ lock: "L", client: "A", now: 1 });
  assert.deepEqual(answer, { granted: false, reason: "no-token-left" });
});

test("only a token that is the client's time looks at the client's clock", () => {
  const locks = new LeaseManager();
  locks.define("T", { lease: 1, tokens: { kind: "client-time" } });
  assert.equal(locks.acquire({ lock: "T", client: "A", now: 5, clientClock: 3 }).token, 3n);
  assert.equal(locks.acquire({ lock: "T", client: "A", now: 6 }).token, 6n);
});

test("a lock needs a lease length from somewhere", () => {
  const locks = manager();
  assert.match(
    refuses("request.lease", () => locks.acquire({ lock: "M", client: "A", now: 0 })),
    /name one in the request, in define, or/,
  );
});

test("a store refuses a token older than one it has seen, and says which it saw", () => {
  const store = new FencedStore("greater");
  assert.equal(store.policy, "greater");
  const seen = row({ value: "B", watermark: 42n, version: 1 });
  const written = { accepted: true, row: seen, replayed: false };
  assert.deepEqual(store.write({ token: 42n, value: "B" }), written);
  const stale = { accepted: false, reason: "stale", seen: 42n };
  assert.deepEqual(store.write({ token: 41n, value: "A" }), stale);
  assert.deepEqual(store.check({ token: 41n }), stale);
  const duplicate = { accepted: false, reason: "duplicate", seen: 42n };
  assert.deepEqual(store.write({ token: 42n, value: "B again" }), duplicate);
  assert.deepEqual(store.write({ value: "?" }), { accepted: false, reason: "missing" });
  assert.deepEqual(store.row(), seen);
  assert.deepEqual(store.check({ token: 43n }), { accepted: true });
});

test("a store takes 41 until it has seen 42, and raising closes that gap", () => {
  const store = new FencedStore("greater");
  assert.deepEqual(store.check({ token: 41n }), { accepted: true });
  const raised = row({ watermark: 42n });
  assert.deepEqual(store.raise({ token: 42n }), { accepted: true, row: raised });
  assert.equal(store.check({ token: 41n }).accepted, false);
  assert.equal(store.raise({ token: 41n }).reason, "stale");
  // The raise has used 42 up, as `fence < 42` would say.
  assert.equal(store.write({ token: 42n, value: "B" }).reason, "duplicate");
});

test("rows are apart, and the row without a name is the one with the empty name", () => {
  const store = new FencedStore("greater-or-equal");
  store.write({ row: "账户/1", token: 42n, value: "x" });
  store.write({ row: "账户/2", token: 41n, value: "y" });
  store.write({ row: "账户/2", token: 41n, value: "z" });
  assert.equal(store.row("账户/1").value, "x");
  assert.equal(store.row("账户/2").value, "z");
  assert.deepEqual(store.row(), row());
  const unnamed = new FencedStore("greater");
  unnamed.write({ token: 1n, value: "" });
  assert.deepEqual(unnamed.row(""), row({ value: "", watermark: 1n, version: 1 }));
});

test("each policy is what it says", () => {
  const any = new FencedStore("any");
  any.write({ value: "x" });
  assert.deepEqual(any.row(), row({ value: "x", version: 1 }));
  const holder = new FencedStore("holder");
  holder.raise({ token: 42n });
  const other = { accepted: false, reason: "not-holder", holder: 42n };
  assert.deepEqual(holder.write({ token: 43n, value: "x" }), other);
});

test("a store compares tokens exactly where numbers would be equal", () => {
  const store = new FencedStore("greater");
  store.write({ token: 2n ** 53n, value: "x" });
  assert.equal(store.write({ token: 2n ** 53n + 1n, value: "y" }).accepted, true);
  assert.equal(store.write({ token: MAX, value: "z" }).row.watermark, MAX);
  assert.equal(store.write({ token: MAX - 1n, value: "w" }).seen, MAX);
});

test("a retry is told apart by its operation or by its key", () => {
  const operations = new FencedStore("operation");
  const step = { token: 42n, operation: 1, value: "x" };
  assert.equal(operations.write(step).accepted, true);
  assert.deepEqual(operations.write(step), { accepted: false, reason: "old-operation", last: 1 });
  assert.equal(operations.write({ ...step, operation: 2 }).accepted, true);
  const keyed = new FencedStore("keyed");
  assert.equal(keyed.write({ token: 42n, key: "pay-1", value: "10" }).replayed, false);
  const again = keyed.write({ token: 41n, key: "pay-1", value: "10" });
  assert.deepEqual([again.accepted, again.replayed, again.row.value], [true, true, "10"]);
  assert.deepEqual(keyed.write({ token: 43n, value: "?" }), { accepted: false, reason: "no-key" });
});

test("a version notices what a content does not", () => {
  for (const [policy, accepted] of [["version", false], ["content", true]]) {
    const store = new FencedStore(policy);
    const first = store.write({ value: "x" }).row;
    const second = store.write({ value: "y", read: { version: first.version, value: "x" } }).row;
    store.write({ value: "x", read: { version: second.version, value: "y" } });
    const late = store.write({ value: "z", read: { version: first.version, value: "x" } });
    assert.equal(late.accepted, accepted, policy);
    assert.equal(store.write({ value: "w" }).accepted, true, "no precondition");
  }
  const absent = new FencedStore("absent");
  assert.equal(absent.write({ value: "x" }).accepted, true);
  assert.deepEqual(absent.write({ value: "y" }), { accepted: false, reason: "exists" });
});

test("a lock delay follows an expiry", () => {
  const locks = new LeaseManager();
  const tokens = { kind: "sequence", from: 41n, ahead: 10 };
  locks.define("L", { lease: 10_000, lockDelay: 5_000, tokens });
  locks.acquire({ lock: "L", client: "A", now: 0 });
  const early = locks.acquire({ lock: "L", client: "B", now: 12_000 });
  assert.deepEqual(early, { granted: false, reason: "lock-delay", until: 15_000 });
  assert.equal(locks.acquire({ lock: "L", client: "B", now: 15_000 }).token, 42n);
});

test("a replay has the recorded value, and the current state of its row", () => {
  const store = new FencedStore("keyed");
  const first = store.write({ row: "a", token: 42n, key: "k1", value: "100" });
  assert.deepEqual(Object.keys(first), ["accepted", "row", "replayed"]);
  const latest = store.write({ row: "a", token: 43n, key: "k2", value: "200" }).row;
  const replay = store.write({ row: "a", token: 42n, key: "k1", value: "?" });
  assert.deepEqual(replay, { accepted: true, row: latest, replayed: true, recorded: "100" });
  assert.deepEqual([store.recorded("k1"), store.recorded("k3")], ["100", undefined]);
});

test("a narrow counter refuses, wraps or starts an epoch", () => {
  const source = { kind: "per-key", from: 255n };
  for (const [atEnd, next] of [["refuse", undefined], ["wrap", 0n], ["epoch", 256n]]) {
    const locks = new LeaseManager();
    locks.define("L", { lease: 1, tokens: source, width: { bits: 8, atEnd } });
    assert.deepEqual([0, 1].map((now) => locks.acquire({ lock: "L", client: "A", now }).token), [255n, next]);
    const tokens = new TokenGenerator();
    tokens.setSource("L", source);
    tokens.setWidth("L", { bits: 8, atEnd });
    assert.deepEqual([tokens.mint("L"), tokens.mint("L")], [255n, next]);
  }
  const define = (width) => () => new LeaseManager().define("L", { lease: 1, tokens: source, width });
  for (const bits of [0, 64, 1.5, "8", undefined]) {
    const expected = Number.isInteger(bits) ? /from 1 to 63/ : /whole number/;
    assert.match(refuses("settings.width.bits", define({ bits, atEnd: "wrap" })), expected);
    assert.match(refuses("width.bits", () => new TokenGenerator().setWidth("L", { bits, atEnd: "wrap" })), expected);
  }
  assert.match(refuses("settings.width.atEnd", define({ bits: 8 })), /refuse, wrap, epoch/);
});

test("a backup outlives its machine, and can be restored again and again", () => {
  const [oldLocks, oldStore] = [manager(), new FencedStore("greater")];
  oldLocks.acquire({ lock: "L", client: "A", now: 0 });
  oldStore.write({ token: 41n, value: "A" });
  const [lockBackup, storeBackup] = [oldLocks.backup(), oldStore.backup()];
  oldLocks.free();
  oldStore.free();

  const [locks, store] = [new LeaseManager(), new FencedStore("greater")];
  locks.restore(lockBackup);
  assert.equal(locks.acquire({ lock: "L", client: "B", now: 9_999 }).by, "A");
  for (const client of ["B", "C"]) {
    locks.restore(lockBackup);
    store.restore(storeBackup);
    assert.equal(locks.acquire({ lock: "L", client, now: 10_000 }).token, 42n);
    assert.equal(store.row().value, "A");
    assert.equal(store.write({ token: 42n, value: client }).accepted, true);
  }
});

test("a wrong backup or option is refused, and changes nothing", () => {
  const [locks, store] = [manager(), new FencedStore("greater")];
  const backup = store.backup();
  store.write({ token: 42n, value: "B" });
  for (const wrong of [undefined, 1, store, locks.backup(), structuredClone(backup)]) {
    assert.match(refuses("backup", () => store.restore(wrong)), /FencedStore\.backup\(\)/);
  }
  refuses("options.keepWatermark", () => store.restore(backup, { keepWatermark: true }));
  refuses("backup", () => locks.restore(backup));
  refuses("lock", () => locks.skipTokens("M", 1n));
  refuses("count", () => locks.skipTokens("L", 1));
  assert.equal(store.row().value, "B");
});
