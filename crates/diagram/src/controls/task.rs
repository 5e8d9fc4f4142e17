//! A task that a reader solves by being the workers.

use crate::story::policy;
use fencelab::{
    edit::taps::{Position, Tap, Taps, WorkerAction},
    ids::{ClientId, StoreId},
    program::Document,
    say,
    store::Policy,
    timeline::{
        ast::{FinalClaim, Property},
        parse, parse_as_typed, set_policy,
    },
    verdict::Expected,
    wording::{self, Lang},
};
use fencelab_lesson::{
    Words, bilingual,
    judge::{Exercise, Start},
    rename,
};
use serde::{Deserialize, Serialize};

/// One task, in one language.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Task {
    /// What has to happen, as `expect` lines.
    pub goal: String,
    /// One story in which that happens. It decides which settings a reader may change.
    pub solution: Option<String>,
    /// What the reader is asked to do.
    pub say: String,
    /// How to do it. May be empty.
    pub hint: String,
    /// What the reader has found out, which is said after the last task.
    pub finding: String,
}

impl Task {
    /// A task for each `expect` line of a text. If its run meets them all, they describe that run, and there are no tasks.
    #[must_use]
    pub fn all_of(text: &str, names: &[(String, String)], lang: Lang) -> Vec<Self> {
        let parsed = parse(text);
        let mut goals = fencelab::run(&parsed.timeline).expectations;
        goals.retain(|goal| matches!(goal.expected, Expected::Final(_)));
        if goals.iter().all(|goal| goal.passed) {
            return Vec::new();
        }

        goals.sort_by_key(|goal| goal.line);
        let mut cast = parsed.timeline.cast.clone();
        rename(&mut cast, names);
        let tasks = goals.iter().map(|goal| {
            let words = wording::expected(goal.expected, &cast, lang);
            Self {
                goal: parsed.whole_line(goal.line).of(text).trim().to_owned(),
                say: say!(lang, zh: "目标：{words}。", en: "Goal: {words}."),
                ..Self::default()
            }
        });
        tasks.collect()
    }

    /// What judges the task, if it begins while the machines have the text `board`.
    #[must_use]
    pub fn exercise(&self, board: &str) -> Exercise {
        let solution = self.solution.as_deref();
        let exercise = Exercise::task(board, &self.goal, solution);
        if !exercise.start.is_to_break() {
            return exercise;
        }
        // A harm counts only under one rule: the solution's, or else the present one, unless that rules the harm out.
        let board = match solution.map(parse) {
            Some(solution) => with_rules(board, |store| policy(&solution.timeline, store)),
            None => without_obstacle(board, &exercise.start),
        };
        Exercise::task(&board, &self.goal, solution)
    }
}

/// Checks that each task's solution passes, when the reader comes from the solution before it.
///
/// # Errors
/// Says which solution doesn't, and why.
pub fn check_tasks(text: &str, tasks: &[Task]) -> Result<(), Words> {
    let mut board = text;
    for (number, task) in (1..).zip(tasks) {
        let Some(solution) = &task.solution else { continue };
        let grade = task.exercise(board).grade(&Document::parse(solution));
        if !grade.is_pass() {
            let Words { zh, en } = Words::of(|lang| grade.message(lang));
            return Err(bilingual!(
                zh: "第{number}个任务的解法不算数。{zh}",
                en: "the solution of task {number} doesn't count. {en}",
            ));
        }
        board = solution;
    }
    Ok(())
}

/// Takes the stores' checks off the board, if those prevent the harm that `start` asks for in every order.
fn without_obstacle(board: &str, start: &Start) -> String {
    let is_prevented = |text: &str, harm: Property| {
        let story = with_a_turn_each(text);
        let claim = format!("expect {} holds", harm.as_text());
        Exercise::task(&story, &claim, None).grade(&Document::parse(&story)).is_pass()
    };
    let unchecked = with_rules(board, |_| Policy::Any);
    let has_obstacle = start.expectations().any(|goal| match goal {
        FinalClaim::Violated(
            harm @ (Property::AcknowledgedWriteLost | Property::TokensRegressed),
        ) => unchecked != board && is_prevented(board, harm) && !is_prevented(&unchecked, harm),
        _ => false,
    });
    if has_obstacle { unchecked } else { board.to_owned() }
}

fn with_rules(board: &str, rule: impl Fn(StoreId) -> Policy) -> String {
    let mut text = board.to_owned();
    for store in (0..).map(StoreId).take(parse(board).timeline.stores.len()) {
        let parsed = parse(&text);
        if policy(&parsed.timeline, store) != rule(store)
            && let Some(edit) = set_policy(&parsed, store, rule(store))
        {
            text = edit.apply(&text);
        }
    }
    text
}

/// The story goes on, and each worker uses each of its buttons. Pauses are left to the explorer.
fn with_a_turn_each(text: &str) -> String {
    let all_taps = with_taps(text, |taps| {
        let mut all = Vec::new();
        for (worker, name) in (0..).map(ClientId).zip(taps.workers()) {
            let actions =
                taps.actions(worker).into_iter().filter(|action| *action != WorkerAction::Pause);
            all.extend(actions.map(|action| Tap::Worker(name.clone(), action)));
        }
        all
    });
    let mut story = text.to_owned();
    for tap in all_taps {
        if let Some(tapped) = with_taps(&story, |taps| taps.apply(&tap)) {
            story = tapped.text;
        }
    }
    story
}

fn with_taps<T>(text: &str, use_taps: impl FnOnce(&Taps) -> T) -> T {
    let parsed = parse_as_typed(text);
    let run = fencelab::run(&parsed.timeline);
    use_taps(&Taps::new(&parsed, &run, Position::of(&parsed, &run), None))
}
