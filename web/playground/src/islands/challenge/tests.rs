//! The state of a challenge, and what is copied from it.

use super::{
    ChallengeData, ending,
    state::{Act, Stage, State},
};
use crate::{
    sql::{
        check::CheckAct,
        reply::{Reply, tests::checked},
    },
    ui::onward::Onward,
};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_lesson::{record::ChallengeProgress, sql::challenge::ChallengeView};
use fencelab_sql_json::Unreadable;
use std::rc::Rc;
use yew::Reducible;

const START: Act = Act::Check(CheckAct::Start);

fn data() -> ChallengeData {
    let challenge =
        ChallengeView { title: "Two\nlines".into(), script: "given".into(), ..Default::default() };
    ChallengeData {
        lang: Lang::En,
        lesson: String::new(),
        challenge,
        misconception: None,
        onward: Onward::default(),
        home: None,
        linked: None,
        still: true,
    }
}

fn after(state: State, acts: impl IntoIterator<Item = Act>) -> State {
    Rc::unwrap_or_clone(acts.into_iter().fold(Rc::new(state), Reducible::reduce))
}

fn fresh() -> State {
    State::new(Rc::new(data()), None)
}

fn started(script: &str) -> ChallengeProgress {
    ChallengeProgress { script: script.to_owned(), is_solved: false }
}

fn solved(script: &str) -> ChallengeProgress {
    ChallengeProgress { is_solved: true, ..started(script) }
}

fn edit(script: &str) -> Act {
    Act::Check(CheckAct::Edit(script.to_owned()))
}

fn hear(answer: &str) -> Act {
    let verdict = match answer {
        "safe" => checked(Answer::Safe, "", &[]),
        "broken" => checked(Answer::Broken, "", &[]),
        "unproved" => checked(Answer::NothingToBreak, "", &[]),
        "stopped" => checked(Answer::Stopped, "", &[]),
        _ => Reply::Unreadable(Unreadable { diagnostics: Vec::new(), version: 1 }),
    };
    Act::Check(CheckAct::Hear(Rc::new(verdict)))
}

#[test]
fn only_a_verdict_on_the_readers_own_script_is_an_answer() {
    for (answer, counts) in [
        ("safe", Some(true)),
        ("broken", Some(false)),
        ("unproved", None),
        ("stopped", None),
        ("mistake", None),
    ] {
        assert_eq!(after(fresh(), [edit("mine"), START, hear(answer)]).answer, counts);
    }
    let given = after(fresh(), [START, hear("broken")]);
    assert_eq!((given.stage, given.answer), (Stage::Replay, None));
}

#[test]
fn a_script_that_rules_out_a_takeover_is_a_wrong_answer_without_a_replay() {
    let mut verdict = checked(Answer::Broken, "", &[]);
    if let Reply::Checked { report, .. } = &mut verdict {
        report.example = None;
    }
    let heard = Act::Check(CheckAct::Hear(Rc::new(verdict)));
    let state = after(fresh(), [edit("mine"), START, heard]);
    assert_eq!((state.stage, state.answer), (Stage::Edit, Some(false)));
}

#[test]
fn safe_never_stands_beside_another_script() {
    let late = after(fresh(), [edit("right"), START, edit("wrong"), hear("safe")]);
    assert!(late.check.verdict.is_none() && late.answer.is_none());
    assert_eq!(late.progress(), started("wrong"));
    let edited = after(fresh(), [edit("right"), START, hear("safe"), edit("wrong")]);
    assert!(edited.check.verdict.is_none() && edited.stage == Stage::Edit);
    assert_eq!(edited.progress(), solved("wrong"));
}

#[test]
fn only_an_edit_or_a_win_replaces_what_another_tab_has_saved() {
    let edited = || after(fresh(), [edit("mine")]);
    assert!(edited().needs_saving && after(edited(), [START, hear("safe")]).needs_saving);
    assert!(!after(edited(), [Act::Hint]).needs_saving);
    assert!(!after(edited(), [START, hear("broken")]).needs_saving);
}

#[test]
fn a_restart_can_be_undone() {
    let restarted = after(fresh(), [edit("mine"), Act::Restart]);
    assert_eq!(restarted.check.script, "given");
    assert_eq!(after(restarted, [Act::Restart]).check.script, "mine");
}

#[test]
fn a_link_changes_no_progress() {
    let data = ChallengeData { linked: Some("theirs".to_owned()), ..data() };
    let won = after(State::new(Rc::new(data), Some(started("mine"))), [START, hear("safe")]);
    assert_eq!((&*won.check.script, won.stage, won.answer), ("theirs", Stage::Done, None));
    assert!(!won.needs_saving && !after(won.clone(), [edit("more")]).needs_saving);
    assert_eq!(after(won, [Act::LeaveLink]).progress(), started("mine"));
}

#[test]
fn the_copy_has_its_assumptions_as_comments() {
    let copied = copied("UPDATE t SET a = 1;", &[]);
    let (comment, script) = copied.split_once("\n\n").expect("it has both");
    assert!(comment.lines().all(|line| line.starts_with("-- ")), "{comment}");
    assert!(comment.contains("-- VERDICT") && comment.contains("row count"), "{comment}");
    assert_eq!(script, "UPDATE t SET a = 1;\n");
}

#[test]
fn the_copy_marks_a_row_count_that_a_later_write_depends_on() {
    let script =
        "BEGIN;\nINSERT INTO paid VALUES (1) ON CONFLICT DO NOTHING;\nUPDATE t SET a = 1;\nCOMMIT;";
    let copied = copied(script, &[1]);
    let lines: Vec<_> = copied.lines().skip_while(|line| *line != "BEGIN;").collect();
    assert!(lines[1].starts_with("-- If the next statement matches no row"), "{copied}");
    assert!(lines[2].starts_with("INSERT") && lines.len() == 5, "{copied}");
}

fn copied(script: &str, guards: &[u32]) -> String {
    ending::copied(&data(), &checked(Answer::Safe, script, guards)).expect("it was checked")
}

#[test]
fn a_stored_win_is_shown_until_the_next_check_and_a_link_wins_nothing() {
    let resumed = || State::new(Rc::new(data()), Some(solved("mine")));
    assert!(resumed().shows_win() && resumed().check.verdict.is_none());
    assert!(after(resumed(), [edit("more")]).shows_win());
    assert!(!after(resumed(), [START, hear("broken")]).shows_win());
    assert!(!after(resumed(), [Act::Restart]).shows_win());
    assert!(!State::new(Rc::new(data()), Some(started("mine"))).shows_win());
    let linked = ChallengeData { linked: Some("theirs".to_owned()), ..data() };
    let linked = State::new(Rc::new(linked), Some(solved("mine")));
    assert!(!after(linked, [START, hear("safe")]).shows_win());
}
