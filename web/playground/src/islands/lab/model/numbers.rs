//! Changes a number by its field or by a drag, together with the lines that depend on it.

use super::{Model, history::Streak};
use crate::islands::lab::change::outdated::without_old_expectations;
use fencelab::{
    edit::{
        drag::Handle,
        reschedule::{MovedLine, Rescheduled, Rescheduler},
    },
    time::Ms,
};
use fencelab_diagram::story::HandleId;
use std::rc::Rc;

/// The number that the reader changed last. Its next values start from the same story, so that the answer doesn't
/// depend on which values were tried before.
#[derive(PartialEq, Debug)]
pub(super) struct ChangedNumber {
    id: HandleId,
    rescheduler: Rc<Rescheduler>,
    result: Rescheduled,
}

impl Model {
    /// The lines that have moved along, if the last change was that of a number.
    #[must_use]
    pub fn moved_lines(&self) -> &[MovedLine] {
        self.current_number().map_or(&[], |number| &number.result.moved)
    }

    fn current_number(&self) -> Option<&ChangedNumber> {
        self.changed_number.as_deref().filter(|number| number.result.text == self.text)
    }

    pub(super) fn rescheduler(&self, handle: &Handle) -> Rc<Rescheduler> {
        match self.current_number() {
            Some(number) if number.id == HandleId::of(handle) => number.rescheduler.clone(),
            _ => Rc::new(Rescheduler::new(&self.own_story.parsed, &self.own_story.run, handle)),
        }
    }

    /// Returns the text with this value, and remembers which lines move.
    pub(super) fn reschedule(&mut self, handle: Handle, value: Ms) -> String {
        let rescheduler = self.rescheduler(&handle);
        let result = rescheduler.set(value);
        let text = result.text.clone();
        self.changed_number =
            Some(Rc::new(ChangedNumber { id: handle.into(), rescheduler, result }));
        text
    }

    /// Moves a denied request. That fixes the story, so what it expected of the accident becomes a comment.
    pub(super) fn ask_later(&mut self, request: HandleId, value: Ms) {
        let own = self.own_story.clone();
        let Some(handle) = own.handle(request).filter(|_| self.is_current()) else { return };
        let text = self.reschedule(*handle, value);
        self.change(without_old_expectations(&own.parsed, text), None);
    }

    pub(super) fn set(&mut self, id: HandleId, value: Ms) {
        // The spans belong to the last valid text.
        let Some(handle) = self.story.handle(id).filter(|_| self.is_current()) else { return };
        let text = self.reschedule(*handle, value);
        self.change(text, Some(Streak::OptionGroup(id)));
    }
}
