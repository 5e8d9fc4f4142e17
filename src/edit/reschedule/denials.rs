//! A write depends on its grant. If a new number gets its client denied, the write becomes `check then write`.

use crate::{
    sim::{Event, EventKind},
    timeline::{
        ast::{Action, Guarded, Span, Statement, Timeline},
        grammar::Parsed,
        words::{Edit, PieceKind},
    },
};

/// The lines of the writes that are sent although the lock's last answer to their client was no.
pub(super) fn denied_write_lines(events: &[Event]) -> Vec<u32> {
    let mut denied = Vec::new();
    let mut lines = Vec::new();
    for event in events {
        match event.kind {
            EventKind::Denied { client, lock, .. } if !denied.contains(&(client, lock)) => {
                denied.push((client, lock));
            }
            EventKind::Granted { client, lock, .. } => {
                denied.retain(|other| *other != (client, lock))
            }
            EventKind::WriteSent { request, .. }
                if denied.contains(&(request.client, request.lock)) =>
            {
                lines.extend(event.line);
            }
            _ => {}
        }
    }
    lines
}

/// Makes the writes in these lines check the lock first. Returns the same changes as edits of the text.
pub(super) fn add_checks(timeline: &mut Timeline, parsed: &Parsed, numbers: &[u32]) -> Vec<Edit> {
    let mut edits = Vec::new();
    for (line, typed) in timeline.lines.iter_mut().zip(&parsed.timeline.lines) {
        // A line that expects an answer from the store is meant to write.
        if numbers.contains(&line.number)
            && line.expected.is_empty()
            && let Statement::Do(_, action) = &mut line.statement
            && let Action::Write(write) = action
            && let Some(span) = keyword(parsed, typed.span)
        {
            *action = Action::CheckThenWrite(Guarded { gap: None, write: write.clone() });
            edits.push(Edit { span, text: "check then write".to_owned() });
        }
    }
    edits
}

/// The word `write` in a statement, after the client's name.
fn keyword(parsed: &Parsed, statement: Span) -> Option<Span> {
    let first = parsed.pieces.partition_point(|piece| piece.span.start <= statement.start);
    let verb = parsed.pieces[first..].iter().find(|piece| piece.kind == PieceKind::Word)?;
    let typed = verb.span.of(parsed.text()).to_ascii_lowercase();
    ["write", "writes"].contains(&typed.as_str()).then_some(verb.span)
}
