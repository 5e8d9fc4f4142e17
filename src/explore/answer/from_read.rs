//! Writes after a read. If nothing says `from read`, their values don't depend on what was read. Whoever wrote the
//! timeline may have meant that they do.

use super::explorer::Explorer;
use crate::explore::{
    findings::{Answer, Subject},
    scenario::Step,
};
use crate::timeline::{
    Parsed,
    ast::{Action, Line},
    editor::append_to_line,
    parse,
};
use std::ops::ControlFlow;

impl Explorer {
    /// The text with `from read` in each write that comes after a read, if something can go wrong then.
    #[doc(hidden)]
    pub fn with_from_read(
        self,
        parsed: &Parsed,
        progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
    ) -> Option<String> {
        let text = with_from_read(parsed)?;
        (self.report(&parse(&text), progress)?.answer == Answer::Broken).then_some(text)
    }
}

/// `None` if no write comes after a read without saying so.
fn with_from_read(parsed: &Parsed) -> Option<String> {
    let (scenario, mut ends) = (Subject::new(parsed)?.scenario, Vec::new());
    let end = |line: u32| match scenario.is_program {
        true => Some(append_to_line(parsed, line, "").span.end),
        false => {
            // A write that `-> storage accepts` implies has no options.
            let writes = |it: &&Line| Step::new(it.statement.clone(), line).write().is_some();
            parsed
                .timeline
                .lines
                .iter()
                .find(|it| it.number == line)
                .filter(writes)
                .map(|it| it.span.end)
        }
    };
    for script in &scenario.scripts {
        let mut read = Vec::new();
        for step in scenario.steps_of(&script.code) {
            if let Some(Action::Read { store, row, .. }) = step.action() {
                read.push((*store, *row));
            } else if step
                .write()
                .is_some_and(|it| !it.adds && !it.from_read && read.contains(&(it.store, it.row)))
            {
                ends.extend(end(step.line));
            }
        }
    }
    ends.sort_unstable();
    ends.dedup();
    let mut text = parsed.text().to_owned();
    // From the end, so that the places of the others stay the same.
    ends.iter().rev().for_each(|end| text.insert_str(*end as usize, " from read"));
    (!ends.is_empty()).then_some(text)
}
