// The lock client and the store client that each worker gets. They only check and convert values.
import type { Lease } from "fencelab/index";
import type { LockClient, StoreClient, StoreWrite } from "fencelab/test";
import * as check from "../library/arguments";
import { badArgument } from "../library/errors";
import { checkRead } from "../library/store";
import { copyArgument } from "../library/values";
import type { Method, Reply } from "./module";
import { START } from "./time";
import type { Values } from "./values";

/** What is sent with a method, apart from its lock, its row or its key. */
export interface Details {
  grant?: number;
  lease?: number | undefined;
  token?: bigint;
}

export type Write = ReturnType<typeof readWrite>;

/** One worker's way to its run. */
export interface Connection {
  readonly name: string;
  readonly values: Values;
  /** Checks an argument. A wrong one fails the test, even if the worker catches the error. */
  checked<Value>(read: () => Value): Value;
  send(method: Method, target: string, details?: Details): Promise<Reply>;
  write(write: Write): Promise<Reply>;
}

const NOT_HOLDER = { reason: "not-holder" } as const;

function readAcquire(given: check.Given) {
  check.only(given, "request", ["lock", "lease"]);
  return {
    lock: check.name(given["lock"], "request.lock"),
    lease: check.optional(given["lease"], "request.lease", check.time),
  };
}

function readLease(given: check.Given) {
  if (given["number"] === undefined) {
    throw badArgument("lease", {
      zh: "这不是租约：请先检查granted，再传入acquire的整个返回值",
      en: "this is not a lease: pass the whole answer of acquire, once you've checked its granted",
    });
  }
  return {
    lock: check.name(given["lock"], "lease.lock"),
    grant: check.whole(given["number"], "lease.number"),
    lease: check.optional(given["lease"], "lease.lease", check.time),
  };
}

function readRaise(given: check.Given) {
  check.only(given, "request", ["row", "token"]);
  return { row: check.name(given["row"], "request.row"), token: check.token(given["token"], "request.token") };
}

function readWrite(given: check.Given) {
  check.only(given, "request", ["row", "value", "token", "operation", "key", "read", "blind"]);
  return {
    row: check.name(given["row"], "request.row"),
    value: copyArgument(given["value"], "request.value"),
    token: check.optional(given["token"], "request.token", check.token),
    operation: check.optional(given["operation"], "request.operation", check.whole),
    key: check.optional(given["key"], "request.key", check.name),
    read: check.optional(given["read"], "request.read", checkRead),
    isBlind: check.optional(given["blind"], "request.blind", check.boolean) ?? false,
  };
}

/** A call that can get only replies of these kinds. */
type ReplyOf<Kind extends Reply["kind"]> = Extract<Reply, { kind: Kind }>;

export function lockClient(connection: Connection): LockClient {
  function leaseOf(lock: string, { token, number, grantedAt, expiresAt }: ReplyOf<"lease">): Omit<Lease, "manager"> {
    return { lock, holder: connection.name, token, number, grantedAt: START + grantedAt, expiresAt: START + expiresAt };
  }

  /** Renews, checks or releases. Returns the lease, unless it has ended. */
  async function useLease(method: Method, lease: unknown) {
    const { lock, ...details } = connection.checked(() =>
      check.object(lease, "lease", "await locks.acquire({ lock })", readLease),
    );
    const reply = await connection.send(method, lock, details);
    return reply.kind === "lease" ? leaseOf(lock, reply) : undefined;
  }

  const sendAbout = (method: Method, lock: unknown) =>
    connection.send(
      method,
      connection.checked(() => check.name(lock, "lock")),
    );

  return {
    async acquire(request) {
      const { lock, lease } = connection.checked(() =>
        check.object(request, "request", "{ lock, lease: 10_000 }", readAcquire),
      );
      const reply = (await connection.send("acquire", lock, { lease })) as ReplyOf<"lease" | "held">;
      return reply.kind === "held"
        ? { granted: false, reason: "held", by: reply.by }
        : { granted: true, ...leaseOf(lock, reply) };
    },
    async renew(request) {
      const lease = await useLease("renew", request);
      return lease ? { renewed: true, ...lease } : { renewed: false, ...NOT_HOLDER };
    },
    async check(request) {
      const lease = await useLease("check", request);
      return lease ? { holds: true, ...lease } : { holds: false, ...NOT_HOLDER };
    },
    async release(request) {
      return (await useLease("release", request)) ? { released: true } : { released: false, ...NOT_HOLDER };
    },
    async releaseUnchecked(lock) {
      const reply = await sendAbout("releaseUnchecked", lock);
      return reply.kind === "lease" ? { released: true } : { released: false, ...NOT_HOLDER };
    },
    async mint(lock) {
      return ((await sendAbout("mint", lock)) as ReplyOf<"token">).token;
    },
  };
}

export function storeClient(connection: Connection): StoreClient<unknown> {
  const { values } = connection;
  return {
    async row(name) {
      const row = connection.checked(() => check.name(name, "name"));
      const reply = (await connection.send("row", row)) as ReplyOf<"row">;
      return { value: values.get(reply.value), version: reply.version };
    },
    async recorded(key) {
      const reply = await connection.send(
        "recorded",
        connection.checked(() => check.name(key, "key")),
      );
      return values.get((reply as ReplyOf<"recorded">).value);
    },
    async raise(request) {
      const { row, token } = connection.checked(() => check.object(request, "request", "{ row, token }", readRaise));
      const reply = await connection.send("raise", row, { token });
      return reply.kind === "rejected" ? { accepted: false, ...reply.refusal } : { accepted: true };
    },
    async write(request: StoreWrite<unknown>) {
      const write = connection.checked(() => check.object(request, "request", "{ row, token, value }", readWrite));
      const reply = await connection.write(write);
      switch (reply.kind) {
        case "rejected":
          return { accepted: false, ...reply.refusal };
        case "recorded":
          return { accepted: true, replayed: true, recorded: values.get(reply.value) };
        case "lost":
          throw Object.assign(new Error("the store's reply got lost, so the write may have been applied"), {
            code: "no-reply",
          });
        default:
          return { accepted: true, replayed: false };
      }
    },
  };
}
