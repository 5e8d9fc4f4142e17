//! Which number has the lab's slider.

use super::Model;
use fencelab_diagram::{
    controls::{Slider, first_selection},
    story::{HandleId, StopId, Story},
};

impl Model {
    /// Updates the selection, which may be gone, and the values at which the outcome changes.
    pub(super) fn look_again(&mut self) {
        let story = &self.story;
        let stop = self.slider.stop.filter(|id| story.stop(*id).is_some());
        self.slider = match stop {
            Some(_) => Slider::without_track(story, stop),
            None => first_selection(story),
        };

        let handle = self.slider.handle().and_then(|id| story.handle(id));
        if let Some(handle) = handle.filter(|_| !story.is_long()) {
            self.slider = Slider::rescheduled(story, handle, &self.rescheduler(handle));
        }
    }

    pub(super) fn select(&mut self, id: StopId) {
        if self.drag.is_none() && self.slider.stop != Some(id) {
            self.slider.stop = Some(id);
            self.look_again();
        }
    }

    pub(super) fn select_line(&mut self, line: u32) {
        if self.is_current()
            && self.selected_line() != Some(line)
            && let Some(id) = self.story.stop_of_line(line)
        {
            self.select(id);
        }
    }
}

/// Whether typing or pasting has done more than reword one line, so that another slider may be the most useful.
pub(super) fn is_other_story(before: &Story, after: &Story) -> bool {
    let lines = before.parsed.text().lines().zip(after.parsed.text().lines());
    let changed_lines = lines.filter(|(old, new)| old != new).count();
    changed_lines > 1
        || before.marked_handle() != after.marked_handle()
        || !numbers(before).eq(numbers(after))
}

fn numbers(story: &Story) -> impl Iterator<Item = (HandleId, bool)> {
    story.handles.iter().map(|handle| (HandleId::of(handle), handle.is_written()))
}
