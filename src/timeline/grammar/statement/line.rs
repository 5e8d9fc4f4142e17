//! Parses statements: an optional label, then an action, a fault, or something to wait for.

use super::{
    action::{ACTIONS, action_parser},
    fault::{parse_lock_fault, parse_store_fault},
    lookahead::{is_allowance, is_goal, is_harm, is_subject, lock_expiry, opening_keyword},
};
use crate::{
    time::Ms,
    timeline::{
        ast::{Line, Statement, When},
        grammar::{
            claim::parse_claims,
            cursor::Cursor,
            error::{Diagnostic, ParseError, error_at},
            habit::Habit,
            name_kind::NameKind,
            problem::Problem,
            symbols::{Symbol, SymbolTable},
        },
        words::{
            ALLOW, FIRST_WORDS, GOALS, PieceKind, Span, Spanned, UNSUPPORTED, Word, closest_match,
            find_keyword, first_char, fold, is_ordinal, spells,
        },
    },
};

/// Parses a statement with its expectations.
pub(crate) fn parse_statement_line(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<Line, ParseError> {
    let labelled = *cursor;
    if cursor.at_end() {
        cursor.complete_with_names(NameKind::Subject);
        cursor.complete_with(&FIRST_WORDS);
        cursor.complete_with(&GOALS);
        cursor.complete_with(&[ALLOW]);
    }

    let when = parse_label(cursor)?;
    let first = cursor.peek();
    if let Some(span) = lock_expiry(cursor, names) {
        let wrong_words = Diagnostic::new(Problem::LockExpires, first.line, span);
        return Err(wrong_words.with_fix(span, "lease expires").into());
    }
    // Header, goal, `allow` and `expect` lines have no time, so such a line only gets here if it has a label.
    let timeless = opening_keyword(cursor, names).filter(|keyword| *keyword != "lease");
    let is_timed_goal = names.is_store(cursor.peek_second()) && is_goal(cursor, names);
    let is_timed_allowance = is_allowance(cursor, names) && is_harm(cursor.peek_second());
    if timeless.is_some() || is_timed_goal || is_timed_allowance {
        names.mark_declared(timeless.unwrap_or_default());
        return Err(labelled.stray_piece());
    }

    let statement = parse_statement(cursor, names)?;
    let last = cursor.end_of_last();
    let mut line = Line {
        number: first.line,
        span: first.span.to(last),
        when,
        statement,
        expected: Vec::new(),
    };
    line.expected = parse_claims(cursor, names, &line.statement)?;
    Ok(line)
}

/// `t3`, `11s`, `+500ms`, or nothing.
fn parse_label(cursor: &mut Cursor) -> Result<When, ParseError> {
    let word = cursor.peek();
    let no_label = When::Next(Span { end: word.span.start, ..word.span });
    if cursor.kind() != Some(PieceKind::Word) {
        return Ok(no_label);
    }

    let when = match first_char(word.text) {
        '+' => When::After(parse_label_time(cursor, "+", "500ms")?),
        '0'..='9' | '.' => When::At(parse_label_time(cursor, "", "11s")?),
        _ if at_ordinal_label(cursor) => {
            cursor.accept(Word { text: &fold(word.text), ..word });
            When::Next(word.span)
        }
        _ => return Ok(no_label),
    };
    cursor.skip_colon();
    Ok(when)
}

fn parse_label_time(
    cursor: &mut Cursor,
    sign: &str,
    example: &'static str,
) -> Result<Spanned<Ms>, ParseError> {
    // In `10 S restore`, the unit is missing.
    let has_units = cursor.peek().text.ends_with('s') || !is_subject(&cursor.after_name());
    let time = cursor.time_in(cursor.peek_amount(has_units), sign, example)?;

    // In `3s drag acquire`, `drag` is a client's name.
    if !is_subject(cursor) {
        cursor.take_drag_mark(time.span);
    }
    Ok(time)
}

/// `t1` is always a label. `T1` is a valid name, too, so it's a label only if a statement follows.
fn at_ordinal_label(cursor: &Cursor) -> bool {
    let word = cursor.peek().text;
    if is_ordinal(word) {
        return true;
    }
    if !is_ordinal(&fold(word)) || is_subject(cursor) {
        return false;
    }

    let rest = cursor.after_name();
    is_subject(&rest) || spells(rest.peek().text, "lease")
}

fn parse_statement(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Statement, ParseError> {
    if cursor.at_punctuation() {
        return Err(cursor.stray_piece());
    }

    cursor.complete_with_names(NameKind::Subject);
    cursor.complete_with(&["lease"]);
    if opening_keyword(cursor, names).is_some() && cursor.eat("lease") {
        return parse_lease_expires(cursor, names);
    }

    let name = cursor.new_name(NameKind::Subject)?;
    cursor.skip_colon();
    match names.lookup(name.text) {
        Some(Symbol::Lock(lock)) => return parse_lock_fault(cursor, names, name, lock),
        Some(Symbol::Store(store)) => return parse_store_fault(cursor, names, name, store),
        Some(Symbol::Client) | None => {}
    }

    cursor.complete_with(&ACTIONS);
    let word = cursor.peek_keyword(&ACTIONS);
    let Some(parse_action) = action_parser(word.text) else {
        return Err(missing_action(cursor, names, name));
    };

    let client = names.client(name)?;
    cursor.accept(word);
    parse_action(cursor, names, word, client)
}

/// The diagnostic for a line whose second word isn't an action. The first word may be the problem.
fn missing_action(cursor: &Cursor, names: &mut SymbolTable, first: Word) -> ParseError {
    if let Some(word) = find_keyword(first.text, &["if", "else", "repeat", "while", "try"])
        && !names.is_client(first.text)
    {
        return error_at(Habit::ControlFlow { word }, first);
    }
    if find_keyword(first.text, &ACTIONS).is_some()
        && !names.is_client(first.text)
        && closest_match(cursor.peek().text, &ACTIONS).is_none()
    {
        return error_at(Problem::MissingName { kind: NameKind::Subject }, first);
    }
    if cursor.at_punctuation() {
        return cursor.stray_piece();
    }
    if let Some(meant) = mistyped_keyword(cursor, names, first) {
        names.mark_declared(&meant);
        let unknown = Diagnostic::at(Problem::UnknownStatement { word: first.text.into() }, first);
        // A space is missing after the keyword: `storeS`.
        let name = first.text.strip_prefix(meant.as_str());
        let name = name.filter(|name| name.starts_with(|c: char| !c.is_ascii_lowercase()));
        let fix = name.map_or_else(|| meant.clone(), |name| format!("{meant} {name}"));
        return unknown.with_fix(first.span, fix).into();
    }

    // It still counts as a client, so that other lines can refer to it.
    if let Err(error) = names.client(first) {
        return error;
    }

    match cursor.kind() {
        // `A try acquire`
        _ if find_keyword(cursor.peek().text, &UNSUPPORTED).is_some() => {
            cursor.unknown_setting(&ACTIONS)
        }
        Some(PieceKind::Word) => cursor.unknown_action(&ACTIONS, &ACTIONS.join(", ")),
        _ => {
            let name = first.text.into();
            let known = "".into();
            error_at(Problem::MissingAction { name, known }, cursor.peek())
        }
    }
}

/// The keyword that the first word is probably a typo of.
fn mistyped_keyword(cursor: &Cursor, names: &SymbolTable, first: Word) -> Option<String> {
    let names_something = cursor.kind() == Some(PieceKind::Word);
    if !names_something || closest_match(cursor.peek().text, &ACTIONS).is_some() {
        return None;
    }
    let goal = || {
        closest_match(first.text, &GOALS)
            .filter(|keyword| *keyword != first.text && names.is_store(cursor.peek().text))
    };
    let allow = || closest_match(first.text, &[ALLOW]).filter(|_| is_harm(cursor.peek().text));
    closest_match(first.text, &FIRST_WORDS).or_else(goal).or_else(allow).map(str::to_owned)
}

/// `lease expires`, `lease of A expires`
fn parse_lease_expires(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<Statement, ParseError> {
    let client = if cursor.eat("of") {
        let name = cursor.name(NameKind::Client)?;
        Some(names.client(name)?)
    } else {
        None
    };
    if cursor.eat("expires") {
        return Ok(Statement::LeaseExpires(client));
    }
    Err(match client {
        Some(_) => cursor.unknown_action(&["expires"], "expires"),
        None => cursor.unknown_action(&["expires", "of"], "expires, of A expires"),
    })
}
