//! Tests the program language: reading, formatting, completing, and running the workers one after the other.

mod mistakes;
mod positions;
mod properties;
mod turns;

use crate::support::fixtures;
use fencelab::{
    ids::StoreId,
    program::{Condition, Instruction, Program, Reply, complete, format, is_program, parse},
    store::Policy,
    timeline,
};

fn program(text: &str) -> Program {
    let parsed = parse(text);
    assert!(is_program(text), "{text}");
    assert_eq!(parsed.diagnostics, [], "{text}");
    parsed.program().expect("it has no errors").clone()
}

fn cases() -> Vec<(String, String)> {
    fixtures("../cases/programs")
}

#[test]
fn a_text_as_really_typed_reads_like_a_clean_one() {
    let ways: [fn(&str) -> String; 10] = [
        |it| it.replace("  ", "\t"),
        |it| it.replace("  ", "    "),
        |it| it.replace("  ", "\u{3000}"),
        |it| it.replace(' ', "\u{a0}"),
        |it| it.replace('\n', " \r\n"),
        |it| it.replace('\n', "\r"),
        |it| format!("\u{feff}{}", it.trim_end()),
        |it| it.replace('\n', "\n\t  "),
        |it| it.replace(':', "：").replace(", ", "，").replace("value > 0", "value＞０"),
        |it| it.replace('\n', " # worker C:\n").replace(": ", ":"),
    ];
    for (name, text) in cases() {
        assert_eq!(format(&text), text, "{name}");
        for way in ways {
            assert_eq!(program(&way(&text)), program(&text), "{name}");
            assert_eq!(program(&format(&way(&text))), program(&text), "{name}");
        }
    }
}

#[test]
fn the_examples_of_the_reference_do_what_they_say() {
    let blocks = include_str!("../../docs/programs.md").split("```").skip(1).step_by(2);
    assert!(blocks.clone().count() > 2, "are the fences still found?");
    for (kind, text) in blocks.filter_map(|it| it.split_once('\n')) {
        if let Some(code) = kind.strip_prefix("program-error ") {
            assert!(
                parse(text).diagnostics.iter().map(|it| it.code().as_text()).eq([code]),
                "{text}"
            );
        } else if kind == "program" {
            let turns = timeline::parse(&program(text).in_turn());
            assert!(fencelab::run(&turns.timeline).all_passed(), "{text}");
        }
    }
}

#[test]
fn a_timeline_is_no_program() {
    for (name, text) in ["ok", "err", "questions", "incidents"].into_iter().flat_map(fixtures) {
        assert!(!is_program(&text), "{name}");
    }
    for text in [
        "lock L\nstore S\nworker acquire # worker A:\n  try acquire\n  if read\nworker write \"a:\"",
        "lock worker\nworker failover\n  else acquire",
    ] {
        assert!(timeline::parse(text).is_readable() && !is_program(text), "{text}");
    }
    assert!(!is_program("lock L\nworker aquire"));
    assert!(is_program("lock L\nworker A, B\n  try acquire") && is_program("Workers A:"));
}

#[test]
fn loops_are_unrolled_and_jumps_go_forward() {
    let text = "lock L # why\nworker A:\n repeat 2:\n  try  acquire  L\n  if denied: stop\n  else: break\n release";
    let ask = |line, text: &str, tries| Instruction::Do { line, text: text.into(), tries };
    let round = |otherwise| {
        let test = Instruction::Unless(Condition::Reply(Reply::Denied), otherwise);
        let jumps = [11, otherwise + 1, 10].map(Instruction::Jump);
        [ask(3, "acquire L", true), test].into_iter().chain(jumps)
    };
    let code: Vec<_> = round(4).chain(round(9)).chain([ask(6, "release", false)]).collect();
    let program = program(text);
    assert_eq!((program.scene.as_str(), &program.workers[0].code), ("lock L\n", &code));
}

#[test]
fn the_scene_can_be_edited_in_place() {
    let text = "worker A: write +1\nstore S  # here\n";
    let edit = timeline::set_policy(parse(text).scene(), StoreId(0), Policy::Absent);
    assert_eq!(edit.expect("S is there").apply(text), text.replace("S ", "S  accepts absent "));
}

#[test]
fn formatting_indents_blocks_and_their_comments() {
    let ragged = " store S accepts any\n worker A ,B :\n# first\n     read\n  \n     if value==0:write +1#x\n     # last\n # goal\n always S<=1\n";
    let neat = "store S  accepts any\nworker A, B:\n  # first\n  read\n\n  if value == 0: write +1  #x\n  # last\n# goal\nalways S <= 1\n";
    assert_eq!(format(ragged), neat);
    let broken = ragged.replace("read", "raed");
    assert_eq!(format(&broken), broken);
}

#[test]
fn every_kind_of_place_has_its_words() {
    let table = [
        ("", "worker, lock, store, client, always, finally, allow"),
        (
            "  ",
            "acquire, try, read, write, release, raise, renew, check, work, retry, mint, wait, if, repeat, stop",
        ),
        ("  try ", "acquire"),
        ("  renew ", "L, delay, lost, reply, copy"),
        ("  check ", "L"),
        ("  write +1 to ", "S"),
        ("  if ", "granted, denied, accepted, rejected, unanswered, empty, value"),
        ("  if value ", "=, !=, <, <=, >, >="),
        ("  if empty ", ":"),
        ("  if empty: re", "read, release, renew, retry"),
        ("  if empty: stop\n  e", "else"),
        ("  repeat 2:\n    if empty:\n      b", "break"),
        ("always ", "S"),
        ("lock M le", "lease"),
        ("  # ", ""),
    ];
    for (line, words) in table {
        let text = format!("lock L\nstore S\nworker A:\n  read\n{line}");
        let found = complete(&text, text.len().try_into().expect("it is short"));
        assert_eq!(found.map(|it| it.words.join(", ")).unwrap_or_default(), words, "{line}");
    }
}
