// The slips that the three classes stop, and the state that they show. Both modules have the machines, so both are tested.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { inspect } from "node:util";
import { folder, load, refuses, thrown } from "./support.mjs";

const slim = await load(folder, "slim.js");
slim.initSync(readFileSync(join(folder, "fencelab_bg.wasm")));
const entries = { fencelab: await load(folder, "index.js"), "fencelab/slim": slim };

const A = { lock: "L", client: "A" };
const B = { lock: "L", client: "B" };

for (const [entry, { FencedStore, LeaseManager, TokenGenerator, parse, toJSON }] of Object.entries(entries)) {
  const manager = () => {
    const locks = new LeaseManager();
    locks.define("L", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
    return locks;
  };

  describe(`${entry}: a late request`, () => {
    test("with an old lease leaves the same client's next lease alone", () => {
      const locks = manager();
      const first = locks.acquire(A);
      locks.advance(10_000);
      const second = locks.acquire(A);
      assert.deepEqual(locks.renew(first), { renewed: false, reason: "not-holder" });
      assert.deepEqual(locks.check(first), { holds: false, reason: "not-holder" });
      assert.deepEqual(locks.release(first), { released: false, reason: "not-holder" });

      const renewed = locks.renew({ ...second, now: 12_000 });
      assert.deepEqual([renewed.token, renewed.expiresAt], [42n, 22_000]);
      assert.equal(locks.check(locks.holder({ lock: "L" })).holds, true);
      assert.equal(locks.release(renewed).released, true);
      assert.equal(locks.release(second).released, false);
    });

    test("is told apart even if a restore has repeated its token", () => {
      const locks = manager();
      const backup = locks.backup();
      const first = locks.acquire(A);
      locks.restore(backup);
      assert.equal(locks.acquire(A).token, first.token);
      refuses("request.client", () => locks.release(A));
      assert.equal(locks.release(first).released, false);
    });

    test("with a name throws if that could mean two leases, whoever held the lock in between", () => {
      for (const others of [0, 1, 100]) {
        const locks = manager();
        const first = locks.acquire(A);
        for (let other = 0; other < others; other += 1) {
          locks.advance(10_000);
          locks.acquire({ lock: "L", client: `other ${other}` });
        }
        locks.advance(10_000);
        const { now } = locks;
        const second = locks.acquire(A);
        for (const method of ["renew", "release", "check"]) {
          const message = refuses("request.client", () => locks[method]({ ...A, now: now + 1 }));
          assert.match(message, /pass the lease that acquire returned/);
        }
        assert.equal(locks.now, now, "a call that throws changes nothing");

        locks.release(first);
        assert.equal(locks.release(A).token, second.token, "only one lease is left that A could mean");
      }
    });

    test("with a name throws after a restore into another lock service, too", () => {
      const [old, locks] = [manager(), manager()];
      old.acquire(A);
      locks.restore(old.backup());
      locks.advance(10_000);
      locks.acquire(A);
      refuses("request.client", () => locks.release(A));
    });

    test("with a name works as long as each lease is released, in time or not", () => {
      const locks = manager();
      locks.define("M", { lease: 1 });
      locks.acquire({ lock: "M", client: "A" });
      for (const pause of [0, 10_000, 0, 0]) {
        locks.acquire(A);
        assert.equal(locks.renew(A).renewed, true);
        locks.advance(pause);
        assert.equal(locks.release(A).released, pause === 0);
      }
    });

    test("is refused if it's no lease, or has its time in a second argument", () => {
      const locks = manager();
      const lease = locks.acquire(A);
      const denied = locks.acquire(B);
      assert.match(thrown("bad-argument", () => locks.release(denied)).message, /not a lease/);
      assert.match(thrown("bad-argument", () => locks.renew(lease, 6_000)).message, /\.\.\.lease, now/);
      refuses("request.nwo", () => locks.renew({ ...lease, nwo: 6_000 }));
      refuses("request.token", () => locks.release(JSON.parse(toJSON(lease))));
      assert.equal(locks.release(structuredClone(lease)).released, true);
    });
  });

  describe(`${entry}: time`, () => {
    test("never goes backward, whichever request has moved it", () => {
      for (const method of ["acquire", "renew", "release"]) {
        const locks = manager();
        const lease = locks.acquire(A);
        locks[method]({ ...B, now: 10_000 });
        assert.equal(locks.now, 10_000);
        refuses("request.now", () => locks[method]({ ...B, now: 9_999 }));
        refuses("request.now", () => locks.renew({ ...lease, now: 9_999 }));
        assert.equal(locks.renew(lease).renewed, false);
      }
    });

    test("passes with `advance`, up to the last date", () => {
      const locks = manager();
      locks.acquire(A);
      locks.advance(9_999);
      assert.equal(locks.acquire(B).reason, "held");
      locks.advance(1);
      assert.equal(locks.acquire(B).grantedAt, 10_000);
      for (const ms of [-1, undefined, "1", 8.64e15]) refuses("ms", () => locks.advance(ms));
      assert.equal(locks.now, 10_000);
    });

    test("stays in a restore, or catches up with the backup's", () => {
      const locks = manager();
      locks.acquire(A);
      const backup = locks.backup();
      locks.advance(10_000);
      locks.restore(backup);
      assert.equal(locks.holder({ lock: "L" }), undefined);
      const other = manager();
      other.restore(locks.backup());
      assert.equal(other.now, 10_000);
    });
  });

  describe(`${entry}: a counter`, () => {
    test("goes on after a second `define`", () => {
      const locks = manager();
      const lease = locks.acquire(A);
      locks.define("L", { lease: 5_000, tokens: { kind: "per-key", from: 41n } });
      assert.equal(locks.release(lease).released, true);
      assert.equal(locks.acquire(B).token, 42n);
    });

    test("goes on after a second `setSource`", () => {
      const tokens = new TokenGenerator();
      for (const [index, kind] of ["per-key", "per-key", "global", "log"].entries()) {
        tokens.setSource("L", { kind, from: 41n });
        assert.equal(tokens.mint("L"), 41n + BigInt(index));
      }
    });

    test("starts at 1 by default, and keeps its source if none is given", () => {
      const locks = new LeaseManager();
      locks.define("own", { lease: 1 });
      for (const lock of ["L", "M"]) locks.define(lock, { lease: 1, tokens: { kind: "global" } });
      locks.define("M", { lease: 2 });
      const tokens = ["own", "L", "M"].map((lock) => locks.acquire({ lock, client: "A" }).token);
      assert.deepEqual(tokens, [1n, 1n, 2n]);
      refuses("settings.tokens.form", () => locks.define("L", { lease: 1, tokens: { kind: "log", form: 41n } }));
    });

    test("shows the token of the next grant", () => {
      for (const kind of ["per-key", "global", "sequence", "log"]) {
        const locks = new LeaseManager();
        locks.define("L", { lease: 1, tokens: { kind, from: 41n } });
        for (let now = 0; now < 3; now += 1) {
          const announced = locks.nextToken("L");
          assert.equal(locks.acquire({ ...A, now }).token, announced, kind);
        }
      }
      assert.equal(manager().nextToken("M"), 1n);
    });
  });

  describe(`${entry}: a store`, () => {
    test("with named rows refuses a request without one", () => {
      const [written, raised, restored] = [1, 2, 3].map(() => new FencedStore("greater"));
      written.write({ row: "price", value: "95", token: 42n });
      raised.raise({ row: "price", token: 42n });
      restored.restore(written.backup());
      for (const store of [written, raised, restored, new FencedStore("any", { rows: { price: "100" } })]) {
        const before = store.state;
        const refusal = { accepted: false, reason: "no-row" };
        assert.deepEqual(store.write({ value: "90", token: 41n }), refusal);
        assert.deepEqual(store.write({ row: "", value: "90", token: 41n }), refusal);
        assert.deepEqual(store.check({ token: 41n }), refusal);
        assert.deepEqual(store.raise({ token: 41n }), refusal);
        assert.deepEqual(store.state, before);
      }
    });

    test("has no named row just because one was read or rejected", () => {
      const store = new FencedStore("greater");
      store.row("price");
      store.write({ row: "price", value: "no token" });
      assert.equal(store.write({ value: "90", token: 41n }).accepted, true);
    });

    test("has its starting rows, without a watermark", () => {
      const store = new FencedStore("greater", { rows: { price: "100" } });
      assert.deepEqual(store.state.rows, [{ name: "price", value: "100", watermark: undefined, version: 1 }]);
      assert.equal(store.write({ row: "price", value: "95", token: 0n }).accepted, true);
      refuses("options.rows.price", () => new FencedStore("any", { rows: { price: undefined } }));
      refuses("options.rows", () => new FencedStore("any", { rows: new Map([["price", "100"]]) }));
      refuses("options.price", () => new FencedStore("any", { price: "100" }));
    });
  });

  describe(`${entry}: the state`, () => {
    test("of each machine can be read, printed and saved as JSON", () => {
      const locks = manager();
      locks.define("K", { lease: 1, tokens: { kind: "uuid" } });
      locks.acquire({ ...A, now: 5 });
      const none = { holder: undefined, token: undefined, expiresAt: undefined, nextToken: undefined };
      const held = { holder: "A", token: 41n, expiresAt: 10_005, nextToken: 42n };
      assert.deepEqual(locks.state, {
        now: 5,
        locks: [
          { name: "K", lease: 1, ...none },
          { name: "L", lease: 10_000, ...held },
        ],
      });

      const tokens = new TokenGenerator();
      tokens.mint("L");
      assert.equal(tokens.nextToken("unused"), 1n);
      assert.deepEqual(tokens.state, { locks: [{ name: "L", nextToken: 2n }] });

      const store = new FencedStore("keyed");
      store.write({ row: "price", value: "95", token: 42n, key: "k1" });
      const rows = [{ name: "price", value: "95", watermark: 42n, version: 1 }];
      const recorded = [{ key: "k1", row: "price", value: "95" }];
      assert.deepEqual(store.state, { policy: "keyed", rows, keys: ["k1"], recorded });

      for (const machine of [locks, tokens, store]) {
        assert.equal(inspect(machine), `${machine.constructor.name} ${inspect(machine.state)}`);
        assert.equal(JSON.stringify(machine), toJSON(machine.state));
        machine.free();
        assert.match(inspect(machine), /was freed/);
      }
    });
  });

  test(`${entry}: a wrong argument is explained in both languages`, () => {
    const locks = manager();
    locks.advance(1);
    const calls = [
      () => locks.acquire({ ...A, now: 0 }),
      () => locks.acquire({ ...A, lock: "M" }),
      () => locks.acquire({ lock: "L" }),
      () => new FencedStore("greater").raise({ token: 41 }),
      () => parse(1),
    ];
    for (const call of calls) {
      const { message, sentence } = thrown("bad-argument", call);
      assert.equal(sentence.en, message);
      assert.match(sentence.zh, /\p{Script=Han}/u);
    }
  });
}
