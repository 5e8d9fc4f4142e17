// The class `LeaseManager`. `types/classes.d.ts` describes its calls.
import type * as Api from "fencelab/index";
import type { RawLeaseManager } from "fencelab/machines";
import * as check from "./arguments";
import { badArgument } from "./errors";
import type { Guard } from "./guard";
import { Handles } from "./handles";
import { machineClass } from "./machine";
import { checkSource, checkWidth } from "./tokens";

const LOCK_KEYS = ["lock", "now"];
const HOLDER_KEYS = ["lock", "client", "now"];
const ACQUIRE_KEYS = [...HOLDER_KEYS, "clientClock"];
/** A lease comes as part of an answer, which begins with `granted`, `renewed`, `released` or `holds`. */
const LEASE_KEYS = [
  "granted",
  "lock",
  "holder",
  "token",
  "number",
  "grantedAt",
  "expiresAt",
  "now",
  "renewed",
  "released",
  "holds",
];

function readSettings(given: check.Given) {
  check.only(given, "settings", ["lease", "tokens", "lockDelay", "width"]);
  return {
    lease: check.time(given["lease"], "settings.lease"),
    lockDelay: check.optional(given["lockDelay"], "settings.lockDelay", check.time) ?? 0,
    source: check.optional(given["tokens"], "settings.tokens", checkSource),
    width: check.optional(given["width"], "settings.width", checkWidth),
  };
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
function readLeaseRequest(given: check.Given) {
  if (given["reason"] !== undefined) {
    throw badArgument("request", {
      zh: "这是一次被拒绝的结果，不是租约：请先检查granted或renewed",
      en: "this answer is a refusal, and not a lease: check its granted or renewed first",
    });
  }

  const isLease = given["holder"] !== undefined;
  if (!isLease && given["token"] !== undefined) throw onlyToken("request.token");
  check.only(given, "request", isLease ? LEASE_KEYS : HOLDER_KEYS);
  return {
    lock: check.name(given["lock"], "request.lock"),
    client: isLease ? check.name(given["holder"], "request.holder") : check.name(given["client"], "request.client"),
    now: check.optional(given["now"], "request.now", check.time),
    token: isLease ? check.token(given["token"], "request.token") : undefined,
    number: isLease ? check.whole(given["number"], "request.number") : undefined,
  };
}

/** Renews, releases or checks. Returns the lease, unless it has ended. */
function askAboutLease(
  raw: RawLeaseManager,
  method: "renew" | "release" | "check",
  request: unknown,
  secondArgument: unknown,
): Api.Lease | undefined {
  if (typeof request === "bigint") throw onlyToken("request");
  const { lock, client, now, token, number } = check.object(
    request,
    "request",
    "acquire({ lock, client })",
    readLeaseRequest,
  );
  // Ignoring a time there would give an answer for the wrong moment.
  if (secondArgument !== undefined) {
    throw badArgument("request", {
      zh: `${method}只有一个参数。要指定时间，请传{ ...lease, now }`,
      en: `${method} takes one argument: to name the time, pass { ...lease, now }`,
    });
  }

  const answer = raw[method](lock, client, now, token, number);
  if (answer instanceof Error) throw answer;
  if (!answer) return undefined;
  const [heldToken, heldNumber, grantedAt, expiresAt] = answer;
  return { lock, holder: client, token: heldToken, number: heldNumber, grantedAt, expiresAt };
}

export function leaseManagerClass(guard: Guard) {
  const handles = new Handles<"LeaseManager", RawLeaseManager>("LeaseManager", guard);

  class LeaseManager implements Omit<Api.LeaseManager, typeof Symbol.dispose> {
    constructor(...given: never[]) {
      check.none(given, "LeaseManager", "define(lock, settings)");
      handles.attach(this, () => new guard.glue.RawLeaseManager());
    }

    get now(): number {
      return handles.use(this, "now", (raw) => raw.now());
    }

    get state(): Api.LeaseManagerState {
      return handles.use(this, "state", (raw) => ({ now: raw.now(), locks: raw.locks() }));
    }

    define(lock: string, settings: Api.LockSettings): void {
      handles.use(this, "define", (raw) => {
        const name = check.name(lock, "lock");
        const { lease, lockDelay, source, width } = check.object(
          settings,
          "settings",
          "{ lease: 10_000 }",
          readSettings,
        );
        raw.define(name, lease, lockDelay, source?.kind, source?.from, source?.ahead, width?.bits, width?.atEnd);
      });
    }

    advance(ms: number): void {
      handles.use(this, "advance", (raw) => raw.advance(check.time(ms, "ms")));
    }

    acquire(request: Api.AcquireRequest): Api.Acquired {
      return handles.use(this, "acquire", (raw) => {
        const { lock, client, now, clientClock } = check.object(
          request,
          "request",
          "{ lock, client }",
          readAcquireRequest,
        );
        const answer = raw.acquire(lock, client, now, clientClock);
        if (Array.isArray(answer)) {
          const [token, number, grantedAt, expiresAt] = answer;
          return { granted: true, lock, holder: client, token, number, grantedAt, expiresAt };
        }
        if (answer instanceof Error) throw answer;
        return { granted: false, ...answer };
      });
    }

    renew(request: Api.LeaseRequest, secondArgument?: undefined): Api.Renewed {
      const lease = handles.use(this, "renew", (raw) => askAboutLease(raw, "renew", request, secondArgument));
      return lease ? { renewed: true, ...lease } : { renewed: false, reason: "not-holder" };
    }

    release(request: Api.LeaseRequest, secondArgument?: undefined): Api.Released {
      const lease = handles.use(this, "release", (raw) => askAboutLease(raw, "release", request, secondArgument));
      return lease ? { released: true, ...lease } : { released: false, reason: "not-holder" };
    }

    check(request: Api.LeaseRequest, secondArgument?: undefined): Api.Checked {
      const lease = handles.use(this, "check", (raw) => askAboutLease(raw, "check", request, secondArgument));
      return lease ? { holds: true, ...lease } : { holds: false, reason: "not-holder" };
    }

    holder(request: Api.LockRequest): Api.Lease | undefined {
      return handles.use(this, "holder", (raw) => {
        const { lock, now } = check.object(request, "request", "{ lock }", readLockRequest);
        return raw.holder(lock, now);
      });
    }

    expire(request: Api.LockRequest): Api.Lease | undefined {
      return handles.use(this, "expire", (raw) => {
        const { lock, now } = check.object(request, "request", "{ lock }", readLockRequest);
        return raw.expire(lock, now);
      });
    }

    nextToken(lock: string): bigint | undefined {
      return handles.use(this, "nextToken", (raw) => raw.nextToken(check.name(lock, "lock")));
    }

    backup(): Api.LockBackup {
      return handles.use(this, "backup", (raw) => handles.addBackup(raw.backup()));
    }

    restore(backup: Api.LockBackup): void {
      handles.use(this, "restore", (raw) => raw.restore(handles.findBackup(backup)));
    }

    skipTokens(lock: string, count: bigint): void {
      handles.use(this, "skipTokens", (raw) => raw.skipTokens(check.name(lock, "lock"), check.token(count, "count")));
    }

    free(): void {
      handles.free(this);
    }
  }

  return machineClass("LeaseManager", LeaseManager);
}
