//! What the buttons of the board do to the lab's text.

use super::Model;
use crate::machines::ShownStory;
use fencelab::{
    edit::taps::{Position, Tap, only_scene},
    ids::StoreId,
    store::Policy,
    time::Ms,
    timeline::{
        Timeline,
        ast::{Action, Statement},
        set_policy,
    },
};
use fencelab_diagram::controls::Slider;
use std::collections::BTreeSet;

impl Model {
    /// Where the machines are: at the playhead, or else where the story goes on.
    #[must_use]
    pub fn position(&self) -> Position {
        let story = self.calm_story();
        self.stand.unwrap_or_else(|| Position::of(&story.parsed, &story.run))
    }

    /// Whether a worker is paused, and nothing wakes it.
    pub(in crate::islands::lab) fn has_open_pause(&self) -> bool {
        self.own_story.run.pauses.iter().any(|pause| !pause.crashed && pause.until == Ms::MAX)
    }

    pub(in crate::islands::lab) fn shown_story(&self) -> ShownStory {
        let story = self.calm_story();
        ShownStory {
            story: story.clone(),
            typed: story.parsed.clone(),
            earlier_story: self.earlier_story.clone(),
            position: self.position(),
        }
    }

    pub(super) fn tap(&mut self, tap: &Tap) {
        self.end_drag(true);
        let tapped = self.shown_story().taps().apply(tap);
        let Some(tapped) = tapped.filter(|_| self.takes_statements()) else { return };

        self.playback = None;
        if tapped.text != self.text {
            self.history.change(self.text.as_str().into(), None);
            self.has_typed = true;
            self.show(tapped.text);
            // Finding a slider runs the story hundreds of times, and a tap has to be quick.
            self.slider = Slider::default();
        }
        self.stand(tapped.midway);
    }

    /// Replays the same story under another rule.
    pub(super) fn set_policy(&mut self, store: StoreId, policy: Policy) {
        let edit = set_policy(self.document.parsed(), store, policy);
        if let Some(edit) = edit.filter(|_| self.is_current()) {
            self.change(edit.apply(&self.text), None);
        }
    }

    pub(super) fn start_over(&mut self) {
        if !self.takes_statements() {
            return;
        }
        // A story that was only begun would forget what the other workers write.
        let earlier = &self.earlier_story.timeline;
        let has_other_stores = earlier.cast.stores != self.story.cast().stores;
        if has_other_stores || writers(self.story.timeline()).is_superset(&writers(earlier)) {
            self.earlier_story = self.story.parsed.clone();
        }
        self.playback = None;
        self.stand = None;
        self.change(only_scene(&self.story.parsed), None);
    }
}

/// The names of the workers that write.
fn writers(timeline: &Timeline) -> BTreeSet<&str> {
    let writers = timeline.lines.iter().filter_map(|line| match line.statement {
        Statement::Do(worker, Action::Write(_)) => Some(timeline.cast.client(worker).raw()),
        _ => None,
    });
    writers.collect()
}
