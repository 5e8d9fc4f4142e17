//! `--on` still answers as release 64b823dc did. Each script in `tests/compat/64b823dc/on-server/`
//! begins with its exit status, and has that release's JSON beside it.

use std::{fs, process::Command};

const FROZEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/compat/64b823dc/on-server");

/// Their values are sentences, counts or the server's version, which may change.
const FREE_FIELDS: [&str; 7] = ["help", "message", "name", "note", "rules", "says", "states"];

pub fn answers_as_released(postgresql_url: &str) {
    for name in ["0.held", "1.broken", "2.mistake", "4.untried"] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
        command.args(["explore", &format!("{FROZEN}/{name}.sql"), "--json", "--lang", "en"]);
        let output = command.args(["--on", postgresql_url]).env_clear().output().expect("it runs");
        assert_eq!(output.status.code(), name[..1].parse().ok(), "{name}");
        let released = fs::read_to_string(format!("{FROZEN}/{name}.json")).expect("it's frozen");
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
