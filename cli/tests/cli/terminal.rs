//! Colour, and the width of the help.

use crate::support::finish;
use std::process::Command;

const ESCAPE: char = '\u{1b}';

/// All output, with these variables in the environment. `CLICOLOR_FORCE` stands in for a terminal.
fn output(arguments: &str, input: &str, variables: &[(&str, &str)]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    command.args(arguments.split(' ')).env_remove("NO_COLOR").env_remove("CLICOLOR_FORCE");
    let (_, out, err) = finish(command.envs(variables.iter().copied()), input);
    out + &err
}

#[test]
fn mistakes_have_colour_only_where_it_is_wanted() {
    let typo = "lock L\nA pasue 30s\n";
    for (arguments, input) in [
        ("check -", typo),
        ("check - --lang zh", typo),
        ("run -", typo),
        ("run -", "lock L\nA acquire -> denied\n"),
        ("fmt --check -", typo),
        ("explore -", "-- worker A, B\nSELECT ?;\n"),
        ("run missing.tl", ""),
        ("check --no-such-flag", ""),
    ] {
        let forced = ("CLICOLOR_FORCE", "1");
        assert!(output(arguments, input, &[forced]).contains(ESCAPE), "{arguments}");
        assert!(!output(arguments, input, &[]).contains(ESCAPE), "{arguments}");
        let refused = output(arguments, input, &[forced, ("NO_COLOR", "1")]);
        assert!(!refused.contains(ESCAPE), "{arguments}");
    }
}

#[test]
fn colour_lets_no_escape_code_of_a_file_through_and_changes_no_data() {
    let forced = [("CLICOLOR_FORCE", "1")];
    let text = "lock L\nA\u{1b}[2J pause 30 # \u{1b}[2J\n";
    for arguments in ["check -", "run -", "fmt --check -"] {
        assert!(!output(arguments, text, &forced).contains("\u{1b}[2J"), "{arguments}");
    }
    assert!(!output("check - --json", text, &forced).contains(ESCAPE));
    let neat = "lock L\n# \u{1b}[2J\n";
    assert_eq!(output("fmt -", neat, &forced), neat);
}

#[test]
fn help_is_as_wide_as_the_terminal() {
    for arguments in ["--help", "check --help", "check -h", "explore --help", "grade --help"] {
        let help = output(arguments, "", &[("COLUMNS", "72")]);
        assert!(help.lines().all(|line| line.chars().count() <= 72), "{help}");
    }
}
