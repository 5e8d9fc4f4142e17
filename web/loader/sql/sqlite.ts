// SQLite's own build for browsers, as the checker needs it. crates/sql/src/embedded/sqlite.rs does the same for the command.

import init, { type Database, type Sqlite3Static } from "@sqlite.org/sqlite-wasm";
import address from "@sqlite.org/sqlite-wasm/sqlite3.wasm";
import type { Limits } from "fencelab-sql-checker/sql-checker.js";

// A whole number is a `bigint`, and any other a `number`.
type Value = null | bigint | number | string | Uint8Array;
type FailureKind = "instructions" | "memory" | "rows" | "time" | "constraint" | "error";

// The limits are checked after this many instructions.
const TICK = 100;

// web/modules/sql-checker/src/database.rs reads it.
class Failure extends Error {
  constructor(
    readonly kind: FailureKind,
    message = "",
  ) {
    super(message);
  }
}

export function startSqlite(): Promise<Sqlite3Static> {
  // Each of these would reach the browser's storage.
  const vfs = { kvvfs: true, opfs: true, "opfs-vfs": true, "opfs-sahpool": true, "opfs-wl": true };
  Object.assign(globalThis, { sqlite3ApiConfig: { disable: { vfs } } });
  // Its types leave out the argument, and a bundler renames the module.
  const initAt: (options: { locateFile: () => string }) => Promise<Sqlite3Static> = init;
  return initAt({ locateFile: () => new URL(address, import.meta.url).href });
}

// An empty database in memory. Its limits are for one check.
export class Sqlite {
  readonly #database: Database;
  #accesses: string[] = [];
  #started = 0;
  #statementInstructions = 0;
  #allInstructions = 0;
  #exceeded: FailureKind | undefined;

  constructor(
    private readonly library: Sqlite3Static,
    private readonly limits: Limits,
  ) {
    const { capi, oo1 } = library;
    const database = new oo1.DB(":memory:");
    this.#database = database;
    // Small pages keep each image small. With a first page, the database has an image.
    database.exec("PRAGMA page_size = 512; PRAGMA temp_store = MEMORY; PRAGMA user_version = 1");
    capi.sqlite3_db_config(database, capi.SQLITE_DBCONFIG_DEFENSIVE, 1);
    capi.sqlite3_db_config(database, capi.SQLITE_DBCONFIG_ENABLE_FKEY, 1);
    capi.sqlite3_db_config(database, capi.SQLITE_DBCONFIG_DQS_DML, 0);
    capi.sqlite3_db_config(database, capi.SQLITE_DBCONFIG_DQS_DDL, 0);
    capi.sqlite3_limit(database, capi.SQLITE_LIMIT_ATTACHED, 0);
    capi.sqlite3_limit(database, capi.SQLITE_LIMIT_LENGTH, limits.valueBytes);
    capi.sqlite3_limit(database, capi.SQLITE_LIMIT_SQL_LENGTH, 32_768);
    capi.sqlite3_limit(database, capi.SQLITE_LIMIT_EXPR_DEPTH, 100);
    capi.sqlite3_limit(database, capi.SQLITE_LIMIT_VDBE_OP, 20_000);
    capi.sqlite3_limit(database, capi.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, 100);
    capi.sqlite3_progress_handler(database, TICK, () => Number(this.#tick()), 0);
    capi.sqlite3_set_authorizer(database, (_, action, first, second) => this.#authorize(action, first, second), 0);
  }

  close(): void {
    this.#database.close();
  }

  load(image: Uint8Array): void {
    const { capi, wasm } = this.library;
    const copy = wasm.allocFromTypedArray(image);
    const flags = capi.SQLITE_DESERIALIZE_FREEONCLOSE | capi.SQLITE_DESERIALIZE_RESIZEABLE;
    this.#startStatement();
    const code = capi.sqlite3_deserialize(this.#database, "main", copy, image.length, image.length, flags);
    if (code !== capi.SQLITE_OK) throw this.#failure(code);
  }

  save(): Uint8Array {
    this.#startStatement();
    return this.library.capi.sqlite3_js_db_export(this.#database);
  }

  describe(text: string): { columns: string[]; accesses: string[] } {
    return this.#withStatement(text, (statement) => ({ columns: this.#columns(statement), accesses: this.#accesses }));
  }

  run(text: string, values: Value[]): { columns: string[]; rows: Value[][]; changed: number } {
    const { capi } = this.library;
    return this.#withStatement(text, (statement) => {
      for (const [place, value] of values.entries()) {
        const code = this.#bind(statement, place + 1, value);
        if (code !== capi.SQLITE_OK) throw this.#failure(code);
      }
      const columns = this.#columns(statement);
      const rows: Value[][] = [];
      for (let code = capi.sqlite3_step(statement); code !== capi.SQLITE_DONE; code = capi.sqlite3_step(statement)) {
        if (code !== capi.SQLITE_ROW) throw this.#failure(code);
        if (rows.length === this.limits.rows) throw new Failure("rows");
        rows.push(columns.map((_, column) => this.#cell(statement, column)));
      }
      return {
        columns,
        rows,
        changed: capi.sqlite3_stmt_readonly(statement) ? 0 : capi.sqlite3_changes(this.#database),
      };
    });
  }

  #withStatement<T>(text: string, use: (statement: number) => T): T {
    const { capi, wasm } = this.library;
    this.#startStatement();
    const stack = wasm.pstack.pointer;
    const out = wasm.pstack.allocPtr();
    const code = capi.sqlite3_prepare_v2(this.#database, text, -1, out, 0);
    const statement = wasm.peekPtr(out);
    wasm.pstack.restore(stack);
    if (code !== capi.SQLITE_OK) throw this.#failure(code);
    try {
      return use(statement);
    } finally {
      capi.sqlite3_finalize(statement);
    }
  }

  #columns(statement: number): string[] {
    const { capi } = this.library;
    return Array.from({ length: capi.sqlite3_column_count(statement) }, (_, column) =>
      capi.sqlite3_column_name(statement, column),
    );
  }

  #bind(statement: number, place: number, value: Value): number {
    const { capi, wasm } = this.library;
    // What isn't bound is NULL.
    if (value === null) return capi.SQLITE_OK;
    if (typeof value === "bigint") return capi.sqlite3_bind_int64(statement, place, value);
    if (typeof value === "number") return capi.sqlite3_bind_double(statement, place, value);
    // With anything but a pointer, the library's own conversion fails.
    const bytes = typeof value === "string" ? new TextEncoder().encode(value) : value;
    const bind = typeof value === "string" ? capi.sqlite3_bind_text : capi.sqlite3_bind_blob;
    return bind(statement, place, wasm.allocFromTypedArray(bytes), bytes.length, capi.SQLITE_WASM_DEALLOC);
  }

  #cell(statement: number, column: number): Value {
    const { capi } = this.library;
    const type = capi.sqlite3_column_type(statement, column);
    if (type === capi.SQLITE_INTEGER) return capi.sqlite3_column_int64(statement, column);
    const value = capi.sqlite3_column_js(statement, column) as Value;
    // The library has no array for a blob without bytes.
    return type === capi.SQLITE_BLOB ? (value ?? new Uint8Array()) : value;
  }

  #startStatement(): void {
    this.#accesses = [];
    this.#started = performance.now();
    this.#statementInstructions = 0;
  }

  // Returns whether to stop.
  #tick(): boolean {
    this.#statementInstructions += TICK;
    this.#allInstructions += TICK;
    if (
      this.#statementInstructions > this.limits.statementInstructions ||
      this.#allInstructions > this.limits.allInstructions
    ) {
      this.#exceeded = "instructions";
    } else if (performance.now() - this.#started > this.limits.milliseconds) {
      this.#exceeded = "time";
    }
    return this.#exceeded !== undefined;
  }

  #authorize(action: number, first: string | 0, second: string | 0): number {
    const { capi } = this.library;
    const writes: number[] = [capi.SQLITE_INSERT, capi.SQLITE_UPDATE, capi.SQLITE_DELETE];
    if (action === capi.SQLITE_READ) this.#accesses.push(`read ${first}`);
    if (writes.includes(action)) this.#accesses.push(`write ${first}`);
    if (action === capi.SQLITE_SELECT) this.#accesses.push("select");
    if (action === capi.SQLITE_FUNCTION) this.#accesses.push(`function ${second}`);
    // Loading an image attaches it without a file's name, saving one asks for its size, and adding a column checks the rows.
    const reachesOut =
      (action === capi.SQLITE_ATTACH && first !== "x") ||
      (action === capi.SQLITE_PRAGMA && first !== "page_count" && first !== "quick_check") ||
      action === capi.SQLITE_CREATE_VTABLE;
    return reachesOut ? capi.SQLITE_DENY : capi.SQLITE_OK;
  }

  #failure(extendedCode: number): Failure {
    const { capi } = this.library;
    const code = extendedCode & 0xff;
    const ofMemory: number[] = [capi.SQLITE_TOOBIG, capi.SQLITE_NOMEM, capi.SQLITE_FULL];
    if (this.#exceeded) return new Failure(this.#exceeded);
    if (ofMemory.includes(code)) return new Failure("memory");
    return new Failure(code === capi.SQLITE_CONSTRAINT ? "constraint" : "error", capi.sqlite3_errmsg(this.#database));
  }
}
