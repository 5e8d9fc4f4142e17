import * as fc from "fast-check";
import { FencedStore, LeaseManager } from "fencelab";

interface Services {
  acquire(): Promise<bigint>;
  raise(token: bigint): Promise<unknown>;
  read(): Promise<number>;
  write(token: bigint, visits: number): Promise<boolean>;
}

// Your function. It returns whether it has counted the visit.
async function countVisit({ acquire, raise, read, write }: Services, raisesFirst: boolean) {
  const token = await acquire();
  if (raisesFirst) await raise(token);
  return write(token, (await read()) + 1);
}

const losesNoVisit = (raisesFirst: boolean) =>
  fc.asyncProperty(fc.scheduler(), async (scheduler) => {
    const locks = new LeaseManager();
    locks.define("L", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
    const store = new FencedStore("greater-or-equal");
    const visits = () => Number(store.row().value ?? 0);
    // The call arrives when the scheduler says so.
    const later = <T,>(call: () => T) => scheduler.schedule(Promise.resolve()).then(call);
    const services = (client: string): Services => ({
      acquire: () =>
        later(() => {
          locks.advance(10_000); // If somebody holds the lock, it was paused until its lease ran out.
          const answer = locks.acquire({ lock: "L", client });
          if (!answer.granted) throw new Error("the lock was denied");
          return answer.token;
        }),
      raise: (token) => later(() => store.raise({ token })),
      read: () => later(visits),
      write: (token, value) => later(() => store.write({ token, value: String(value) }).accepted),
    });
    const tries = ["A", "B"].map((client) => countVisit(services(client), raisesFirst));
    const counted = await scheduler.waitFor(Promise.all(tries));
    return visits() === counted.filter(Boolean).length;
  });

// In a test, just await `fc.assert`. It throws with the order that fails.
const fails = (raisesFirst: boolean) =>
  fc.assert(losesNoVisit(raisesFirst), { seed: 1 }).then(
    () => false,
    () => true,
  );
console.log(await fails(false)); // true
console.log(await fails(true)); // false
