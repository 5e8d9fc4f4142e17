//! Parses expectations behind an arrow: `-> token=41 -> storage rejects`.

use super::{
    cursor::Cursor,
    error::{Diagnostic, ParseError, error_at},
    name_kind::NameKind,
    problem::Problem,
    symbols::SymbolTable,
};
use crate::{
    ids::StoreId,
    timeline::{
        ast::{Action, Claim, DenialKind, Expected, ReasonKind, Statement},
        words::{CLAIMS, PieceKind, Span, Word, is_claim, is_wrong_arrow},
    },
    token::Token,
};

const ANSWERS: [&str; 2] = ["accepts", "rejects"];

const REASONS: [(&str, ReasonKind); 11] = [
    ("stale", ReasonKind::Stale),
    ("duplicate", ReasonKind::Duplicate),
    ("missing", ReasonKind::Missing),
    ("not-holder", ReasonKind::NotHolder),
    ("old-operation", ReasonKind::OldOperation),
    ("no-key", ReasonKind::NoKey),
    ("changed", ReasonKind::Changed),
    ("exists", ReasonKind::Exists),
    ("no-row", ReasonKind::NoRow),
    ("null", ReasonKind::Null),
    ("below-min", ReasonKind::BelowMin),
];

/// A reason of an earlier release. A second owner of a token repeats an operation's number, so it's read as that.
const OTHER_OWNER: (&str, ReasonKind) = ("other-owner", ReasonKind::OldOperation);

const DENIALS: [(&str, DenialKind); 6] = [
    ("held", DenialKind::Held),
    ("not-holder", DenialKind::NotHolder),
    ("no-token-left", DenialKind::NoTokenLeft),
    ("lock-delay", DenialKind::LockDelay),
    ("no-majority", DenialKind::NoMajority),
    ("unreachable", DenialKind::Unreachable),
];

/// What follows `rejected` for this reason.
pub(crate) fn reason_word(reason: ReasonKind) -> &'static str {
    let found = REASONS.iter().find(|(_, kind)| *kind == reason);
    found.map_or("", |(word, _)| word)
}

/// Parses all expectations of a line.
pub(super) fn parse_claims(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    statement: &Statement,
) -> Result<Vec<Expected>, ParseError> {
    let mut expected = Vec::new();
    while cursor.has_more(&["->"], &[]) {
        parse_separator(cursor, !expected.is_empty())?;
        let first = cursor.peek();
        offer_claims(cursor, statement);
        if !matches!(cursor.kind(), Some(PieceKind::Word | PieceKind::Quoted)) {
            return Err(error_at(Problem::MissingClaim, first));
        }
        let kind = parse_claim(cursor, names, statement)?;
        expected.push(Expected { span: first.span.to(cursor.end_of_last()), kind });
    }
    Ok(expected)
}

/// Offers the expectations that can follow, the likeliest for this statement first.
fn offer_claims(cursor: &Cursor, statement: &Statement) {
    let (of_locks, of_stores) = CLAIMS.split_at(5);
    if asks_a_store(statement) {
        cursor.complete_with(of_stores);
    }
    cursor.complete_with(of_locks);
    cursor.complete_with_names(NameKind::Store);
    cursor.complete_with(of_stores);
}

/// Takes an arrow or, between two expectations, a comma.
fn parse_separator(cursor: &mut Cursor, or_comma: bool) -> Result<(), ParseError> {
    let here = cursor.peek();
    if is_wrong_arrow(here.text) {
        let wrong = Diagnostic::at(Problem::WrongArrow { arrow: here.text.into() }, here);
        return Err(wrong.with_fix(here.span, "->").into());
    }
    if cursor.eat_kind(PieceKind::Arrow) || or_comma && cursor.eat_kind(PieceKind::Comma) {
        return Ok(());
    }
    if is_claim(here.text) {
        let missing = Diagnostic::at(Problem::MissingArrow { word: here.text.into() }, here);
        let before = Span { end: here.span.start, ..here.span };
        return Err(missing.with_fix(before, "-> ").into());
    }
    cursor.expect_end()
}

fn parse_claim(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    statement: &Statement,
) -> Result<Claim, ParseError> {
    let first = if names.is_store(cursor.peek().text) {
        cursor.peek()
    } else {
        cursor.peek_keyword(&CLAIMS)
    };
    if first.text == "storage" || names.is_store(first.text) {
        cursor.accept(first);
        return parse_store_answer(cursor, names, statement, first);
    }

    let before = *cursor;
    Ok(match cursor.accept(first).text {
        "token" => {
            cursor.expect_equals("=", "token=41")?;
            Claim::Token(Token(cursor.number()?))
        }
        "lease" => {
            cursor.expect_equals("=", "lease=10s")?;
            Claim::Lease(cursor.time("lease=10s")?.value)
        }
        "granted" => Claim::Granted,
        "denied" => Claim::Denied(parse_reason(cursor, false, &DENIALS)?),
        "queued" => Claim::Queued,
        "replayed" => Claim::Replayed,
        "unanswered" => Claim::Unanswered,
        "empty" => Claim::Read(None),
        "value" => {
            cursor.expect_equals("=", "value=\"x\"")?;
            Claim::Read(Some(names.value(cursor.value(&[])?)))
        }
        "skipped" => Claim::Skipped,
        "accepted" => Claim::Accepted { implied: None },
        "rejected" => Claim::Rejected { implied: None, reason: parse_rejection_reason(cursor)? },
        _ => {
            return Err(before
                .unknown_word(&CLAIMS, |word| Problem::UnknownClaim { word, known: "".into() }));
        }
    })
}

/// `storage accepts`, `S rejects stale`. On a line that isn't a write itself, this implies one.
fn parse_store_answer(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    statement: &Statement,
    name: Word,
) -> Result<Claim, ParseError> {
    let answer = cursor.peek_keyword(&ANSWERS);
    if !ANSWERS.contains(&answer.text) {
        return Err(cursor.unknown_word(&ANSWERS, |word| {
            let known = ANSWERS.join(", ").into();
            Problem::UnknownClaim { word, known }
        }));
    }

    cursor.accept(answer);
    let implied = implied_store(names, statement, name)?;
    if answer.text == "accepts" {
        return Ok(Claim::Accepted { implied });
    }
    Ok(Claim::Rejected { implied, reason: parse_rejection_reason(cursor)? })
}

fn implied_store(
    names: &mut SymbolTable,
    statement: &Statement,
    name: Word,
) -> Result<Option<StoreId>, ParseError> {
    let given = (name.text != "storage").then_some(name);
    if asks_a_store(statement) {
        return Ok(None);
    }

    let store = names.store(given, name)?;
    // An implied write writes the client's own name.
    let Some(client) = statement.subject() else {
        return Err(error_at(Problem::WhichClient, name));
    };

    let own = names.cast.client(client).raw().to_owned();
    names.value(&own);
    Ok(Some(store))
}

/// Takes the reason for a store's rejection, if one is given.
pub(super) fn parse_rejection_reason(
    cursor: &mut Cursor,
) -> Result<Option<ReasonKind>, ParseError> {
    // Not with `eat`, which would offer it as a completion.
    let (word, reason) = OTHER_OWNER;
    let here = cursor.peek_keyword(&[word]);
    if here.text == word {
        cursor.accept(here);
        return Ok(Some(reason));
    }
    parse_reason(cursor, true, &REASONS)
}

/// Takes the reason for a denial or a rejection, if one is given.
fn parse_reason<T: Copy>(
    cursor: &mut Cursor,
    by_store: bool,
    reasons: &[(&str, T)],
) -> Result<Option<T>, ParseError> {
    if let Some(reason) = cursor.eat_one_of(reasons) {
        return Ok(Some(reason));
    }
    if cursor.kind() != Some(PieceKind::Word) || is_claim(cursor.peek().text) {
        return Ok(None);
    }
    let known: Vec<&str> = reasons.iter().map(|(word, _)| *word).collect();
    let all = known.join(", ").into();
    Err(cursor.unknown_word(&known, |word| Problem::UnknownReason { word, known: all, by_store }))
}

/// Whether the statement itself asks a store, so that `accepted` doesn't imply a write.
fn asks_a_store(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::Do(
            _,
            Action::Raise { .. }
                | Action::Write(_)
                | Action::CheckThenWrite(_)
                | Action::RenewThenWrite(_)
                | Action::Retry(_)
                | Action::Read { .. }
        )
    )
}
