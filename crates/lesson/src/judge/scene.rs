//! Rules about who and what is there before the first step.

use super::{
    case::{Case, Story},
    grade::{Grade, Reason},
    start::with_goals,
};
use crate::timeline::lines::{Bare, lines};
use fencelab::{clock::Clock, ids::RowId, program::Document, timeline::ast::Timeline};
use std::collections::BTreeSet;

/// A timeline is answered by a timeline, and a program by a program.
pub fn same_kind(case: &Case) -> Grade {
    let reason = match (case.start.document, case.answer.document) {
        (Document::Timeline(..), Document::Program(_)) => Some(Reason::NoTimeline),
        (Document::Program(_), Document::Timeline(..)) => Some(Reason::NoProgram),
        _ => None,
    };
    reason.into_iter().collect()
}

pub fn keeps_clients(case: &Case) -> Grade {
    let [given, own] = [&case.start, &case.answer].map(clients);
    given.difference(&own).map(|name| Reason::NameRemoved((*name).to_owned())).collect()
}

pub fn same_clients(case: &Case) -> Grade {
    let [given, own] = [&case.start, &case.answer].map(clients);
    let removed = given.difference(&own).map(|name| Reason::NameRemoved((*name).to_owned()));
    removed
        .chain(own.difference(&given).map(|name| Reason::NameAdded((*name).to_owned())))
        .collect()
}

/// Only those that act: an `expect` line may name any other.
fn clients<'d>(story: &Story<'d>) -> BTreeSet<&'d str> {
    let Timeline { cast, lines, .. } = story.timeline;
    lines.iter().filter_map(|line| Some(cast.client(line.statement.subject()?).raw())).collect()
}

/// The stores with results start as they did, and no clock is corrected.
pub fn same_start(case: &Case) -> Grade {
    let timelines = [case.start.timeline, case.answer.timeline];
    let mut reasons = Vec::new();
    for name in &case.stores {
        let [given, own] = timelines.map(|timeline| contents(timeline, name));
        if own.is_none() {
            reasons.push(Reason::NameRemoved(name.clone()));
        } else if given != own {
            reasons.push(Reason::DataChanged(name.clone()));
        }
    }

    let [given, own] = timelines.map(wrong_clocks);
    let corrected = given.into_iter().filter(|clock| !own.contains(clock));
    reasons
        .into_iter()
        .chain(corrected.map(|(name, _)| Reason::ClockChanged(name.clone())))
        .collect()
}

/// Each row that a store's line names, with its value at the start.
fn contents(timeline: &Timeline, store: &str) -> Option<BTreeSet<(String, Option<String>)>> {
    let cast = &timeline.cast;
    let spec = timeline.stores.get(cast.stores.iter().position(|name| name == store)?)?;
    let name = |row: RowId| cast.row(row).raw().to_owned();
    let values = spec.data.iter().map(|(row, value)| (name(*row), Some(cast.value(*value))));
    Some(spec.rows.iter().flatten().map(|row| (name(*row), None)).chain(values).collect())
}

fn wrong_clocks(timeline: &Timeline) -> Vec<(&String, Clock)> {
    let clients = timeline.cast.clients.iter().zip(timeline.clients.iter().map(|spec| spec.clock));
    let locks = timeline.cast.locks.iter().zip(timeline.locks.iter().map(|spec| spec.clock));
    clients.chain(locks).filter(|(_, clock)| *clock != Clock::default()).collect()
}

/// The lines that the author protects stay as they are.
pub fn keeps_lines(case: &Case) -> Grade {
    let keep = &case.given.keep;
    if keep.is_empty() {
        return Grade::KEPT;
    }
    let [given, own] = [&case.start, &case.answer].map(|story| plain_lines(story.document));
    changed_lines(&given, &own, |line| keep.iter().any(|words| line.begins(words))).collect()
}

/// The `lock`, `store` and `client` lines stay as they are. A new `client` line can only set a clock, which is a fault.
pub fn same_declarations(case: &Case) -> Grade {
    let [given, own] = [&case.start, &case.answer].map(|story| plain_lines(story.document));
    let is_added = |declared: &[&str; 2]| {
        declared[0] != "client" && given.iter().all(|line| line.declares() != Some(*declared))
    };
    let added = own.iter().filter_map(Bare::declares).filter(is_added);
    let changed = changed_lines(&given, &own, |line| line.declares().is_some());
    changed.chain(added.map(|declared| Reason::NameAdded(declared.join(" ")))).collect()
}

/// Without a solution, nothing says which settings a reader may switch to make a story end well.
pub fn same_declarations_in_task(case: &Case) -> Grade {
    let may_switch = case.given.solutions.is_empty() && !case.given.is_to_break();
    if may_switch { Grade::KEPT } else { same_declarations(case) }
}

fn changed_lines(
    given: &[Bare],
    own: &[Bare],
    has_to_stay: impl Fn(&Bare) -> bool,
) -> impl Iterator<Item = Reason> {
    // A check that is switched on and off again leaves the default spelled out.
    let meaning = |line: &Bare| line.meaning.replace(" accepts any", "");
    let own: BTreeSet<_> = own.iter().map(meaning).collect();
    let changed =
        given.iter().filter(move |line| has_to_stay(line) && !own.contains(&meaning(line)));
    changed.map(|line| Reason::LineChanged(line.text.clone()))
}

/// Without the goals, which are always the start's.
fn plain_lines(document: &Document) -> Vec<Bare> {
    let text = with_goals(document.parsed(), "");
    if document.is_program() { lines(&fencelab::program::format(&text)) } else { lines(&text) }
}
