//! For each of the codes in `program::CODES`, a text with that mistake.

use fencelab::program::{self, Document};

/// The code, and the text.
pub const EXAMPLES: &[(&str, &str)] = &[
    ("no-worker", "lock L\n"),
    ("outside-worker", "lock L\nworker A, B:\n  acquire\nrelease\n"),
    ("inside-worker", "lock L\nworker A, B:\n  acquire\n  store S\n"),
    ("missing-colon", "store S\nworker A, B:\n  read\n  if empty\n    write \"x\"\n"),
    ("empty-block", "store S\nworker A, B:\n  read\n  if empty:\n  write \"x\"\n"),
    ("bad-indent", "lock L\nworker A, B:\n  acquire\n    release\n"),
    (
        "mixed-indent",
        "store S\nworker A, B:\n  read\n  if empty:\n    write \"x\"\n\twrite \"y\"\n",
    ),
    ("inline-block", "store S\nworker A, B:\n  read\n  if empty: repeat 2: write +1\n"),
    ("stray-else", "store S\nworker A, B:\n  read\n  else: stop\n"),
    ("stray-break", "store S\nworker A, B:\n  read\n  if empty: break\n"),
    ("unknown-condition", "store S\nworker A, B:\n  read\n  if not empty: stop\n"),
    ("time-in-program", "lock L\nworker A, B:\n  5s acquire\n"),
    ("fault-in-program", "lock L\nworker A, B:\n  acquire\n  pause 30s\n"),
    ("expectation-in-program", "lock L\nworker A, B:\n  acquire -> granted\n"),
    ("name-in-front", "lock L\nworker A, B:\n  A acquire\n"),
    ("then-write", "store S\nlock L\nworker A, B:\n  acquire\n  check then write \"x\"\n"),
    ("no-read", "store S\nworker A, B:\n  if value > 0: write -1\n"),
    ("no-write", "store S\nworker A, B:\n  retry\n"),
    ("impossible-answer", "store S\nworker A, B:\n  write \"x\"\n  if denied: stop\n"),
    ("never-denied", "lock L\nworker A, B:\n  acquire\n  if denied: stop\n"),
    ("never-runs", "lock L\nworker A, B:\n  acquire\n  stop\n  release\n"),
    ("unwritten-goal", "store S\nworker A, B:\n  write -1 row X\nalways S >= 0\n"),
    ("too-many-workers", "lock L\nworker A, B, C, D, E, F, G, H, I:\n  acquire\n"),
    (
        "too-deep",
        "lock L\nworker A:\n repeat 1:\n  repeat 1:\n   repeat 1:\n    repeat 1:\n     repeat 1:\n      repeat 1:\n       repeat 1:\n        repeat 1:\n         repeat 1:\n          acquire\n",
    ),
    ("too-many-steps", "store S\nworker A, B:\n  repeat 20:\n    repeat 20: read\n"),
    ("too-many-renewals", "lock L\nworker A, B:\n  acquire\n  work 1h renewing every 1ms\n"),
    ("no-version-sent", "store S  accepts version = read\nworker A, B:\n  read\n  write \"x\"\n"),
    ("read-not-used", "store S = 0\nworker A, B:\n  read\n  write +1\n"),
    ("failover-loses-nothing", "lock L\n0s A acquire\n1s L failover\n2s B acquire\n"),
    ("revoke-frees-nothing", "lock L\n0s A acquire\n15m L revoke\n"),
    ("drag-changes-nothing", "store S\n0s A write \"a\"\n1s A pause 5s drag\n"),
    ("blind-write", "store S\nA read\nB write \"b\"\nA write \"a\"\n"),
    (
        "watchdog-never-renews",
        "lock L\n0s A acquire\n1s A release\n2s A work 30s renewing every 3s\n",
    ),
];

/// Parses an example. That of `no-worker` is a valid timeline, so it has to be parsed as a program.
pub fn parse(example: &str) -> Document {
    let document = Document::parse(example);
    if document.diagnostics.is_empty() { program::parse(example).into() } else { document }
}

#[cfg(test)]
mod tests {
    use super::{EXAMPLES, parse};
    use fencelab::program::CODES;

    #[test]
    fn each_code_has_an_example_with_just_that_mistake() {
        let codes = |text| {
            parse(text).diagnostics.iter().map(|it| it.code()).collect::<Vec<_>>().join(", ")
        };
        assert_eq!(EXAMPLES.iter().map(|it| codes(it.1)).collect::<Vec<_>>(), CODES);
        assert_eq!(EXAMPLES.iter().map(|it| it.0).collect::<Vec<_>>(), CODES);
    }
}
