//! Parses one statement of a worker, or one condition.

use super::{
    code::{Condition, Reply},
    detect::is_colon,
    habit::{habit_of_line, habit_of_write},
};
use crate::{
    ids::{ClientId, LockId},
    time::Ms,
    timeline::{
        PieceKind, Problem,
        ast::{Action, Job, Span, Statement},
        grammar::{
            ACTIONS, Cursor, Diagnostic, Mistake, ParseError, SymbolTable, action_parser,
            parse_comparison, parse_lock_name,
        },
        limits::RENEWALS_MAX,
        words::{
            Word, closest_match, find_keyword, first_char, fold, is_claim, is_ordinal, spells,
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
pub(super) fn simple(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Simple, ParseError> {
    let first = cursor.peek_keyword(&STATEMENTS);
    if !STATEMENTS.contains(&first.text) {
        return Err(no_statement(*cursor, names));
    }
    if matches!(first.text, "check" | "renew") && names.is_keyword(cursor.peek_second(), &["then"])
    {
        return Err(Diagnostic::of_mistake(Mistake::ThenWrite, first).into());
    }
    if let Some(habit) = habit_of_write(*cursor, names).filter(|_| first.text == "write") {
        let name = cursor.after_name().peek();
        return Err(Diagnostic::at(habit, name).into());
    }
    let simple = if cursor.eat("stop") {
        Simple::Stop
    } else if cursor.eat("break") {
        Simple::Break
    } else if cursor.eat("check") {
        Simple::Check(parse_lock_name(cursor, names, first)?)
    } else {
        request(cursor, names)?
    };
    let rest = cursor.peek();
    if cursor.kind() == Some(PieceKind::Arrow) || is_claim(rest.text) {
        let end = cursor.end_of_last();
        while !cursor.at_end() {
            cursor.take();
        }
        let expectation = Diagnostic::of_mistake(Mistake::ExpectationInProgram, rest);
        return Err(expectation.with_fix(end.to(cursor.end_of_last()), "").into());
    }
    cursor.expect_end()?;
    Ok(simple)
}

/// A request or a job, as timelines have it.
fn request(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Simple, ParseError> {
    let first = cursor.peek().span;
    let tries = cursor.eat("try");
    if tries && !spells(cursor.peek().text, "acquire") {
        return Err(cursor.unknown_setting(&["acquire"]));
    }
    let start = *cursor;
    let word = cursor.accept(cursor.peek_keyword(&STATEMENTS));
    let read = if word.text == "wait" {
        let length = cursor.draggable_time("30s")?;
        Some(Ok(Statement::Do(ClientId(0), Action::Pause(length))))
    } else {
        action_parser(word.text).map(|read| read(cursor, names, word, ClientId(0)))
    };
    // The other statements are those with a block.
    let Some(Statement::Do(_, action)) = read.transpose()? else {
        return Err(Diagnostic::of_mistake(Mistake::InlineBlock, word).into());
    };
    if action.names_lease_or_raised_token() {
        return Err(Diagnostic::of_mistake(Mistake::OptionOfTimelines, word).into());
    }
    if let Action::Work(Job { renewing: Some(every), lock: Some(lock), .. }) = action
        && let lease = names.locks[lock.index()].lease.value
        && lease != Ms::FOREVER
        && every.value.0.saturating_mul(RENEWALS_MAX) < lease.0
    {
        let at = Word { span: every.span, ..word };
        return Err(Diagnostic::of_mistake(Mistake::TooManyRenewals, at).into());
    }
    // Formatted, so that equal statements have equal texts.
    Ok(Simple::Do {
        action,
        text: start.formatted_rest(),
        span: first.to(cursor.end_of_last()),
        tries,
    })
}

/// The mistake, if only a timeline's line can start with this word.
pub(super) fn of_timelines(word: &str) -> Option<Mistake> {
    let is_time = matches!(first_char(word), '0'..='9' | '+') || is_ordinal(&fold(word));
    if is_time || spells(word, "step") {
        Some(Mistake::TimeInProgram)
    } else if spells(word, "expect") {
        Some(Mistake::ExpectationInProgram)
    } else {
        let is_fault = find_keyword(word, &ACTIONS).is_some_and(|it| !STATEMENTS.contains(&it));
        (is_fault || find_keyword(word, &["lease", "sleep"]).is_some())
            .then_some(Mistake::FaultInProgram)
    }
}

fn no_statement(cursor: Cursor, names: &SymbolTable) -> ParseError {
    if cursor.at_punctuation() {
        return cursor.stray_piece();
    }
    let (first, second) = (cursor.peek(), cursor.after_name().peek());
    let goes_on =
        find_keyword(second.text, &STATEMENTS).or(find_keyword(second.text, &ACTIONS)).is_some();
    let known = STATEMENTS.join(", ");
    let unknown = Problem::UnknownAction { word: first.text.into(), known: known.as_str().into() };
    let unknown = Diagnostic::at(unknown, first);
    let mistake = match of_timelines(first.text) {
        Some(mistake) => mistake,
        None if find_keyword(first.text, &TRIES).is_some() => {
            return unknown.meaning(Some("try acquire")).into();
        }
        None if !goes_on && let Some(habit) = habit_of_line(cursor) => {
            return Diagnostic::at(habit, first).into();
        }
        None if goes_on
            && (names.is_client(first.text)
                || first.text == "await"
                || closest_match(first.text, &STATEMENTS).is_none()) =>
        {
            Mistake::NameInFront
        }
        None => return cursor.unknown_action(&STATEMENTS, &known),
    };
    let found = Diagnostic::of_mistake(mistake, first);
    match goes_on {
        true => found.with_fix(Span { end: second.span.start, ..first.span }, "").into(),
        false => found.into(),
    }
}

/// Parses what follows `if`.
pub(super) fn condition(cursor: &mut Cursor) -> Result<Condition, ParseError> {
    cursor.complete_with(&CONDITIONS);
    let word = cursor.accept(cursor.peek_keyword(&CONDITIONS));
    let condition = match word.text {
        "granted" => Condition::Reply(Reply::Granted),
        "denied" => Condition::Reply(Reply::Denied),
        "accepted" => Condition::Reply(Reply::Accepted),
        "rejected" => Condition::Reply(Reply::Rejected),
        "unanswered" => Condition::Reply(Reply::Unanswered),
        "empty" => Condition::Empty,
        "value" => Condition::Value(parse_comparison(cursor)?),
        text => {
            let word = Word { text: if is_colon(text) { "" } else { text }, ..word };
            let unknown = Diagnostic::of_mistake(Mistake::UnknownCondition, word);
            return Err(unknown.meaning(closest_match(text, &CONDITIONS)).into());
        }
    };
    let next = cursor.peek_keyword(&STATEMENTS);
    if cursor.kind() == Some(PieceKind::Word) && !STATEMENTS.contains(&next.text) {
        return Err(Diagnostic::of_mistake(Mistake::UnknownCondition, next).into());
    }
    Ok(condition)
}
