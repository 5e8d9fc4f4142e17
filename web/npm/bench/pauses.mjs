// Times `fencelab/test`, and fast-check on the same workers. It prints figures, and doesn't judge them.
// `cargo xtask measure --only package` runs it.
import { createRequire } from "node:module";
import { join } from "node:path";
import { folder, load, root } from "../tests/support.mjs";
import { countsEachVisit, WORKERS } from "../tests/workers.mjs";

const { everyPause } = await load(folder, "test.js");
const { FencedStore, LeaseManager } = await load(folder, "index.js");
const fc = createRequire(join(root, "web/e2e/package.json"))("fast-check");
const fakeTimers = createRequire(join(root, "web/package.json"))("@sinonjs/fake-timers");

const TRIES = 21;
const SAMPLES_MAX = 20_000;
const CONTROL_SAMPLES = 300;
const { setImmediate } = globalThis;

/**
 * @param {() => Promise<Result>} work
 * @returns {Promise<[ms: number, result: Result]>}
 * @template Result
 */
async function timed(work) {
  const start = performance.now();
  const result = await work();
  return [performance.now() - start, result];
}

/**
 * The median time and the median number of runs, of tries that each get their own seed.
 * @param {(seed: number) => Promise<number>} countRuns
 */
async function medians(countRuns) {
  const tries = [];
  for (let seed = 1; seed <= TRIES; seed += 1) tries.push(await timed(() => countRuns(seed)));
  const median = (column) => tries.map((row) => row[column]).sort((one, other) => one - other)[(TRIES - 1) / 2];
  return { ms: median(0), runs: median(1) };
}

/**
 * One run as a user of fast-check would make it. The scheduler picks among the waiting calls and the next timer, so a call
 * can wait for any length of time. Without our verdicts, the harness checks the count, and that no holder is rejected.
 * @param {import("fencelab/test").TestOptions} test
 * @param {import("fast-check").Scheduler} scheduler
 * @param {boolean} losesReply
 * @param {import("@sinonjs/fake-timers").Clock} clock
 */
async function sampleRun(test, scheduler, losesReply, clock) {
  using locks = new LeaseManager({ clock: () => Date.now() });
  using store = new FencedStore(test.store.policy, { rows: test.store.rows });
  let mayLoseReply = losesReply && test.faults !== undefined;
  let isHolderRejected = false;

  const later = (call) => (request) => scheduler.schedule(Promise.resolve()).then(() => call(request));
  const judged = (client, answer) => {
    isHolderRejected ||= !answer.accepted && locks.state.locks.some((lock) => lock.holder === client);
    return answer;
  };
  const clientsOf = (name) => ({
    name,
    locks: {
      acquire: later((request) => locks.acquire({ ...request, client: name })),
      renew: later((lease) => locks.renew(lease)),
      check: later((lease) => locks.check(lease)),
      release: later((lease) => locks.release(lease)),
      releaseUnchecked: later((lock) => locks.holder({ lock }) && locks.release(locks.holder({ lock }))),
      mint: later((lock) => {
        const token = locks.nextToken(lock);
        locks.skipTokens(lock, 1n);
        return token;
      }),
    },
    store: {
      row: later((row) => store.row(row)),
      raise: later((request) => judged(name, store.raise(request))),
      write: later((request) => {
        const answer = judged(name, store.write(request));
        if (!answer.accepted || !mayLoseReply) return answer;
        mayLoseReply = false;
        throw new Error("no reply");
      }),
    },
  });

  clock.reset();
  let isRunning = true;
  const passTime = async () => {
    while (isRunning) await later(() => (clock.countTimers() > 0 ? clock.next() : clock.tick(10_000)))();
  };
  void passTime();
  const work = Promise.all(test.workers.map(async (name) => [name, await test.run(clientsOf(name))]));
  const results = Object.fromEntries(await scheduler.waitFor(work));
  isRunning = false;

  const check = test.check ?? countsEachVisit;
  return !isHolderRejected && check({ rows: { visits: store.row("visits").value }, results }) !== false;
}

/**
 * How many runs fast-check needs to find the bug. It doesn't shrink the run, and installs its timers only once.
 * @param {import("fencelab/test").TestOptions} test
 * @param {number} seed
 * @param {number} [numRuns]
 */
async function sample(test, seed, numRuns = SAMPLES_MAX) {
  await new Promise((resolve) => setImmediate(resolve));
  const clock = fakeTimers.install({ toFake: ["setTimeout", "setInterval", "clearInterval", "Date"] });
  let runs = 0;
  const property = fc.asyncProperty(fc.scheduler(), fc.boolean(), (scheduler, losesReply) => {
    runs += 1;
    return sampleRun(test, scheduler, losesReply, clock);
  });
  await fc.assert(property, { seed, numRuns, endOnFailure: true }).catch(() => {});
  clock.uninstall();
  return runs;
}

/**
 * Two workers that each write this many rows under one lock.
 * @param {number} rows
 */
const manyRequests = (rows) => ({
  store: { policy: "greater-or-equal" },
  workers: ["A", "B"],
  async run({ name, locks, store }) {
    const lease = await locks.acquire({ lock: "L" });
    for (let row = 0; lease.granted && row < rows; row += 1) {
      await store.write({ row: `row ${row}`, value: name, token: lease.token });
    }
  },
});

const fenced = WORKERS[0].test(true);
const PASSING = {
  "two workers, as the first test of a process": fenced,
  "two workers": fenced,
  "three workers": { ...fenced, workers: ["A", "B", "C"] },
  "two workers, with both faults": { ...fenced, faults: ["crash", "lost-reply"] },
  "4 writes each": manyRequests(4),
  "40 writes each": manyRequests(40),
  "250 writes each": manyRequests(250),
};
console.log("\n| passing test | runs | ms | µs for each request |\n|---|---|---|---|");
for (const [name, test] of Object.entries(PASSING)) {
  const [ms, { runs, requests, kind }] = await timed(() => everyPause(test).catch((failure) => failure));
  console.log(`| ${name} | ${runs} | ${ms.toFixed(0)} | ${kind ?? ((ms * 1_000) / requests).toFixed(0)} |`);
}

console.log("\n| bug | runs | ms | fast-check's runs | its ms | ratio |\n|---|---|---|---|---|---|");
for (const { name, test } of WORKERS) {
  const ours = await medians(() => everyPause(test(false)).catch((failure) => failure.runs));
  // A harness that fails a correct worker, too, would look fast.
  if ((await sample(test(true), 1, CONTROL_SAMPLES)) < CONTROL_SAMPLES)
    throw new Error(`the harness fails the fix of ${name}`);
  const theirs = await medians((seed) => sample(test(false), seed));
  const times = [ours, theirs].map(({ runs, ms }) => `${runs} | ${ms.toFixed(1)}`).join(" | ");
  console.log(`| ${name} | ${times} | ${(ours.ms / theirs.ms).toFixed(2)} |`);
}
