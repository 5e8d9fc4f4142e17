// The types, and the members of types, that release 334499e7 added.
import type { Diagnostic, Outcome } from "fencelab";
import type { FencelabChange } from "fencelab/element";
import type { FencelabMarkdownOptions } from "fencelab/markdown-it";
import type { FencelabMarkdownOptions as RemarkOptions } from "fencelab/remark";

export const options: FencelabMarkdownOptions & RemarkOptions = { lang: "en", theme: "light", width: 360 };

export const outcome = (change: FencelabChange): Outcome["kind"] => change.outcome;

export const warnings: Diagnostic["code"][] = [
  "no-version-sent",
  "read-not-used",
  "failover-loses-nothing",
  "revoke-frees-nothing",
  "drag-changes-nothing",
  "blind-write",
];
