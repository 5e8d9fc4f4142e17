//! Writes after a read. If nothing says `from read`, their values don't depend on what was read. Whoever wrote the
//! timeline may have meant that they do.

use super::{
    answer::Answer,
    options::Options,
    report::{Subject, report},
    scenario::Step,
};
use crate::{
    order,
    timeline::{
        Parsed, append,
        ast::{Action, Line},
        parse,
    },
};
use std::ops::ControlFlow;

/// The text with `from read` in each write that comes after a read, if something can go wrong then.
pub fn from_read(
    parsed: &Parsed,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Option<String> {
    let (scenario, mut ends) = (Subject::new(parsed)?.scenario, Vec::new());
    let end = |line: u32| match scenario.is_program {
        true => Some(append(parsed, line, "").span.end),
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
    order::unique(&mut ends, |it| u64::from(*it));
    let mut text = parsed.text().to_owned();
    // From the end, so that the places of the others stay the same.
    ends.iter().rev().for_each(|end| text.insert_str(*end as usize, " from read"));
    let can_break =
        !ends.is_empty() && report(&parse(&text), options, progress)?.answer == Answer::Broken;
    can_break.then_some(text)
}
