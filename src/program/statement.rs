//! Parses one statement of a worker, or one condition.

use super::{
    code::{Condition, Reply},
    detect::is_colon,
    diagnostic::{Diagnostic, Failure},
    habit::Habit,
    limits::RENEWALS_MAX,
    mistake::Mistake,
};
use crate::{
    ids::{ClientId, LockId},
    time::Ms,
    timeline::{
        PieceKind, Problem,
        ast::{Action, Job, Span, Statement},
        parts::{
            ACTIONS, Cursor, Names, Word, action_reader, comparison, folded, initial, is_claim,
            is_ordinal, keyword, lock, nearest, spells,
        },
    },
};

/// The words that start a line in a block.
pub(super) const STATEMENTS: [&str; 17] = [
    "acquire", "try", "read", "write", "release", "raise", "renew", "check", "work", "retry",
    "mint", "wait", "if", "else", "repeat", "break", "stop",
];

pub(super) const CONDITIONS: [&str; 7] =
    ["granted", "denied", "accepted", "rejected", "unanswered", "empty", "value"];

/// What libraries call `try acquire`.
const TRIES: [&str; 5] = ["tryacquire", "try_acquire", "trylock", "try_lock", "setnx"];

/// A statement without a block.
pub(super) enum Simple {
    /// A `wait` has the action `pause`.
    Do {
        action: Action,
        text: String,
        span: Span,
        tries: bool,
    },
    Check(LockId),
    Stop,
    Break,
}

/// Parses the rest of the line.
pub(super) fn simple(cursor: &mut Cursor, names: &mut Names) -> Result<Simple, Failure> {
    let first = cursor.among(&STATEMENTS);
    if !STATEMENTS.contains(&first.text) {
        return Err(no_statement(*cursor, names));
    }
    if matches!(first.text, "check" | "renew") && names.is_keyword(cursor.second(), &["then"]) {
        return Err(Diagnostic::new(Mistake::ThenWrite, first).into());
    }
    if let Some(habit) = Habit::of_write(*cursor, names).filter(|_| first.text == "write") {
        let name = cursor.behind_name().here();
        return Err(Diagnostic::shared(Problem::WrongQuotes, name).because(Some(habit)).into());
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
    let first = cursor.here().span;
    let tries = cursor.eat("try");
    if tries && !spells(cursor.here().text, "acquire") {
        return Err(cursor.unknown_setting(&["acquire"]).into());
    }
    let start = *cursor;
    let word = cursor.accept(cursor.among(&STATEMENTS));
    let verb = if word.text == "wait" { "pause" } else { word.text };
    let read = action_reader(verb).map(|read| read(cursor, names, word, ClientId(0)));
    // The other statements are those with a block.
    let Some(Statement::Do(_, action)) = read.transpose()? else {
        return Err(Diagnostic::new(Mistake::InlineBlock, word).into());
    };
    if let Action::Work(Job { renewing: Some(every), lock: Some(lock), .. }) = action
        && let lease = names.locks[lock.index()].lease.value
        && lease != Ms::FOREVER
        && every.value.0.saturating_mul(RENEWALS_MAX) < lease.0
    {
        let at = Word { span: every.span, ..word };
        return Err(Diagnostic::new(Mistake::TooManyRenewals, at).into());
    }
    // Formatted, so that equal statements have equal texts.
    Ok(Simple::Do { action, text: start.plain(), span: first.to(cursor.end_of_last()), tries })
}

/// The mistake, if only a timeline's line can start with this word.
pub(super) fn of_timelines(word: &str) -> Option<Mistake> {
    let is_time = matches!(initial(word), '0'..='9' | '+') || is_ordinal(&folded(word));
    if is_time || spells(word, "step") {
        Some(Mistake::TimeInProgram)
    } else if spells(word, "expect") {
        Some(Mistake::ExpectationInProgram)
    } else {
        let is_fault = keyword(word, &ACTIONS).is_some_and(|it| !STATEMENTS.contains(&it));
        (is_fault || keyword(word, &["lease", "sleep"]).is_some())
            .then_some(Mistake::FaultInProgram)
    }
}

fn no_statement(cursor: Cursor, names: &Names) -> Failure {
    if cursor.is_punctuation() {
        return cursor.stray().into();
    }
    let (first, second) = (cursor.here(), cursor.behind_name().here());
    let goes_on = keyword(second.text, &STATEMENTS).or(keyword(second.text, &ACTIONS)).is_some();
    let known = STATEMENTS.join(", ");
    let unknown = Problem::UnknownAction { word: first.text.into(), known: known.as_str().into() };
    let unknown = Diagnostic::shared(unknown, first);
    let habit = Habit::of_line(cursor);
    let mistake = match of_timelines(first.text) {
        Some(mistake) => mistake,
        None if keyword(first.text, &TRIES).is_some() => {
            return unknown.meaning(Some("try acquire")).into();
        }
        None if !goes_on && habit.is_some() => return unknown.because(habit).into(),
        None if goes_on
            && (names.is_client(first.text)
                || first.text == "await"
                || nearest(first.text, &STATEMENTS).is_none()) =>
        {
            Mistake::NameInFront
        }
        None => return cursor.unknown_action(&STATEMENTS, &known).into(),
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
    let word = cursor.accept(cursor.among(&CONDITIONS));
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
    let next = cursor.among(&STATEMENTS);
    if cursor.kind() == Some(PieceKind::Word) && !STATEMENTS.contains(&next.text) {
        return Err(Diagnostic::new(Mistake::UnknownCondition, next).into());
    }
    Ok(condition)
}
