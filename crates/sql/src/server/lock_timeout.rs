//! Lets MySQL's `GET_LOCK(name, seconds)` give up in a long pause. No real time passes there, so the wait is left out.

use super::session::Session;
use crate::{
    rule::rows::Rows,
    script::{
        file::Exercise,
        lex::{Dialect, Token, after, length_of_parentheses, spans, split_at_commas},
    },
};
use std::{ops::Range, time::Duration};

/// In front of a timeout, it makes that 0.
const NO_WAIT: &str = "0 AND ";

/// The places of each timeout's tokens. 0 doesn't wait, and a negative one never gives up, so these are left out.
fn timeouts(tokens: &[Token]) -> Vec<Range<usize>> {
    let timeout = |place: usize| {
        let rest = after(&tokens[place..], "GET_LOCK")?;
        let close = length_of_parentheses(rest).checked_sub(1)?;
        let timeout = split_at_commas(&rest[1..close]).nth(1)?;
        let is_zero = matches!(timeout, [number] if number.text == "0");
        let end = place + 1 + close;
        (!is_zero && !timeout.first()?.is("-")).then(|| end - timeout.len()..end)
    };
    (0..tokens.len()).filter_map(timeout).collect()
}

pub(super) fn has_timeout(tokens: &[Token]) -> bool {
    !timeouts(tokens).is_empty()
}

/// The first line of each statement with a timeout, also of a routine's definition.
pub(super) fn lines_with_timeouts(exercise: &Exercise) -> impl Iterator<Item = u32> {
    let statements = exercise.setup.iter().chain(&exercise.script.statements);
    statements.filter(|own| has_timeout(&own.written)).map(|own| own.line())
}

/// A statement without the waits that this pause outlasts. `None` if it outlasts none.
pub(super) fn without_waits(text: &str, pause: Duration, session: &Session) -> Option<String> {
    let (tokens, bytes): (Vec<Token>, Vec<Range<usize>>) =
        spans(Some(Dialect::Mysql), text).unzip();
    let mut changed = text.to_owned();
    let mut time_left = pause;
    for places in timeouts(&tokens).into_iter().rev() {
        let timeout = bytes[places.start].start..bytes[places.end - 1].end;
        let wait = length(&text[timeout.clone()], session);
        if let Some(rest) = wait.and_then(|wait| time_left.checked_sub(wait)) {
            time_left = rest;
            changed.insert_str(timeout.start, NO_WAIT);
        }
    }
    (time_left < pause).then_some(changed)
}

/// A timeout may be a variable or a sum, so the server computes it. `None` if it can't, or if the wait has no end.
fn length(timeout: &str, session: &Session) -> Option<Duration> {
    let seconds = session.ask_texts(&format!("SELECT {timeout}")).ok()?.concat();
    Duration::try_from_secs_f64(seconds.parse().ok()?).ok()
}

/// MySQL names a column by its expression, which the user has written without our part.
pub(super) fn restore_names(rows: &mut Rows) {
    for name in &mut rows.columns {
        *name = name.replace(NO_WAIT, "");
    }
}
