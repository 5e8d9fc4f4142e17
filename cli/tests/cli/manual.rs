//! Holds `docs/commands.md` against `--help`, and runs `docs/tutorial.md` and `docs/authoring.md`.

use crate::support::{fencelab, finish, folder};
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    process::Command,
};

const COMMANDS: &str = include_str!("../../../docs/commands.md");
const AUTHORING: &str = include_str!("../../../docs/authoring.md");
const TUTORIAL: &str = include_str!("../../../docs/tutorial.md");

/// Links to the sections of flags that several commands have, and their headings.
const SHARED: [(&str, &str); 2] = [("(#assumptions)", "Assumptions"), ("(#a-server)", "A server")];

fn commands() -> Vec<String> {
    let help = unwrapped(&["--help"]);
    let lines = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names = lines.map_while(|line| line.split_whitespace().next());
    names.filter(|name| *name != "help").map(str::to_owned).collect()
}

fn help(command: &str) -> String {
    unwrapped(&[command, "--help"])
}

/// The output on a terminal so wide that each paragraph is one line.
fn unwrapped(arguments: &[&str]) -> String {
    finish(Command::new(env!("CARGO_BIN_EXE_fencelab")).args(arguments).env("COLUMNS", "9999"), "")
        .1
}

fn section(heading: &str) -> &'static str {
    let (_, rest) = COMMANDS.split_once(&format!("\n### {heading}")).expect(heading);
    rest.split("\n#").next().unwrap_or_default()
}

fn flags_in(text: &str) -> String {
    let words = text.split([' ', ',', '`']);
    words.filter(|word| word.starts_with('-')).collect::<Vec<_>>().join(" ")
}

/// The table's row for each flag, such as `-o --output`.
fn documented_flags(command: &str) -> BTreeMap<String, &'static str> {
    let own = section(&format!("`{command}"));
    let shared = SHARED.iter().filter(|(link, _)| own.contains(link));
    let sections = shared.map(|(_, heading)| section(heading)).chain([own]);
    let rows = sections.flat_map(str::lines).filter(|line| line.starts_with("| `-"));
    rows.map(|row| (flags_in(row.split(" | ").next().unwrap_or_default()), row)).collect()
}

/// What `--help` says about each flag.
fn flags_of_help(command: &str) -> BTreeMap<String, String> {
    let mut flags: Vec<(String, String)> = Vec::new();
    for line in help(command).lines() {
        if line.starts_with("  -") || line.starts_with("      --") {
            flags.push((flags_in(line), String::new()));
        } else if let Some((_, text)) = flags.last_mut() {
            text.push_str(line);
        }
    }
    flags.into_iter().filter(|(flag, _)| !flag.starts_with("-h")).collect()
}

/// The default and the possible values.
fn values(about_flag: &str) -> impl Iterator<Item = &str> {
    let lists = ["[default: ", "[possible values: "].map(|start| about_flag.split_once(start));
    let lists = lists.into_iter().flatten().filter_map(|(_, rest)| rest.split(']').next());
    lists.flat_map(|list| list.split(", "))
}

#[test]
fn every_command_has_a_section() {
    let headings = COMMANDS.lines().filter_map(|line| line.strip_prefix("### `"));
    let documented: BTreeSet<_> =
        headings.filter_map(|heading| heading.split([' ', '`']).next()).collect();
    assert_eq!(documented, commands().iter().map(String::as_str).collect());
}

#[test]
fn every_flag_is_listed_with_its_values() {
    for command in commands() {
        let mut flags = flags_of_help(&command);
        let has_language = flags.remove("--lang").is_some();
        assert_eq!(has_language, !["notices", "completions"].contains(&&*command), "{command}");
        let rows = documented_flags(&command);
        assert_eq!(Vec::from_iter(rows.keys()), Vec::from_iter(flags.keys()), "{command}");
        for (flag, about) in &flags {
            for value in values(about) {
                assert!(rows[flag].contains(&format!("`{value}`")), "{command} {flag}: {value}");
            }
        }
    }
}

#[test]
fn every_exit_status_is_listed() {
    for command in commands() {
        let help = help(&command);
        let sentence = help.split_once("Exit status:").and_then(|(_, rest)| rest.lines().next());
        let words = sentence.unwrap_or_default().split([' ', ',', ';']);
        let statuses: BTreeSet<usize> = words.filter_map(|word| word.parse().ok()).collect();

        let row = COMMANDS.lines().find(|line| line.starts_with(&format!("| `{command}` |")));
        let cells = row.unwrap_or_default().split('|').skip(2).enumerate();
        let filled = cells.filter(|(_, cell)| !cell.trim().is_empty());
        assert_eq!(statuses, filled.map(|(status, _)| status).collect(), "{command}");
    }
}

/// Each text is saved under the name in the command after it, whose output has the next block.
#[test]
fn the_tutorial_shows_what_is_printed() {
    let folder = folder("tutorial");
    let (mut text, mut printed) = ("", String::new());
    let mut statuses = Vec::new();
    for block in TUTORIAL.split("```").skip(1).step_by(2) {
        let (language, content) = block.split_once('\n').expect("it has lines");
        let words: Vec<_> = content.split_whitespace().collect();
        match language {
            "timeline" | "program" => text = content,
            "sh" if words[0] == "fencelab" => {
                fs::write(folder.join(words[2]), text).expect("it can be saved");
                let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
                let (status, out, _) = finish(command.current_dir(&folder).args(&words[1..]), "");
                statuses.extend(status);
                printed = out;
            }
            "text" => assert!(printed.contains(content), "{content} is not in\n{printed}"),
            _ => {}
        }
    }
    assert_eq!(statuses, [0, 0, 0, 1, 0, 1]);
}

#[test]
fn the_first_lesson_takes_the_changes_that_the_manual_asks_for() {
    let folder = folder("authoring");
    let lessons = folder.to_str().expect("it is UTF-8");
    assert_eq!(fencelab(&["new", lessons], "").0, Some(0));
    let figure = AUTHORING.split("````").nth(1).and_then(|block| block.strip_prefix("markdown"));
    let figure = figure.expect("a figure to paste");
    assert!(figure.contains("\nexpect "), "the check has to execute something: {figure}");

    let first = fs::read_to_string(folder.join("01-first/en.md")).expect("it is there");
    let changed = first.replacen("lease 10s", "lease 8s", 1) + figure + "\n{{lease fenced L}}\n";
    fs::write(folder.join("01-first/en.md"), &changed).expect("written");
    fs::create_dir(folder.join("02-second")).expect("made");
    fs::write(folder.join("02-second/en.md"), &changed).expect("written");
    let (code, out, _) = fencelab(&["check", lessons], "");
    assert!(code == Some(0) && !out.contains("warning"), "{out}");
}
