// `fencelab/test` on ten workers with real bugs, and its driver. `tests/testsuite/pauses.rs` tests the rules.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { folder, load } from "./support.mjs";
import { compareAndSet, WORKERS } from "./workers.mjs";

const { everyPause } = await load(folder, "test.js");
const { draw, explore, run } = await load(folder, "draw.js");

const failureOf = (options) =>
  everyPause(options).then(
    ({ message }) => assert.fail(message),
    (failure) => failure,
  );

for (const { name, found, test: options, program } of WORKERS) {
  test(`${name}: the bug is found, and the fix holds`, async () => {
    const failure = await failureOf(options(false));
    assert.equal(failure.kind, found === "check" ? "check" : "harm", failure.message);
    assert.equal((await failureOf({ ...options(false), replay: failure.replay })).timeline, failure.timeline);
    assert.ok(run(failure.timeline).passed);
    assert.match(draw(failure.timeline), /^<svg/);
    assert.match((await everyPause(options(true))).message, /^Held in [\d,]+ runs of 2 workers/);
    if (!program) return;

    assert.ok(!run(failure.timeline).verdicts.find(({ property }) => property === found).holds);
    assert.ok(explore(program(false)).broken.some(({ problem }) => problem === found));
    assert.equal(explore(program(true)).answer, "safe");
  });
}

test("a compare-and-set holds without any lock, but only if it compares", async () => {
  await everyPause({ ...compareAndSet(true), workers: ["A", "B", "C"] });
  assert.equal((await failureOf(compareAndSet(false))).kind, "harm");
});

/** Two workers that each do `work`, and then write the same row. */
const workers = (work, more) => ({
  workers: ["A", "B"],
  async run(worker) {
    await work(worker);
    await worker.store.write({ row: "done", value: true, blind: true });
  },
  ...more,
});

const REAL = () => [setTimeout, Date, Math.random, process.nextTick, performance];

test("a worker that never ends is told so, and the real timers come back", async () => {
  const real = REAL();
  const endless = [
    [() => readFile(import.meta.filename), /^A never ends/],
    [() => new Promise(() => setInterval(() => {}, 10)), /^A never ends/],
    [
      async ({ locks }) => {
        while (!(await locks.acquire({ lock: "L", lease: Infinity })).granted);
      },
      /^B keeps sending requests/,
    ],
    [
      async ({ locks }) => {
        const lease = await locks.acquire({ lock: "L" });
        if (lease.granted) setInterval(() => locks.renew(lease), 3_000);
        await readFile(import.meta.filename);
      },
      /^A keeps sending requests/,
    ],
  ];
  for (const [work, message] of endless) {
    const failure = await failureOf(workers(work));
    assert.deepEqual([failure.code, failure.kind], ["test-failed", "never-ends"]);
    assert.match(failure.message, message);
    assert.deepEqual(REAL(), real);
  }
});

test("all of Node's ways to wait are virtual, and tests can run at the same time", async () => {
  const waits = async () => {
    const [date, now] = [Date.now(), performance.now()];
    await sleep(60_000);
    await new Promise((resolve) => process.nextTick(() => process.nextTick(resolve)));
    await new Promise(setImmediate);
    assert.deepEqual([Date.now() - date, performance.now() - now], [60_000, 60_000]);
  };
  const check = () => readFile(import.meta.filename).then(() => sleep(1));
  const real = REAL();
  const observer = setInterval(() => assert.deepEqual(REAL(), real), 1);
  await Promise.all([everyPause(workers(waits)), everyPause(workers(waits, { check }))]).finally(() =>
    clearInterval(observer),
  );
});

test("a rival that polls for a row or spins for a lock makes no endless runs", async () => {
  await everyPause(
    workers(async ({ name, store }) => {
      while (name === "A" && !(await store.row("done")).value) await sleep(100);
    }),
  );
  const spins = async ({ locks }) => {
    while (!(await locks.acquire({ lock: "L", lease: 1_000 })).granted);
  };
  await everyPause(workers(spins, { allow: ["acknowledged-write-lost"] }));
});

test("the user's check sees what a worker does by itself after a check of the lock", async () => {
  let senders;
  const failure = await failureOf({
    workers: ["A", "B"],
    beforeRun: () => {
      senders = [];
    },
    async run({ locks }) {
      const lease = await locks.acquire({ lock: "mail" });
      if (lease.granted && (await locks.check(lease)).holds) senders.push(lease.token);
    },
    check: () => assert.deepEqual(senders, senders.toSorted()),
  });
  assert.match(failure.message, /^One pause: A, for \d+s, right after its check has succeeded \(.*pauses.test.mjs:/m);
});

test("a pause can outlast a timeout that is longer than the lease", async () => {
  const retriesAfterTimeout = (wait) => ({
    store: { policy: "version", rows: { visits: 0 } },
    workers: ["A", "B"],
    async run({ store }) {
      for (;;) {
        const read = await store.row("visits");
        const written = await Promise.race([store.write({ row: "visits", value: read.value + 1, read }), wait(30_000)]);
        if (written?.accepted) return;
      }
    },
    check: ({ rows }) => rows.visits === 2,
  });
  const failure = await failureOf(retriesAfterTimeout((ms) => sleep(ms)));
  assert.match(failure.message, /rows: \{ visits: 3 \}/);

  const stop = new AbortController();
  const realSleep = sleep;
  const savedEarlier = retriesAfterTimeout((ms) => realSleep(ms, undefined, { signal: stop.signal }));
  await assert.rejects(everyPause(savedEarlier), /has set a real timer/);
  stop.abort();
});

test("a rival can start after a claim in a row has run out", async () => {
  let emails;
  const failure = await failureOf({
    store: { policy: "version", rows: { claim: 0 } },
    workers: ["A", "B"],
    beforeRun: () => {
      emails = 0;
    },
    async run({ store }) {
      const read = await store.row("claim");
      if (read.value > Date.now()) return;
      if (!(await store.write({ row: "claim", value: Date.now() + 15 * 60_000, read })).accepted) return;
      emails += 1;
      await store.write({ row: "claim", value: Infinity, read: await store.row("claim") });
    },
    check: () => emails === 1,
  });
  assert.match(failure.message, /^One pause: A, for 1h/m);
});

test("an error from a heartbeat's callback fails the run in which it's thrown", async () => {
  const failure = await failureOf(
    workers(
      async ({ locks }) => {
        const lease = await locks.acquire({ lock: "L" });
        if (!lease.granted) return;
        const heartbeat = setInterval(async () => assert.ok((await locks.renew(lease)).renewed, "lost"), 3_000);
        await sleep(4_000);
        clearInterval(heartbeat);
      },
      { allow: ["acknowledged-write-lost"] },
    ),
  );
  assert.match(failure.message, /^A timer's callback threw.*: lost\nOne pause/);
});

test("a crash can come between a write and what the worker does after it", async () => {
  let emails;
  const failure = await failureOf({
    store: { policy: "absent" },
    workers: ["A", "B"],
    faults: ["crash"],
    beforeRun: () => {
      emails = 0;
    },
    async run({ store }) {
      if ((await store.write({ row: "sent", value: true })).accepted) emails += 1;
    },
    check: () => emails === 1,
  });
  assert.match(failure.message, /^One crash: A, right after its write has succeeded/m);
});

test("after a refusal, a pass counts a worker's own errors, and JavaScript's fail the test", async () => {
  const throwsIfDenied = (error) =>
    workers(
      async ({ locks }) => {
        if (!(await locks.acquire({ lock: "L", lease: Infinity })).granted) throw error;
      },
      { check() {} },
    );
  assert.match((await everyPause(throwsIfDenied(new Error("busy")))).message, /In \d+ of them, a worker threw.*: busy/);
  assert.match((await failureOf(throwsIfDenied(new ReferenceError("slep")))).message, /^B's code has a mistake/);
});

test("a row holds a copy, and a long value gets a short label", async () => {
  const order = (state) => ({ state, items: ["kettle", "teapot"] });
  const failure = await failureOf({
    store: { policy: "content", rows: { order: order("new") } },
    workers: ["A", "B"],
    async run({ store }) {
      const read = await store.row("order");
      (await store.row("order")).value.items.length = 0;
      assert.ok((await store.write({ row: "order", value: order("paid"), read })).accepted);
    },
    check: ({ rows }) => assert.deepEqual(rows.order, order("sent")),
  });
  assert.match(failure.timeline, /^# "state: 'paid'" = \{ items: \[ 'kettle', 'teapot' \], state: 'paid' \}$/m);
  assert.match(failure.timeline, /A write "state: 'paid'" row order from read +-> accepted/);
  assert.equal(failure.cause.code, "ERR_ASSERTION");
});

test("a slip in a worker or in the options fails the test, even if the worker catches it", async () => {
  const slip = new RangeError("a slip");
  const thrown = await failureOf(workers(() => Promise.reject(slip), { lang: "zh" }));
  assert.deepEqual([thrown.kind, thrown.cause], ["threw", slip]);
  assert.match(thrown.message, /^A没有被暂停.*RangeError: a slip/);

  const wrong = {
    "request.token": workers(({ store }) => store.raise({ row: "done", token: 41 }).catch(() => {})),
    lease: workers(({ locks }) => locks.release({ granted: false })),
    "options.workers": { run() {} },
    "options.fault": workers(() => {}, { fault: "crash" }),
    "options.faults[0]": workers(() => {}, { faults: ["fire"] }),
  };
  for (const [argument, options] of Object.entries(wrong)) {
    await assert.rejects(everyPause(options), { code: "bad-argument", argument });
  }
});
