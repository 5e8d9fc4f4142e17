// The three machines, what they are asked, and what they answer. `library/` implements these declarations.

/**
 * The lock service: grants one lease at a time for each lock. It lives in memory, and is for teaching and for tests.
 *
 * Its time is in milliseconds, and never goes backward. Time passes when you call `advance`, when a request names a later
 * `now`, or with the `clock` that you give it.
 */
export class LeaseManager {
  /** Creates a lock service without locks. */
  constructor(options?: LeaseManagerOptions);
  /** The time: what the clock shows, plus all that the service has been advanced by. Without a clock, it starts at 0. */
  get now(): number;
  /** A copy of the time, and of each lock with its valid lease and its next token. Managers with equal states are equal. */
  get state(): LeaseManagerState;
  /** Adds a lock with settings of its own, or changes those that you name. The lock's lease and its counter go on. */
  define(lock: string, settings: LockSettings): void;
  /**
   * Lets time pass. Leases expire, and nobody tells their holders. A service with a clock stays that far ahead of it, so
   * this expires a lease without firing a timer, as a pause does.
   */
  advance(ms: number): void;
  /** Grants the lock and mints its token, in one step. */
  acquire(request: AcquireRequest): Acquired;
  /** Extends a valid lease from now on, by the length that it named last, or else the lock's. The token stays the same. */
  renew(lease: RenewRequest): Renewed;
  /** Ends a lease early. If that lease has already ended, a later one stays valid, even one of the same client. */
  release(lease: LeaseRequest): Released;
  /** Checks whether a lease is still valid. The answer is true at that moment only. */
  check(lease: LeaseRequest): Checked;
  /** The valid lease. A lease of 10 000 ms granted at 0 is valid at 9 999, and expired at 10 000. */
  holder(request: LockRequest): Lease | undefined;
  /** The token of the lock's next grant. `undefined` if the counter has run out, and for UUIDs and clients' clocks. */
  nextToken(lock: string): bigint | undefined;
  /** Copies the leases and counters of all locks. */
  backup(): LockBackup;
  /**
   * Goes back to a backup's leases and counters. Later leases are forgotten, and their tokens are handed out again unless
   * you call `skipTokens`. A defined lock keeps its settings, and any other lock gets the backup's. Time never goes back:
   * if the backup's clock was ahead, this one catches up.
   */
  restore(backup: LockBackup): void;
  /**
   * Moves a lock's counter forward by `count`. After a restore, do this for every lock before it's granted again, and skip
   * every token that may have been handed out since the backup.
   */
  skipTokens(lock: string, count: bigint): void;
  /** Gives this object's memory back now, without waiting for the garbage collector. */
  free(): void;
  [Symbol.dispose](): void;
}

/**
 * Mints a fencing token for each grant. The source matters: only a counter that increases with every grant works for
 * fencing. `LeaseManager` has a generator built in.
 */
export class TokenGenerator {
  /** Creates a generator. Each lock counts from `1n` until you set another source. */
  constructor();
  /** A copy of each lock's next token. */
  get state(): TokenGeneratorState;
  /** Sets the source of a lock's tokens. A counter never moves back: it goes on, or jumps to a higher `from`. */
  setSource(lock: string, source: TokenSource): void;
  /** Gives a lock's tokens fewer than 64 bits, until the next `setSource`. The counter goes on from where it is. */
  setWidth(lock: string, width: TokenWidth): void;
  /**
   * The token for the next grant of `lock`. `clientClock` is the time on the client's own clock, in milliseconds. Only
   * the source `client-time` uses it.
   *
   * Returns `undefined` when the counter has reached the end of its bits, unless `setWidth` has told it to wrap around or
   * to start a new epoch.
   */
  mint(lock: string, clientClock?: number): bigint | undefined;
  /** What `mint` would give, without using it up. `undefined` for UUIDs and clients' clocks, too. */
  nextToken(lock: string): bigint | undefined;
  /** Gives this object's memory back now, without waiting for the garbage collector. */
  free(): void;
  [Symbol.dispose](): void;
}

/**
 * A store that can reject late writes. Each row has a value and a watermark. The store lives in memory, and is for
 * teaching and for tests.
 *
 * With `greater` and `greater-or-equal`, the tokens that a row accepts never go backward. That doesn't mean that only the
 * current holder can write: until the store has *seen* `42n`, it accepts `41n`. `raise` closes that gap.
 *
 * A row holds any data but `undefined`. The store keeps a copy, and hands out copies. Name the type as in
 * `new FencedStore<Account>(…)`, unless it's `string` or the starting rows show it.
 */
export class FencedStore<Value = string> {
  /**
   * Creates a store. The policy says what it compares before it writes:
   *
   * - `any`: nothing. Tokens are ignored.
   * - `greater`: `token > seen`. Each token is good for one write.
   * - `greater-or-equal`: `token >= seen`. The newest token is good for any number of writes.
   * - `operation`: a higher token, or the newest one with a higher operation number.
   * - `keyed`: `token >= seen`, and an idempotency key. A known key is replayed, even with a stale token.
   * - `key-once`: only an idempotency key. Tokens are ignored.
   * - `holder`: `token = holder`. Only the token that the store was last told of.
   * - `version`, `content`: the row's version or value is still the one that the client read.
   * - `absent`: the row has no value yet.
   */
  constructor(policy: Policy, options?: StoreOptions<Value>);
  get policy(): Policy;
  /** A copy of the policy, the rows and the idempotency keys. Stores with equal states are equal. */
  get state(): FencedStoreState<Value>;
  /** Checks the token and writes. A rejected write changes nothing. */
  write(request: StoreWrite<Value>): Written<Value>;
  /** Checks whether this write would be accepted now. Nothing changes. */
  check(request: StoreCheck<Value>): WouldAccept;
  /**
   * Tells the store a token without writing anything, so that it rejects older ones from now on. With the policy `holder`,
   * this is how a new holder is announced.
   *
   * With `greater`, a raise uses the token up, and your own write is then rejected. To raise and then write, choose
   * `keyed` or `operation`.
   */
  raise(request: StoreRaise): Raised<Value>;
  /** The current state of a row. A row that was never touched is empty. */
  row(name?: string): StoreRow<Value>;
  /**
   * The value that was written with an idempotency key. A retry can look here before it decides anything, such as that
   * the balance is too low.
   */
  recorded(key: string): Value | undefined;
  /** Copies all values, watermarks and idempotency keys. */
  backup(): StoreBackup;
  /**
   * Goes back to a backup's values, watermarks and keys. The policy stays. Stale tokens are accepted again, unless you set
   * `keepWatermarks`, or `raise` each row with a new token.
   */
  restore(backup: StoreBackup, options?: RestoreOptions): void;
  /** Gives this object's memory back now, without waiting for the garbage collector. */
  free(): void;
  [Symbol.dispose](): void;
}

/** How a lock service starts. With a `lease`, any name is a lock. The settings are those of each lock that has no others. */
export interface LeaseManagerOptions extends LockSettings {
  /** A clock for the service to follow, in milliseconds, such as `() => Date.now()` under fake timers. It may start anywhere. */
  clock?: (() => number) | undefined;
}

/** A lock that a client holds for a limited time. Pass it to `renew`, `release` and `check`. */
export interface Lease {
  lock: string;
  /** The client that got the lock. */
  holder: string;
  /** The fencing token, which the client sends with every write. Renewals keep it. */
  token: bigint;
  /** The position of this grant among its manager's grants, from 1. */
  number: number;
  /** Which manager made the grant. Each manager in a process has its own number. */
  manager: number;
  grantedAt: number;
  /** The first moment at which the lease is no longer valid, or `Infinity`. */
  expiresAt: number;
}

/** A row: its value, and the watermark that guards it. */
export interface StoreRow<Value = string> {
  value: Value | undefined;
  /** The highest token that the row has seen. With the policy `holder`, the one that was announced last. */
  watermark: bigint | undefined;
  /** How often the row has been written. */
  version: number;
}

/** A lock service at one moment. The locks are sorted by name. */
export interface LeaseManagerState {
  now: number;
  locks: LockState[];
}

/** A token generator at one moment. The locks are sorted by name. */
export interface TokenGeneratorState {
  locks: Pick<LockState, "name" | "nextToken">[];
}

/** A store at one moment. */
export interface FencedStoreState<Value = string> {
  policy: Policy;
  /** The rows that have a value or a watermark, sorted by name. With the policy `operation`, each has its latest one. */
  rows: ({ name: string; operation?: number } & StoreRow<Value>)[];
  /** The idempotency keys that are recorded, sorted. */
  keys: string[];
  /** The first write with each of those keys. */
  recorded: { key: string; row: string; value: Value }[];
}

/** How a store starts. */
export interface StoreOptions<Value = string> {
  /** The rows that have a value from the start, by name. They have no watermark yet. */
  rows?: Record<string, Value> | undefined;
}

/**
 * Where a lock's tokens come from.
 *
 * - `per-key`: one counter for this lock; `from` is the first token, and `1n` unless given.
 * - `global`: one counter for all locks that say so.
 * - `sequence`: a database sequence that logs the next `ahead` numbers with one that it gives (32 unless given).
 * - `log`: the index of the grant in a consensus log. A release or an expiry takes an index, too, but a renewal doesn't.
 * - `uuid`: unique, and in no order that means anything.
 * - `client-time`: what the client's clock shows when it asks.
 */
export type TokenSource =
  | { kind: "per-key"; from?: bigint | undefined }
  | { kind: "global"; from?: bigint | undefined }
  | { kind: "sequence"; from?: bigint | undefined; ahead?: number | undefined }
  | { kind: "log"; from?: bigint | undefined }
  | { kind: "uuid" }
  | { kind: "client-time" };

/** A counter with fewer than 64 bits, which can overflow. */
export interface TokenWidth {
  /** From 1 to 63. */
  bits: number;
  /**
   * What happens after the last number.
   *
   * - `refuse`: nothing more is granted.
   * - `wrap`: the counter starts again from `0n`, so old tokens outrank the new ones.
   * - `epoch`: it starts again in the next epoch, which is in the token's higher bits, so tokens keep growing.
   */
  atEnd: "refuse" | "wrap" | "epoch";
}

/** Settings of a lock. Those that you leave out stay as they were. */
export interface LockSettings {
  /** How long a lease lasts unless its request names a length: whole milliseconds from 1 to 45 days, or `Infinity`. */
  lease?: number | undefined;
  /** By default, a lock has its own counter from `1n`. */
  tokens?: TokenSource | undefined;
  /** How long nobody is granted the lock after a lease has expired: whole milliseconds up to 24 hours. */
  lockDelay?: number | undefined;
  /** By default, tokens have 64 bits. */
  width?: TokenWidth | undefined;
}

/** What `LeaseManager.backup` returns: a handle to a copy in memory, which can't be cloned or saved. */
export interface LockBackup {
  readonly backupOf: "LeaseManager";
}

/** What `FencedStore.backup` returns: a handle to a copy in memory, which can't be cloned or saved. */
export interface StoreBackup {
  readonly backupOf: "FencedStore";
}

/** How a store is restored. */
export interface RestoreOptions {
  /** Lowers no watermark, so that stale tokens stay out. The writes since the backup are still lost. */
  keepWatermarks?: boolean | undefined;
}

/** A question about a lock. */
export interface LockRequest {
  lock: string;
  /**
   * The time of the call, if it's later than the lock service's. An earlier time is an error. `acquire`, `renew` and
   * `release` move the service's time there, while `holder` and `check` change nothing.
   */
  now?: number | undefined;
}

/** A client's question about a lock. */
export interface HolderRequest extends LockRequest {
  client: string;
}

/**
 * Says which lease is meant: pass what `acquire` or `renew` returned. A client's name works too, but is an error if that
 * client holds the lock and also has an earlier lease that it never released.
 */
export type LeaseRequest = (Lease & Pick<LockRequest, "now">) | HolderRequest;

/** What `renew` is asked. With `lease`, the lease ends that many milliseconds from now. */
export type RenewRequest = LeaseRequest & { lease?: number | undefined };

/** What `acquire` is asked. */
export interface AcquireRequest extends HolderRequest {
  /** How long this lease lasts, in milliseconds, or `Infinity`. With it, the lock needs no `define`. */
  lease?: number | undefined;
  /** What the client's own clock shows, if it is not `now`; only `client-time` looks at it. */
  clientClock?: number | undefined;
}

/** The answer to `acquire`. */
export type Acquired = ({ granted: true } & Lease) | ({ granted: false } & LockRefusal);

/** The answer to `renew`. */
export type Renewed = ({ renewed: true } & Lease) | { renewed: false; reason: "not-holder" };

/** The answer to `release`; the grant is the one that was given back. */
export type Released = ({ released: true } & Lease) | { released: false; reason: "not-holder" };

/** The answer to "is the lock still mine?" */
export type Checked = ({ holds: true } & Lease) | { holds: false; reason: "not-holder" };

/** A question to a store. */
export interface StoreCheck<Value = string> {
  /** Which row. A store that has named rows refuses a request without one, with the reason `no-row`. */
  row?: string | undefined;
  /** The fencing token; absent if the client sends none. */
  token?: bigint | undefined;
  /** The number of the operation under this token, for the policy `operation`. The first is 1, which is the default. */
  operation?: number | undefined;
  /** The idempotency key, for the policies `keyed` and `key-once`. For another row, the store refuses it as `key-reused`. */
  key?: string | undefined;
  /** The precondition for the policies `version` and `content`: a row as it was read. Without one, they accept every write. */
  read?: { version?: number | undefined; value?: Value | undefined } | undefined;
  value?: Value | undefined;
}

/** A write. */
export interface StoreWrite<Value = string> extends StoreCheck<Value> {
  value: Value;
}

/** A token that a store is told of. */
export interface StoreRaise {
  /** Which row. A store that has named rows refuses a request without one, with the reason `no-row`. */
  row?: string | undefined;
  token: bigint;
}

/** A store's refusal, and why. */
export type Refused = { accepted: false } & StoreRefusal;

/** The answer to `write`, with the row as it is afterwards. */
export type Written<Value = string> =
  | {
      accepted: true;
      row: StoreRow<Value>;
      /** The key is known, so nothing has changed, not even the watermark. */
      replayed: boolean;
      /** Only in a replay: the value of the key's first write. `recorded ?? value` is a write's result either way. */
      recorded?: Value;
    }
  | Refused;

/** The answer to `raise`, with the row as it is afterwards. */
export type Raised<Value = string> = { accepted: true; row: StoreRow<Value> } | Refused;

/** The answer to `check`. */
export type WouldAccept = { accepted: true } | Refused;
