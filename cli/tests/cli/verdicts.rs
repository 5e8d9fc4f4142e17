//! One text has one verdict, whether `check`, `explore` or the library is asked.

use crate::{
    grade::put,
    leases::{STUCK, scores},
    support::{fencelab, folder},
};
use fencelab::{
    explore::{Answer, Options},
    wording::Lang,
};
use proptest::{
    collection::vec, prelude::*, sample::select, strategy::ValueTree, test_runner::TestRunner,
};
use serde_json::Value;
use std::{collections::HashSet, fs, path::PathBuf};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases");

fn files(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(format!("{CASES}/{folder}")).expect("the folder is there");
    entries.map(|entry| entry.expect("it can be listed").path()).collect()
}

fn explored(text: &str) -> (Option<i32>, Value) {
    let (status, out, err) = fencelab(&["explore", "-", "--json"], text);
    (status, serde_json::from_str(&out).expect(&err))
}

/// Two workers under one lock, with or without a goal and an `allow` line.
fn program() -> impl Strategy<Value = String> {
    let policy = select(vec!["any", "token >= seen", "version = read"]);
    let step = select(vec![
        "raise",
        "read\n  write +1 from read",
        "read\n  write \"merged\"",
        "read\n  if value > 0: write -1",
        "write +1",
        "work 8s renewing every 3s",
    ]);
    let goal = select(vec!["", "always S >= 0", "finally S <= 3"]);
    let allowed = select(vec!["", "allow job-ran-twice", "allow acknowledged-write-lost"]);
    (policy, vec(step, 1..=3), goal, allowed).prop_map(|(policy, steps, goal, allowed)| {
        let steps = steps.join("\n  ");
        format!("lock L\nstore S = 1  accepts {policy}\nworker A, B:\n  acquire\n  {steps}\n  release\n{goal}\n{allowed}\n")
    })
}

#[test]
fn every_case_gets_the_verdict_in_its_name() {
    let files = files("verdicts");
    assert!(files.len() >= 9, "{files:?}");
    for file in files {
        let path = file.to_string_lossy();
        let text = fs::read_to_string(&file).expect("it's a text");
        let flags =
            text.lines().find_map(|line| line.strip_prefix("# flags: ")).unwrap_or_default();
        let name = file.file_stem().expect("it has a name").to_string_lossy();
        // A refusal's status depends on the kind of file, and on whether a search finds harm as well.
        let wanted: &[i32] = match name.rsplit('.').next() {
            Some("holds" | "right") => &[0],
            Some("broken") => &[1],
            Some("refused" | "says") => &[1, 2, 4],
            _ => unreachable!("{path} names no verdict"),
        };

        let commands: &[&str] =
            if path.ends_with(".md") { &["check"] } else { &["check", "explore"] };
        for command in commands {
            let mut arguments = vec![*command, &path];
            arguments.extend(flags.split_whitespace());
            let (status, out, err) = fencelab(&arguments, "");
            assert!(
                status.is_some_and(|status| wanted.contains(&status)),
                "{command} {path}: {out}{err}"
            );
        }
    }
}

#[test]
fn the_commands_and_the_library_agree_on_random_programs() {
    let mut runner = TestRunner::deterministic();
    let mut answers = HashSet::new();
    for _ in 0..60 {
        let text = program().new_tree(&mut runner).expect("a program").current();
        let check = fencelab::check(&text, Options::default()).expect(&text);
        let sentence = check.sentence(Lang::En);
        let report = check.report.expect("it's a program");

        let (status, json) = explored(&text);
        assert_eq!(json["answer"], report.answer.as_text(), "{text}");
        assert_eq!(json["says"], sentence, "{text}");
        assert_eq!(status == Some(0), check.passed, "{text}");

        let (check_status, out, err) = fencelab(&["check", "-"], &text);
        assert_eq!(check_status, status, "{text}");
        assert!(format!("{out}{err}").contains(&sentence), "{out}{err}\n{sentence}");
        answers.insert(report.answer);
    }
    assert!(
        [Answer::Safe, Answer::Broken, Answer::NothingToBreak]
            .iter()
            .all(|answer| answers.contains(answer)),
        "{answers:?}"
    );
}

#[test]
fn grade_refuses_no_offered_fix_for_switching_the_lease_off() {
    let class = folder("offered-fixes");
    let mut graded = 0;
    for file in ["programs", "remedies", "verdicts"].into_iter().flat_map(files) {
        let text = fs::read_to_string(&file).expect("it's a text");
        if !fencelab::program::is_program(&text) || file.extension().is_none_or(|end| end != "tl") {
            continue;
        }
        let (_, json) = explored(&text);
        let Some(fix) = json["fix"]["text"].as_str() else { continue };

        // `grade` refuses an exercise whose goals hold already.
        if json["says"].as_str().is_some_and(|says| says.contains("The goals hold")) {
            continue;
        }

        put(&class, "fix.txt", fix);
        let rows = scores(&[&file.to_string_lossy(), &class.to_string_lossy()]);
        let [_, why] = &rows[0];
        assert!(!why.contains(STUCK), "{why}\n{fix}");
        graded += 1;
    }
    assert!(graded >= 5, "only {graded} programs have a fix");
}
