// Generated from Rust. To update it, run: UPDATE=1 cargo test --workspace --lib types::generate

/** Why `acquire` was denied. */
export type LockRefusal = { "reason": "held",
    /** The holder, which may be the client that asks. */ by: string, }
  | { "reason": "lock-delay",
    /** When the delay after an expired lease ends. */ until: number, }
  | { "reason": "no-token-left" };

/** A lock as it is now. */
export type LockState = { name: string,
    /** How long a lease lasts unless its request names a length, in milliseconds. */ lease: number | undefined,
    /** The client whose lease is valid. */ holder: string | undefined,
    /** The token of the valid lease. */ token: Token | undefined,
    /** When the valid lease expires. */ expiresAt: number | undefined,
    /** Only during a lock delay: when it ends. */ delayedUntil?: number,
    /** The token of the next grant, if the lock has a counter that hasn't run out. */ nextToken: Token | undefined, };

/** What a store compares before it accepts a write. The texts follow `accepts` in the timeline language. `Store` says which policy to choose. */
export type Policy = "any" | "greater" | "greater-or-equal" | "operation" | "keyed" | "key-once" | "holder" | "version" | "content" | "absent";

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
  | { "reason": "key-reused" }
  | { "reason": "changed",
    /** The row's version now. */ version: number, }
  | { "reason": "exists" }
  | { "reason": "no-row" };

/** A fencing token: the number that comes with a grant and travels with every write made under it. */
export type Token = bigint;
