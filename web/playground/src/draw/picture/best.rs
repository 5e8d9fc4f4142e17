//! Chooses the number that is most worth dragging.

use super::{Choice, HandleId, Picture, StopId, stops::first_choice};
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

impl Choice {
    /// The number that the text marks with `drag`, or else the one whose track has the most different outcomes.
    /// Nothing is selected if that number, or every number, would show a reader nothing.
    #[must_use]
    pub fn best(picture: &Picture) -> Self {
        let marked = picture.marked_handle();
        // Flip points aren't computed for a long timeline, and say nothing about goals.
        if picture.is_long() || picture.has_goals() {
            let matters = |handle: &Handle| {
                picture.is_long()
                    || Track::of(&picture.parsed, &picture.run, handle).is_worth_dragging()
            };
            return marked
                .filter(|id| picture.handle(*id).is_some_and(matters))
                .map_or_else(Self::default, |id| Self::of(picture, Some(StopId::Handle(id))));
        }
        let handles = match picture.parsed.figure().drag {
            None => {
                candidates(picture).into_iter().filter(|handle| is_cause(picture, handle)).collect()
            }
            Some(Drag::Nothing) => Vec::new(),
            Some(_) => marked.and_then(|id| picture.handle(id)).into_iter().collect(),
        };
        let (mut best, mut most) = (Self::default(), 0);
        for handle in handles.into_iter().take(CANDIDATES_MAX) {
            let track = Track::of(&picture.parsed, &picture.run, handle);
            // A flip point this late is off the axis, so it counts only for a number that the author has marked.
            let far = Ms(picture.story_end().max(handle.at).0.saturating_mul(2));
            let mut in_view = track.clone();
            in_view.flips.retain(|flip| marked.is_some() || flip.at < far);
            let count = outcome_count(&in_view);
            let is_wanted = marked.is_some() || has_lesson(picture, handle, &in_view);
            if count > most && is_wanted && in_view.is_worth_dragging() {
                (best, most) = (Self::on_track(picture, handle, track), count);
            }
        }
        best
    }

    /// The first number that changes the outcome, unless the text says what's dragged. Lessons choose this way, since a
    /// published figure keeps its slider.
    #[must_use]
    pub fn first_that_matters(picture: &Picture) -> Self {
        if picture.parsed.figure().drag.is_some() || picture.has_goals() {
            return Self::best(picture);
        }
        let stops =
            candidates(picture).into_iter().map(|handle| StopId::Handle(HandleId::of(handle)));
        let mut choices = stops.map(|stop| Self::of(picture, Some(stop)));
        choices.find(|choice| !choice.flips.is_empty()).unwrap_or_default()
    }

    /// This choice or, if nothing is selected, a slider that isn't worth dragging: the one that the text marks with
    /// `drag`, or else the `published` one, which other people's pages may describe.
    #[must_use]
    pub fn or_fallback(
        self,
        picture: &Picture,
        published: fn(&Picture) -> Option<HandleId>,
    ) -> Self {
        if self.handle().is_some() {
            return self;
        }
        let handle = match picture.parsed.figure().drag {
            Some(_) => picture.marked_handle(),
            None => published(picture),
        };
        let Some(handle) = handle else { return self };
        Self { is_fallback: true, ..Self::of(picture, Some(StopId::Handle(handle))) }
    }

    fn on_track(picture: &Picture, handle: &Handle, track: Track) -> Self {
        let mut choice = Self {
            stop: Some(StopId::Handle(HandleId::of(handle))),
            flips: Rc::new(track.flips),
            known: track.last.plus(Ms(1)),
            followers: track.followers,
            limits: Some((track.first, track.last)),
            ..Self::default()
        };
        let parsed = &picture.parsed;
        let edited = |value| choice.followers.edit(parsed, handle, value).apply(parsed.text());
        choice.fruitless = choice.find_fruitless(picture, handle, &edited);
        choice
    }
}

impl Picture {
    /// The number that an editor selects at first: the marked one, or else the one that's most worth dragging.
    #[must_use]
    pub fn most_useful_stop(&self) -> Option<StopId> {
        let lease = self.handles.iter().find(|handle| handle.kind == HandleKind::LeaseEnd);
        let stuck_lease = lease.filter(|_| self.headline.has_outage()).map(HandleId::of);
        let handle = self.marked_handle().or(stuck_lease).or_else(|| {
            let best = Choice::best(self);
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
    #[must_use]
    pub fn published_figure_handle(&self) -> Option<HandleId> {
        if self.is_long() || self.has_goals() {
            return None;
        }
        let changes_outcome = |handle: &&Handle| !flips(&self.parsed, &self.run, handle).is_empty();
        candidates(self).into_iter().find(changes_outcome).map(HandleId::of)
    }

    /// The slider of `draw` in release 64b823dc: the default selection, whatever it changes.
    #[must_use]
    pub fn published_drawing_handle(&self) -> Option<HandleId> {
        match first_choice(&self.stops)? {
            StopId::Handle(id) => Some(id),
            StopId::Event(_) => None,
        }
    }
}

/// Whether the story is about this number: how long something takes, when a fault happens, when the step happens that
/// the headline blames, or a lease whose end gets in the way. To move anything else only tells another story.
fn is_cause(picture: &Picture, handle: &Handle) -> bool {
    match (handle.kind, statement(picture, handle)) {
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
            let blamed = picture.headline.events.last();
            blamed.is_some_and(|event| picture.line_of(*event) == Some(handle.line))
        }
        (HandleKind::LeaseEnd, _) => {
            let expires = |event: &Event| matches!(event.kind, EventKind::LeaseExpired { .. });
            let mut story = picture.run.events.iter().take(picture.seen_at(picture.story_end()));
            let mut statements = picture.timeline().lines.iter().map(|line| &line.statement);
            // After a fault, a longer lease only hides that fault.
            let has_fault = statements.any(|statement| {
                matches!(statement, Statement::ClientFault(..) | Statement::LockFault(..))
            });
            picture.headline.impact() != Impact::Fine && story.any(expires) && !has_fault
        }
        _ => true,
    }
}

/// A reader drags in order to find out when all goes well. When a fault happens matters only if it can cause trouble.
fn has_lesson(picture: &Picture, handle: &Handle, track: &Track) -> bool {
    let outcomes = track.flips.iter().flat_map(|flip| [flip.before, flip.after]);
    let (bad, good): (Vec<Outcome>, Vec<Outcome>) =
        outcomes.partition(|outcome| matches!(outcome.impact(), Impact::Risk | Impact::Harm));
    let is_time_of_fault = handle.kind == HandleKind::Start
        && !matches!(statement(picture, handle), Some(Statement::Do(..)));
    let is_harmless_fault = is_time_of_fault && bad.is_empty();
    !good.is_empty() && !is_harmless_fault
}

fn statement<'p>(picture: &'p Picture, handle: &Handle) -> Option<&'p Statement> {
    let line = picture.timeline().lines.iter().find(|line| line.number == handle.line);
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
fn candidates(picture: &Picture) -> Vec<&Handle> {
    let mut written: Vec<&Handle> =
        picture.handles.iter().filter(|handle| handle.is_written()).collect();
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
