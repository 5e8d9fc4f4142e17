//! A slider: the selected stop of a picture, and the values of its number at which the outcome changes.

use super::Band;
use crate::story::{HandleId, StopId, Story, first_choice, is_fruitless};
use fencelab::{
    edit::{
        drag::{Followers, Handle},
        flip::{Flip, flips},
        reschedule::Rescheduler,
        track::Track,
    },
    program::Document,
    run::without_expectations,
    time::Ms,
    timeline::parse_as_typed,
    verdict::Outcome,
};
use std::{ops::Range, rc::Rc};

/// The selected stop, with the values at which the outcome changes.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Slider {
    /// The selected stop.
    pub stop: Option<StopId>,
    /// The values at which the outcome changes. Empty if the stop has no number.
    pub flips: Rc<Vec<Flip>>,
    /// The time up to which they are known.
    pub known: Ms,
    /// The positions at which a client gives up, and nobody writes.
    pub fruitless: Vec<Range<Ms>>,
    /// The lines that move with its number in a figure.
    pub followers: Followers,
    /// Its first and last position, if beyond those the story would make no sense.
    pub limits: Option<(Ms, Ms)>,
}

impl Slider {
    /// Selects this stop or, if it doesn't exist, the default one. Nothing is known of its track yet.
    #[must_use]
    pub fn without_track(story: &Story, stop: Option<StopId>) -> Self {
        let stop = stop.filter(|id| story.stop(*id).is_some());
        let stop = stop.or_else(|| story.marked_handle().map(StopId::Handle));
        let stop = stop.or_else(|| first_choice(&story.stops));
        Self { stop, ..Self::default() }
    }

    /// The same selection, with the track of a figure's slider.
    #[must_use]
    pub fn of(story: &Story, stop: Option<StopId>) -> Self {
        let Story { parsed, run, .. } = story;
        let mut slider = Self::without_track(story, stop);
        let Some(handle) = slider.handle().and_then(|id| story.handle(id)) else { return slider };
        slider.followers = Followers::of(story.timeline(), run, handle);
        if story.is_long() {
            return slider;
        }

        let edited = |value| slider.followers.edit(parsed, handle, value).apply(parsed.text());
        slider.flips = Rc::new(flips(parsed, run, handle, &slider.followers));
        slider.known = handle.anchor.plus(handle.max);
        slider.fruitless = slider.find_fruitless(story, handle, &edited);
        slider
    }

    /// Selects a handle, with the part of its track on which the story still makes sense.
    pub(super) fn within_story(story: &Story, handle: &Handle) -> Self {
        let Story { parsed, run, .. } = story;
        let track = Track::of(parsed, run, handle);
        let mut slider = Self {
            stop: Some(StopId::Handle(HandleId::of(handle))),
            known: track.last.plus(Ms(1)),
            flips: Rc::new(track.flips),
            followers: track.followers,
            limits: Some((track.first, track.last)),
            ..Self::default()
        };

        let edited = |value| slider.followers.edit(parsed, handle, value).apply(parsed.text());
        slider.fruitless = slider.find_fruitless(story, handle, &edited);
        slider.keeping_backup_order(story).keeping_acquire_first(story)
    }

    /// Selects a handle, with the track of an editor, in which all that depends on a number moves with it.
    #[must_use]
    pub fn rescheduled(story: &Story, handle: &Handle, rescheduler: &Rescheduler) -> Self {
        let mut slider = Self::without_track(story, Some(StopId::Handle(HandleId::of(handle))));
        slider.flips = Rc::new(rescheduler.flips(&story.run, handle));
        slider.known = handle.anchor.plus(handle.max);
        slider.fruitless =
            slider.find_fruitless(story, handle, &|value| rescheduler.set(value).text);
        slider
    }

    /// An outcome doesn't say whether anybody writes, so this runs both ends of each band on which a client gives up.
    fn find_fruitless(
        &self,
        story: &Story,
        handle: &Handle,
        edited: &dyn Fn(Ms) -> String,
    ) -> Vec<Range<Ms>> {
        let is_fruitless_at = |at: Ms| {
            let parsed = parse_as_typed(&edited(at.minus(handle.anchor)));
            is_fruitless(&without_expectations(&parsed.timeline))
        };
        let mut bands = self.bands(story, self.known);
        bands.retain(|band| {
            matches!(band.outcome, Outcome::GaveUp { .. })
                && is_fruitless_at(band.from)
                && is_fruitless_at(band.until.minus(Ms(1)))
        });
        bands.iter().map(|band| band.from..band.until).collect()
    }

    /// The bands of the track up to `end`. Empty if the outcomes aren't known.
    #[must_use]
    pub fn bands(&self, story: &Story, end: Ms) -> Vec<Band> {
        let Some(handle) = self.handle().and_then(|id| story.handle(id)) else {
            return Vec::new();
        };
        let first = self.first_position(handle);
        let until = end.min(self.known);
        let band = |from, outcome| {
            let is_fruitless = self.fruitless.iter().any(|range| range.contains(&from));
            Band { from, until, outcome, is_fruitless }
        };

        let first_outcome = self.flips.first().map_or(story.run.outcome, |flip| flip.before);
        let mut bands = vec![band(first, first_outcome)];
        bands.extend(self.flips.iter().map(|flip| band(flip.at, flip.after)));

        for next in 1..bands.len() {
            bands[next - 1].until = bands[next].from.min(until);
        }
        bands.retain(|band| band.from < band.until);
        bands
    }

    /// The kinds of outcome that dragging passes through, each with its first position. Empty if they aren't known.
    pub(super) fn outcomes(&self, story: &Story) -> Vec<(Ms, &'static str)> {
        let bands = self.bands(story, self.known);
        let mut outcomes: Vec<_> =
            bands.iter().map(|band| (band.from, band.outcome.as_text())).collect();
        outcomes.dedup_by_key(|(_, kind)| *kind);
        outcomes
    }

    /// Whether dragging is known to change the outcome.
    pub(crate) fn changes_outcome(&self, story: &Story) -> bool {
        self.outcomes(story).len() > 1
    }

    /// Whether its time is the one that the text marks with `drag`.
    pub(crate) fn is_marked(&self, story: &Story) -> bool {
        self.handle().is_some_and(|id| story.marked_handle() == Some(id))
    }

    /// Where the track of its handle begins.
    #[must_use]
    pub fn first_position(&self, handle: &Handle) -> Ms {
        self.limits.map_or(handle.anchor.plus(handle.min), |(first, _)| first)
    }

    /// The same slider with these limits, and without the flip points beyond them.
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
    pub story: Rc<Story>,
    /// The default selection.
    pub slider: Slider,
}

impl Still {
    /// Parses and runs a text.
    #[must_use]
    pub fn read(text: &str) -> Self {
        Self::of(Rc::new(Story::of_document(&Document::parse(text))))
    }

    /// Selects the default stop of a timeline.
    #[must_use]
    pub fn of(story: Rc<Story>) -> Self {
        let slider = Slider::of(&story, None);
        Self { story, slider }
    }
}
