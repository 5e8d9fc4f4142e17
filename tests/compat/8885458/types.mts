// Every type that release 8885458 exports.
export type {
  AcquireRequest, Acquired, BadArgument, Belief, Cast, Change, Checked, DeclaredLock, DeclaredStore, Denied,
  Diagnostic, DiagnosticCode, Edit, Expectation, FencelabError, Fix, Flip, Gone, Grant, Handle, HolderRequest,
  Instead, LeaseSpan, LockRequest, LockSettings, MessageSpan, NotLoaded, Outcome, Panicked, Parsed, PauseSpan,
  Place, Policy, Property, Raised, Reason, ReasonKind, Refused, Released, Renewed, Row, Run, RunEvent, Span,
  StoreCheck, StoreRaise, StoreWrite, TokenSource, UnreadableTimeline, Verdict, Violation, What, Words,
  WouldAccept, WriteRequest, Written,
} from "fencelab";
