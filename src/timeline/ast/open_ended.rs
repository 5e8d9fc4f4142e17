//! Gives each `pause` and each `crash` without a time its length.

use super::{
    action::Action,
    fault::ClientFault,
    timeline::{Statement, Timeline, When},
};
use crate::{
    time::Ms,
    timeline::words::{Span, Spanned},
};

/// The length of a pause or a crash that no line ends: as long as any timeline. The empty span says that it isn't written.
pub(crate) const UNTIL_THE_END: Spanned<Ms> =
    Spanned { value: Ms::MAX, span: Span { start: 0, end: 0 } };

/// Whether the text leaves out how long this pause or crash lasts, and no later line brings its client back.
pub(crate) fn lasts_until_the_end(length: Spanned<Ms>) -> bool {
    length == UNTIL_THE_END
}

/// A pause or a crash whose end hasn't been found yet.
#[derive(Clone, Copy)]
struct Open {
    /// The place of its line.
    place: usize,
    since: Ms,
    is_crash: bool,
}

/// Makes each crash without a time last until its client's next line, and each such pause until its client `resumes`.
/// A line that waits for an event counts as one step here, since only a run knows how long it takes.
pub(crate) fn settle_lengths(timeline: &mut Timeline) {
    let mut start = None;
    let mut open_by_client: Vec<Option<Open>> = vec![None; timeline.clients.len()];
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
        let Some(open) = open_by_client.get_mut(client.index()) else { continue };

        let is_crash =
            matches!(line.statement, Statement::ClientFault(_, ClientFault::Crash { .. }));
        let resumes = matches!(line.statement, Statement::Resumes(_));
        let ended = open.take_if(|open| open.since <= now && (open.is_crash || resumes));
        // A client that crashes never wakes from its pause.
        open.take_if(|open| is_crash && !open.is_crash);
        if let Some(length) = unwritten_length(&mut line.statement) {
            *length = UNTIL_THE_END.value;
            // A further pause of a paused client can't begin before the first has ended.
            if is_crash || open.is_none() {
                *open = Some(Open { place, since: now, is_crash });
            }
        }
        if let Some(Open { place, since, .. }) = ended
            && let Some(length) = unwritten_length(&mut timeline.lines[place].statement)
        {
            *length = now.minus(since);
        }
    }
}

fn unwritten_length(statement: &mut Statement) -> Option<&mut Ms> {
    match statement {
        Statement::Do(_, Action::Pause(length))
        | Statement::ClientFault(_, ClientFault::Crash { length, .. })
            if length.span == Span::default() =>
        {
            Some(&mut length.value)
        }
        _ => None,
    }
}
