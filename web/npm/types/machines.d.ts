// Generated from Rust. To update it, run: UPDATE=1 cargo test --workspace --lib types::generate

/** A lock that a client holds for a limited time. Pass it to `renew`, `release` and `check`. */
export type Lease = {
    /** The name of the lock. */ lock: string,
    /** The client that got the lock. */ holder: string,
    /** The fencing token, which the client sends with every write. Renewals keep it. */ token: Token,
    /** The position of this grant among all grants of all locks, from 1. */ number: number,
    /** When the lock was granted. */ grantedAt: Ms,
    /** The first moment at which the lease is no longer valid. */ expiresAt: Ms, };

/** Why `acquire` was denied. */
export type LockRefusal = { "reason": "held",
    /** The holder, which may be the client that asks. */ by: string, }
  | { "reason": "lock-delay",
    /** When the delay after an expired lease ends. */ until: Ms, }
  | { "reason": "no-token-left" };

/** A lock as it is now. */
export type LockState = { name: string,
    /** The length of a lease, in milliseconds. */ lease: Ms,
    /** The client whose lease is valid. */ holder: string | undefined,
    /** The token of the valid lease. */ token: Token | undefined,
    /** When the valid lease expires. */ expiresAt: Ms | undefined,
    /** The token of the next grant, if the lock has a counter that hasn't run out. */ nextToken: Token | undefined, };

/** A timestamp (since the start of the timeline) or a duration, in milliseconds. */
export type Ms = number;

/** What a store compares before it accepts a write. The texts follow `accepts` in the timeline language. `Store` says which policy to choose. */
export type Policy = "any" | "greater" | "greater-or-equal" | "operation" | "keyed" | "key-once" | "holder" | "version" | "content" | "absent";

/** A row: its value, and the watermark that guards it. */
export type Row = {
    /** The value, once there is one. */ value: Value | undefined,
    /** The highest token accepted or raised here. Under `Policy::Holder`, the latest token announced to the store. */ watermark: Token | undefined,
    /** The watermark is NULL. */ isNull: boolean,
    /** How often the row was written: what `Policy::Version` compares. A restore sets it back. */ version: number,
    /** The position of its latest write among all writes to this store, from 1; 0 before the first. The simulator knows this, the store doesn't, and a restore doesn't change it. */ write: number, };

/** Why a store said no. */
export type StoreRefusal = { "reason": "stale",
    /** The newer token that this row has seen. */ seen: Token, }
  | { "reason": "duplicate",
    /** This very token. The policy accepts each token only once. */ seen: Token, }
  | { "reason": "missing" }
  | { "reason": "not-holder",
    /** The token that the store was told of last. */ holder: Token, }
  | { "reason": "old-operation",
    /** The highest operation number under this token so far. */ last: number, }
  | { "reason": "no-key" }
  | { "reason": "changed",
    /** The row's version now. */ version: number, }
  | { "reason": "exists" }
  | { "reason": "no-row" }
  | { "reason": "null" };

/** A fencing token: the number that comes with a grant and travels with every write made under it. */
export type Token = bigint;

/** The value of a row. */
export type Value = ValueId | string;

/** A text that can be written. */
export type ValueId = string;
