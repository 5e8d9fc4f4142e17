// The class `LeaseManager`. `types/classes.d.ts` describes its calls.
import type * as Api from "fencelab/index";
import type { LeaseParts, RawLeaseManager, RawLockBackup } from "fencelab/machines";
import * as check from "./arguments";
import { badArgument, thrownByCaller } from "./errors";
import type { Guard } from "./guard";
import { Handles } from "./handles";
import { machineClass } from "./machine";
import { checkSource, checkWidth } from "./tokens";

const SETTING_KEYS = ["lease", "tokens", "lockDelay", "width"];
const LOCK_KEYS = ["lock", "now"];
const HOLDER_KEYS = ["lock", "client", "now"];
const ACQUIRE_KEYS = [...HOLDER_KEYS, "lease", "clientClock"];
/** A lease comes as part of an answer, which begins with `granted`, `renewed`, `released` or `holds`. */
const LEASE_KEYS = [
  "granted",
  "lock",
  "holder",
  "token",
  "number",
  "manager",
  "grantedAt",
  "expiresAt",
  "now",
  "renewed",
  "released",
  "holds",
];

type LeaseMethod = "renew" | "release" | "check";

function readSettings(given: check.Given, argument: string) {
  return {
    lease: check.optional(given["lease"], `${argument}.lease`, check.time),
    lockDelay: check.optional(given["lockDelay"], `${argument}.lockDelay`, check.time),
    source: check.optional(given["tokens"], `${argument}.tokens`, checkSource),
    width: check.optional(given["width"], `${argument}.width`, checkWidth),
  };
}

function readLockSettings(given: check.Given) {
  check.only(given, "settings", SETTING_KEYS);
  return readSettings(given, "settings");
}

function readOptions(given: check.Given) {
  check.only(given, "options", ["clock", ...SETTING_KEYS]);
  const clock = check.optional(given["clock"], "options.clock", check.callable);
  return { clock, settings: readSettings(given, "options") };
}

/** Without a `lock`, the settings are those of all locks. */
function define(raw: RawLeaseManager, lock: string | undefined, settings: ReturnType<typeof readSettings>): void {
  const { lease, lockDelay, source, width } = settings;
  raw.define(lock, lease, lockDelay, source?.kind, source?.from, source?.ahead, width?.bits, width?.atEnd);
}

function readClock(clock: () => unknown): number {
  let shown: unknown;
  try {
    shown = clock();
  } catch (error) {
    throw thrownByCaller(error);
  }
  return check.time(shown, "options.clock()");
}

function leaseOf(lock: string, holder: string, [token, number, manager, grantedAt, expiresAt]: LeaseParts): Api.Lease {
  return { lock, holder, token, number, manager, grantedAt, expiresAt };
}

function readLockRequest(given: check.Given) {
  check.only(given, "request", LOCK_KEYS);
  return {
    lock: check.name(given["lock"], "request.lock"),
    now: check.optional(given["now"], "request.now", check.time),
  };
}

function readAcquireRequest(given: check.Given) {
  check.only(given, "request", ACQUIRE_KEYS);
  return {
    lock: check.name(given["lock"], "request.lock"),
    client: check.name(given["client"], "request.client"),
    now: check.optional(given["now"], "request.now", check.time),
    lease: check.optional(given["lease"], "request.lease", check.time),
    clientClock: check.optional(given["clientClock"], "request.clientClock", check.time),
  };
}

function onlyToken(argument: string): Error {
  return badArgument(argument, {
    zh: "只有令牌还不算租约：请传入acquire的整个返回值",
    en: "a token alone is not a lease: pass the whole answer of acquire",
  });
}

/** Reads a lease, or a request that has only a client's name, and so no token and no number. */
function readLeaseRequest(given: check.Given, method: LeaseMethod) {
  if (given["reason"] !== undefined) {
    throw badArgument("request", {
      zh: "这是一次被拒绝的结果，不是租约：请先检查granted或renewed",
      en: "this answer is a refusal, and not a lease: check its granted or renewed first",
    });
  }

  const isLease = given["holder"] !== undefined;
  if (!isLease && given["token"] !== undefined) throw onlyToken("request.token");
  const keys = isLease ? LEASE_KEYS : HOLDER_KEYS;
  check.only(given, "request", method === "renew" ? [...keys, "lease"] : keys);
  return {
    lock: check.name(given["lock"], "request.lock"),
    client: isLease ? check.name(given["holder"], "request.holder") : check.name(given["client"], "request.client"),
    now: check.optional(given["now"], "request.now", check.time),
    length: check.optional(given["lease"], "request.lease", check.time),
    token: isLease ? check.token(given["token"], "request.token") : undefined,
    number: isLease ? check.whole(given["number"], "request.number") : 0,
    manager: isLease ? check.whole(given["manager"], "request.manager") : 0,
  };
}

/** Renews, releases or checks. Returns the lease, unless it has ended. */
function useLease(
  raw: RawLeaseManager,
  method: LeaseMethod,
  request: unknown,
  secondArgument: unknown,
): Api.Lease | undefined {
  if (typeof request === "bigint") throw onlyToken("request");
  const read = (given: check.Given) => readLeaseRequest(given, method);
  const { lock, client, now, length, token, number, manager } = check.object(
    request,
    "request",
    "acquire({ lock, client })",
    read,
  );
  // Ignoring a time there would give an answer for the wrong moment.
  if (secondArgument !== undefined) {
    throw badArgument("request", {
      zh: `${method}只有一个参数。要指定时间，请传{ ...lease, now }；要指定续期多久，请传{ ...lease, lease: 5_000 }`,
      en: `${method} takes one argument: pass { ...lease, now } to name the time, or { ...lease, lease: 5_000 } for a renewal's length`,
    });
  }

  const answer = raw.useLease(method, lock, client, now, length, token, number, manager);
  if (answer instanceof Error) throw answer;
  return answer && leaseOf(lock, client, answer);
}

export function leaseManagerClass(guard: Guard) {
  const handles = new Handles<"LeaseManager", RawLeaseManager, RawLockBackup>("LeaseManager", guard);
  const clocks = new WeakMap<RawLeaseManager, () => unknown>();

  /** Does the work of a method at the time that the manager's clock shows. */
  function use<Output>(manager: object, method: string, work: (raw: RawLeaseManager) => Output): Output {
    return handles.use(manager, method, (raw) => {
      const clock = clocks.get(raw);
      if (clock) raw.setClock(readClock(clock));
      return work(raw);
    });
  }

  function locksIn(backup: RawLockBackup): Api.LockState[] {
    const restored = new guard.glue.RawLeaseManager();
    restored.restore(backup);
    return restored.locks();
  }

  class LeaseManager implements Omit<Api.LeaseManager, typeof Symbol.dispose> {
    constructor(options: Api.LeaseManagerOptions = {}) {
      handles.attach(this, () => {
        const { clock, settings } = check.object(options, "options", "{ lease: 10_000 }", readOptions);
        const raw = new guard.glue.RawLeaseManager();
        define(raw, undefined, settings);
        if (clock) clocks.set(raw, clock);
        return raw;
      });
    }

    get now(): number {
      return use(this, "now", (raw) => raw.now());
    }

    get state(): Api.LeaseManagerState {
      return use(this, "state", (raw) => ({ now: raw.now(), locks: raw.locks() }));
    }

    define(lock: string, settings: Api.LockSettings): void {
      use(this, "define", (raw) => {
        const name = check.name(lock, "lock");
        define(raw, name, check.object(settings, "settings", "{ lease: 10_000 }", readLockSettings));
      });
    }

    advance(ms: number): void {
      use(this, "advance", (raw) => raw.advance(check.time(ms, "ms")));
    }

    acquire(request: Api.AcquireRequest): Api.Acquired {
      return use(this, "acquire", (raw) => {
        const { lock, client, now, lease, clientClock } = check.object(
          request,
          "request",
          "{ lock, client }",
          readAcquireRequest,
        );
        const answer = raw.acquire(lock, client, now, lease, clientClock);
        if (Array.isArray(answer)) {
          // A literal is quicker than spreading `leaseOf`, and this is the most frequent answer.
          const [token, number, manager, grantedAt, expiresAt] = answer;
          return { granted: true, lock, holder: client, token, number, manager, grantedAt, expiresAt };
        }
        if (answer instanceof Error) throw answer;
        return { granted: false, ...answer };
      });
    }

    renew(request: Api.RenewRequest, secondArgument?: undefined): Api.Renewed {
      const lease = use(this, "renew", (raw) => useLease(raw, "renew", request, secondArgument));
      return lease ? { renewed: true, ...lease } : { renewed: false, reason: "not-holder" };
    }

    release(request: Api.LeaseRequest, secondArgument?: undefined): Api.Released {
      const lease = use(this, "release", (raw) => useLease(raw, "release", request, secondArgument));
      return lease ? { released: true, ...lease } : { released: false, reason: "not-holder" };
    }

    check(request: Api.LeaseRequest, secondArgument?: undefined): Api.Checked {
      const lease = use(this, "check", (raw) => useLease(raw, "check", request, secondArgument));
      return lease ? { holds: true, ...lease } : { holds: false, reason: "not-holder" };
    }

    holder(request: Api.LockRequest): Api.Lease | undefined {
      return use(this, "holder", (raw) => {
        const { lock, now } = check.object(request, "request", "{ lock }", readLockRequest);
        const answer = raw.holder(lock, now);
        return answer && leaseOf(lock, ...answer);
      });
    }

    nextToken(lock: string): bigint | undefined {
      return use(this, "nextToken", (raw) => raw.nextToken(check.name(lock, "lock")));
    }

    backup(): Api.LockBackup {
      return use(this, "backup", (raw) => handles.addBackup(raw.backup(), locksIn));
    }

    restore(backup: Api.LockBackup): void {
      use(this, "restore", (raw) => raw.restore(handles.findBackup(backup)));
    }

    skipTokens(lock: string, count: bigint): void {
      use(this, "skipTokens", (raw) => raw.skipTokens(check.name(lock, "lock"), check.token(count, "count")));
    }

    free(): void {
      handles.free(this);
    }
  }

  return machineClass("LeaseManager", LeaseManager);
}
