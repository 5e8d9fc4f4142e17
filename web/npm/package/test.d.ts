// The types of the entry for tests. `pauses/` implements these declarations.
import type { Lease as ManagersLease, Policy, Refused } from "./index.js";

/**
 * Runs your workers once for each single long pause, in virtual time, and judges each run. Rejects with a `TestFailure`
 * at the first run that fails, and if the test proves nothing.
 */
export function everyPause<Value = unknown, Result = unknown>(
  options: TestOptions<Value, Result>,
  // biome-ignore lint/suspicious/noConfusingVoidType: Node's `test` only takes a function that returns a promise of void.
): Promise<Pass & void>;

/** A test of workers whose store holds a `Value` in each row, and who return a `Result`. */
export interface TestOptions<Value = unknown, Result = unknown> {
  /** The store at the start of each run. By default, it's empty and accepts any write. */
  store?: { policy: Policy; rows?: Record<string, Value> | undefined } | undefined;
  /** From 2 to 8 names. */
  workers: readonly string[];
  /** Starts one worker. It may use timers, `Date` and `Math.random`. It has to end, and mustn't wait for real I/O. */
  run: (worker: Worker<Value>) => Result | PromiseLike<Result>;
  /** Your own check, which runs after each run. It fails the test by throwing, or by returning `false`. */
  check?: ((ending: Ending<Value, Result>) => unknown) | undefined;
  /** Runs before each run, to reset state of your own, such as a fake mailbox. */
  beforeRun?: (() => unknown) | undefined;
  /** Also tries each run with one fault of these kinds. */
  faults?: readonly Fault[] | undefined;
  /** The harm that doesn't fail the test. */
  allow?: readonly Harm[] | undefined;
  /** Tries only the run that a failure has named. */
  replay?: string | undefined;
  /** The language of the result: `"en"` unless given. */
  lang?: "en" | "zh" | undefined;
}

/**
 * - `crash`: a worker stops for good at one of its requests.
 * - `lost-reply`: the store applies a write, and the call throws an error with the `code` `"no-reply"`.
 */
export type Fault = "crash" | "lost-reply";

/**
 * - `acknowledged-write-lost`: a write overwrites an acknowledged write that it didn't know about.
 * - `effect-doubled`: the store applies two writes with one idempotency key.
 * - `rightful-holder-refused`: the store rejects the worker that holds the lock.
 */
export type Harm = "acknowledged-write-lost" | "effect-doubled" | "rightful-holder-refused";

/** What a worker gets. */
export interface Worker<Value = unknown> {
  name: string;
  locks: LockClient;
  store: StoreClient<Value>;
}

/** A lock that a worker holds for a limited time. Its times are those of `Date.now()`. */
export type Lease = Omit<ManagersLease, "manager">;

/** A worker's client of the lock service. Each lock counts its tokens from `1n`. */
export interface LockClient {
  /** Asks for a lock once. `lease` is whole milliseconds up to 8 hours, or `Infinity`, and 10 000 unless given. */
  acquire(request: {
    lock: string;
    lease?: number | undefined;
  }): Promise<({ granted: true } & Lease) | { granted: false; reason: "held"; by: string }>;
  /** Extends a valid lease by the length that it named last. To name another, pass `{ ...lease, lease: 5_000 }`. */
  renew(
    lease: Lease & { lease?: number | undefined },
  ): Promise<({ renewed: true } & Lease) | { renewed: false; reason: "not-holder" }>;
  /** Asks whether a lease is still valid. */
  check(lease: Lease): Promise<({ holds: true } & Lease) | { holds: false; reason: "not-holder" }>;
  /** Ends a lease, unless it has already ended. */
  release(lease: Lease): Promise<Released>;
  /** Frees a lock whoever holds it, like a plain `DEL` in Redis. */
  releaseUnchecked(lock: string): Promise<Released>;
  /** Takes the next token of a lock's counter apart from any grant, like `INCR` in Redis. */
  mint(lock: string): Promise<bigint>;
}

/** The answer to a release. */
export type Released = { released: true } | { released: false; reason: "not-holder" };

/** A worker's client of the store. Values are copied on their way in and out. */
export interface StoreClient<Value = unknown> {
  /** Reads a row. */
  row(name: string): Promise<Row<Value>>;
  /** The value that was written with an idempotency key. */
  recorded(key: string): Promise<Value | undefined>;
  /** Raises a row's watermark, so that lower tokens are rejected from now on. */
  raise(request: { row: string; token: bigint }): Promise<{ accepted: true } | Refused>;
  /** Checks and writes. After a repeated key, `replayed` is true, and `recorded` is the value of the key's first write. */
  write(request: StoreWrite<Value>): Promise<{ accepted: true; replayed: boolean; recorded?: Value } | Refused>;
}

/** A row as a worker has read it. */
export interface Row<Value = unknown> {
  value: Value | undefined;
  /** How often the row has been written. */
  version: number;
}

/** A write. The store ignores what its policy doesn't ask for. */
export interface StoreWrite<Value = unknown> {
  row: string;
  value: Value;
  /** The fencing token. */
  token?: bigint | undefined;
  /** The number of the operation under this token, for the policy `operation`. */
  operation?: number | undefined;
  /** The idempotency key. */
  key?: string | undefined;
  /** The precondition for the policies `version` and `content`: the row as it was read. */
  read?: Partial<Row<Value>> | undefined;
  /** The value depends on no read. Otherwise, a write to a row that the worker has read is taken to be computed from that read. */
  blind?: boolean | undefined;
}

/** How a run has ended. */
export interface Ending<Value = unknown, Result = unknown> {
  /** The value of each row that has one. */
  rows: Record<string, Value>;
  /** What each worker has returned, by its name. */
  results: Record<string, Result>;
  /** What each worker has thrown, by its name. */
  errors: Record<string, unknown>;
  /** The worker that has crashed. */
  crashed: string | undefined;
}

/** No run went wrong. */
export interface Pass {
  runs: number;
  /** How many requests the workers sent in all runs. */
  requests: number;
  /** What was tried, and what wasn't. */
  message: string;
}

/** A test has failed. The message has the headline, the pause and its place in your code, and the steps. */
export interface TestFailure extends Error {
  code: "test-failed";
  /**
   * - `harm`: a run has harm that isn't allowed.
   * - `check`: your own check failed.
   * - `threw`: a worker threw, although nothing had gone wrong for it, or it threw a `TypeError` or a `ReferenceError`.
   *   Any error from a timer's callback counts, too.
   * - `never-ends`: a worker never ends, or waits for real I/O.
   * - `nothing-at-risk`: no two workers met, so no run could have failed.
   * - `unrepeatable`: the same run sent other requests when it was repeated.
   * - `stopped`: the test reached a limit, and proves nothing.
   * - `bad-setup`: the workers' names, the replay or a lease is wrong.
   */
  kind: "harm" | "check" | "threw" | "never-ends" | "nothing-at-risk" | "unrepeatable" | "stopped" | "bad-setup";
  /** The run that has failed, for `draw`, the lab or a figure. */
  timeline: string | undefined;
  /** The option `replay` that tries only that run. */
  replay: string | undefined;
  /** How many runs were tried. */
  runs: number;
}
