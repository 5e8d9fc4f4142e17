// Every type that release b0b87db exports.
export type {
  AcquireRequest, Acquired, Actual, AskKind, BadArgument, Belief, Cast, Change, Checked, DeclaredLock,
  DeclaredStore, Denied, Diagnostic, DiagnosticCode, Edit, EventKind, Example, Expectation, ExploreAnswer,
  ExploreOptions, Explored, FencelabError, Fix, Flip, Gone, Grant, Handle, HolderRequest, JobSpan, LeaseSpan,
  LockFault, LockRequest, LockSettings, MessageSpan, NotLoaded, Outcome, Panicked, Parsed, PauseSpan, Place,
  Policy, Property, Raised, Reason, ReasonKind, Refused, Released, Renewed, Row, Run, RunEvent, Span, StoreCheck,
  StoreFault, StoreRaise, StoreWrite, TokenSource, UnexploredTimeline, UnreadableTimeline, Verdict, Violation,
  Words, WouldAccept, WriteRequest, Written,
} from "fencelab";

export const outcomes: import("fencelab").Outcome["kind"][] = [
  "overwritten", "dropped", "wrong-replay", "lost-in-restore", "doubled", "oversold", "partial", "job-twice",
  "stale-read", "holder-refused", "locked-out", "no-token-left", "foreign-release", "let-in", "tokens-regressed",
  "grant-order-broken", "never-arrived", "unconfirmed", "stuck-lock", "late-refused", "copy-refused", "gave-up",
  "job-outlasted", "job-unfinished", "two-believe", "in-order", "jobs-in-order", "no-writes",
];

export const properties: import("fencelab").Property[] = [
  "acknowledged-write-lost", "effect-doubled", "oversold", "partial-effect", "job-ran-twice", "stale-read-served",
  "tokens-regressed", "non-holder-write-accepted", "rightful-holder-refused", "grant-order-broken",
  "two-believe-they-hold",
];

export const policies: import("fencelab").Policy[] = [
  "any", "greater", "greater-or-equal", "operation", "keyed", "key-once", "holder", "version", "content", "absent",
];

export const answers: import("fencelab").ExploreAnswer[] = [
  "broken", "safe", "stopped", "nothing-to-break",
];
