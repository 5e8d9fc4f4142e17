//! Gives each `crash` without a time its length.

use super::{
    fault::ClientFault,
    timeline::{Statement, Timeline, When},
};
use crate::{
    time::Ms,
    timeline::words::{Span, Spanned},
};

/// The length of a crash that no line ends: as long as any timeline. The empty span says that it isn't written.
pub(crate) const UNTIL_THE_END: Spanned<Ms> =
    Spanned { value: Ms::MAX, span: Span { start: 0, end: 0 } };

/// Whether the text leaves out how long this crash lasts, and no later line brings its client back.
pub(crate) fn lasts_until_the_end(length: Spanned<Ms>) -> bool {
    length == UNTIL_THE_END
}

/// Makes each crash without a time last until its client's next line. A line that waits for an event counts as
/// one step here, since only a run knows how long it takes.
pub(crate) fn settle_crashes(timeline: &mut Timeline) {
    let mut start = None;
    // For each client that is down without a time: the place of that line, and its start.
    let mut down: Vec<Option<(usize, Ms)>> = vec![None; timeline.clients.len()];
    for place in 0..timeline.lines.len() {
        let line = &mut timeline.lines[place];
        let now = match line.when {
            When::At(at) => at.value,
            When::After(after) => start.unwrap_or(Ms::ZERO).plus(after.value),
            When::Next(_) => start.map_or(Ms::ZERO, |start: Ms| start.plus(timeline.step)),
        };
        start = Some(now);
        let is_about_lease = matches!(line.statement, Statement::LeaseExpires(_));
        let Some(client) = line.statement.subject().filter(|_| !is_about_lease) else { continue };
        let Some(crash) = down.get_mut(client.index()) else { continue };
        let earlier = crash.take_if(|(_, since)| *since <= now);
        if let Some(length) = unwritten_length(&mut line.statement) {
            *length = UNTIL_THE_END.value;
            *crash = Some((place, now));
        }
        if let Some((place, since)) = earlier
            && let Some(length) = unwritten_length(&mut timeline.lines[place].statement)
        {
            *length = now.minus(since);
        }
    }
}

fn unwritten_length(statement: &mut Statement) -> Option<&mut Ms> {
    match statement {
        Statement::ClientFault(_, ClientFault::Crash { length, .. })
            if length.span == Span::default() =>
        {
            Some(&mut length.value)
        }
        _ => None,
    }
}
