//! Parses one statement of a worker, or one condition.

use super::{
    code::{Condition, Reply},
    detect::is_colon,
    diagnostic::{Diagnostic, Failure},
    limits::RENEWALS_MAX,
    mistake::Mistake,
};
use crate::{
    ids::{ClientId, LockId},
    timeline::{
        PieceKind,
        ast::{Action, Job, Span, Statement},
        parts::{
            ACTIONS, Cursor, Names, Word, action_reader, comparison, is_claim, is_ordinal, lock,
            nearest,
        },
    },
};

/// The words that start a line in a block.
pub(super) const STATEMENTS: [&str; 16] = [
    "acquire", "try", "read", "write", "release", "raise", "renew", "check", "work", "retry",
    "mint", "if", "else", "repeat", "break", "stop",
];

const CONDITIONS: [&str; 7] =
    ["granted", "denied", "accepted", "rejected", "unanswered", "empty", "value"];

/// A statement without a block.
pub(super) enum Simple {
    Do { action: Action, text: String, tries: bool },
    Check(LockId),
    Stop,
    Break,
}

/// Parses the rest of the line.
pub(super) fn simple(cursor: &mut Cursor, names: &mut Names) -> Result<Simple, Failure> {
    let first = cursor.here();
    if !STATEMENTS.contains(&first.text) {
        return Err(no_statement(*cursor, names));
    }
    if matches!((first.text, cursor.second()), ("check" | "renew", "then")) {
        return Err(Diagnostic::new(Mistake::ThenWrite, first).into());
    }
    let simple = if cursor.eat("stop") {
        Simple::Stop
    } else if cursor.eat("break") {
        Simple::Break
    } else if cursor.eat("check") {
        Simple::Check(lock(cursor, names, first)?)
    } else {
        request(cursor, names)?
    };
    let rest = cursor.here();
    if cursor.kind() == Some(PieceKind::Arrow) || is_claim(rest.text) {
        let end = cursor.end_of_last();
        while !cursor.is_done() {
            cursor.take();
        }
        let expectation = Diagnostic::new(Mistake::ExpectationInProgram, rest);
        return Err(expectation.with_fix(end.to(cursor.end_of_last()), "").into());
    }
    cursor.done()?;
    Ok(simple)
}

/// A request or a job, as timelines have it.
fn request(cursor: &mut Cursor, names: &mut Names) -> Result<Simple, Failure> {
    let tries = cursor.eat("try");
    if tries && cursor.here().text != "acquire" {
        return Err(cursor.unknown_setting(&["acquire"]).into());
    }
    let mut again = *cursor;
    let word = cursor.take();
    let read = action_reader(word.text).map(|read| read(cursor, names, word, ClientId(0)));
    // The other statements are those with a block.
    let Some(Statement::Do(_, action)) = read.transpose()? else {
        return Err(Diagnostic::new(Mistake::InlineBlock, word).into());
    };
    if let Action::Work(Job { renewing: Some(every), lock: Some(lock), .. }) = action
        && every.value.0.saturating_mul(RENEWALS_MAX) < names.locks[lock.index()].lease.value.0
    {
        let at = Word { span: every.span, ..word };
        return Err(Diagnostic::new(Mistake::TooManyRenewals, at).into());
    }
    // With single spaces, so that equal statements have equal texts.
    let mut words = Vec::new();
    while again.end_of_last() != cursor.end_of_last() {
        words.push(again.take().text);
    }
    Ok(Simple::Do { action, text: words.join(" "), tries })
}

/// The mistake, if only a timeline's line can start with this word.
pub(super) fn of_timelines(word: &str) -> Option<Mistake> {
    let is_time = word.starts_with(|c: char| c.is_ascii_digit() || c == '+') || is_ordinal(word);
    if is_time || word == "step" {
        Some(Mistake::TimeInProgram)
    } else if word == "expect" {
        Some(Mistake::ExpectationInProgram)
    } else {
        let is_fault = ACTIONS.contains(&word) && !STATEMENTS.contains(&word);
        (is_fault || matches!(word, "lease" | "sleep")).then_some(Mistake::FaultInProgram)
    }
}

fn no_statement(mut cursor: Cursor, names: &Names) -> Failure {
    if cursor.is_punctuation() {
        return cursor.stray().into();
    }
    let start = cursor;
    let (first, second) = (cursor.take(), cursor.here());
    let goes_on = STATEMENTS.contains(&second.text) || ACTIONS.contains(&second.text);
    let mistake = match of_timelines(first.text) {
        Some(mistake) => mistake,
        None if goes_on
            && (names.is_client(first.text) || nearest(first.text, &STATEMENTS).is_none()) =>
        {
            Mistake::NameInFront
        }
        None => return start.unknown_action(&STATEMENTS, &STATEMENTS.join(", ")).into(),
    };
    let found = Diagnostic::new(mistake, first);
    match goes_on {
        true => found.with_fix(Span { end: second.span.start, ..first.span }, "").into(),
        false => found.into(),
    }
}

/// Parses what follows `if`.
pub(super) fn condition(cursor: &mut Cursor) -> Result<Condition, Failure> {
    cursor.complete_with(&CONDITIONS);
    let word = cursor.take();
    let condition = match word.text {
        "granted" => Condition::Reply(Reply::Granted),
        "denied" => Condition::Reply(Reply::Denied),
        "accepted" => Condition::Reply(Reply::Accepted),
        "rejected" => Condition::Reply(Reply::Rejected),
        "unanswered" => Condition::Reply(Reply::Unanswered),
        "empty" => Condition::Empty,
        "value" => Condition::Value(comparison(cursor)?),
        text => {
            let word = Word { text: if is_colon(text) { "" } else { text }, ..word };
            let unknown = Diagnostic::new(Mistake::UnknownCondition, word);
            return Err(unknown.meaning(nearest(text, &CONDITIONS)).into());
        }
    };
    let next = cursor.here();
    if cursor.kind() == Some(PieceKind::Word) && !STATEMENTS.contains(&next.text) {
        return Err(Diagnostic::new(Mistake::UnknownCondition, next).into());
    }
    Ok(condition)
}
