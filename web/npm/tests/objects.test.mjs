// Objects that are gone, or that a method of another class is called on: an error of that one call.
import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { folder, load, refuses, thrown } from "./support.mjs";

const { FencedStore, LeaseManager, TokenGenerator } = await load(folder, "index.js");

// Bystanders: whatever a test does to other objects, these know what they knew.
const store = new FencedStore("greater");
store.write({ token: 42n, value: "x" });
const locks = new LeaseManager();
locks.define("L", { lease: 10, tokens: { kind: "per-key", from: 41n } });
locks.acquire({ lock: "L", client: "A", now: 0 });
const tokens = new TokenGenerator();
tokens.mint("K");

let minted = 1n;
afterEach(() => {
  minted += 1n;
  assert.equal(tokens.mint("K"), minted);
  assert.equal(store.write({ token: 41n, value: "late" }).seen, 42n);
  assert.equal(locks.holder({ lock: "L", now: 9 }).holder, "A");
});

const classes = { FencedStore, LeaseManager, TokenGenerator };
const made = () => [new FencedStore("any"), new LeaseManager(), new TokenGenerator()];

/** Printing never throws: safety.test.mjs tests what it says of a freed object. */
const PRINTS = Symbol.for("nodejs.util.inspect.custom");

/** All other methods and getters of a class, each as a function that is called on an object. */
const members = ({ prototype }) =>
  Reflect.ownKeys(prototype).filter((key) => key !== "constructor" && key !== PRINTS).map((key) => {
    const { value, get } = Reflect.getOwnPropertyDescriptor(prototype, key);
    return [key, value ?? get];
  });

test("a method takes only objects of its class", () => {
  for (const [name, own] of Object.entries(classes)) {
    const strangers = [...made().filter((it) => !(it instanceof own)), {}, own.prototype, undefined, 1];
    for (const [key, member] of members(own)) {
      for (const stranger of strangers) {
        const message = refuses("this", () => member.call(stranger, {}));
        assert.match(message, new RegExp(`^${name}\\.\\w+ was called on something else: call it on`), key);
      }
    }
  }
});

test("a method that is passed on by itself says how to do it", () => {
  const { write } = new FencedStore("any");
  assert.match(refuses("this", () => write({ value: "x" })), /\(…\) => object\.write\(…\)/);
});

test("a copy of an object is none", () => {
  const one = new FencedStore("any");
  const others = [{ ...one }, structuredClone(one)];
  for (const other of others) {
    refuses("this", () => FencedStore.prototype.write.call(other, { value: "x" }));
    refuses("this", () => FencedStore.prototype.free.call(other));
  }
  assert.equal(one.write({ value: "x" }).accepted, true);
});

test("no object can be made to pass for another", () => {
  const [one, other] = [new FencedStore("any"), new FencedStore("any")];
  other.write({ value: "other" });
  assert.throws(() => Object.assign(one, other), TypeError);
  one.free();
  assert.equal(other.row().value, "other");

  const posing = Object.setPrototypeOf(new FencedStore("any"), LeaseManager.prototype);
  refuses("this", () => posing.define("L", { lease: 1, tokens: { kind: "uuid" } }));
  const born = Reflect.construct(FencedStore, ["any"], LeaseManager);
  refuses("this", () => born.holder({ lock: "L", now: 0 }));
});

test("a class can be extended", () => {
  class Counting extends FencedStore {
    writes = 0;

    write(request) {
      this.writes += 1;
      return super.write(request);
    }
  }
  const counting = new Counting("greater");
  assert.equal(counting.write({ token: 1n, value: "x" }).accepted, true);
  assert.deepEqual([counting.writes, counting.policy, counting.row().value], [1, "greater", "x"]);
  counting.free();
  thrown("gone", () => counting.row());
});

test("a freed object is gone, and freeing it again does nothing", () => {
  for (const one of made()) {
    one.free();
    one.free();
    one[Symbol.dispose ?? "free"]();
    for (const [key, member] of members(one.constructor)) {
      if (key === "free" || key === Symbol.dispose) continue;
      const { message } = thrown("gone", () => member.call(one, {}));
      assert.equal(message, `this ${one.constructor.name} was freed: free it later, or make a new one`);
    }
  }
});

test("an object may be freed while one of its methods reads an argument", () => {
  const one = new FencedStore("any");
  const request = { get value() { one.free(); return "x"; } };
  assert.equal(one.write(request).row.value, "x");
  thrown("gone", () => one.row());
});

test("objects know their classes", () => {
  for (const [name, own] of Object.entries(classes)) assert.equal(own.name, name);
  assert.ok(store instanceof FencedStore);
  assert.equal(Object.prototype.toString.call(store.row()), "[object Object]");
  assert.throws(() => FencedStore("any"), TypeError);
});
