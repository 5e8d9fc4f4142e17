// The classes have no rules of their own: seeded calls get the same answers from them as from Rust, also at the limits.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { folder, load, root, target } from "./support.mjs";

const fc = createRequire(join(root, "web/e2e/package.json"))("fast-check");
const { FencedStore, LeaseManager } = await load(folder, "index.js");

const DAY = 86_400_000;
const TIME_MAX = 8.64e15;
const TOKEN_MAX = 2n ** 64n - 1n;
const TIMES = ["now", "time", "lease", "lockDelay", "clientClock"];

const pick = (...values) => fc.constantFrom(...values);
const mostly = (usual, rare) => fc.oneof({ arbitrary: usual, weight: 12 }, { arbitrary: rare, weight: 1 });
const maybe = (value) => fc.oneof(pick(undefined), value);

const lease = mostly(pick(1, 5_000, 10_000, 30 * DAY), pick(0, 1.5, 45 * DAY, 45 * DAY + 1, 1e18, Infinity));
const wait = mostly(pick(0, 0.25, 1, 4_999, 5_000, 10_000), pick(DAY, 45 * DAY, 50 * DAY, 2 ** 32, TIME_MAX, Infinity));
const now = mostly(pick(undefined), pick(0, 15_000, DAY, 1_800_000_000_001, TIME_MAX, TIME_MAX + 1));
const token = mostly(pick(41n, 42n, 43n), pick(0n, TOKEN_MAX));
const value = pick("95", 95, { total: [1] }, { total: [2] });
const tokens = fc.record({ kind: pick("per-key", "global", "sequence", "log", "uuid", "client-time"), from: token });

const request = { name: pick("L", "锁"), client: pick("A", "B"), now };
const withLease = { ...request, passes: maybe(fc.nat(2)) };
const write = {
  name: mostly(pick("a", "行"), pick("")),
  token: mostly(token, pick(undefined)),
  operation: maybe(fc.nat(2)),
  key: maybe(pick("k1", "k2", "k3")),
  read: maybe(fc.record({ version: fc.nat(2), value: maybe(value) })),
  value,
};

const call = (method, weight, fields = {}) => ({
  weight,
  arbitrary: fc.record({ method: pick(method), service: fc.nat(1), ...fields }),
});
const calls = fc.oneof(
  call("acquire", 10, { ...request, lease: maybe(lease), clientClock: maybe(pick(7, 1_800_000_000_000)) }),
  call("renew", 4, { ...withLease, lease: maybe(lease) }),
  call("release", 3, withLease),
  call("check", 2, withLease),
  call("holder", 2, request),
  call("nextToken", 1, { name: request.name }),
  call("advance", 6, { time: wait }),
  call("setClock", 1, { time: pick(0, 5_000, 20_000, 1_800_000_000_000, 1_800_000_009_999.5, TIME_MAX + 1) }),
  call("define", 3, {
    name: request.name,
    lease: maybe(lease),
    lockDelay: maybe(mostly(pick(0, 5_000), pick(0.5, DAY, DAY + 1))),
    tokens: maybe(tokens),
    width: mostly(pick(undefined), fc.record({ bits: pick(0, 6, 63, 64), atEnd: pick("refuse", "wrap", "epoch") })),
  }),
  call("skipTokens", 1, { name: request.name, token }),
  call("backup", 1),
  call("restore", 1),
  call("store.write", 8, write),
  call("store.check", 1, write),
  call("store.raise", 2, { name: write.name, token }),
  call("store.backup", 1),
  call("store.restore", 1),
  call("store.restoreKeepingWatermarks", 1),
);
const policy = pick(
  ..."any greater greater-or-equal operation keyed key-once holder version content absent".split(" "),
);
const story = fc.record({ policy, calls: fc.array(calls, { minLength: 80, maxLength: 80 }) });
const stories = await fc.sample(story, { seed: 41, numRuns: 200 });

/** Writes a call's times, tokens and sources as serde does. */
function forRust(key, part) {
  if (typeof part === "bigint") return JSON.rawJSON(String(part));
  if (part === Infinity) return { secs: TOKEN_MAX, nanos: 999_999_999 };
  if (TIMES.includes(key) && part !== undefined) {
    return { secs: BigInt(Math.floor(part)) / 1_000n, nanos: (part % 1_000) * 1e6 };
  }
  if (key === "read" && part) return { ...part, value: part.value === undefined ? [] : [part.value] };
  if (key === "width" && part) return { bits: part.bits, at_end: part.atEnd };
  if (key !== "tokens" || !part) return part;
  if (part.kind === "sequence") return { sequence: { first: part.from, ahead: 32 } };
  return ["uuid", "client-time"].includes(part.kind) ? part.kind : { [part.kind]: part.from };
}

/** Reads what serde has written with JavaScript's names and types. */
function fromRust(key, part, { source }) {
  if (part === null) return undefined;
  const isToken = ["token", "next_token", "watermark", "seen", "holder", "Ok"].includes(key);
  if (isToken && typeof part === "number") return BigInt(source);
  if (typeof part !== "object" || Array.isArray(part)) return part;
  if ("secs" in part) return part.secs > 1e19 ? Infinity : part.secs * 1e3 + part.nanos / 1e6;
  const camelCase = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  return Object.fromEntries(Object.entries(part).map(([name, value]) => [camelCase(name), value]));
}

/** Leaves out what is `undefined`, and the number of a lease's service, which depends on the process. */
function comparable(data) {
  if (typeof data !== "object") return data;
  if (Array.isArray(data)) return data.map(comparable);
  const isCompared = ([name, value]) => value !== undefined && !["service", "manager"].includes(name);
  const entries = Object.entries(data).filter(isCompared);
  return Object.fromEntries(entries.map(([name, value]) => [name, comparable(value)]));
}

class World {
  clock = 0;
  services = [new LeaseManager({ clock: () => this.clock }), new LeaseManager({ lease: 10_000 })];
  leases = [];
  lockBackup = this.services[1].backup();

  constructor(policy) {
    this.store = new FencedStore(policy);
    this.storeBackup = this.store.backup();
  }

  callService({ method, service, name: lock, client, passes, now, time, lease, ...more }) {
    const locks = this.services[service];
    const passed = passes === undefined ? undefined : this.leases.at(-1 - passes);
    const named = { ...(passed ?? { lock, client }), now };
    const methods = {
      setClock: () => {
        this.clock = time;
      },
      advance: () => locks.advance(time),
      define: () => locks.define(lock, { lease, ...more }),
      skipTokens: () => locks.skipTokens(lock, more.token),
      backup: () => {
        this.lockBackup = locks.backup();
      },
      restore: () => locks.restore(this.lockBackup),
      holder: () => locks.holder({ lock, now }),
      nextToken: () => locks.nextToken(lock),
      acquire: () => locks.acquire({ lock, client, now, lease, ...more }),
      renew: () => locks.renew({ ...named, lease }),
      release: () => locks.release(named),
      check: () => locks.check(named),
    };
    const answer = methods[method]();
    if (typeof answer !== "object") return { Ok: answer };

    const { granted, renewed, released, holds, reason, ...rest } = answer;
    if (granted) this.leases.push(answer);
    if (reason) return { Err: Object.keys(rest).length > 0 ? { [reason]: rest } : reason };
    return { Ok: released ? undefined : rest };
  }

  callStore({ method, service, name: row, ...write }) {
    const methods = {
      "store.write": () => this.store.write({ row, ...write }),
      "store.check": () => this.store.check({ row, ...write }),
      "store.raise": () => this.store.raise({ row, ...write }),
      "store.backup": () => {
        this.storeBackup = this.store.backup();
      },
      "store.restore": () => this.store.restore(this.storeBackup),
      "store.restoreKeepingWatermarks": () => this.store.restore(this.storeBackup, { keepWatermarks: true }),
    };
    const { accepted = true, reason, replayed, recorded, ...rest } = methods[method]() ?? {};
    if (!accepted) return { Err: { kind: reason, ...rest } };
    return { Ok: replayed ? { recorded } : undefined };
  }

  /** Makes the call, compares it with Rust's, and returns the kind of its answer. */
  compare(call, { answer: expected, state }) {
    if (call.method.startsWith("store.")) {
      assert.deepEqual(comparable(this.callStore(call)), comparable(expected));
      const { rows, recorded } = this.store.state;
      assert.deepEqual(comparable(recorded), state.recorded);
      assert.deepEqual(comparable(rows), comparable(state.rows.map((row) => ({ ...row, value: row.value[0] }))));
      return expected.Err?.kind;
    }

    const [error, message] = expected.Err ?? [];
    const kind = typeof error === "object" ? Object.keys(error)[0] : error;
    if (kind && !["held", "lock-delay", "no-token-left", "not-holder"].includes(kind)) {
      const isSame = (thrown) => thrown.code === "bad-argument" && thrown.message.endsWith(`: ${message}`);
      assert.throws(() => this.callService(call), isSame);
    } else {
      assert.deepEqual(comparable(this.callService(call)), comparable(kind ? { Err: error } : expected));
    }
    assert.deepEqual(comparable(this.services[call.service].state), comparable(state));
    return kind;
  }
}

test("both languages give the same answer to each call, and have the same state after it", () => {
  const options = { input: JSON.stringify(stories, forRust), encoding: "utf8", maxBuffer: 2 ** 26 };
  const lines = execFileSync(join(target, "debug/examples/library_answers"), options).trimEnd().split("\n");

  const kinds = new Set();
  for (const [number, story] of stories.entries()) {
    const world = new World(story.policy);
    for (const [step, call] of story.calls.entries()) {
      const line = lines[number * story.calls.length + step];
      try {
        kinds.add(world.compare(call, JSON.parse(line, fromRust)));
      } catch (cause) {
        throw new Error(`story ${number}, call ${step}: ${JSON.stringify(call, forRust)}\nRust: ${line}`, { cause });
      }
    }
  }

  const refusals = `held lock-delay not-holder no-token-left no-lease unknown-lock ambiguous time-went-back time-limit
    invalid-lease invalid-lock-delay invalid-bits stale duplicate missing old-operation no-key key-reused changed exists no-row`;
  assert.deepEqual(new Set(refusals.split(/\s+/)).difference(kinds), new Set(), "the stories reach every refusal");
});
