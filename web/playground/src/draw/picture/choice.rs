//! The selected stop of a diagram, and the values of its number at which the outcome changes.

use super::{HandleId, Picture, StopId, stops::first_choice};
use fencelab::{
    edit::{
        drag::{Followers, Handle},
        flip::{Flip, flips_with},
    },
    program::Document,
    time::Ms,
    verdict::Outcome,
};
use std::rc::Rc;

/// The selected stop, with the values at which the outcome changes.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Choice {
    /// The selected stop.
    pub stop: Option<StopId>,
    /// The values at which the outcome changes. Empty if the stop has no number.
    pub flips: Rc<Vec<Flip>>,
    /// The time up to which they are known.
    pub known: Ms,
    /// The lines that move with its number.
    pub followers: Followers,
    /// Its first and last position, if beyond those the story would make no sense.
    pub limits: Option<(Ms, Ms)>,
    /// Whether it's selected although it isn't worth dragging: its author has marked it, or a release has shown it.
    pub is_fallback: bool,
}

impl Choice {
    /// Selects this stop or, if it doesn't exist, the default one.
    #[must_use]
    pub fn of(picture: &Picture, stop: Option<StopId>) -> Self {
        let stop = stop.filter(|id| picture.stop(*id).is_some());
        let stop = stop.or_else(|| picture.marked_handle().map(StopId::Handle));
        let stop = stop.or_else(|| first_choice(&picture.stops));
        let mut choice = Self { stop, ..Self::default() };
        let handle = choice.handle().and_then(|id| picture.handle(id));
        let Some(handle) = handle else { return choice };
        choice.followers = Followers::of(picture.timeline(), &picture.run, handle);
        if !picture.is_long() && !picture.has_goals() {
            let flips = flips_with(&picture.parsed, &picture.run, handle, &choice.followers);
            choice.flips = Rc::new(flips);
            choice.known = handle.anchor.plus(handle.max);
        }
        choice
    }

    /// The outcome that the selected number has from one time of the axis to another, up to `end`. Empty if that
    /// isn't known.
    #[must_use]
    pub fn bands(&self, picture: &Picture, end: Ms) -> Vec<(Ms, Ms, Outcome)> {
        let handle = self.handle().and_then(|id| picture.handle(id));
        let from = handle.map_or(Ms::ZERO, |handle| self.first_position(handle));
        let end = end.min(self.known);
        let first = [(from, self.flips.first().map_or(picture.run.outcome, |flip| flip.before))];
        let starts = first.into_iter().chain(self.flips.iter().map(|flip| (flip.at, flip.after)));
        let ends = self.flips.iter().map(|flip| flip.at).chain([end]);
        let bands =
            starts.zip(ends).map(|((from, outcome), until)| (from, until.min(end), outcome));
        bands.filter(|(from, until, _)| from < until).collect()
    }

    /// Where the track of its handle begins.
    #[must_use]
    pub fn first_position(&self, handle: &Handle) -> Ms {
        self.limits.map_or(handle.anchor.plus(handle.min), |(first, _)| first)
    }

    /// The same choice with these limits, and without the flip points beyond them.
    #[must_use]
    pub fn within(mut self, limits: Option<(Ms, Ms)>) -> Self {
        if let Some((first, last)) = limits {
            Rc::make_mut(&mut self.flips).retain(|flip| first < flip.at && flip.at <= last);
            self.known = self.known.min(last.plus(Ms(1)));
        }
        Self { limits, ..self }
    }

    /// The drag handle of the selected stop, if it has one.
    #[must_use]
    pub fn handle(&self) -> Option<HandleId> {
        match self.stop? {
            StopId::Handle(id) => Some(id),
            StopId::Event(_) => None,
        }
    }
}

/// A static timeline with its default selection.
#[derive(Clone, PartialEq, Debug)]
pub struct Still {
    /// The timeline and its run.
    pub picture: Rc<Picture>,
    /// The default selection.
    pub choice: Choice,
}

impl Still {
    /// Parses and runs a text.
    #[must_use]
    pub fn read(text: &str) -> Self {
        Self::of(Rc::new(Picture::of_document(&Document::parse(text))))
    }

    /// Selects the default stop of a timeline.
    #[must_use]
    pub fn of(picture: Rc<Picture>) -> Self {
        let choice = Choice::of(&picture, None);
        Self { picture, choice }
    }
}
