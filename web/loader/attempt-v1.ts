// The questions of each lesson in the releases whose states didn't list them. This never changes.

export const V1_QUESTIONS = new Map([
  ["01-two-executors", ["asleep-overwrites", "during-the-report", "which-renewals", "outlast-the-delay"]],
  ["02-timeline", ["asked-first", "from-the-grant", "right-at-every-moment", "nothing-forgotten"]],
  ["03-token", ["unordered", "nobody-told", "upside-down", "price-of-before"]],
  ["04-checking", ["into-the-gap", "which-zero", "library-hands-it-out", "leader-row"]],
  ["05-scope", ["counter-with-the-lock", "sequence-after-a-crash", "after-the-backup"]],
  ["06-limits", ["idempotent-heater", "reads-route", "object-lock-bucket"]],
  ["07-misconceptions", ["told-its-turn", "numbers-from-a-table", "report-with-nobody"]],
  ["08-remember", ["remember-order", "remember-gap", "remember-read", "remember-which-holds", "remember-around", "remember-which-goes-back"]],
]);
