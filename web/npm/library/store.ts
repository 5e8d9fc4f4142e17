// The class `FencedStore`. `types/classes.d.ts` describes its calls.
import type * as Api from "fencelab/index";
import type { RawFencedStore, RawStoreBackup, RowParts } from "fencelab/machines";
import * as check from "./arguments";
import { badArgument } from "./errors";
import type { Guard } from "./guard";
import { Handles } from "./handles";
import { machineClass } from "./machine";
import { copyArgument, copyStored, isSameValue, missingValue } from "./values";

export const POLICIES: Record<Api.Policy, true> = {
  any: true,
  greater: true,
  "greater-or-equal": true,
  operation: true,
  keyed: true,
  "key-once": true,
  holder: true,
  version: true,
  content: true,
  absent: true,
};

const WRITE_KEYS = ["row", "token", "value", "operation", "key", "read"];
const RAISE_KEYS = ["row", "token"];

export function checkRead(read: unknown, argument: string) {
  return check.object(read, argument, "store.row()", (given) => ({
    version: check.optional(given["version"], `${argument}.version`, check.whole) ?? 0,
    value: check.optional(given["value"], `${argument}.value`, copyArgument),
  }));
}

/** Reads a write, or the question whether it would be accepted, which needs no value. */
function readWrite(given: check.Given) {
  check.only(given, "request", WRITE_KEYS);
  return {
    value: check.optional(given["value"], "request.value", copyArgument),
    row: check.optional(given["row"], "request.row", check.name) ?? "",
    token: check.optional(given["token"], "request.token", check.token),
    operation: check.optional(given["operation"], "request.operation", check.whole),
    key: check.optional(given["key"], "request.key", check.name),
    read: check.optional(given["read"], "request.read", checkRead),
  };
}

function readRaise(given: check.Given) {
  check.only(given, "request", RAISE_KEYS);
  return {
    row: check.optional(given["row"], "request.row", check.name) ?? "",
    token: check.token(given["token"], "request.token"),
  };
}

export function checkRows(rows: unknown, argument: string): [row: string, value: unknown][] {
  return check.object(rows, argument, "{ price: 100 }", (given) => {
    if (given instanceof Map) {
      throw badArgument(argument, {
        zh: `${argument}必须是普通对象，不能是Map：请用Object.fromEntries转换`,
        en: `${argument} must be a plain object, not a Map: convert it with Object.fromEntries`,
      });
    }
    const rowAndValue = (row: string): [string, unknown] => [
      check.name(row, argument),
      copyArgument(given[row], `${argument}.${row}`),
    ];
    return Object.keys(given).map(rowAndValue);
  });
}

function readStartingRows(given: check.Given): [row: string, value: unknown][] {
  check.only(given, "options", ["rows"]);
  return check.optional(given["rows"], "options.rows", checkRows) ?? [];
}

function readKeepWatermarks(given: check.Given): boolean {
  check.only(given, "options", ["keepWatermarks"]);
  return check.optional(given["keepWatermarks"], "options.keepWatermarks", check.boolean) ?? false;
}

function rowOf([value, watermark, version]: RowParts): Api.StoreRow<unknown> {
  return { value: copyStored(value), watermark, version };
}

/** Rust's `StoreBackup`, as serde writes it. */
interface Contents {
  rows: { name: string; value: [unknown?]; watermark: bigint | undefined; version: number; operation?: number }[];
  recorded: Api.FencedStoreState<unknown>["recorded"];
}

function contentsOf(backup: RawStoreBackup): Omit<Api.FencedStoreState<unknown>, "policy"> {
  const contents: Contents = backup.contents();
  const rows = contents.rows.map(({ name, value: [value], watermark, version, operation }) => {
    const row = { name, ...rowOf([value, watermark, version]) };
    return operation === undefined ? row : { ...row, operation };
  });
  return { rows, keys: contents.recorded.map(({ key }) => key), recorded: copyStored(contents.recorded) };
}

/** Without a `value`, this only checks the request. */
function send(raw: RawFencedStore, request: ReturnType<typeof readWrite>, value: unknown) {
  const { row, token, operation, key, read } = request;
  let readValue = read?.value;
  if (read) {
    // Rust compares values by identity, so an equal copy has to become the stored value itself.
    const [stored] = raw.row(row);
    if (isSameValue(readValue, stored)) readValue = stored;
  }
  return raw.write(row, value, token, operation, key, read?.version, readValue);
}

export function fencedStoreClass(guard: Guard) {
  const handles = new Handles<"FencedStore", RawFencedStore, RawStoreBackup>("FencedStore", guard);

  class FencedStore implements Omit<Api.FencedStore<unknown>, typeof Symbol.dispose> {
    constructor(policy: Api.Policy, options: Api.StoreOptions<unknown> = {}) {
      handles.attach(this, () => {
        const checked = check.oneOf(policy, "policy", POLICIES);
        const rows = check.object(options, "options", "{ rows }", readStartingRows);
        const names = rows.map(([name]) => name);
        const values = rows.map(([, value]) => value);
        return new guard.glue.RawFencedStore(checked, names, values);
      });
    }

    get policy(): Api.Policy {
      return handles.use(this, "policy", (raw) => raw.policy());
    }

    get state(): Api.FencedStoreState<unknown> {
      return handles.use(this, "state", (raw) => {
        const backup = raw.backup();
        const contents = contentsOf(backup);
        backup.free();
        return { policy: raw.policy(), ...contents };
      });
    }

    write(request: Api.StoreWrite<unknown>): Api.Written<unknown> {
      return handles.use(this, "write", (raw) => {
        const write = check.object(request, "request", "{ row, token, value }", readWrite);
        if (write.value === undefined) throw missingValue("request.value");
        const answer = send(raw, write, write.value);
        if (Array.isArray(answer)) return { accepted: true, row: rowOf(answer), replayed: false };
        if (answer !== true) return { accepted: false, ...answer };

        // Only a write with a recorded key is replayed.
        const recorded: unknown = copyStored(raw.recorded(write.key as string));
        return { accepted: true, row: rowOf(raw.row(write.row)), replayed: true, recorded };
      });
    }

    check(request: Api.StoreCheck<unknown>): Api.WouldAccept {
      return handles.use(this, "check", (raw) => {
        const answer = send(raw, check.object(request, "request", "{ row, token, value }", readWrite), undefined);
        return answer === true ? { accepted: true } : { accepted: false, ...(answer as Api.StoreRefusal) };
      });
    }

    raise(request: Api.StoreRaise): Api.Raised<unknown> {
      return handles.use(this, "raise", (raw) => {
        const { row, token } = check.object(request, "request", "{ row, token }", readRaise);
        const answer = raw.raise(row, token);
        return Array.isArray(answer) ? { accepted: true, row: rowOf(answer) } : { accepted: false, ...answer };
      });
    }

    row(name?: string): Api.StoreRow<unknown> {
      return handles.use(this, "row", (raw) => rowOf(raw.row(check.optional(name, "name", check.name) ?? "")));
    }

    recorded(key: string): unknown {
      return handles.use(this, "recorded", (raw) => copyStored(raw.recorded(check.name(key, "key"))));
    }

    backup(): Api.StoreBackup {
      return handles.use(this, "backup", (raw) => handles.addBackup(raw.backup(), contentsOf));
    }

    restore(backup: Api.StoreBackup, options: Api.RestoreOptions = {}): void {
      handles.use(this, "restore", (raw) => {
        const copy = handles.findBackup(backup);
        raw.restore(copy, check.object(options, "options", "{ keepWatermarks: true }", readKeepWatermarks));
      });
    }

    free(): void {
      handles.free(this);
    }
  }

  return machineClass("FencedStore", FencedStore);
}
