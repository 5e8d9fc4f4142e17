//! What a client does with the result of each read.

use super::{
    build::{Scenario, Script},
    needs::Need,
    step::Step,
};
use crate::timeline::ast::Action;

/// A read, and what depends on it.
pub(crate) struct ReadUse<'s> {
    pub(crate) read: &'s Step,
    /// The client's later writes to the same row.
    pub(crate) writes: Vec<&'s Step>,
    /// An `if` tests the value.
    pub(crate) is_tested: bool,
    /// A write is computed from the value, or the client answers with it from its cache.
    pub(crate) is_passed_on: bool,
}

impl Scenario {
    /// Every read of every client.
    pub(crate) fn reads(&self) -> impl Iterator<Item = ReadUse<'_>> {
        self.scripts.iter().flat_map(move |script| {
            (0..script.code.len()).filter_map(move |place| self.read_at(script, place))
        })
    }

    fn read_at<'s>(&'s self, script: &'s Script, place: usize) -> Option<ReadUse<'s>> {
        let read = &self.steps[script.code[place].statement()?];
        let Action::Read { store, row, .. } = *read.action()? else { return None };
        let is_to_row = |step: &&Step| {
            step.write().is_some_and(|write| write.store == store && write.row == row)
        };
        let writes: Vec<&Step> =
            self.steps_of(&script.code[place + 1..]).filter(is_to_row).collect();

        // A `from read` that comes after a blind write builds on that write, and not on the read.
        let is_replaced = writes.first().is_some_and(|first| first.is_blind_write());
        let needs = &script.needs[place + 1];
        let is_passed_on = needs.contains(&Need::Row(store, row)) && !is_replaced;
        Some(ReadUse { read, writes, is_tested: needs.contains(&Need::Value), is_passed_on })
    }
}
