// A panic is an error of one call, not the end of the package.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { folder, load, seed, thrown } from "./support.mjs";

// The slim entry has its classes in the large module, so one guard has both the classes and the functions.
const { FencedStore, LeaseManager, TokenGenerator, edit, initSync, run } = await load(folder, "slim.js");
initSync(readFileSync(join(folder, "fencelab_bg.wasm")));
const glue = await load(folder, "fencelab.js");
const { guard } = await load(folder, "api.js");

/** Traps without a panic, as running out of memory does. */
const trap = guard.wrap(() => {
  const beyondMemory = Object.assign(new glue.RawFencedStore("any", [], []), { __wbg_ptr: 2 ** 31 });
  beyondMemory.policy();
});

/** Panics in the middle of a write, which is the worst moment. Rust calls `Object.is` there, to compare with `read`. */
const panic = (store) => {
  store.write({ token: 1n, value: "x" });
  const realIs = Object.is;
  Object.is = () => new glue.RawFencedStore("no such policy", [], []);
  try {
    store.write({ token: 2n, value: "y", read: { value: "x" } });
  } finally {
    Object.is = realIs;
  }
};

test("after a panic the next call works, as often as it happens", () => {
  for (let round = 0; round < 5; round += 1) {
    const error = thrown("panic", () => panic(new FencedStore("greater")));
    assert.match(error.message, /checked the policy/);
    assert.match(error.message, /next call works/);
    assert.equal(run(seed).passed, true);
    assert.equal(new FencedStore("any").write({ value: "x" }).accepted, true);
  }
});

test("after a trap, too", () => {
  const store = new FencedStore("any");
  const error = thrown("panic", trap);
  assert.ok(error.cause instanceof WebAssembly.RuntimeError);
  thrown("gone", () => store.row());
  assert.equal(run(seed).passed, true);
});

test("objects from before a panic are gone, and say so", () => {
  const [store, other, locks] = [new FencedStore("any"), new FencedStore("any"), new LeaseManager()];
  thrown("panic", () => panic(store));
  for (let round = 0; round < 2; round += 1) {
    assert.match(thrown("gone", () => store.row()).message, /this FencedStore was lost.* make a new/);
    thrown("gone", () => other.policy);
    thrown("gone", () => locks.holder({ lock: "L", now: 0 }));
  }
  assert.equal(run(seed).passed, true);
});

test("freeing them does nothing to the objects that came after", () => {
  const old = [new FencedStore("any"), new LeaseManager(), new TokenGenerator()];
  thrown("panic", () => panic(old[0]));
  const store = new FencedStore("greater");
  store.write({ token: 42n, value: "x" });
  for (const it of old) it.free();
  for (const it of old) it[Symbol.dispose ?? "free"]();
  const others = Array.from({ length: 50 }, () => new FencedStore("any"));
  assert.equal(store.write({ token: 41n, value: "y" }).seen, 42n);
  assert.equal(others.at(-1).write({ value: "z" }).row.value, "z");
});

test("a panic inside a getter of another call's argument waits for that call's end", () => {
  const store = new FencedStore("any");
  const request = {
    get value() {
      thrown("panic", () => panic(new FencedStore("any")));
      return "x";
    },
  };
  assert.equal(store.write(request).row.value, "x");
  thrown("gone", () => store.row());
  const text = {
    span: { start: 0, end: 0 },
    get text() {
      return trap();
    },
  };
  const error = thrown("bad-argument", () => edit("", text));
  assert.equal(error.cause.code, "panic");
  assert.equal(run(seed).passed, true);
});

test("a panic says nothing on the console", () => {
  const said = [];
  const real = { ...console };
  for (const method of ["log", "info", "warn", "error", "debug"]) {
    console[method] = (...words) => said.push(words);
  }
  try {
    thrown("panic", () => panic(new FencedStore("any")));
  } finally {
    Object.assign(console, real);
  }
  assert.deepEqual(said, []);
});

test("the small module recovers from a panic by itself, and a panic of the large one costs it no object", async () => {
  const { FencedStore: Small } = await load(folder, "index.js");
  const store = new Small("greater", { rows: { price: "100" } });
  thrown("panic", trap);
  assert.equal(store.row("price").value, "100");

  const { RawFencedStore } = await load(folder, "machines.js");
  RawFencedStore.prototype.backup = () => new RawFencedStore("no such policy", [], []);
  assert.match(thrown("panic", () => store.backup()).message, /checked the policy/);
  thrown("gone", () => store.row("price"));
  assert.equal(new Small("any").write({ value: "x" }).accepted, true);
});

test("a backup from before a panic is gone, and the store that was to take it stays", () => {
  const backup = new FencedStore("any").backup();
  thrown("panic", trap);
  const store = new FencedStore("any");
  thrown("gone", () => store.restore(backup));
  assert.equal(store.write({ value: "x" }).accepted, true);
});
