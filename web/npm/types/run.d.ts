// Generated from Rust. To update it, run: UPDATE=1 cargo test --workspace --lib types::generate

/** What happened instead of what was expected. */
export type Actual = { "kind": "nothing" }
  | { "kind": "token", "value": Token | undefined }
  | { "kind": "lease", "value": Ms }
  | { "kind": "granted" }
  | { "kind": "denied", "value": Denied }
  | { "kind": "accepted" }
  | { "kind": "rejected", "value": ReasonKind }
  | { "kind": "skipped" }
  | { "kind": "queued" }
  | { "kind": "written" }
  | { "kind": "answered" }
  | { "kind": "watermark", "value": Token | undefined }
  | { "kind": "believes" }
  | { "kind": "doubts" }
  | { "kind": "held-by", "value": ClientId | undefined }
  | { "kind": "at", "value": Ms }
  | { "kind": "holds" }
  | { "kind": "violated-at", "value": Ms }
  | { "kind": "value", "value": Value | undefined };

/** What a client asks the lock service for. */
export type AskKind = "acquire" | "renew" | "release" | "release-unchecked";

/** What a client believes about a lock that it was granted. */
export type Belief = {
    /** The token of its latest grant. The client keeps sending it, whatever it believes. `None` until the token is minted. */ token: Token | undefined,
    /** The number of that grant (`Grant::number`). */ grant: number,
    /** The true time at which the client's own clock says the lease has expired. */ until: Ms,
    /** Whether the client still believes it holds the lock. */ holds: boolean, };

/** A piece of state that an event changed, with its new value. */
export type Change = { "kind": "pause",
    /** Which client. */ client: ClientId,
    /** Until when; `None` if it runs. */ until: Ms | undefined,
    /** The client crashed. Otherwise, it's paused. */ crashed: boolean, }
  | { "kind": "forgot",
    /** Which client. */ client: ClientId, }
  | { "kind": "belief",
    /** Which client. */ client: ClientId,
    /** Of which lock. */ lock: LockId,
    /** What it believes. */ belief: Belief, }
  | { "kind": "lock",
    /** Which lock. */ lock: LockId,
    /** Its grant. */ grant: Grant | undefined, }
  | { "kind": "row",
    /** Which store. */ store: StoreId,
    /** Which row. */ row: RowId,
    /** What it holds. */ state: Row,
    /** All rows of the store share this watermark. */ shared: boolean, };

/** Why the lock service denied a request. */
export type Denied = { "kind": "held",
    /** The holder. */ by: ClientId, }
  | { "kind": "not-holder" }
  | { "kind": "no-token-left" }
  | { "kind": "lock-delay",
    /** When it ends. */ until: Ms, }
  | { "kind": "queued",
    /** The token it got on joining the queue, if tokens are minted then. */ token: Token | undefined, }
  | { "kind": "no-majority" }
  | { "kind": "unreachable" };

/** Index of an event in the trace, from 0. Causes always have lower numbers. */
export type EventId = number;

/** The kinds of events. */
export type EventKind = { "kind": "granted", client: ClientId, lock: LockId, grant: Grant, }
  | { "kind": "told-wrongly", client: ClientId, lock: LockId, grant: Grant, }
  | { "kind": "denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "queued", client: ClientId, lock: LockId, token: Token | undefined, }
  | { "kind": "place-lapsed", client: ClientId, lock: LockId, }
  | { "kind": "minted", client: ClientId, lock: LockId, token: Token, }
  | { "kind": "mint-denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "renewed", client: ClientId, lock: LockId, grant: Grant, }
  | { "kind": "renew-denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "released", client: ClientId, lock: LockId, holder: ClientId, }
  | { "kind": "release-denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "checked", client: ClientId, lock: LockId, holds: boolean, }
  | { "kind": "check-unanswered", client: ClientId, lock: LockId, }
  | { "kind": "ask-sent", client: ClientId, lock: LockId, ask: AskKind, arrivesAt: Ms, }
  | { "kind": "grant-heard", client: ClientId, lock: LockId, }
  | { "kind": "answer-lost", client: ClientId, lock: LockId, }
  | { "kind": "lease-expired", client: ClientId, lock: LockId, token: Token | undefined, }
  | { "kind": "belief-ended", client: ClientId, lock: LockId, told: boolean, }
  | { "kind": "paused", client: ClientId, until: Ms, }
  | { "kind": "resumed", client: ClientId, }
  | { "kind": "crashed", client: ClientId, until: Ms, keepsToken: boolean, }
  | { "kind": "restarted", client: ClientId, }
  | { "kind": "cut-off", client: ClientId, lock: LockId | undefined, store: StoreId | undefined, }
  | { "kind": "reconnected", client: ClientId, }
  | { "kind": "clock-set", client: ClientId, byMs: number, }
  | { "kind": "nothing-to-retry", client: ClientId, }
  | { "kind": "initial-row", store: StoreId, row: RowId, value: Value, }
  | { "kind": "write-sent", request: WriteRequest, arrivesAt: Ms, }
  | { "kind": "write-lost", request: WriteRequest, }
  | { "kind": "held-back", client: ClientId, request: WriteRequest | undefined, }
  | { "kind": "write-checked", request: WriteRequest, }
  | { "kind": "write-accepted", request: WriteRequest, }
  | { "kind": "write-replayed", request: WriteRequest, }
  | { "kind": "write-rejected", request: WriteRequest, reason: Reason, }
  | { "kind": "write-forwarded", from: StoreId, request: WriteRequest, arrivesAt: Ms, }
  | { "kind": "reply-lost", request: WriteRequest, }
  | { "kind": "write-skipped", client: ClientId, lock: LockId, store: StoreId, row: RowId, task: TaskId | undefined, }
  | { "kind": "step-lost", client: ClientId, store: StoreId | undefined, row: RowId | undefined, task: TaskId | undefined, }
  | { "kind": "job-started", client: ClientId, lock: LockId | undefined, task: TaskId | undefined, until: Ms, }
  | { "kind": "job-ended", client: ClientId, task: TaskId | undefined, finished: boolean, }
  | { "kind": "job-skipped", client: ClientId, lock: LockId, task: TaskId | undefined, }
  | { "kind": "raised", client: ClientId, lock: LockId, store: StoreId, row: RowId, token: Token, }
  | { "kind": "raise-rejected", client: ClientId, lock: LockId, store: StoreId, row: RowId, reason: Reason, }
  | { "kind": "store-unreachable", client: ClientId, store: StoreId, row: RowId, }
  | { "kind": "read-served", client: ClientId, lock: LockId, token: Token | undefined, store: StoreId, row: RowId, value: Value | undefined, write: number, cached: boolean, }
  | { "kind": "read-rejected", client: ClientId, lock: LockId, store: StoreId, row: RowId, reason: Reason, }
  | { "kind": "lock-fault", lock: LockId, fault: LockFault, }
  | { "kind": "store-fault", store: StoreId, fault: StoreFault, };

/** One expectation of the text, and what came of it. */
export type Expectation = { sentence: Words,
    /** The line of the text, from 0. */ line: number,
    /** Its position in the text. */ span: Span,
    /** It was met. */ passed: boolean,
    /** What happened. If the expectation was met, this is what it expected. */ actual: Actual,
    /** The event that decided it. */ event: EventId | undefined, };

/** A flip point, with a sentence for the outcome on either side. */
export type Flip = {
    /** The first value that has the new outcome. */ value: Ms,
    /** Where that is on the time axis. */ at: Ms,
    /** The outcome just below that value. */ before: Outcome,
    /** The outcome from there on. */ after: Outcome, };

/** A lock granted to a client for a limited time: a lease and its fencing token. */
export type Grant = {
    /** The client that holds the lock. */ holder: ClientId,
    /** The fencing token of this grant. Renewals keep it. `None` if tokens are minted later. */ token: Token | undefined,
    /** The position of this grant among all grants of all locks, from 1. Tokens are meant to be in this order, whatever the token source does. */ number: number,
    /** When it was granted. */ grantedAt: Ms,
    /** When it expires by the lock service's clock, as a true time. The grant is no longer valid then. */ expiresAt: Ms, };

/** How bad an outcome is: what somebody on call would want to know first. */
export type Impact = "harm" | "risk" | "blocked" | "fine" | "nothing";

/** A job. */
export type JobSpan = {
    /** The client. */ client: ClientId,
    /** The lock that guards it, if any. */ lock: LockId | undefined,
    /** Its name, if it has one. */ task: TaskId | undefined,
    /** When it started. */ from: Ms,
    /** When it was done or stopped, or when its client crashed. */ until: Ms,
    /** The event that started it. */ started: EventId,
    /** It was done. */ finished: boolean, };

/** An idempotency key. */
export type KeyId = string;

/** A lease: when it really ended, and how long its holder believed in it. */
export type LeaseSpan = {
    /** The holder. */ client: ClientId,
    /** The lock. */ lock: LockId,
    /** Its fencing token, if it has one. */ token: Token | undefined,
    /** When it was granted, or brought back by a fault of the lock service. */ from: Ms,
    /** When it really ended: by expiry, release or the holder's next grant. Renewals are included. `Ms::FOREVER` if nothing ends it. */ until: Ms,
    /** Until when the holder believed that it held the lock. */ believedUntil: Ms,
    /** The event that granted it or brought it back. */ granted: EventId,
    /** The holder released it before it expired. */ released: boolean, };

/** When a statement began. */
export type LineStart = { line: number, at: Ms, };

/** A fault of a lock. */
export type LockFault = { "kind": "failover",
    /** How far it lags behind. */ losing: Ms,
    /** The lease that it knows starts over. */ renewing: boolean, }
  | { "kind": "revoke" }
  | { "kind": "snapshot" }
  | { "kind": "restore",
    /** How many tokens it skips. */ bump: number, }
  | { "kind": "skip",
    /** How many. */ by: number, }
  | { "kind": "reset" }
  | { "kind": "restart" }
  | { "kind": "split" }
  | { "kind": "heal" }
  | { "kind": "clock",
    /** By how many milliseconds: forward, or back if negative. */ byMs: number, }
  | { "kind": "node-crash",
    /** Which node, from 1. */ node: number,
    /** How long it's down. */ length: Ms,
    /** `keeps lock`: its lease is on disk. Otherwise, it forgets it. */ keepsLock: boolean, }
  | { "kind": "node-clock",
    /** Which node, from 1. */ node: number,
    /** By how many milliseconds: forward, or back if negative. */ byMs: number, };

/** A request in flight. */
export type MessageSpan = {
    /** The request. */ request: WriteRequest,
    /** When it was sent. */ from: Ms,
    /** When it arrived. */ until: Ms,
    /** Where it was sent from: the client, or a store that forwarded it. */ origin: Place,
    /** The event that sent it. */ sent: EventId,
    /** The store's reply; `None` if the request was lost, or the run was cut short. */ answered: EventId | undefined,
    /** The store accepted it. */ accepted: boolean, };

/** The worst thing that happened in a run. */
export type Outcome = {
    /** How bad it is: `harm` has to be repaired, `risk` could have done harm, `blocked` was stopped. */ impact: Impact, sentence: Words, } & ({ "kind": "goal-missed",
    /** The goal's line, from 0. */ line: number,
    /** The store that it's about. */ store: StoreId,
    /** The row that it's about. */ row: RowId,
    /** What the row held instead. */ value: Value | undefined, }
  | { "kind": "overwritten",
    /** The client that overwrote it. */ by: ClientId,
    /** The client whose acknowledged write is lost. It can be the same client. */ lost: ClientId,
    /** The store. */ store: StoreId,
    /** The lost write itself had been accepted without a valid lease. */ late: boolean, }
  | { "kind": "dropped",
    /** The client that was told that its write is done. */ client: ClientId,
    /** The gateway. */ gateway: StoreId,
    /** The store. */ store: StoreId, }
  | { "kind": "wrong-replay",
    /** The client that was told that its write is done. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "lost-in-restore",
    /** The client whose acknowledged write is lost. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "doubled",
    /** The client that it was first applied for. */ first: ClientId,
    /** The client that it was applied for again. It can be the same client. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "oversold",
    /** The store. */ store: StoreId, }
  | { "kind": "partial",
    /** The task. */ task: TaskId,
    /** A store that has applied a write. */ done: StoreId,
    /** A store that lacks one. It can be the same store. */ missing: StoreId, }
  | { "kind": "job-twice",
    /** The name of the job, if both have the same. */ task: TaskId | undefined,
    /** The client that started first. */ first: ClientId,
    /** The client that started then. It can be the same client. */ second: ClientId,
    /** The first was still running. */ atOnce: boolean, }
  | { "kind": "stale-read",
    /** The client. */ client: ClientId,
    /** The store that the value came from. */ store: StoreId, }
  | { "kind": "holder-refused",
    /** The rejected client. */ client: ClientId,
    /** The store. */ store: StoreId,
    /** The reason. */ reason: ReasonKind, }
  | { "kind": "locked-out",
    /** The rejected client. */ client: ClientId,
    /** The store. */ store: StoreId,
    /** The lock whose tokens are out of order. */ lock: LockId, }
  | { "kind": "no-token-left",
    /** The lock. */ lock: LockId, }
  | { "kind": "foreign-release",
    /** The client that released it. */ by: ClientId,
    /** The client that held it. */ holder: ClientId, }
  | { "kind": "deadlock",
    /** One of the waiting clients. */ client: ClientId,
    /** The lock that it waited for. */ lock: LockId,
    /** The client that held that lock. */ holder: ClientId, }
  | { "kind": "let-in",
    /** The client that wrote. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "tokens-regressed",
    /** The client with the older token. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "grant-order-broken",
    /** The lock. */ lock: LockId,
    /** It got the same token as another grant. */ same: boolean, }
  | { "kind": "never-arrived",
    /** The client that sent it. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "unconfirmed",
    /** The client that sent it. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "starved",
    /** The client that asked for the lock. */ client: ClientId,
    /** The lock. */ lock: LockId, }
  | { "kind": "stuck-lock",
    /** The client that asked for the lock. */ client: ClientId,
    /** The lock. */ lock: LockId,
    /** The client that held it, or the one that asked if no other did. */ holder: ClientId, }
  | { "kind": "late-refused",
    /** The rejected client. */ client: ClientId,
    /** The store. */ store: StoreId,
    /** The reason. */ reason: ReasonKind, }
  | { "kind": "copy-refused",
    /** The client that sent the write once. */ client: ClientId,
    /** The store. */ store: StoreId, }
  | { "kind": "gave-up",
    /** The client. */ client: ClientId,
    /** The lock. */ lock: LockId, }
  | { "kind": "job-outlasted",
    /** The client. */ client: ClientId,
    /** The lease expired. Otherwise, somebody or something else ended it. */ expired: boolean, }
  | { "kind": "job-unfinished",
    /** The job. */ task: TaskId, }
  | { "kind": "two-believe",
    /** The client that held the lock first. */ first: ClientId,
    /** The client that was granted it then. */ second: ClientId, }
  | { "kind": "cut-short" }
  | { "kind": "misspelt-name" }
  | { "kind": "no-effect" }
  | { "kind": "in-order" }
  | { "kind": "jobs-in-order" }
  | { "kind": "no-writes" });

/** The time during which a client is paused or crashed. */
export type PauseSpan = {
    /** The client. */ client: ClientId,
    /** When it started. */ from: Ms,
    /** When it ends. */ until: Ms,
    /** The event that started it. */ paused: EventId,
    /** The client crashed. Otherwise, it's paused. */ crashed: boolean, };

/** A property that a run holds or violates. Its name says what a violation looks like, and follows `expect` in the timeline language. */
export type Property = "acknowledged-write-lost" | "effect-doubled" | "oversold" | "partial-effect" | "job-ran-twice" | "stale-read-served" | "tokens-regressed" | "non-holder-write-accepted" | "rightful-holder-refused" | "grant-order-broken" | "two-believe-they-hold";

/** What a client last read from a row. It can be sent with a write as a precondition. */
export type Read = {
    /** The version of the row; 0 if the row doesn't exist. */ version: number,
    /** The value of the row. */ value: Value | undefined, };

/** Why a write was rejected. A database that answers "0 rows" or a store that answers 412 doesn't tell you which of these it was. */
export type Reason = { "kind": "stale",
    /** The watermark: the highest token seen. */ seen: Token, }
  | { "kind": "duplicate",
    /** The watermark, equal to the token of the write. */ seen: Token, }
  | { "kind": "missing" }
  | { "kind": "not-holder",
    /** The token that it would accept. `None` if it keeps the lock, and the lock is free. */ holder: Token | undefined, }
  | { "kind": "old-operation",
    /** The highest number seen. */ last: number, }
  | { "kind": "no-key" }
  | { "kind": "changed",
    /** Its current version. */ version: number, }
  | { "kind": "exists" }
  | { "kind": "no-row" }
  | { "kind": "null" }
  | { "kind": "below-min",
    /** What it would hold. JSON has it as a string, like other numbers in a store. */ result: string, };

/** The reasons for a store's rejection, as words. */
export type ReasonKind = "stale" | "duplicate" | "missing" | "not-holder" | "old-operation" | "no-key" | "changed" | "exists" | "no-row" | "null" | "below-min";

/** A row: its value, and the watermark that guards it. */
export type Row = {
    /** The value, once there is one. */ value: Value | undefined,
    /** The highest token accepted or raised here. Under `Policy::Holder`, the latest token announced to the store. */ watermark: Token | undefined,
    /** The watermark is NULL. */ isNull: boolean,
    /** How often the row was written: what `Policy::Version` compares. A restore sets it back. */ version: number,
    /** The position of its latest write among all writes to this store, from 1; 0 before the first. The simulator knows this, the store doesn't, and a restore doesn't change it. */ write: number, };

/** A row (an object, a file) in a store. It has its own watermark unless the store's scope says otherwise. */
export type RowId = string;

/** A run, with its sentences. */
export type Run = {
    /** The version of this format. It goes up when a field is removed, renamed or changes its meaning. */ version: 2, cast: Cast,
    /** The worst thing that happened. */ outcome: Outcome,
    /** For a program: the timeline that was run. All lines and spans here are in this text. */ timeline: string | undefined,
    /** The run reached its end, and met every expectation and goal of the text. */ passed: boolean,
    /** Each expectation, in the order of the text. */ expectations: Array<Expectation>,
    /** The judgement on each property. */ verdicts: Array<Verdict>,
    /** What happened, in order: `events[event.id] === event`. */ events: Array<RunEvent>,
    /** When each statement began. For one that waits, when the wait was over. */ starts: Array<LineStart>,
    /** Each lease, as it was and as its holder saw it. */ leases: Array<LeaseSpan>, pauses: Array<PauseSpan>, jobs: Array<JobSpan>,
    /** Each request on its way to a store. */ messages: Array<MessageSpan>,
    /** The last moment at which something happens or ends. */ end: Ms,
    /** The run was cut short because there was too much in it. */ cut: boolean,
    /** What is odd about the text. */ warnings: Array<Diagnostic>, };

/** One thing that happened. `kind` says what. */
export type RunEvent = { place: Place, sentence: Words,
    /** Its index in the trace. */ id: EventId,
    /** When it happened, in true time. */ at: Ms,
    /** The line of the text (from 0) that caused it. For a lease that expires or a client that resumes: the line that waits for it, if any. */ line: number | undefined,
    /** What had to happen before it: the previous event of the same client, the request behind a reply, the grant behind an expiry. */ causes: Array<EventId>,
    /** What it changed. */ changes: Array<Change>, } & ({ "kind": "granted", client: ClientId, lock: LockId, grant: Grant, }
  | { "kind": "told-wrongly", client: ClientId, lock: LockId, grant: Grant, }
  | { "kind": "denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "queued", client: ClientId, lock: LockId, token: Token | undefined, }
  | { "kind": "place-lapsed", client: ClientId, lock: LockId, }
  | { "kind": "minted", client: ClientId, lock: LockId, token: Token, }
  | { "kind": "mint-denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "renewed", client: ClientId, lock: LockId, grant: Grant, }
  | { "kind": "renew-denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "released", client: ClientId, lock: LockId, holder: ClientId, }
  | { "kind": "release-denied", client: ClientId, lock: LockId, reason: Denied, }
  | { "kind": "checked", client: ClientId, lock: LockId, holds: boolean, }
  | { "kind": "check-unanswered", client: ClientId, lock: LockId, }
  | { "kind": "ask-sent", client: ClientId, lock: LockId, ask: AskKind, arrivesAt: Ms, }
  | { "kind": "grant-heard", client: ClientId, lock: LockId, }
  | { "kind": "answer-lost", client: ClientId, lock: LockId, }
  | { "kind": "lease-expired", client: ClientId, lock: LockId, token: Token | undefined, }
  | { "kind": "belief-ended", client: ClientId, lock: LockId, told: boolean, }
  | { "kind": "paused", client: ClientId, until: Ms, }
  | { "kind": "resumed", client: ClientId, }
  | { "kind": "crashed", client: ClientId, until: Ms, keepsToken: boolean, }
  | { "kind": "restarted", client: ClientId, }
  | { "kind": "cut-off", client: ClientId, lock: LockId | undefined, store: StoreId | undefined, }
  | { "kind": "reconnected", client: ClientId, }
  | { "kind": "clock-set", client: ClientId, byMs: number, }
  | { "kind": "nothing-to-retry", client: ClientId, }
  | { "kind": "initial-row", store: StoreId, row: RowId, value: Value, }
  | { "kind": "write-sent", request: WriteRequest, arrivesAt: Ms, }
  | { "kind": "write-lost", request: WriteRequest, }
  | { "kind": "held-back", client: ClientId, request: WriteRequest | undefined, }
  | { "kind": "write-checked", request: WriteRequest, }
  | { "kind": "write-accepted", request: WriteRequest, }
  | { "kind": "write-replayed", request: WriteRequest, }
  | { "kind": "write-rejected", request: WriteRequest, reason: Reason, }
  | { "kind": "write-forwarded", from: StoreId, request: WriteRequest, arrivesAt: Ms, }
  | { "kind": "reply-lost", request: WriteRequest, }
  | { "kind": "write-skipped", client: ClientId, lock: LockId, store: StoreId, row: RowId, task: TaskId | undefined, }
  | { "kind": "step-lost", client: ClientId, store: StoreId | undefined, row: RowId | undefined, task: TaskId | undefined, }
  | { "kind": "job-started", client: ClientId, lock: LockId | undefined, task: TaskId | undefined, until: Ms, }
  | { "kind": "job-ended", client: ClientId, task: TaskId | undefined, finished: boolean, }
  | { "kind": "job-skipped", client: ClientId, lock: LockId, task: TaskId | undefined, }
  | { "kind": "raised", client: ClientId, lock: LockId, store: StoreId, row: RowId, token: Token, }
  | { "kind": "raise-rejected", client: ClientId, lock: LockId, store: StoreId, row: RowId, reason: Reason, }
  | { "kind": "store-unreachable", client: ClientId, store: StoreId, row: RowId, }
  | { "kind": "read-served", client: ClientId, lock: LockId, token: Token | undefined, store: StoreId, row: RowId, value: Value | undefined, write: number, cached: boolean, }
  | { "kind": "read-rejected", client: ClientId, lock: LockId, store: StoreId, row: RowId, reason: Reason, }
  | { "kind": "lock-fault", lock: LockId, fault: LockFault, }
  | { "kind": "store-fault", store: StoreId, fault: StoreFault, });

/** A fault of a store. */
export type StoreFault = { "kind": "snapshot" }
  | { "kind": "restore",
    /** Watermarks that are higher than in the snapshot are kept. */ raising: boolean, }
  | { "kind": "collect",
    /** The row whose watermark is dropped; `None` drops all. */ row: RowId | undefined, }
  | { "kind": "delete",
    /** The row to delete. */ row: RowId, }
  | { "kind": "restart" }
  | { "kind": "slow",
    /** How much longer. */ by: Ms, };

/** A task: writes to several stores that belong together. */
export type TaskId = string;

/** The value of a row. */
export type Value = ValueId | string;

/** A text that can be written. */
export type ValueId = string;

/** The judgement on one property. */
export type Verdict = { property: Property, name: Words,
    /** The property was kept: `violations` is empty. */ holds: boolean,
    /** Breaking the property does harm by itself. */ harm: boolean,
    /** Every time that the property was broken. */ violations: Array<Violation>, sentence: Words, };

/** One violation of a property. */
export type Violation = {
    /** When it happened. */ at: Ms,
    /** The events that caused it; the last one is the violation itself. */ events: Array<EventId>, };

/** A write request on its way to a store. */
export type WriteRequest = {
    /** Number of the write, from 1. Retries, copies and forwarded writes keep it. */ write: number,
    /** The client that sent it. */ client: ClientId,
    /** The lock that the client writes under. */ lock: LockId,
    /** The target store. */ store: StoreId,
    /** The target row. */ row: RowId,
    /** The value to write. */ value: Value,
    /** The store adds the value to what the row holds. */ adds: boolean,
    /** The least that the row may hold afterwards. */ min: number | undefined,
    /** The fencing token that it carries. */ token: Token | undefined,
    /** The number of the grant that the client writes under. The store doesn't see it. */ grant: number | undefined,
    /** The operation number under that token. */ operation: number | undefined,
    /** The idempotency key. */ key: KeyId | undefined,
    /** The precondition: the row's version and value, as the client remembers them. */ read: Read | undefined,
    /** The write (`crate::store::Row::write`) that the new value was computed from, if any. */ basedOn: number | undefined,
    /** The task that it belongs to. */ task: TaskId | undefined,
    /** It undoes the task's earlier write to this store. */ undoing: boolean,
    /** The network duplicated it: the client sent it only once. */ copy: boolean,
    /** A gateway forwarded it. */ forwarded: boolean,
    /** The store's reply gets lost. */ replyLost: boolean, };
