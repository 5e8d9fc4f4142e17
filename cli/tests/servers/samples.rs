//! With `--on`, stored and documented scripts keep their exit statuses, and the JSON has its documented fields.

use serde_json::Value;
use std::{
    fs,
    process::{Command, Output},
};

const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests");

/// The scripts in `tests/documented/sql/` that need a server, each with its further flags and its exit status.
const DOCUMENTED: [(&str, &[&str], i32); 8] = [
    ("lease", &[], 1),
    ("lease-fenced", &[], 0),
    ("reaper", &[], 1),
    ("reaper-fenced", &[], 0),
    ("queue", &[], 1),
    ("queue-in-transaction", &[], 0),
    ("outbox", &[], 1),
    ("outbox-with-key", &["--faults", "1"], 0),
];

/// The script's path is relative to `tests/`.
fn explore(script: &str, flags: &[&str], url: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    command.args(["explore", &format!("{TESTS}/{script}"), "--on", url]).args(flags);
    command.env_clear().output().expect("it runs")
}

pub fn documented_scripts_keep_their_statuses(postgresql_url: &str) {
    for (name, flags, status) in DOCUMENTED {
        let output = explore(&format!("documented/sql/{name}.sql"), flags, postgresql_url);
        assert_eq!(output.status.code(), Some(status), "{name}");
    }
}

/// A script's name begins with its exit status.
pub fn stored_scripts_keep_their_statuses(postgresql_url: &str) {
    let entries = fs::read_dir(format!("{TESTS}/stored/sql-on-server")).expect("it's there");
    let names: Vec<_> = entries.flatten().map(|entry| entry.file_name()).collect();
    assert!(!names.is_empty());

    for name in names {
        let name = name.to_string_lossy();
        let flags: &[&str] =
            if name.contains("denied-deadlock") { &["--deny", "deadlock"] } else { &[] };
        let output = explore(&format!("stored/sql-on-server/{name}"), flags, postgresql_url);
        let status = name[..1].parse().expect("the name begins with a status");
        assert_eq!(output.status.code(), Some(status), "{name}");
    }
}

/// The fields that `docs/sql-reference.md` lists for `--on`.
pub fn json_has_the_documented_fields(postgresql_url: &str) {
    let json = |script: &str| -> Value {
        let output = explore(script, &["--json"], postgresql_url);
        serde_json::from_slice(&output.stdout).expect("it's JSON")
    };

    let deadlocked = json("stored/sql-on-server/0.deadlock.sql");
    assert_eq!(deadlocked["answer"], "safe");
    assert_has(&deadlocked["server"], "name isolation pauses varying clockLine severalRowsLine");
    assert_has(&deadlocked["deadlock"], "worker line events");
    let events = deadlocked["deadlock"]["events"].as_array().expect("it's a list");
    let waits = events.iter().find(|event| event["kind"] == "waits").expect("a worker waits");
    assert_has(waits, "worker says for");

    let raced = json("../cli/tests/servers/raced.sql");
    assert_has(&raced["races"], "lines count");
}

fn assert_has(object: &Value, fields: &str) {
    for field in fields.split(' ') {
        assert!(object.get(field).is_some(), "{field} isn't in {object}");
    }
}
