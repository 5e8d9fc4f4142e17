// Ten workers, each with its bug and its fix. `test(isFixed)` gives the options of `everyPause`.
//
// `found` is what the bug does: a harm that our verdicts find, or "check" if it takes the user's own check. `program`
// tells the same story to the explorer. The benchmark uses these workers, too.
import assert from "node:assert/strict";

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function waitForLock(locks, lock = "visits") {
  for (let backoff = 500; ; backoff = Math.min(backoff * 2, 4_000)) {
    const lease = await locks.acquire({ lock, lease: 10_000 });
    if (lease.granted) return lease;
    await sleep(backoff * (0.5 + Math.random()));
  }
}

/** Holds the lock during `work`, with a heartbeat. */
async function withLock(locks, work, lock) {
  const lease = await waitForLock(locks, lock);
  const heartbeat = setInterval(() => locks.renew(lease), 3_000);
  try {
    return await work(lease);
  } finally {
    clearInterval(heartbeat);
    await locks.release(lease);
  }
}

const row = "visits";
const raise = async (store, token) => (await store.raise({ row, token })).accepted;
const read = async (store) => (await store.row(row)).value;
const write = async (store, value, token) => (await store.write({ row, value, token })).accepted;

/** Raises, reads, works for a while and writes. Returns whether the visit is counted. */
async function countVisit(store, token, { raises = true, beforeWrite = async () => true } = {}) {
  if (raises && !(await raise(store, token))) return false;
  const visits = await read(store);
  await sleep(4_000);
  return (await beforeWrite()) && write(store, visits + 1, token);
}

/** Each worker that says that it has counted its visit has done so. */
export function countsEachVisit({ rows, results }) {
  assert.equal(rows.visits, Object.values(results).filter(Boolean).length);
}

const options = (policy, run, more) => ({ store: { policy, rows: { visits: 0 } }, workers: ["A", "B"], run, ...more });
const FENCE = "greater-or-equal";

const scene = (policy, locks = "lock L  lease 10s") => `${locks}\nstore S = "0"  accepts ${policy}\n`;
const block = (workers, ...lines) => `worker ${workers}:\n${lines.map((line) => `  ${line}\n`).join("")}`;
const RAISE = ["raise", "if rejected: stop"];
const WRITE = "write +1 from read";
const FENCED = scene("token >= seen") + block("A, B", "acquire", ...RAISE, "read", WRITE, "release");

/** A store without a fence, and a worker that asks the lock service before it writes. */
function askThenWrite(name, keyword, ask) {
  return {
    name,
    found: "acknowledged-write-lost",
    test: (isFixed) =>
      options(isFixed ? FENCE : "any", ({ locks, store }) =>
        withLock(locks, (lease) =>
          countVisit(store, lease.token, { raises: isFixed, beforeWrite: () => ask(locks, lease) }),
        ),
      ),
    program: (isFixed) =>
      isFixed ? FENCED : scene("any") + block("A, B", "acquire", "read", keyword, `if granted: ${WRITE}`, "release"),
  };
}

export const WORKERS = [
  {
    name: "no fence",
    found: "acknowledged-write-lost",
    test: (isFixed) =>
      options(isFixed ? FENCE : "any", ({ locks, store }) =>
        withLock(locks, ({ token }) => countVisit(store, token, { raises: isFixed })),
      ),
    program: (isFixed) => (isFixed ? FENCED : scene("any") + block("A, B", "acquire", "read", WRITE, "release")),
  },
  askThenWrite("check, then write", "check", async (locks, lease) => (await locks.check(lease)).holds),
  askThenWrite("renew, then write", "renew", async (locks, lease) => (await locks.renew(lease)).renewed),
  {
    name: "an unfenced read",
    found: "acknowledged-write-lost",
    test: (isFixed) =>
      options(FENCE, ({ locks, store }) =>
        withLock(locks, ({ token }) => countVisit(store, token, { raises: isFixed })),
      ),
    program: (isFixed) =>
      isFixed ? FENCED : scene("token >= seen") + block("A, B", "acquire", "read", WRITE, "release"),
  },
  {
    name: "a token fetched after the grant",
    found: "rightful-holder-refused",
    test: (isFixed) =>
      options(FENCE, ({ locks, store }) =>
        withLock(locks, async (lease) => countVisit(store, isFixed ? lease.token : await locks.mint("visits"))),
      ),
    program: (isFixed) =>
      isFixed ? FENCED : scene("token >= seen") + block("A, B", "acquire", "mint", ...RAISE, "read", WRITE, "release"),
  },
  {
    name: "two lock names for one row",
    found: "acknowledged-write-lost",
    test: (isFixed) =>
      options(FENCE, ({ name, locks, store }) =>
        withLock(locks, ({ token }) => countVisit(store, token), isFixed || name === "A" ? "page:7" : "pages/7"),
      ),
    program(isFixed) {
      const under = (worker, lock) =>
        block(worker, `acquire ${lock}`, `raise under ${lock}`, "if rejected: stop", "read", `${WRITE} under ${lock}`);
      return isFixed
        ? FENCED
        : scene("token >= seen", "lock Page\nlock Other") + under("A", "Page") + under("B", "Other");
    },
  },
  {
    name: "a rejection that's reported as success",
    found: "check",
    test: (isFixed) =>
      options(
        FENCE,
        ({ locks, store }) =>
          withLock(locks, async ({ token }) => {
            const isCounted = await countVisit(store, token);
            return isFixed ? isCounted : true;
          }),
        { check: countsEachVisit },
      ),
  },
  {
    name: "an old value sent again under a new lock",
    found: "check",
    test: (isFixed) =>
      options(
        FENCE,
        async ({ locks, store }) => {
          let next;
          const tryOnce = async ({ token }) => {
            if (!(await raise(store, token))) return false;
            const visits = await read(store);
            if (isFixed || next === undefined) next = visits + 1;
            return write(store, next, token);
          };
          while (!(await withLock(locks, tryOnce))) await sleep(100);
          return true;
        },
        { check: countsEachVisit },
      ),
  },
  {
    name: "a retry without a key",
    found: "check",
    test: (isFixed) =>
      options(
        isFixed ? "keyed" : FENCE,
        async ({ locks, store }) => {
          const key = isFixed ? crypto.randomUUID() : undefined;
          const tryOnce = async ({ token }) =>
            (await raise(store, token)) &&
            (await store.write({ row, value: (await read(store)) + 1, token, key })).accepted;
          while (!(await withLock(locks, tryOnce).catch(() => false))) await sleep(100);
          return true;
        },
        { check: countsEachVisit, faults: ["lost-reply"] },
      ),
  },
  {
    name: "a release that doesn't check the owner",
    found: "check",
    test: (isFixed) =>
      options(
        FENCE,
        async ({ locks, store }) => {
          const lease = await waitForLock(locks);
          await countVisit(store, lease.token);
          // A worker whose lease has run out by its own clock has been slow, and is to blame itself.
          const isRobbed = !(await locks.check(lease)).holds && Date.now() < lease.expiresAt;
          await (isFixed ? locks.release(lease) : locks.releaseUnchecked("visits"));
          return { isRobbed };
        },
        { check: ({ results }) => Object.values(results).every(({ isRobbed }) => !isRobbed) },
      ),
  },
];

/** A worker without any lock. It's safe if its writes carry what it has read. */
export const compareAndSet = (compares) =>
  options("version", async ({ store }) => {
    for (;;) {
      const before = await store.row(row);
      const written = await store.write({ row, value: before.value + 1, read: compares ? before : undefined });
      if (written.accepted) return true;
    }
  });
