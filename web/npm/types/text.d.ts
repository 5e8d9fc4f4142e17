// Generated from Rust. To update it, run: UPDATE=1 cargo test --workspace --lib types::generate

/** The names behind the ids, each list in order of first appearance. */
export type Cast = {
    /** Names of the clients. */ clients: Array<string>,
    /** Names of the locks. */ locks: Array<string>,
    /** Names of the stores. */ stores: Array<string>,
    /** Names of the rows. Row 0 is the default, for writes that name no row. */ rows: Array<string>,
    /** The values that are written, except numbers. */ values: Array<string>,
    /** The idempotency keys. */ keys: Array<string>,
    /** Names of the tasks. */ tasks: Array<string>, };

/** A process that acquires leases and writes to stores. */
export type ClientId = string;

/** A lock that the text declares. */
export type DeclaredLock = { name: string,
    /** The length of a lease, in milliseconds. */ lease: Ms,
    /** The line of the text, from 0. */ line: number, };

/** A store that the text declares. */
export type DeclaredStore = { name: string, policy: Policy,
    /** The line of the text, from 0. */ line: number, };

/** A diagnostic, in words. */
export type Diagnostic = { code: DiagnosticCode,
    /** With an error, the line means nothing. With a warning, it may not mean what was intended. */ severity: Severity,
    /** The piece of text, or the empty place at which something is missing. */ span: Span,
    /** The line of the text, from 0. */ line: number, message: Words,
    /** What to do about it. */ help: Words,
    /** `edit(text, fix)` repairs it. */ fix: Fix | undefined, };

/** What is wrong in a text. */
export type DiagnosticCode =
  | "unknown-statement"
  | "missing-action"
  | "unknown-action"
  | "missing-name"
  | "bad-name"
  | "name-taken"
  | "declared-twice"
  | "given-twice"
  | "unknown-setting"
  | "unknown-policy"
  | "unknown-token-source"
  | "missing-duration"
  | "no-unit"
  | "bad-duration"
  | "duration-too-long"
  | "bad-number"
  | "number-too-large"
  | "bad-rate"
  | "zero-lease"
  | "zero-interval"
  | "bad-width"
  | "chained"
  | "not-on-nodes"
  | "which-client"
  | "unknown-lock"
  | "unknown-store"
  | "no-lock"
  | "no-store"
  | "which-lock"
  | "which-store"
  | "missing-value"
  | "wrong-quotes"
  | "unclosed-quote"
  | "missing-then-write"
  | "leftover"
  | "unknown-claim"
  | "missing-equals"
  | "missing-arrow"
  | "wrong-arrow"
  | "missing-claim"
  | "unknown-reason"
  | "unknown-expectation"
  | "incomplete-expectation"
  | "unused-lock"
  | "out-of-order"
  | "text-too-long"
  | "too-many-lines"
  | "name-too-long"
  | "too-many-names"
  | "misspelt-name"
  | "lock-expires"
  | "arrives-at-once"
  | "unknown-harm"
  | "allowed-cause"
  | "several-harms"
  | "idle-client"
  | "ignored-fault"
  | "no-worker"
  | "outside-worker"
  | "inside-worker"
  | "missing-colon"
  | "empty-block"
  | "bad-indent"
  | "mixed-indent"
  | "inline-block"
  | "stray-else"
  | "stray-break"
  | "unknown-condition"
  | "time-in-program"
  | "fault-in-program"
  | "expectation-in-program"
  | "name-in-front"
  | "then-write"
  | "option-of-timelines"
  | "no-read"
  | "no-write"
  | "impossible-answer"
  | "never-denied"
  | "never-runs"
  | "unwritten-goal"
  | "too-many-workers"
  | "too-deep"
  | "too-many-steps"
  | "too-many-renewals"
  | "no-version-sent"
  | "read-not-used"
  | "failover-loses-nothing"
  | "revoke-frees-nothing"
  | "drag-changes-nothing"
  | "blind-write"
  | "watchdog-never-renews";

/** Replaces a span of the text. */
export type Edit = {
    /** The span to replace. An empty span inserts. */ span: Span,
    /** The new text. */ text: string, };

/** An edit that repairs a mistake. */
export type Fix = {
    /** What a button would say. */ label: Words,
    /** The span to replace. An empty span inserts. */ span: Span,
    /** The new text. */ text: string, };

/** A drag handle: a number in the text and its position in the picture. */
export type Handle = {
    /** What it moves. */ kind: HandleKind,
    /** Its lane. */ place: Place,
    /** The line of the text, from 0. */ line: number,
    /** The number and its unit in the text. If it isn't written yet, the text that it would replace. */ span: Span,
    /** The number. */ value: Ms,
    /** Where the handle would sit if the number were zero. */ anchor: Ms,
    /** Where the handle sits. */ at: Ms,
    /** The lowest value that makes sense. */ min: Ms,
    /** The highest value at which `flips` looks for another outcome. */ max: Ms, };

/** What a drag handle moves. */
export type HandleKind = "pause-end" | "start" | "gap" | "delay" | "copy" | "reply-delay" | "lease-end" | "lock-delay" | "store-gap" | "forward" | "job-end";

/** A key of the lock service. Each lock has its own lease. */
export type LockId = string;

/** A timestamp (since the start of the timeline) or a duration, in milliseconds. */
export type Ms = number;

/** A parsed text. */
export type Parsed = {
    /** The version of this format. It goes up when a field is removed, renamed or changes its meaning. */ version: 2,
    /** Every line means something, so the text can be run. There may be warnings. */ readable: boolean,
    /** The text is a program, and not a timeline. */ program: boolean,
    /** What is wrong, in the order of the text. */ diagnostics: Array<Diagnostic>,
    /** The names in the text. */ cast: Cast, locks: Array<DeclaredLock>, stores: Array<DeclaredStore>, };

/** Where an event happens: its lane in the picture. */
export type Place = { "kind": "lock", "id": LockId }
  | { "kind": "client", "id": ClientId }
  | { "kind": "store", "id": StoreId };

/** How severe a diagnostic is. */
export type Severity = "error" | "warning";

/** A piece of a text, in UTF-16 code units: `text.slice(span.start, span.end)`. */
export type Span = {
    /** The first code unit, from 0. */ start: number,
    /** The code unit after the last. */ end: number, };

/** A store that clients write to. */
export type StoreId = string;

/** A sentence or a name, in Chinese and in English. */
export type Words = { zh: string, en: string, };
