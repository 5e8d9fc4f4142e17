//! `--on` still answers as earlier releases did. Each script in a release's folder `on-server`, in `tests/compat/`,
//! begins with its exit status, and has that release's JSON beside it.

use std::{fs, process::Command};

const COMPAT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/compat");

/// Each script's release, name and further flags.
const SCRIPTS: [(&str, &str, &[&str]); 10] = [
    ("64b823dc", "0.held", &[]),
    ("64b823dc", "1.broken", &[]),
    ("64b823dc", "2.mistake", &[]),
    ("64b823dc", "4.untried", &[]),
    ("334499e7", "0.deadlock", &[]),
    ("334499e7", "1.denied-deadlock", &["--deny", "deadlock"]),
    ("334499e7", "1.lease", &[]),
    ("6db2e749", "0.ends-the-job", &[]),
    ("6db2e749", "1.revived-job", &[]),
    ("346db866", "1.skip-locked", &[]),
];

/// Their values are sentences, counts or the server's version, which may change.
const FREE_FIELDS: [&str; 8] =
    ["help", "message", "name", "note", "rules", "says", "states", "verdict"];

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

pub fn answers_as_documented(postgresql_url: &str) {
    for (name, flags, status) in DOCUMENTED {
        let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
        command.args(["explore", &format!("{COMPAT}/../documented/sql/{name}.sql")]).args(flags);
        let output = command.args(["--on", postgresql_url]).env_clear().output().expect("it runs");
        assert_eq!(output.status.code(), Some(status), "{name}");
    }
}

pub fn answers_as_released(postgresql_url: &str) {
    for (release, name, flags) in SCRIPTS {
        let frozen = format!("{COMPAT}/{release}/on-server/{name}");
        let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
        command.args(["explore", &format!("{frozen}.sql"), "--json", "--lang", "en"]).args(flags);
        let output = command.args(["--on", postgresql_url]).env_clear().output().expect("it runs");
        assert_eq!(output.status.code(), name[..1].parse().ok(), "{name}");
        let released = fs::read_to_string(format!("{frozen}.json")).expect("it's frozen");
        let printed = String::from_utf8(output.stdout).expect("it's UTF-8");
        let mut todays = fields(&printed).into_iter();
        for field in fields(&released) {
            assert!(todays.any(|own| own == field), "{name}: `{field}` is gone or has moved");
        }
    }
}

/// The lines of indented JSON that have a field, in their order.
fn fields(json: &str) -> Vec<&str> {
    let mut fields = Vec::new();
    for line in json.lines() {
        let Some((name, _)) = line.split_once("\": ") else { continue };
        let is_free = FREE_FIELDS.contains(&name.trim_start().trim_start_matches('"'));
        fields.push(if is_free { name } else { line.trim_end_matches(',') });
    }
    fields
}
