//! Picks the time that a picture offers for dragging. Lessons, elements, frames, drawings and the lab all ask here.

use super::{Band, Slider, setup};
use crate::story::{HandleId, StopId, Story, is_one_run};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    sim::{Event, EventKind},
    time::Ms,
    timeline::ast::{Action, AskKind, ReadHow, Statement},
    verdict::Impact,
};

/// Each time takes dozens of runs to judge, so a story with more events has fewer of its times tried: this many,
/// divided by its events.
const SEARCH_BUDGET: usize = 6_000;

/// Once a time is good enough, the search for a better one ends after this many.
const COMPARED_MAX: usize = 16;

/// The slider of a story whose figure has no `handle`: the time that its text marks with `drag`, or else a time that
/// changes the outcome. Nothing is selected if no time does.
#[must_use]
pub fn pick_slider(story: &Story) -> Slider {
    if is_one_run(story.parsed.text()) {
        return Slider::default();
    }
    if story.parsed.figure().drag.is_some() {
        return marked(story).unwrap_or_default();
    }

    let slider = most_telling(story).unwrap_or_default();
    if story.is_long() && slider.stop.is_some() {
        // The search may have missed outcomes, so the track shows none.
        return Slider::of(story, slider.stop).within(slider.limits);
    }
    slider
}

/// What an editor selects at first. It always selects something: without a slider, a length says more about the story
/// than a step's start.
#[must_use]
pub fn first_selection(story: &Story) -> Slider {
    let is_length = |handle: &&Handle| handle.is_written() && handle.kind != HandleKind::Start;
    let length = story.handles.iter().filter(is_length).min_by_key(|handle| rank(story, handle));
    let handle = pick_slider(story).handle().or(story.marked_handle()).or(length.map(HandleId::of));
    Slider::without_track(story, handle.map(StopId::Handle))
}

/// If the outcome changes only where the story stops making sense, the author must have meant the whole range.
fn marked(story: &Story) -> Option<Slider> {
    let id = story.marked_handle()?;
    if !story.is_long() {
        let limited = Slider::within_story(story, story.handle(id)?);
        if limited.changes_outcome(story) {
            return Some(limited);
        }
    }
    Some(Slider::of(story, Some(StopId::Handle(id))))
}

/// How much a slider tells a reader. An earlier field outweighs all later ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
struct Merit {
    /// The outcome changes near the story, so the axis needn't grow much.
    is_near: bool,
    /// See [`is_cause`].
    is_cause: bool,
    /// The text has the number already, so dragging adds nothing to the story.
    is_written: bool,
    /// See [`has_lesson`].
    has_lesson: bool,
    /// The number of different outcomes near the story.
    outcomes: usize,
}

/// Compares the story's causes. If none of them changes the outcome, takes the first other time with a lesson.
fn most_telling(story: &Story) -> Option<Slider> {
    let tries = SEARCH_BUDGET / story.run.events.len().max(1);
    let mut best = None;
    let mut most = Merit::default();
    for (place, (is_cause, handle)) in candidates(story).into_iter().take(tries).enumerate() {
        let is_good_enough =
            most.is_cause || most.has_lesson || most.is_written && !handle.is_written();
        let is_worth_comparing = is_cause && place < COMPARED_MAX && !story.is_long();
        if most.is_near && is_good_enough && !is_worth_comparing {
            break;
        }

        let slider = Slider::within_story(story, handle);
        if !reaches_other_outcome(story, handle, &slider) {
            continue;
        }
        let merit = merit(story, handle, &slider, is_cause);
        // A long story's axis doesn't grow for its slider.
        let is_in_reach = merit.is_near || !story.is_long();
        if is_in_reach && (best.is_none() || merit > most) {
            most = merit;
            best = Some(slider);
        }
    }
    best
}

/// A drag moves in steps, so on a long axis it may skip a narrow band.
fn reaches_other_outcome(story: &Story, handle: &Handle, slider: &Slider) -> bool {
    let end = setup::end(story, slider);
    let step = setup::step(end);
    let has_stop = |band: &Band| {
        let steps = band.from.minus(handle.anchor).0.div_ceil(step);
        let stop = handle.anchor.plus(Ms(steps * step));
        band.from == slider.first_position(handle)
            || stop < band.until && stop <= setup::last_position(end)
    };

    let mut bands = slider.bands(story, slider.known);
    bands.retain(|band| band.contains(handle.at) || has_stop(band));
    bands.windows(2).any(|pair| pair[0].outcome.as_text() != pair[1].outcome.as_text())
}

fn merit(story: &Story, handle: &Handle, slider: &Slider, is_cause: bool) -> Merit {
    let end = story.story_end().max(handle.at);
    let far = if story.is_long() { end } else { end.plus(end) };
    let near = slider.outcomes(story).into_iter().filter(|(from, _)| *from < far);
    let mut kinds: Vec<&str> = near.map(|(_, kind)| kind).collect();
    kinds.sort_unstable();
    kinds.dedup();

    Merit {
        is_near: kinds.len() > 1,
        is_cause,
        is_written: handle.is_written(),
        has_lesson: has_lesson(story, handle, &slider.bands(story, far)),
        outcomes: kinds.len(),
    }
}

/// Every time of the story, and whether it's a cause. Causes come first, and times that aren't written yet come last.
fn candidates(story: &Story) -> Vec<(bool, &Handle)> {
    if story.run.events.len() > SEARCH_BUDGET {
        return Vec::new();
    }
    let mut all: Vec<_> =
        story.handles.iter().map(|handle| (is_cause(story, handle), handle)).collect();
    all.sort_by_key(|(is_cause, handle)| (!is_cause, !handle.is_written(), rank(story, handle)));
    all
}

/// A lease that keeps its lock stuck comes first, then a pause, and then whatever else takes time.
fn rank(story: &Story, handle: &Handle) -> (u8, u32) {
    match handle.kind {
        HandleKind::LeaseEnd if story.headline.has_outage() => (0, 0),
        HandleKind::PauseEnd => (0, handle.line),
        HandleKind::JobEnd => (1, handle.line),
        HandleKind::Delay if !handle.is_written() => (5, handle.line),
        HandleKind::Delay | HandleKind::ReplyDelay | HandleKind::Copy => (2, handle.line),
        // The last line's time decides most often.
        HandleKind::Start => (3, u32::MAX - handle.line),
        HandleKind::Gap
        | HandleKind::LeaseEnd
        | HandleKind::LockDelay
        | HandleKind::StoreGap
        | HandleKind::Forward => (4, handle.line),
    }
}

/// Whether the story is about this time: how long something takes, when a fault happens, when the step happens that
/// the headline blames, or a lease whose end gets in the way. To move anything else tells another story.
fn is_cause(story: &Story, handle: &Handle) -> bool {
    if !handle.is_written() {
        return false;
    }
    match (handle.kind, statement(story, handle)) {
        (HandleKind::Start, Some(Statement::Do(_, Action::Ask(ask))))
            if ask.kind == AskKind::Acquire =>
        {
            false
        }
        // A cached value is stale from the newer write on, so the time of its read explains nothing.
        (HandleKind::Start, Some(Statement::Do(_, Action::Read { how: ReadHow::Cache, .. }))) => {
            false
        }
        (HandleKind::Start, Some(Statement::Do(_, action)))
            if !matches!(action, Action::Pause(_)) =>
        {
            let blamed = story.headline.events.last();
            blamed.is_some_and(|event| story.line_of(*event) == Some(handle.line))
        }
        (HandleKind::LeaseEnd, _) if story.headline.has_outage() => true,
        (HandleKind::LeaseEnd, _) => {
            let expires = |event: &Event| matches!(event.kind, EventKind::LeaseExpired { .. });
            let mut events = story.run.events.iter().take(story.seen_at(story.story_end()));
            let mut statements = story.timeline().lines.iter().map(|line| &line.statement);
            // After a fault, a longer lease only hides that fault.
            let has_fault = statements.any(|statement| {
                matches!(statement, Statement::ClientFault(..) | Statement::LockFault(..))
            });
            story.run.outcome.impact() != Impact::Fine && events.any(expires) && !has_fault
        }
        _ => true,
    }
}

/// A reader drags in order to find out when all goes well. When a fault happens matters only if it can cause trouble.
fn has_lesson(story: &Story, handle: &Handle, bands: &[Band]) -> bool {
    let is_bad = |band: &Band| matches!(band.impact(), Impact::Risk | Impact::Harm);
    let is_time_of_fault = handle.kind == HandleKind::Start
        && !matches!(statement(story, handle), Some(Statement::Do(..)));
    let is_harmless_fault = is_time_of_fault && !bands.iter().any(is_bad);
    let changes_impact = bands.windows(2).any(|pair| pair[0].impact() != pair[1].impact());
    changes_impact && !bands.iter().all(is_bad) && !is_harmless_fault
}

fn statement<'p>(story: &'p Story, handle: &Handle) -> Option<&'p Statement> {
    let line = story.timeline().lines.iter().find(|line| line.number == handle.line);
    line.map(|line| &line.statement)
}
