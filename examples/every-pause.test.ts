// Tests a worker with a backoff and a heartbeat under every pause. Its fence alone still loses a visit.
//
// In a project that has the npm package, run it with `node --test every-pause.test.ts`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { everyPause, type Worker } from "fencelab/test";

// Your code, which knows nothing of Fencelab.

interface Lock {
  token: bigint;
  renew(): Promise<unknown>;
  release(): Promise<unknown>;
}

interface Backend {
  lock(ttl: number): Promise<Lock | undefined>;
  raise(token: bigint): Promise<boolean>;
  load(): Promise<number>;
  save(visits: number, token: bigint): Promise<boolean>;
}

async function countVisit(backend: Backend, raisesFirst: boolean): Promise<boolean> {
  let lock = await backend.lock(10_000);
  while (!lock) {
    await sleep(1_000 + 1_000 * Math.random());
    lock = await backend.lock(10_000);
  }

  const heartbeat = setInterval(lock.renew, 3_000);
  try {
    if (raisesFirst && !(await backend.raise(lock.token))) return false;
    const visits = await backend.load();
    await sleep(4_000);
    return await backend.save(visits + 1, lock.token);
  } finally {
    clearInterval(heartbeat);
    await lock.release();
  }
}

// Your test.

const fake = ({ locks, store }: Worker<number>): Backend => ({
  async lock(ttl) {
    const lease = await locks.acquire({ lock: "page 7", lease: ttl });
    if (!lease.granted) return undefined;
    return { token: lease.token, renew: () => locks.renew(lease), release: () => locks.release(lease) };
  },
  raise: async (token) => (await store.raise({ row: "visits", token })).accepted,
  load: async () => (await store.row("visits")).value ?? 0,
  save: async (value, token) => (await store.write({ row: "visits", value, token })).accepted,
});

const noVisitIsLost = (raisesFirst: boolean) =>
  everyPause({
    store: { policy: "greater-or-equal", rows: { visits: 0 } },
    workers: ["A", "B"],
    run: (worker) => countVisit(fake(worker), raisesFirst),
  });

test("a late write can land between the next holder's read and its write", () =>
  assert.rejects(noVisitIsLost(false), /this write is lost/));

test("a raise before the read stops that", () => noVisitIsLost(true));
