//! Tests of the tasks: what a reader taps, and what is then ticked and said.

use super::{
    state::{Action, State},
    tasks::sentence,
};
use crate::figures::FigureProps;
use fencelab::{
    edit::taps::{Tap, WorkerAction},
    ids::{LockId, RowId, StoreId},
    store::Policy,
    timeline::set_policy,
    wording::Lang,
};
use fencelab_diagram::controls::element_setup;
use std::rc::Rc;
use yew::Reducible;

const SCENE: &str = "lock L  lease 10s  tokens from 41\nstore S\n";
const FENCED: &str = "lock L  lease 10s  tokens from 41\nstore S  accepts token >= seen\n";
const LOST: &str = "expect acknowledged-write-lost violated\n";
const REJECTED: &str = "expect A rejected stale\n";
const LET_IN: &str = "expect non-holder-write-accepted violated\n";
const LATE_WRITE: &str = "A acquire, A pause, expire, B acquire, B write, A wake, A write";

struct Board {
    props: FigureProps,
    state: Rc<State>,
}

impl Board {
    fn new(lines: &[&str]) -> Self {
        let text = lines.concat();
        let setup = element_setup(&text, &|name| (name == "machines").then(String::new), Lang::En);
        let props =
            FigureProps::new("lesson", "board", &text, setup.expect("it is right"), Lang::En);
        Self { state: Rc::new(State::new(&props)), props }
    }

    fn reload(&mut self) {
        self.state = Rc::new(State::new(&self.props).kept_in_lesson(&self.props));
    }

    /// Returns the number of ticked tasks.
    fn tap(&mut self, taps: &str) -> usize {
        for tap in taps.split(", ") {
            self.state = self.state.clone().reduce(action(tap, &self.state));
        }
        self.state.progress.done
    }

    #[track_caller]
    fn says(&self, words: &str) {
        let said = sentence(&self.props.setup.tasks, &self.state, Lang::En);
        assert!(said.contains(words), "{said}");
    }
}

fn action(tap: &str, state: &State) -> Action {
    let (worker, name) = tap.split_once(' ').unwrap_or(("", tap));
    let of_worker = |action| Tap::Worker(worker.to_owned(), action);
    let rule = |policy| {
        Tap::Setting(set_policy(&state.typed, StoreId(0), policy).expect("it has a store"))
    };
    Action::Tap(match name {
        "undo" => return Action::Undo,
        "start-over" => return Action::StartOver,
        "again" => return Action::Again,
        "wait" => Tap::Wait,
        "expire" => Tap::UntilExpiry,
        "check" => rule(Policy::GreaterOrEqual),
        "uncheck" => rule(Policy::Any),
        "acquire" => of_worker(WorkerAction::Acquire(LockId(0))),
        "write" => of_worker(WorkerAction::Write(StoreId(0), RowId::default())),
        "pause" => of_worker(WorkerAction::Pause),
        _ => of_worker(WorkerAction::Wake),
    })
}

#[test]
fn only_the_current_task_is_ticked() {
    let mut board = Board::new(&[SCENE, "client A\n", LOST, REJECTED, LET_IN]);
    assert_eq!(board.tap("check, A acquire, expire, A write, B acquire, B write, A write"), 0);
    board.says("can't be done with “reject older tokens”");
    assert_eq!(board.tap("uncheck"), 1);
    assert_eq!(board.tap("check"), 2);
    assert_eq!(board.tap("wait, uncheck, check"), 2, "that story was told for another task");
    board.says("Start over");

    assert_eq!(board.tap("start-over, A acquire, expire, A write"), 3);
    board.says("All done");
    board.tap("B acquire");
    board.says("a story of your own");
}

#[test]
fn taking_steps_back_ticks_nothing() {
    let mut board = Board::new(&[SCENE, LOST, "expect acknowledged-write-lost holds"]);
    assert_eq!(board.tap(LATE_WRITE), 1);
    assert_eq!(board.tap("start-over, A acquire"), 1);
    assert_eq!(board.tap("undo, undo, check"), 2);
}

#[test]
fn a_rule_that_prevents_the_harm_in_every_order_is_named() {
    let mut board = Board::new(&[FENCED, LOST]);
    board.says("can't be done with “reject older tokens”");
    assert_eq!(board.tap(LATE_WRITE), 0);
    assert_eq!(board.tap("uncheck"), 1);

    // A fence doesn't protect a write that is computed from an older read.
    let reads = "0s A acquire\n1s A read\n2s A write \"a\" from read\n";
    assert_eq!(Board::new(&[FENCED, reads, LOST]).state.progress.obstacle, None);
}

#[test]
fn a_forged_token_ticks_nothing() {
    let mut board = Board::new(&[FENCED, LET_IN]);
    let forged = format!("{FENCED}0s A acquire\n11s A write \"a\" with token 99");
    board.state = board.state.clone().reduce(Action::Type(forged));
    assert_eq!(board.state.progress.done, 0);
    board.says("99");
}

#[test]
fn expectations_that_the_story_meets_are_no_tasks() {
    let lines = [SCENE, "0s A acquire\n11s A write \"a\"\n", LET_IN];
    let board = Board::new(&lines);
    assert!(board.props.setup.tasks.is_empty());
    assert_eq!(board.state.text(), lines.concat());
}

#[test]
fn an_authors_one_worker_stays_alone_and_has_a_task() {
    let page = include_str!("../../../../tests/cases/exercises/machines-task.right.md");
    let mut board = Board::new(&[page
        .split("```")
        .nth(1)
        .expect("a block")
        .trim_start_matches("timeline machines")]);
    assert_eq!(board.state.shown().taps().workers(), ["Client 1"]);
    assert_eq!(board.tap("expire"), 0);

    let write =
        Tap::Worker("Client 1".to_owned(), WorkerAction::Write(StoreId(0), RowId::default()));
    board.state = board.state.clone().reduce(Action::Tap(write));
    board.says("All done");
}

#[test]
fn a_lesson_keeps_the_taps_the_ticks_and_a_text_with_a_mistake() {
    let mut board = Board::new(&[SCENE, "client A\n", LOST, REJECTED]);
    board.reload();
    for tap in LATE_WRITE.split(", ").chain(["wait", "check"]) {
        let done = board.tap(tap);
        let before = board.state.shown();
        board.reload();
        assert_eq!((board.state.text(), board.state.progress.done), (before.typed.text(), done));
        assert_eq!(board.state.shown().position, before.position);
    }
    assert_eq!(board.state.progress.done, 2);

    let typed = format!("{}20s A pasue", board.state.text());
    board.state = board.state.clone().reduce(Action::Type(typed.clone()));
    board.reload();
    assert!(board.state.is_editor_open && board.state.text() == typed);

    assert_eq!(board.tap("again"), 0);
    board.reload();
    assert!(board.state.is_at_start() && board.state.progress.done == 0);
}
