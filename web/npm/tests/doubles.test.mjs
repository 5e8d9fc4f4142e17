// What people expect of a test double.
import assert from "node:assert/strict";
import { test } from "node:test";
import { imported } from "./project.mjs";
import { folder, load, refuses } from "./support.mjs";

const { FencedStore, LeaseManager } = await load(folder, "index.js");
const { reactive, ref } = (await imported("vue")).default;

const HOUR = 3_600_000;
const ask = (client, more) => ({ lock: "job", client, ...more });
function manager(settings = { lease: 10_000 }, options = {}) {
  const locks = new LeaseManager(options);
  locks.define("job", settings);
  return locks;
}

test("a nightly job has one holder on each of 30 nights", () => {
  const locks = manager();
  for (let night = 0; night < 30; night++) {
    assert.deepEqual(
      ["A", "B"].map((client) => locks.acquire(ask(client)).granted),
      [true, false],
    );
    locks.advance(24 * HOUR);
  }
});

test("a lease of 0 is refused, as in Rust", () => assert.throws(() => manager({ lease: 0 })));

test("a lease can last for ever", () => {
  const locks = manager({ lease: Infinity });
  locks.acquire(ask("A"));
  locks.advance(100 * HOUR);
  assert(!locks.acquire(ask("B")).granted);
});

test("leases follow the test's fake clock", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now: new Date("2027-01-01") });
  const locks = manager(undefined, { clock: () => Date.now() });
  assert(locks.acquire(ask("A")).granted);
  t.mock.timers.tick(10_000);
  assert(locks.acquire(ask("B")).granted);
});

test("a request names its own lease, and needs no define", () => {
  const locks = new LeaseManager();
  locks.acquire(ask("A", { lease: 60_000 }));
  locks.advance(30_000);
  assert(!locks.acquire(ask("B", { lease: 60_000 })).granted);
});

test("time can pass in fractions of a millisecond", () => {
  const locks = manager();
  locks.acquire(ask("A"));
  for (let frame = 0; frame < 600; frame++) locks.advance(16.7);
  assert(locks.acquire(ask("B")).granted);
});

test("asking about a later time doesn't end a lease", () => {
  const locks = manager();
  const a = locks.acquire(ask("A"));
  locks.holder({ lock: "job", now: 20_000 });
  assert(locks.renew(a).renewed);
});

test("defining a lock again keeps the settings that aren't named", () => {
  const locks = manager({ lease: 1_000, lockDelay: 5_000 });
  locks.define("job", { lease: 2_000 });
  locks.acquire(ask("A"));
  locks.advance(2_000);
  assert(!locks.acquire(ask("B")).granted);
});

test("another manager's lease releases nothing", () => {
  const [first, second] = [manager(), manager()];
  const foreign = first.acquire(ask("A"));
  second.acquire(ask("A"));
  for (const lease of [foreign, { ...foreign, now: 1 }]) assert(!second.release(lease).released);
  assert.equal(second.holder({ lock: "job" })?.holder, "A");
});

test("two different stores aren't equal", () => {
  const store = (price) => new FencedStore("greater", { rows: { price } });
  assert.notDeepEqual(store("90"), store("95"));
});

test("a row holds an object, and keeps a copy of it", () => {
  const store = new FencedStore("greater");
  const value = { total: 1 };
  store.write({ row: "account", token: 1n, value });
  value.total = 2;
  assert.deepEqual(store.row("account").value, { total: 1 });
});

test("a key that was used for another row doesn't report this write as accepted", () => {
  const store = new FencedStore("keyed");
  store.write({ row: "a", token: 1n, key: "k", value: "1" });
  assert(!store.write({ row: "b", token: 1n, key: "k", value: "2" }).accepted);
});

test("equality sees all that changes an answer", () => {
  const store = (policy, more) => {
    const made = new FencedStore(policy);
    made.write({ token: 1n, value: { total: 1 }, key: "k", ...more });
    return made;
  };
  assert.deepEqual(store("keyed"), store("keyed"));
  assert.notDeepEqual(store("keyed"), store("keyed", { key: "other" }));
  assert.notDeepEqual(store("operation"), store("operation", { operation: 2 }));

  const [locks, other] = [manager(), manager()];
  locks.acquire(ask("A"));
  assert.notDeepEqual(locks, other);
  other.acquire(ask("A"));
  assert.deepEqual(locks, other);

  assert.deepEqual(locks.backup(), other.backup());
  assert.notDeepEqual(locks.backup(), manager().backup());
  assert.deepEqual(store("keyed").backup(), store("keyed").backup());
  assert.notDeepEqual(store("keyed").backup(), store("keyed", { value: 2 }).backup());
});

test("a value that can't be copied is refused by its name", () => {
  class Money {
    currency = "EUR";
    #cents = 5;

    get cents() {
      return this.#cents;
    }
  }
  class Euros extends Money {}
  const hidden = {
    Money: new Money(),
    Euros: { prices: new Map([[1, [new Euros()]]]) },
    URL: new URL("https://example.com"),
    WeakMap: new WeakMap(),
    DOMException: new DOMException("no"),
    function: { increment: () => 1 },
  };
  const store = new FencedStore("any");
  for (const [name, value] of Object.entries(hidden)) {
    assert.match(
      refuses("request.value", () => store.write({ value })),
      new RegExp(`a ${name} in it hides its state`),
    );
  }
  assert.equal(store.row().version, 0);
});

/** Makes values of every kind, each around this number. */
function valuesWith(number) {
  class Account {
    total = number;
  }
  class Tagged extends Account {
    get [Symbol.toStringTag]() {
      return "Tagged";
    }
  }
  const cyclic = { number, list: [] };
  cyclic.list.push(cyclic);
  return [
    number,
    BigInt(number),
    { values: [null, false, "", Number.NaN, undefined, -0, number] },
    JSON.parse(`{ "__proto__": { "number": ${number} } }`),
    Object.assign(Object.create(null), { number }),
    Object.assign([number], { label: "x" }),
    Object.assign(new (class extends Map {})([[1, new Set([number])]]), { label: "x" }),
    new Date(number),
    new RegExp(`${number}`, "g"),
    Temporal.Instant.fromEpochMilliseconds(number),
    new RangeError("too far", { cause: { number } }),
    Buffer.from([number]),
    Float64Array.of(number),
    Uint8Array.of(number).buffer,
    Object.defineProperty({}, "hidden", { value: number }),
    new Account(),
    new Tagged(),
    cyclic,
  ];
}

/** Every object in a value that can change. */
function objectsIn(value, found = new Set()) {
  if (typeof value !== "object" || value === null || value instanceof Temporal.Instant || found.has(value))
    return found;
  found.add(value);
  const entries = value instanceof Map || value instanceof Set ? [...value] : [];
  for (const inner of [...entries, ...Reflect.ownKeys(value).map((key) => value[key])]) objectsIn(inner, found);
  return found;
}

test("each value comes back as it was written, shares nothing with the store, and is compared by its content", () => {
  const others = valuesWith(2);
  for (const [index, value] of valuesWith(1).entries()) {
    const store = new FencedStore("content", { rows: { a: value } });
    const [read, again] = [store.row("a"), store.row("a")];
    assert.deepEqual(read.value, value);
    assert(objectsIn(read.value).isDisjointFrom(objectsIn([value, again.value])), `value ${index}`);

    const isAccepted = (value) => store.check({ row: "a", read: { value } }).accepted;
    assert.deepEqual([value, read.value, others[index]].map(isAccepted), [true, true, false], `value ${index}`);
  }
});

test("no change to an answer reaches the store", () => {
  const store = new FencedStore("keyed");
  const write = () => store.write({ row: "a", token: 1n, key: "k", value: Buffer.from([1]) });
  const answers = [write().row.value, write().recorded, store.row("a").value, store.recorded("k")];
  for (const copy of [...answers, store.state.rows[0].value, store.state.recorded[0].value]) copy[0] = 2;
  assert.deepEqual([store.row("a").value[0], store.recorded("k")[0]], [1, 1]);
});

test("what the clock throws reaches the caller, and the manager goes on", (t) => {
  const clock = t.mock.fn(() => 0);
  const locks = manager(undefined, { clock });
  const cause = new RangeError("mine");
  clock.mock.mockImplementationOnce(() => {
    throw cause;
  });
  assert.throws(() => locks.acquire(ask("A")), cause);
  assert(locks.acquire(ask("A")).granted);
});

test("the classes, their leases, values and backups work inside Vue's ref", () => {
  const { value: page } = ref({ locks: manager(undefined, { clock: () => 5 }), store: new FencedStore("greater") });
  page.lease = page.locks.acquire(ask("A"));
  page.backup = page.store.backup();
  assert(page.store.write({ token: page.lease.token, value: reactive({ total: 1 }) }).accepted);
  assert.deepEqual(page.store.state.rows[0].value, { total: 1 });
  assert(page.locks.release(page.lease).released);
  page.store.restore(page.backup);
  assert.equal(page.store.row().value, undefined);
});
