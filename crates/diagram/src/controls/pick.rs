//! Picks the number that a picture offers for dragging.

use super::Slider;
use crate::story::{HandleId, StopId, Story, first_choice, is_one_run};
use fencelab::{
    edit::{
        drag::{Handle, HandleKind},
        flip::flips,
        track::Track,
    },
    sim::{Event, EventKind},
    time::Ms,
    timeline::{
        Drag,
        ast::{Action, AskKind, ReadHow, Statement},
    },
    verdict::{Impact, Outcome},
};
use std::rc::Rc;

/// Each handle takes dozens of runs to judge, so only this many are.
const CANDIDATES_MAX: usize = 16;

/// Where a picture is shown. Each host has its own rule, because a published figure has to keep its slider.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Host {
    /// A figure in a lesson, or in a frame.
    Lesson,
    /// The npm package's `<fencelab-timeline>`.
    Element,
    /// A lesson's figure whose text a reader has edited.
    EditedFigure,
    /// An SVG file from `draw`.
    Drawing,
    /// The lab, which computes the track itself, since it moves other lines along.
    Lab,
}

/// The slider that a story gets in this host, if its author names none in the figure's settings.
#[must_use]
pub fn pick_slider(story: &Story, host: Host) -> Slider {
    match host {
        Host::Lesson | Host::Element if is_one_run(story.parsed.text()) => Slider::default(),
        Host::Lesson => {
            Slider::first_that_matters(story).or_fallback(story, Story::published_figure_handle)
        }
        Host::Element => Slider::best(story).or_fallback(story, Story::published_figure_handle),
        // A lesson's usual slider may tear a job from its `acquire`.
        Host::EditedFigure => Slider::best(story),
        Host::Drawing => Slider::best(story).or_fallback(story, Story::published_drawing_handle),
        Host::Lab => Slider::without_track(story, story.most_useful_stop()),
    }
}

impl Slider {
    /// The number that the text marks with `drag`, or else the one whose track has the most different outcomes.
    /// Nothing is selected if that number, or every number, would show a reader nothing.
    pub(crate) fn best(story: &Story) -> Self {
        let marked = story.marked_handle();
        // Flip points aren't computed for a long timeline, and say nothing about goals.
        if story.is_long() || story.has_goals() {
            let matters = |handle: &Handle| {
                story.is_long() || Track::of(&story.parsed, &story.run, handle).is_worth_dragging()
            };
            return marked
                .filter(|id| story.handle(*id).is_some_and(matters))
                .map_or_else(Self::default, |id| Self::of(story, Some(StopId::Handle(id))));
        }
        let handles = match story.parsed.figure().drag {
            None => {
                candidates(story).into_iter().filter(|handle| is_cause(story, handle)).collect()
            }
            Some(Drag::Nothing) => Vec::new(),
            Some(_) => marked.and_then(|id| story.handle(id)).into_iter().collect(),
        };
        let (mut best, mut most) = (Self::default(), 0);
        for handle in handles.into_iter().take(CANDIDATES_MAX) {
            let track = Track::of(&story.parsed, &story.run, handle);
            // A flip point this late is off the axis, so it counts only for a number that the author has marked.
            let far = Ms(story.story_end().max(handle.at).0.saturating_mul(2));
            let mut in_view = track.clone();
            in_view.flips.retain(|flip| marked.is_some() || flip.at < far);
            let count = outcome_count(&in_view);
            let is_wanted = marked.is_some() || has_lesson(story, handle, &in_view);
            if count > most && is_wanted && in_view.is_worth_dragging() {
                (best, most) = (Self::on_track(story, handle, track), count);
            }
        }
        best
    }

    /// The first number that changes the outcome, unless the text says what's dragged. Lessons choose this way, since a
    /// published figure keeps its slider.
    fn first_that_matters(story: &Story) -> Self {
        if story.parsed.figure().drag.is_some() || story.has_goals() {
            return Self::best(story);
        }
        let stops =
            candidates(story).into_iter().map(|handle| StopId::Handle(HandleId::of(handle)));
        let mut choices = stops.map(|stop| Self::of(story, Some(stop)));
        choices.find(|slider| !slider.flips.is_empty()).unwrap_or_default()
    }

    /// This slider or, if nothing is selected, a slider that isn't worth dragging: the one that the text marks with
    /// `drag`, or else the `published` one, which other people's pages may describe.
    fn or_fallback(self, story: &Story, published: fn(&Story) -> Option<HandleId>) -> Self {
        if self.handle().is_some() {
            return self;
        }
        let handle = match story.parsed.figure().drag {
            Some(_) => story.marked_handle(),
            None => published(story),
        };
        let Some(handle) = handle else { return self };
        Self { is_fallback: true, ..Self::of(story, Some(StopId::Handle(handle))) }
    }

    fn on_track(story: &Story, handle: &Handle, track: Track) -> Self {
        let mut slider = Self {
            stop: Some(StopId::Handle(HandleId::of(handle))),
            flips: Rc::new(track.flips),
            known: track.last.plus(Ms(1)),
            followers: track.followers,
            limits: Some((track.first, track.last)),
            ..Self::default()
        };
        let parsed = &story.parsed;
        let edited = |value| slider.followers.edit(parsed, handle, value).apply(parsed.text());
        slider.fruitless = slider.find_fruitless(story, handle, &edited);
        slider
    }
}

impl Story {
    /// The number that an editor selects at first: the marked one, or else the one that's most worth dragging.
    fn most_useful_stop(&self) -> Option<StopId> {
        let lease = self.handles.iter().find(|handle| handle.kind == HandleKind::LeaseEnd);
        let stuck_lease = lease.filter(|_| self.headline.has_outage()).map(HandleId::of);
        let handle = self.marked_handle().or(stuck_lease).or_else(|| {
            let best = Slider::best(self);
            let matters = best.flips.iter().any(|flip| flip.before.impact() != flip.after.impact());
            best.handle().filter(|_| matters)
        });
        // If no number changes the ending, a length says more about the story than a step's start.
        let written =
            candidates(self).into_iter().min_by_key(|handle| handle.kind == HandleKind::Start);
        handle
            .or(written.map(HandleId::of))
            .map(StopId::Handle)
            .or_else(|| first_choice(&self.stops))
    }

    /// The slider of a figure in release 64b823dc: the first number that changes the outcome while no other line moves.
    pub(super) fn published_figure_handle(&self) -> Option<HandleId> {
        if self.is_long() || self.has_goals() {
            return None;
        }
        let changes_outcome = |handle: &&Handle| !flips(&self.parsed, &self.run, handle).is_empty();
        candidates(self).into_iter().find(changes_outcome).map(HandleId::of)
    }

    /// The slider of `draw` in release 64b823dc: the default selection, whatever it changes.
    pub(super) fn published_drawing_handle(&self) -> Option<HandleId> {
        match first_choice(&self.stops)? {
            StopId::Handle(id) => Some(id),
            StopId::Event(_) => None,
        }
    }
}

/// Whether the story is about this number: how long something takes, when a fault happens, when the step happens that
/// the headline blames, or a lease whose end gets in the way. To move anything else only tells another story.
fn is_cause(story: &Story, handle: &Handle) -> bool {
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
        (HandleKind::LeaseEnd, _) => {
            let expires = |event: &Event| matches!(event.kind, EventKind::LeaseExpired { .. });
            let mut events = story.run.events.iter().take(story.seen_at(story.story_end()));
            let mut statements = story.timeline().lines.iter().map(|line| &line.statement);
            // After a fault, a longer lease only hides that fault.
            let has_fault = statements.any(|statement| {
                matches!(statement, Statement::ClientFault(..) | Statement::LockFault(..))
            });
            story.headline.impact() != Impact::Fine && events.any(expires) && !has_fault
        }
        _ => true,
    }
}

/// A reader drags in order to find out when all goes well. When a fault happens matters only if it can cause trouble.
fn has_lesson(story: &Story, handle: &Handle, track: &Track) -> bool {
    let outcomes = track.flips.iter().flat_map(|flip| [flip.before, flip.after]);
    let (bad, good): (Vec<Outcome>, Vec<Outcome>) =
        outcomes.partition(|outcome| matches!(outcome.impact(), Impact::Risk | Impact::Harm));
    let is_time_of_fault = handle.kind == HandleKind::Start
        && !matches!(statement(story, handle), Some(Statement::Do(..)));
    let is_harmless_fault = is_time_of_fault && bad.is_empty();
    !good.is_empty() && !is_harmless_fault
}

fn statement<'p>(story: &'p Story, handle: &Handle) -> Option<&'p Statement> {
    let line = story.timeline().lines.iter().find(|line| line.number == handle.line);
    line.map(|line| &line.statement)
}

fn outcome_count(track: &Track) -> usize {
    let outcomes = track.flips.iter().flat_map(|flip| [flip.before, flip.after]);
    let mut words: Vec<&str> = outcomes.map(|outcome| outcome.as_text()).collect();
    words.sort_unstable();
    words.dedup();
    words.len()
}

/// A number that isn't written yet is for those who build timelines.
fn candidates(story: &Story) -> Vec<&Handle> {
    let mut written: Vec<&Handle> =
        story.handles.iter().filter(|handle| handle.is_written()).collect();
    written.sort_by_key(|handle| rank(handle));
    written
}

/// A pause comes first, and then whatever else takes time.
fn rank(handle: &Handle) -> (u8, u32) {
    match handle.kind {
        HandleKind::PauseEnd => (0, handle.line),
        HandleKind::JobEnd => (1, handle.line),
        HandleKind::Delay | HandleKind::ReplyDelay | HandleKind::Copy => (2, handle.line),
        // The last line's time decides most often.
        HandleKind::Start => (3, u32::MAX - handle.line),
        _ => (4, handle.line),
    }
}
