// Times each call of the npm package in Node, on a small and a large input. It prints figures, and doesn't judge them.
// `cargo xtask measure --only package` runs it, and passes the milliseconds that benches/machines.rs has just taken.
import { folder, load, seed } from "../tests/support.mjs";

const api = await load(folder, "index.js");
const { draw } = await load(folder, "draw.js");
const { FencedStore, LeaseManager, TokenGenerator } = api;

const TRIES = 9;
/** A slow call is tried less often. */
const TIME_MAX_MS = 1_000;

/**
 * The median time of some work, in milliseconds. Quick work is repeated within each try.
 * @param {() => unknown} work
 */
function median(work) {
  const end = performance.now() + TIME_MAX_MS;
  const times = [];
  while (times.length < TRIES && (times.length < 3 || performance.now() < end)) {
    const start = performance.now();
    let calls = 0;
    do {
      work();
      calls += 1;
    } while (performance.now() - start < 10);
    times.push((performance.now() - start) / calls);
  }
  return times.sort((one, other) => one - other)[Math.floor(times.length / 2)];
}

/** The same work as in benches/machines.rs. */
function grantsAndWrites() {
  const locks = new LeaseManager();
  locks.define("product 7", { lease: 10, tokens: { kind: "per-key", from: 41n } });
  const prices = new FencedStore("greater");
  for (let round = 0; round < 100_000; round += 1) {
    const lease = locks.acquire({ lock: "product 7", client: round % 2 === 0 ? "A" : "B", now: round * 10 });
    if (!prices.write({ row: "product 7", value: "95", token: lease.token }).accepted) throw new Error("rejected");
  }
}

/**
 * The calls of the classes, with this many locks and rows.
 * @param {number} count
 */
function machineCalls(count) {
  const locks = new LeaseManager();
  const tokens = new TokenGenerator();
  const store = new FencedStore("keyed");
  const settings = { lease: 10_000, tokens: { kind: "per-key", from: 1n } };
  for (let index = 0; index < count; index += 1) {
    const name = `订单 ${index}`;
    locks.define(name, settings);
    locks.acquire({ lock: name, client: `worker ${index}`, now: 0 });
    tokens.mint(name);
    store.write({ row: name, value: "paid", token: 42n, key: name });
  }

  const name = "订单 1";
  const holder = { lock: name, client: "worker 1", now: 0 };
  const lockBackup = locks.backup();
  const storeBackup = store.backup();
  return {
    "locks.define": () => locks.define(name, settings),
    "locks.acquire, denied": () => locks.acquire(holder),
    "locks.renew": () => locks.renew(holder),
    "locks.check": () => locks.check(holder),
    "locks.release and acquire": () => [locks.release(holder), locks.acquire(holder)],
    "locks.holder": () => locks.holder({ lock: name, now: 0 }),
    "locks.skipTokens": () => locks.skipTokens(name, 1n),
    "locks.state": () => locks.state,
    "locks.backup": () => locks.backup(),
    "locks.restore": () => locks.restore(lockBackup),
    "tokens.mint": () => tokens.mint(name),
    "store.write, replayed": () => store.write({ row: name, value: "paid", token: 42n, key: name }),
    "store.write, rejected": () => store.write({ row: name, value: "late", token: 41n, key: "new" }),
    "store.check": () => store.check({ row: name, token: 42n, key: "new" }),
    "store.raise": () => store.raise({ row: name, token: 42n }),
    "store.row": () => store.row(name),
    "store.recorded": () => store.recorded(name),
    "store.state": () => store.state,
    "store.backup": () => store.backup(),
    "store.restore": () => store.restore(storeBackup, { keepWatermarks: true }),
  };
}

/**
 * Three clients that take turns on many rows, with reads, delays and late writes.
 * @param {number} rounds
 */
function story(rounds) {
  const lines = ["lock L  lease 5s  tokens from 41", "store S  accepts token >= seen", "step 200ms"];
  for (let round = 0; round < rounds; round += 1) {
    const client = ["A", "B", "C"][round % 3];
    const row = `row r${round % 50}`;
    lines.push(`+6s ${client} acquire`, `${client} raise ${row}`, `${client} read ${row}`);
    lines.push(
      `${client} write "v${round % 100}" ${row} delay 100ms`,
      `${client} pause 7s`,
      `${client} write "late" ${row}`,
    );
  }
  return `${lines.join("\n")}\n`;
}

/**
 * The calls that take a text.
 * @param {string} text
 */
function textCalls(text) {
  const handles = api.handles(text);
  const pause = handles.findIndex(({ kind }) => kind === "pause-end");
  const { span } = handles[pause];
  const run = api.run(text);
  return {
    parse: () => api.parse(text),
    format: () => api.format(text),
    edit: () => api.edit(text, { span, text: "1s" }),
    setTime: () => api.setTime(text, span, 1_000),
    setPolicy: () => api.setPolicy(text, "S", "any"),
    handles: () => api.handles(text),
    flips: () => api.flips(text, pause),
    "run, for its outcome": () => api.run(text).outcome,
    "run, with all events": () => api.run(text).events,
    toJSON: () => api.toJSON(run),
    "explore, up to 10,000 states": () => api.explore(text, { statesMax: 10_000 }),
    draw: () => draw(text),
  };
}

/**
 * @param {string} title
 * @param {Record<string, () => unknown>} small
 * @param {Record<string, () => unknown>} large
 */
function printTable(title, small, large) {
  console.log(`\n${title}`);
  for (const name of Object.keys(small)) {
    const times = [small, large].map((calls) => median(calls[name]).toFixed(4).padStart(11));
    console.log(`  ${name.padEnd(30)}${times.join("")} ms`);
  }
}

const inRust = Number(process.argv[2]);
const inJavaScript = median(grantsAndWrites);
const ratio = (inJavaScript / inRust).toFixed(1);
console.log(`100,000 grants and writes: ${inJavaScript.toFixed(0)} ms, ${ratio} times Rust's ${inRust} ms`);

printTable("With 3 locks and rows, and with 10,000", machineCalls(3), machineCalls(10_000));

const long = story(2_000);
const [few, many] = [seed, long].map((text) => api.run(text).events.length);
printTable(`With ${few} events, and with ${many}`, textCalls(seed), textCalls(long));
