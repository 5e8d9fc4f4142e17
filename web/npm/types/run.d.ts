// What a run leaves behind.

/** All that came of one run. It depends on nothing but the text. Times are in milliseconds. */
export interface Run {
  /** Of this format, also as JSON: it grows when a field goes, or changes its name or meaning. */
  version: 2;
  cast: Cast;
  /** The worst thing that happened. */
  outcome: Outcome;
  /** For a program: the timeline that was run. All lines and spans here are in this text. */
  timeline: string | undefined;
  /** The run reached its end, and met every expectation and goal of the text. */
  passed: boolean;
  /** Each expectation, in the order of the text. */
  expectations: Expectation[];
  /** The judgement on each property. */
  verdicts: Verdict[];
  /** What happened, in order: `events[event.id] === event`. */
  events: RunEvent[];
  /** When each statement began; for one that waits, when the wait was over. */
  starts: { line: number; at: number }[];
  /** Each lease, as it was and as its holder saw it. */
  leases: LeaseSpan[];
  pauses: PauseSpan[];
  jobs: JobSpan[];
  /** Each request on its way to a store. */
  messages: MessageSpan[];
  /** The last moment at which something happens or ends. */
  end: number;
  /** The run was cut short because there was too much in it. */
  cut: boolean;
  /** What is odd about the text. */
  warnings: Diagnostic[];
}

/** Where something happens: the lane that it is drawn in. `id` is the name. */
export interface Place {
  kind: "lock" | "client" | "store";
  id: string;
}

/** One thing that happened. `kind` says what. */
export type RunEvent = {
  /** Its place in `events`. */
  id: number;
  at: number;
  /** The line of the text, from 0, that asked for it. */
  line: number | undefined;
  /** The events that had to happen before it; their ids are lower. */
  causes: number[];
  /** What is different after it. */
  changes: Change[];
  place: Place;
  sentence: Words;
} & EventKind;

/** The kinds of events. */
export type EventKind =
  | { kind: "granted"; client: string; lock: string; grant: Grant }
  | { kind: "told-wrongly"; client: string; lock: string; grant: Grant }
  | { kind: "denied"; client: string; lock: string; reason: Denied }
  | { kind: "queued"; client: string; lock: string; token: bigint | undefined }
  | { kind: "place-lapsed"; client: string; lock: string }
  | { kind: "minted"; client: string; lock: string; token: bigint }
  | { kind: "mint-denied"; client: string; lock: string; reason: Denied }
  | { kind: "renewed"; client: string; lock: string; grant: Grant }
  | { kind: "renew-denied"; client: string; lock: string; reason: Denied }
  | { kind: "released"; client: string; lock: string; holder: string }
  | { kind: "release-denied"; client: string; lock: string; reason: Denied }
  | { kind: "checked"; client: string; lock: string; holds: boolean }
  | { kind: "check-unanswered"; client: string; lock: string }
  | { kind: "ask-sent"; client: string; lock: string; ask: AskKind; arrivesAt: number }
  | { kind: "grant-heard"; client: string; lock: string }
  | { kind: "answer-lost"; client: string; lock: string }
  | { kind: "lease-expired"; client: string; lock: string; token: bigint | undefined }
  | { kind: "belief-ended"; client: string; lock: string; told: boolean }
  | { kind: "paused"; client: string; until: number }
  | { kind: "resumed"; client: string }
  | { kind: "crashed"; client: string; until: number; keepsToken: boolean }
  | { kind: "restarted"; client: string }
  | { kind: "cut-off"; client: string; lock: string | undefined; store: string | undefined }
  | { kind: "nothing-to-retry"; client: string }
  | { kind: "reconnected"; client: string }
  | { kind: "clock-set"; client: string; byMs: number }
  /** The row has this value from the start. */
  | { kind: "initial-row"; store: string; row: string; value: string }
  | { kind: "write-sent"; request: WriteRequest; arrivesAt: number }
  | { kind: "write-lost"; request: WriteRequest }
  /** A partition keeps it until it heals. `request` is the write; a request to the lock service has none. */
  | { kind: "held-back"; client: string; request: WriteRequest | undefined }
  | { kind: "write-checked"; request: WriteRequest }
  | { kind: "write-accepted"; request: WriteRequest }
  | { kind: "write-replayed"; request: WriteRequest }
  | { kind: "write-rejected"; request: WriteRequest; reason: Reason }
  | { kind: "write-forwarded"; from: string; request: WriteRequest; arrivesAt: number }
  | { kind: "reply-lost"; request: WriteRequest }
  | { kind: "write-skipped"; client: string; lock: string; store: string; row: string; task: string | undefined }
  | { kind: "step-lost"; client: string; store: string | undefined; row: string | undefined; task: string | undefined }
  | { kind: "job-started"; client: string; lock: string | undefined; task: string | undefined; until: number }
  | { kind: "job-ended"; client: string; task: string | undefined; finished: boolean }
  | { kind: "job-skipped"; client: string; lock: string; task: string | undefined }
  | { kind: "raised"; client: string; lock: string; store: string; row: string; token: bigint }
  | { kind: "raise-rejected"; client: string; lock: string; store: string; row: string; reason: Reason }
  | { kind: "store-unreachable"; client: string; store: string; row: string }
  | { kind: "read-served"; client: string; lock: string; token: bigint | undefined; store: string; row: string;
      value: string | undefined; write: number; cached: boolean }
  | { kind: "read-rejected"; client: string; lock: string; store: string; row: string; reason: Reason }
  | { kind: "lock-fault"; lock: string; fault: LockFault }
  | { kind: "store-fault"; store: string; fault: StoreFault };

/** What a client asks the lock service for. */
export type AskKind = "acquire" | "renew" | "release" | "release-unchecked";

/** What can happen to a lock. */
export type LockFault =
  /** The lock is released without telling its holder. */
  | { kind: "revoke" }
  | { kind: "skip"; by: number }
  /** A replica takes over that knows nothing of the last milliseconds. */
  | { kind: "failover"; losing: number; renewing: boolean }
  | { kind: "snapshot" }
  /** Back to the snapshot; the counter leaves out so many numbers. */
  | { kind: "restore"; bump: number }
  /** The counter starts over. */
  | { kind: "reset" }
  /** The place that keeps the counter crashes and comes back. */
  | { kind: "restart" }
  /** The halves go on by themselves. */
  | { kind: "split" }
  /** The halves are one again. */
  | { kind: "heal" }
  | { kind: "clock"; byMs: number }
  /** One of the lock's nodes (from 1) crashes, and is back after so many milliseconds. */
  | { kind: "node-crash"; node: number; length: number; keepsLock: boolean }
  /** The clock of one of the lock's nodes is set. */
  | { kind: "node-clock"; node: number; byMs: number };

/** What can happen to a store. */
export type StoreFault =
  | { kind: "snapshot" }
  /** Back to the snapshot; where `raising`, watermarks stay where they are higher. */
  | { kind: "restore"; raising: boolean }
  /** Watermarks are thrown away: of one row, or of all. */
  | { kind: "collect"; row: string | undefined }
  | { kind: "delete"; row: string }
  | { kind: "restart" }
  /** From now on each request takes so many milliseconds longer. */
  | { kind: "slow"; by: number };

/** A lock given to a client for a limited time. */
export interface Grant {
  /** Who holds the lock. */
  holder: string;
  /** The fencing token. Renewing keeps it. Absent where tokens are minted later. */
  token: bigint | undefined;
  /** The place of this grant among all grants, from 1: the order that tokens are meant to show. */
  number: number;
  grantedAt: number;
  /** The first moment at which it is no longer valid. */
  expiresAt: number;
}

/** Why the lock service said no. */
export type Denied =
  | { kind: "held"; by: string }
  | { kind: "not-holder" }
  | { kind: "no-token-left" }
  | { kind: "lock-delay"; until: number }
  | { kind: "queued"; token: bigint | undefined }
  /** At most half of the lock's nodes say yes. After a renewal, the client may still hold the lock. */
  | { kind: "no-majority" }
  | { kind: "unreachable" };

/** Why a store said no. */
export type Reason =
  /** A newer token, `seen`, has been seen. */
  | { kind: "stale"; seen: bigint }
  /** This very token has been seen, and the policy takes each only once. */
  | { kind: "duplicate"; seen: bigint }
  /** There was no token. */
  | { kind: "missing" }
  /** The store knows of another holder, with this token, or it keeps the lock, and nobody holds that. */
  | { kind: "not-holder"; holder: bigint | undefined }
  /** An operation with this number, or a higher one, was done under this token. */
  | { kind: "old-operation"; last: number }
  /** There was no idempotency key. */
  | { kind: "no-key" }
  /** The row is not as it was read. */
  | { kind: "changed"; version: number }
  /** Something is there already. */
  | { kind: "exists" }
  /** There is no such row. */
  | { kind: "no-row" }
  /** The watermark is NULL. */
  | { kind: "null" }
  /** Not enough is left: the row would hold `result`, less than the write's `min`. */
  | { kind: "below-min"; result: string };

/** The reasons of a store, as words. */
export type ReasonKind = Reason["kind"];

/** A write on its way to a store. */
export interface WriteRequest {
  /** Which write it is, from 1. A retry, a copy and a forwarded write are the same write. */
  write: number;
  client: string;
  lock: string;
  store: string;
  row: string;
  value: string;
  /** The store adds the value, a number, to what the row holds. */
  adds: boolean;
  /** The least that the row may hold afterwards. */
  min: number | undefined;
  /** The token that travels with it. */
  token: bigint | undefined;
  /** The number of the grant that the client acts under, which the store does not know. */
  grant: number | undefined;
  /** The number of the operation under that token. */
  operation: number | undefined;
  /** The idempotency key. */
  key: string | undefined;
  /** The precondition: what the client remembers of the row. Only a write `from read` has one. */
  read: { version: number; value: string | undefined } | undefined;
  /** The write whose result the value was made from, if it was made from one. */
  basedOn: number | undefined;
  /** The task that it is a part of. */
  task: string | undefined;
  /** It takes back what the task wrote there before. */
  undoing: boolean;
  /** It arrives a second time, though nobody sent it a second time. */
  copy: boolean;
  /** A gateway sent it on. */
  forwarded: boolean;
  /** The client never hears what became of it. */
  replyLost: boolean;
}

/** A piece of state that an event changed, as it is afterwards. */
export type Change =
  /** The client is paused until then, or runs. */
  | { kind: "pause"; client: string; until: number | undefined; crashed: boolean }
  /** The client has forgotten all that it believed. */
  | { kind: "forgot"; client: string }
  | { kind: "belief"; client: string; lock: string; belief: Belief }
  /** The lock's valid grant, if there is one. */
  | { kind: "lock"; lock: string; grant: Grant | undefined }
  /** `shared`: all rows of the store have this watermark. */
  | { kind: "row"; store: string; row: string; state: Row; shared: boolean };

/** What a client thinks of a lock. */
export interface Belief {
  /** The token of its latest grant: it goes on sending it, whatever it believes. */
  token: bigint | undefined;
  /** The number of that grant. */
  grant: number;
  /** The true moment at which its own clock will say that the lease is over. */
  until: number;
  /** Whether it still thinks that it holds the lock. */
  holds: boolean;
}

/** A row of a store. */
export interface Row {
  /** What was written last. */
  value: string | undefined;
  /** The highest token seen; under the policy `holder` the latest one that the store was told of. */
  watermark: bigint | undefined;
  /** The watermark is SQL's NULL, with which no comparison is true. Only a timeline can set that up. */
  isNull: boolean;
  /** How often the row was written. A restore takes it back. */
  version: number;
  /** The place of its latest write among all of this store, from 1; 0 before the first. */
  write: number;
}

/** One lease. */
export interface LeaseSpan {
  client: string;
  lock: string;
  token: bigint | undefined;
  from: number;
  /** When it truly ended. */
  until: number;
  /** Until when its holder believed that it held the lock. */
  believedUntil: number;
  /** The event that granted it. */
  granted: number;
  /** The holder gave it back before its time. */
  released: boolean;
}

/** A client that does not run. */
export interface PauseSpan {
  client: string;
  from: number;
  until: number;
  /** The event that begins it. */
  paused: number;
  /** It is not paused but crashed. */
  crashed: boolean;
}

/** A job that a client did, or began. */
export interface JobSpan {
  client: string;
  /** The lock that guards it. */
  lock: string | undefined;
  /** Its name. */
  task: string | undefined;
  from: number;
  /** When it was done, or when the client crashed. */
  until: number;
  /** The event that started it. */
  started: number;
  finished: boolean;
}

/** A request between its departure and its arrival. */
export interface MessageSpan {
  request: WriteRequest;
  from: number;
  until: number;
  /** Where it left from: the client, or a store that sent it on. */
  origin: Place;
  /** The event of its departure. */
  sent: number;
  /** The event of the store's answer; `undefined` if it was lost on its way. */
  answered: number | undefined;
  accepted: boolean;
}

/** One expectation of the text, and what came of it. */
export interface Expectation {
  /** Line of the text, from 0. */
  line: number;
  span: Span;
  passed: boolean;
  /** What happened; where it was met, this is what was expected. */
  actual: Actual;
  /** The event that decided. */
  event: number | undefined;
  sentence: Words;
}

/** What happened where something was expected. */
export type Actual =
  | {
      kind:
        | "nothing"
        | "granted"
        | "accepted"
        | "skipped"
        | "queued"
        | "written"
        | "answered"
        | "believes"
        | "doubts"
        | "holds";
    }
  | { kind: "token" | "watermark"; value: bigint | undefined }
  | { kind: "held-by"; value: string | undefined }
  | { kind: "lease" | "at" | "violated-at"; value: number }
  | { kind: "denied"; value: Denied }
  | { kind: "rejected"; value: ReasonKind }
  | { kind: "value"; value: string | undefined };

/** A promise that a run keeps or breaks, named after what is seen when it is broken. */
export type Property =
  | "acknowledged-write-lost"
  | "effect-doubled"
  | "oversold"
  | "partial-effect"
  | "job-ran-twice"
  | "stale-read-served"
  | "tokens-regressed"
  | "non-holder-write-accepted"
  | "rightful-holder-refused"
  | "grant-order-broken"
  | "two-believe-they-hold";

/** The judgement on one promise. */
export interface Verdict {
  property: Property;
  name: Words;
  /** It was kept: `violations` is empty. */
  holds: boolean;
  /** Breaking it does harm by itself. */
  harm: boolean;
  /** Every time that it was broken. */
  violations: Violation[];
  sentence: Words;
}

/** One time that a promise was broken. */
export interface Violation {
  at: number;
  /** The events to blame, the one that broke it last. */
  events: number[];
}

/** The worst thing that happened in a run. The worst kinds come first. */
export type Outcome = {
  /** How bad it is: `harm` has to be repaired, `risk` could have done harm, `blocked` was stopped. */
  impact: "harm" | "risk" | "blocked" | "fine" | "nothing";
  sentence: Words;
} & (
  /** An `always` or `finally` line wasn't met. `line` counts from 0, and `value` is what the row held. */
  | { kind: "goal-missed"; line: number; store: string; row: string; value: string | undefined }
  /** An acknowledged write was overwritten by an older one, or by one made from an older read. `late`: no valid lease had covered the lost write itself. */
  | { kind: "overwritten"; by: string; lost: string; store: string; late: boolean }
  /** A gateway acknowledged a write, and the store behind it rejected it. */
  | { kind: "dropped"; client: string; gateway: string; store: string }
  /** A store answered a write with the recorded result of a different one under the same idempotency key. */
  | { kind: "wrong-replay"; client: string; store: string }
  /** Restoring a store removed an acknowledged write. */
  | { kind: "lost-in-restore"; client: string; store: string }
  /** One operation was applied twice, perhaps for two clients. */
  | { kind: "doubled"; first: string; client: string; store: string }
  /** More was taken from a number in a store than there was: it fell below 0. */
  | { kind: "oversold"; store: string }
  /** Some of a task's writes were applied, others weren't. */
  | { kind: "partial"; task: string; done: string; missing: string }
  /** A job was done twice, or two jobs at the same time under one lock. `atOnce`: the first was still running. */
  | { kind: "job-twice"; task: string | undefined; first: string; second: string; atOnce: boolean }
  /** A client answered with a stale value. */
  | { kind: "stale-read"; client: string; store: string }
  /** A store rejected the lock holder. */
  | { kind: "holder-refused"; client: string; store: string; reason: ReasonKind }
  /** A store rejected the lock holder, because tokens are out of order. */
  | { kind: "locked-out"; client: string; store: string; lock: string }
  /** The lock service has no tokens left, and can't grant the lock any more. */
  | { kind: "no-token-left"; lock: string }
  /** A client released a lock that another client held. */
  | { kind: "foreign-release"; by: string; holder: string }
  /** Clients waited for each other's locks. These are the names in one of those waits. */
  | { kind: "deadlock"; client: string; lock: string; holder: string }
  /** A store accepted a write that no valid lease covered. */
  | { kind: "let-in"; client: string; store: string }
  /** A store accepted an older token after a newer one. */
  | { kind: "tokens-regressed"; client: string; store: string }
  /** A later grant got a lower token, or the same one. */
  | { kind: "grant-order-broken"; lock: string; same: boolean }
  /** A write never reached its store, and its client got no answer. */
  | { kind: "never-arrived"; client: string; store: string }
  /** A store applied a write, and its client was never told. */
  | { kind: "unconfirmed"; client: string; store: string }
  /** A client queued or asked more than once, and never got the lock. */
  | { kind: "starved"; client: string; lock: string }
  /** A client never got a lock, because its holder had crashed or a release had failed. */
  | { kind: "stuck-lock"; client: string; lock: string; holder: string }
  /** A store rejected a write that would have done harm: fencing worked, or comparing versions. */
  | { kind: "late-refused"; client: string; store: string; reason: ReasonKind }
  /** The network duplicated a write, and the store rejected the copy. */
  | { kind: "copy-refused"; client: string; store: string }
  /** A client checked before writing, couldn't confirm that it held the lock, and didn't write. */
  | { kind: "gave-up"; client: string; lock: string }
  /** A client lost its lock before its job was done. */
  | { kind: "job-outlasted"; client: string; expired: boolean }
  /** Somebody started a job with a name, and nobody finished it. */
  | { kind: "job-unfinished"; task: string }
  /** Two clients thought at the same time that they held the lock, and nothing came of it. */
  | { kind: "two-believe"; first: string; second: string }
  /** The run reached the limit on events before anything went wrong. */
  | { kind: "cut-short" }
  /** The run ended well, but a name looks misspelt, which may have removed the accident. */
  | { kind: "misspelt-name" }
  /** Every property holds, and something was written. */
  | { kind: "in-order" }
  /** Every property holds, and jobs were done, but nothing was written. */
  | { kind: "jobs-in-order" }
  /** Every property holds, and nothing was written. */
  | { kind: "no-writes" }
);
