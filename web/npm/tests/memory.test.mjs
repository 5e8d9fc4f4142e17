// A server may run for months: names and values that no machine needs any more take no memory.
import assert from "node:assert/strict";
import { test } from "node:test";
import { folder, load } from "./support.mjs";

const { FencedStore, LeaseManager } = await load(folder, "index.js");
// The module is loaded when it's first used. After that, `initSync` gives its exports.
new FencedStore("any").free();
const { memory } = (await load(folder, "machines.js")).initSync();

/** Repeats a request, and checks that the module's memory is soon as large as it will get. */
const repeats = (times, request) => {
  for (let turn = 0; turn < 5_000; turn += 1) request(turn);
  const before = memory.buffer.byteLength;
  for (let turn = 5_000; turn < times; turn += 1) request(turn);
  const grown = memory.buffer.byteLength - before;
  assert.ok(grown <= 2 ** 17, `${grown} bytes more after ${times} requests`);
};

test("a new client's name with each request", () => {
  const locks = new LeaseManager();
  locks.define("L", { lease: 10, tokens: { kind: "global", from: 1n } });
  locks.define("M", { lease: 86_400_000, tokens: { kind: "global", from: 1n } });
  locks.acquire({ lock: "M", client: "the first", now: 0 });
  repeats(20_000, (turn) => {
    const request = { lock: "L", client: `client ${turn}`.repeat(9) };
    const lease = locks.acquire(request);
    locks.acquire({ lock: "M", client: request.client });
    // Every other lease expires, and half of those are never released.
    locks.advance(turn % 2 === 0 ? 10 : 0);
    if (turn % 4 !== 0) locks.release(turn % 3 === 0 ? request : lease);
  });
  const refused = locks.acquire({ lock: "M", client: "the last" });
  assert.equal(refused.by, "the first", "a holder's name is kept");
});

test("a new value with each write, and rows that never come to be", () => {
  const store = new FencedStore("greater");
  store.write({ row: "kept", token: 1n, value: "first" });
  repeats(10_000, (turn) => {
    store.write({ row: "written", token: BigInt(turn + 1), value: `value ${turn}`.repeat(9) });
    store.write({ row: `rejected ${turn}`, key: `key ${turn}`, value: `${turn}` });
    store.row(`asked for ${turn}`);
  });
  assert.equal(store.row("kept").value, "first");
  assert.equal(store.row("written").value, "value 9999".repeat(9));
});
