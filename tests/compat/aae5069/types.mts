// The types, and the members of types, that release aae5069 added.
import type { DiagnosticCode, Example, ExploreReason } from "fencelab";

export const reasons: ExploreReason[] = ["no-late-write", "open", "deadlock", "starved", "fence-lost"];

export const problems: Example["problem"][] = ["goal", "deadlock", "starved", "oversold"];

export const codes: DiagnosticCode[] = [
  "no-worker", "outside-worker", "inside-worker", "missing-colon", "empty-block", "bad-indent", "mixed-indent",
  "inline-block", "stray-else", "stray-break", "unknown-condition", "time-in-program", "fault-in-program",
  "expectation-in-program", "name-in-front", "then-write", "no-read", "no-write", "impossible-answer", "never-denied",
  "never-runs", "unwritten-goal", "too-many-workers", "too-deep", "too-many-steps", "too-many-renewals",
];
