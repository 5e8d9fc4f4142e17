//! The state of "Check my SQL", and the command that it offers.

use super::{
    CheckSqlData, server,
    state::{Act, Assumptions, Change, Origin, State},
};
use crate::sql::{
    check::{CheckAct, Progress},
    reply::tests::checked,
};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_lesson::record::SqlDraft;
use std::rc::Rc;
use yew::Reducible;

const START: Act = Act::Check(CheckAct::Start);
const ONE_FAULT: Assumptions = Assumptions { has_fault: true, short_pauses: false };

fn draft(text: &str) -> SqlDraft {
    SqlDraft { text: text.to_owned(), faults: 1, short_pauses: false }
}

fn opened(own: Option<&str>, linked: Option<&str>) -> State {
    let data = CheckSqlData::still(vec!["first".into(), "second".into()], Vec::new(), Lang::En);
    State::new(Rc::new(CheckSqlData { linked: linked.map(draft), ..data }), own.map(draft))
}

fn after(state: State, acts: impl IntoIterator<Item = Act>) -> State {
    Rc::unwrap_or_clone(acts.into_iter().fold(Rc::new(state), Reducible::reduce))
}

fn hear_safe() -> Act {
    Act::Check(CheckAct::Hear(Rc::new(checked(Answer::Safe, "", &[]))))
}

#[test]
fn a_sample_becomes_the_draft_of_a_reader_who_has_written_nothing() {
    for own in [None, Some("first"), Some(" \n")] {
        let state = after(opened(own, None), [Act::OpenSample("second".into())]);
        assert_eq!((state.origin, state.change), (Origin::Draft, Some(Change::Replaced)));
        assert_eq!(state.draft(), SqlDraft { text: "second".into(), ..SqlDraft::default() });
    }
}

#[test]
fn samples_and_links_never_replace_the_readers_work() {
    for linked in [None, Some("theirs")] {
        let state = after(
            opened(Some("mine"), linked),
            [Act::OpenSample("first".into()), Act::OpenSample("second".into())],
        );
        assert_eq!((&*state.check.script, state.change), ("second", Some(Change::Opened)));
        let back = after(state, [Act::Leave]);
        assert_eq!((back.draft(), back.change), (draft("mine"), Some(Change::Left)));
    }
}

#[test]
fn only_a_link_is_checked_at_once() {
    assert_eq!(opened(Some("mine"), Some("theirs")).check.progress, Progress::Running);
    assert_eq!(opened(Some("mine"), None).check.progress, Progress::Idle);
}

#[test]
fn safe_never_stands_beside_other_assumptions_or_another_script() {
    assert!(after(opened(None, None), [START, hear_safe()]).check.verdict.is_some());
    for change in [Act::Assume(ONE_FAULT), Act::OpenSample("second".into())] {
        let changed = after(opened(None, None), [START, hear_safe(), change.clone()]);
        let late = after(opened(None, None), [START, change, hear_safe()]);
        assert!(changed.check.verdict.is_none() && late.check.verdict.is_none());
    }
}

#[test]
fn the_command_has_the_pages_assumptions_and_language() {
    let plain = server::command("URL", Assumptions::default(), Lang::En);
    assert_eq!(plain, "fencelab explore script.sql --on URL");
    let all = server::command("URL", Assumptions { short_pauses: true, ..ONE_FAULT }, Lang::Zh);
    assert_eq!(all, format!("{plain} --faults 1 --short-pauses --lang zh"));
}
