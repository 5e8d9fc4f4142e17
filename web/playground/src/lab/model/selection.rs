//! Which number has the lab's slider.

use super::Model;
use crate::draw::picture::{Choice, HandleId, Picture, StopId};

impl Model {
    /// Updates the selection, which may be gone, and the values at which the outcome changes.
    pub(super) fn look_again(&mut self) {
        let picture = &self.picture;
        let stop = self.choice.stop.filter(|id| picture.stop(*id).is_some());
        self.choice = Choice::without_track(picture, stop.or_else(|| picture.most_useful_stop()));

        let handle = self.choice.handle().and_then(|id| picture.handle(id));
        if let Some(handle) = handle.filter(|_| !picture.is_long()) {
            self.choice = Choice::rescheduled(picture, handle, &self.rescheduler(handle));
        }
    }

    pub(super) fn select(&mut self, id: StopId) {
        if self.drag.is_none() && self.choice.stop != Some(id) {
            self.choice.stop = Some(id);
            self.look_again();
        }
    }

    pub(super) fn select_line(&mut self, line: u32) {
        if self.is_current()
            && self.selected_line() != Some(line)
            && let Some(id) = self.picture.stop_of_line(line)
        {
            self.select(id);
        }
    }
}

/// Whether typing or pasting has done more than reword one line, so that another slider may be the most useful.
pub(super) fn is_other_story(before: &Picture, after: &Picture) -> bool {
    let lines = before.parsed.text().lines().zip(after.parsed.text().lines());
    let changed_lines = lines.filter(|(old, new)| old != new).count();
    changed_lines > 1
        || before.marked_handle() != after.marked_handle()
        || !numbers(before).eq(numbers(after))
}

fn numbers(picture: &Picture) -> impl Iterator<Item = (HandleId, bool)> {
    picture.handles.iter().map(|handle| (HandleId::of(handle), handle.is_written()))
}
