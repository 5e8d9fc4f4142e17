//! What the buttons of the three machines do to the lab's text.

use super::Model;
use crate::machines::ShownStory;
use fencelab::{
    edit::taps::{Position, Tap, without_steps},
    ids::StoreId,
    store::Policy,
    time::Ms,
    timeline::{Timeline, set_policy},
};
use fencelab_diagram::controls::Slider;

impl Model {
    /// Where the machines are: at the playhead, or else where the story goes on.
    #[must_use]
    pub fn position(&self) -> Position {
        self.stand.unwrap_or_else(|| Position::at_end(&self.calm_story().run, self.waited_until))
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

        self.history.change(self.version(), None);
        self.has_typed = true;
        self.playback = None;
        self.show(tapped.text);
        // Finding a slider runs the story hundreds of times, and a tap has to be quick.
        self.slider = Slider::default();

        let is_at_end = tapped.at >= Position::last_step(&self.story.run);
        if is_at_end {
            self.stand = None;
            self.waited_until = tapped.at;
        } else {
            self.stand = Some(Position::after_tap(&self.story.run, tapped.at));
        }
    }

    /// Replays the same story under another rule.
    pub(super) fn set_policy(&mut self, store: StoreId, policy: Policy) {
        let edit = set_policy(self.document.parsed(), store, policy);
        if let Some(edit) = edit.filter(|_| self.is_current()) {
            let waited_until = self.waited_until;
            self.change(edit.apply(&self.text), None);
            self.waited_until = waited_until;
        }
    }

    pub(super) fn start_over(&mut self) {
        if !self.takes_statements() {
            return;
        }
        // A story that was only begun would forget what the other workers write.
        let writes = |timeline: &Timeline| timeline.cast.values.len();
        let has_other_stores = self.earlier_story.timeline.cast.stores != self.story.cast().stores;
        if has_other_stores || writes(self.story.timeline()) >= writes(&self.earlier_story.timeline)
        {
            self.earlier_story = self.story.parsed.clone();
        }
        self.playback = None;
        self.stand = None;
        self.change(without_steps(&self.story.parsed), None);
        self.waited_until = Ms::ZERO;
    }
}
