// The class `FencedStore`. `types/classes.d.ts` describes its calls.
import type * as Api from "fencelab/index";
import type { RawFencedStore, RowParts } from "fencelab/machines";
import * as check from "./arguments";
import { badArgument } from "./errors";
import type { Guard } from "./guard";
import { Handles } from "./handles";
import { machineClass } from "./machine";

const POLICIES: Record<Api.Policy, true> = {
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

function checkRead(read: unknown, argument: string) {
  return check.object(read, argument, "store.row()", (given) => ({
    version: check.optional(given["version"], `${argument}.version`, check.whole) ?? 0,
    value: check.optional(given["value"], `${argument}.value`, check.string),
  }));
}

/** Reads a write, or the question whether it would be accepted, which needs no value. */
function readWrite(given: check.Given) {
  check.only(given, "request", WRITE_KEYS);
  return {
    value: check.optional(given["value"], "request.value", check.string),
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

function checkRows(rows: unknown, argument: string): [row: string, value: string][] {
  return check.object(rows, argument, '{ price: "100" }', (given) => {
    if (given instanceof Map) {
      throw badArgument(argument, {
        zh: `${argument}必须是普通对象，不能是Map：请用Object.fromEntries转换`,
        en: `${argument} must be a plain object, not a Map: convert it with Object.fromEntries`,
      });
    }
    return Object.keys(given).map((row) => [check.name(row, argument), check.string(given[row], `${argument}.${row}`)]);
  });
}

function readStartingRows(given: check.Given): [row: string, value: string][] {
  check.only(given, "options", ["rows"]);
  return check.optional(given["rows"], "options.rows", checkRows) ?? [];
}

function readKeepWatermarks(given: check.Given): boolean {
  check.only(given, "options", ["keepWatermarks"]);
  return check.optional(given["keepWatermarks"], "options.keepWatermarks", check.boolean) ?? false;
}

function rowOf(value: string | undefined, [watermark, isNull, version, write]: RowParts): Api.Row {
  return { value, watermark, isNull, version, write };
}

function currentRow(raw: RawFencedStore, name: string): Api.Row {
  return rowOf(raw.value(name), raw.row(name));
}

export function fencedStoreClass(guard: Guard) {
  const handles = new Handles<"FencedStore", RawFencedStore>("FencedStore", guard);

  class FencedStore implements Omit<Api.FencedStore, typeof Symbol.dispose> {
    constructor(policy: Api.Policy, options: Api.StoreOptions = {}) {
      handles.attach(this, () => {
        const checked = check.oneOf(policy, "policy", POLICIES);
        const rows = check.object(options, "options", "{ rows }", readStartingRows);
        const raw = new guard.glue.RawFencedStore(checked);
        for (const [row, value] of rows) raw.insert(row, value);
        return raw;
      });
    }

    get policy(): Api.Policy {
      return handles.use(this, "policy", (raw) => raw.policy());
    }

    get state(): Api.FencedStoreState {
      return handles.use(this, "state", (raw) => ({
        policy: raw.policy(),
        rows: raw.rows().map((name) => {
          const { value, watermark, version } = currentRow(raw, name);
          return { name, value, watermark, version };
        }),
        keys: raw.keys(),
      }));
    }

    write(request: Api.StoreWrite): Api.Written {
      return handles.use(this, "write", (raw) => {
        const { value, row, token, operation, key, read } = check.object(
          request,
          "request",
          "{ row, token, value }",
          readWrite,
        );
        const text = check.string(value, "request.value");
        const answer = raw.write(row, text, token, operation, key, read?.version, read?.value);
        if (Array.isArray(answer)) return { accepted: true, row: rowOf(text, answer), replayed: false };
        if (typeof answer !== "string") return { accepted: false, ...answer };

        // Only a write with a recorded key is replayed.
        const recorded = raw.recorded(key as string) as string;
        return { accepted: true, row: currentRow(raw, answer), replayed: true, recorded };
      });
    }

    check(request: Api.StoreCheck): Api.WouldAccept {
      return handles.use(this, "check", (raw) => {
        const { row, token, operation, key, read } = check.object(
          request,
          "request",
          "{ row, token, value }",
          readWrite,
        );
        const refusal = raw.check(row, token, operation, key, read?.version, read?.value);
        return refusal ? { accepted: false, ...refusal } : { accepted: true };
      });
    }

    raise(request: Api.StoreRaise): Api.Raised {
      return handles.use(this, "raise", (raw) => {
        const { row, token } = check.object(request, "request", "{ row, token }", readRaise);
        const answer = raw.raise(row, token);
        if (Array.isArray(answer)) return { accepted: true, row: rowOf(raw.value(row), answer) };
        return { accepted: false, ...answer };
      });
    }

    row(name?: string): Api.Row {
      return handles.use(this, "row", (raw) => currentRow(raw, check.optional(name, "name", check.name) ?? ""));
    }

    recorded(key: string): string | undefined {
      return handles.use(this, "recorded", (raw) => raw.recorded(check.name(key, "key")));
    }

    backup(): Api.StoreBackup {
      return handles.use(this, "backup", (raw) => handles.addBackup(raw.backup()));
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
