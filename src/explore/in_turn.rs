//! The order in which nothing disturbs anybody.

use super::{as_program::as_program, subject::Subject};
use crate::{program, timeline::Parsed};

/// The timeline in which the clients of a program or a timeline run one after the other, without its pauses and faults.
/// `None` if the text has errors, or a program can't say what its clients do.
///
/// ```
/// use fencelab::{explore::in_turn, timeline::parse};
///
/// let late = "lock L\nstore S\nA acquire\nA pause 30s\nA write \"a\"\n15s B acquire\nB write \"b\"\n";
/// let turns = in_turn(&parse(late)).unwrap();
/// assert!(fencelab::run(&parse(&format!("{turns}expect S = \"b\"")).timeline).all_passed());
/// ```
#[must_use]
pub fn in_turn(parsed: &Parsed) -> Option<String> {
    let subject = Subject::new(parsed)?;
    if subject.scenario.is_program {
        return Some(subject.own.text().to_owned());
    }
    Some(program::parse(&as_program(&subject.scenario)).program()?.in_turn())
}
