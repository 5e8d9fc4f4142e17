//! Parses expectations behind an arrow: `-> token=41 -> storage rejects`.

use super::{
    ast::{Claim, DenialKind, Expected, ReasonKind, Span, Statement},
    cursor::{Cursor, Unreadable, Word},
    diagnostic::Diagnostic,
    lex::{PieceKind, is_wrong_arrow},
    names::{Names, unreadable},
    problem::Problem,
    spelling::keyword,
    statement::asks_a_store,
};
use crate::{compat::OTHER_OWNER, ids::StoreId, token::Token};

/// Expectations about the lock service come first.
pub(super) const CLAIMS: [&str; 13] = [
    "token",
    "lease",
    "granted",
    "denied",
    "queued",
    "accepted",
    "rejected",
    "replayed",
    "unanswered",
    "skipped",
    "value",
    "empty",
    "storage",
];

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

const DENIALS: [(&str, DenialKind); 6] = [
    ("held", DenialKind::Held),
    ("not-holder", DenialKind::NotHolder),
    ("no-token-left", DenialKind::NoTokenLeft),
    ("lock-delay", DenialKind::LockDelay),
    ("no-majority", DenialKind::NoMajority),
    ("unreachable", DenialKind::Unreachable),
];

/// Whether an expectation can start with this word.
pub(crate) fn is_claim(word: &str) -> bool {
    keyword(word, &CLAIMS).is_some()
}

/// Parses all expectations of a line.
pub(super) fn all(
    cursor: &mut Cursor,
    names: &mut Names,
    statement: &Statement,
) -> Result<Vec<Expected>, Unreadable> {
    let mut expected = Vec::new();
    while cursor.goes_on(&["->"], &[]) {
        separator(cursor, !expected.is_empty())?;
        let first = cursor.here();
        complete_with(cursor, statement);
        if !matches!(cursor.kind(), Some(PieceKind::Word | PieceKind::Quoted)) {
            return Err(unreadable(Problem::MissingClaim, first));
        }
        let kind = claim(cursor, names, statement)?;
        expected.push(Expected { span: first.span.to(cursor.end_of_last()), kind });
    }
    Ok(expected)
}

/// Offers the expectations that can follow, the likeliest for this statement first.
fn complete_with(cursor: &Cursor, statement: &Statement) {
    let (of_locks, of_stores) = CLAIMS.split_at(5);
    if asks_a_store(statement) {
        cursor.complete_with(of_stores);
    }
    cursor.complete_with(of_locks);
    cursor.complete_with_names("store");
    cursor.complete_with(of_stores);
}

/// Takes an arrow or, between two expectations, a comma.
fn separator(cursor: &mut Cursor, or_comma: bool) -> Result<(), Unreadable> {
    let here = cursor.here();
    if is_wrong_arrow(here.text) {
        let wrong =
            Diagnostic::new(Problem::WrongArrow { arrow: here.text.into() }, here.line, here.span);
        return Err(wrong.with_fix(here.span, "->").into());
    }
    if cursor.eat_kind(PieceKind::Arrow) || or_comma && cursor.eat_kind(PieceKind::Comma) {
        return Ok(());
    }
    if is_claim(here.text) {
        let missing =
            Diagnostic::new(Problem::MissingArrow { word: here.text.into() }, here.line, here.span);
        let before = Span { end: here.span.start, ..here.span };
        return Err(missing.with_fix(before, "-> ").into());
    }
    cursor.done()
}

fn claim(
    cursor: &mut Cursor,
    names: &mut Names,
    statement: &Statement,
) -> Result<Claim, Unreadable> {
    let first =
        if names.is_store(cursor.here().text) { cursor.here() } else { cursor.among(&CLAIMS) };
    if first.text == "storage" || names.is_store(first.text) {
        cursor.accept(first);
        return storage(cursor, names, statement, first);
    }
    let before = *cursor;
    Ok(match cursor.accept(first).text {
        "token" => {
            cursor.equals("=", "token=41")?;
            Claim::Token(Token(cursor.number()?))
        }
        "lease" => {
            cursor.equals("=", "lease=10s")?;
            Claim::Lease(cursor.time("lease=10s")?.value)
        }
        "granted" => Claim::Granted,
        "denied" => Claim::Denied(why(cursor, false, &DENIALS)?),
        "queued" => Claim::Queued,
        "replayed" => Claim::Replayed,
        "unanswered" => Claim::Unanswered,
        "empty" => Claim::Read(None),
        "value" => {
            cursor.equals("=", "value=\"x\"")?;
            Claim::Read(Some(names.value(cursor.value(&[])?)))
        }
        "skipped" => Claim::Skipped,
        "accepted" => Claim::Accepted { implied: None },
        "rejected" => Claim::Rejected { implied: None, reason: reason(cursor)? },
        _ => {
            return Err(
                before.unknown(&CLAIMS, |word| Problem::UnknownClaim { word, known: "".into() })
            );
        }
    })
}

/// `storage accepts`, `S rejects stale`. On a line that isn't a write itself, this implies one.
fn storage(
    cursor: &mut Cursor,
    names: &mut Names,
    statement: &Statement,
    name: Word,
) -> Result<Claim, Unreadable> {
    let answer = cursor.among(&ANSWERS);
    if !ANSWERS.contains(&answer.text) {
        return Err(cursor.unknown(&ANSWERS, |word| {
            let known = ANSWERS.join(", ").into();
            Problem::UnknownClaim { word, known }
        }));
    }
    cursor.accept(answer);
    let implied = implied_store(names, statement, name)?;
    if answer.text == "accepts" {
        return Ok(Claim::Accepted { implied });
    }
    Ok(Claim::Rejected { implied, reason: reason(cursor)? })
}

fn implied_store(
    names: &mut Names,
    statement: &Statement,
    name: Word,
) -> Result<Option<StoreId>, Unreadable> {
    let given = (name.text != "storage").then_some(name);
    if asks_a_store(statement) {
        return Ok(None);
    }
    let store = names.store(given, name)?;
    // An implied write writes the client's own name.
    let Some(client) = statement.subject() else {
        return Err(unreadable(Problem::WhichClient, name));
    };
    let own = names.cast.client(client).raw().to_owned();
    names.value(&own);
    Ok(Some(store))
}

/// Takes the reason for a store's rejection, if one is given.
pub(super) fn reason(cursor: &mut Cursor) -> Result<Option<ReasonKind>, Unreadable> {
    // Not with `eat`, which would offer it as a completion.
    let (word, nearest) = OTHER_OWNER;
    let here = cursor.among(&[word]);
    if here.text == word {
        cursor.accept(here);
        return Ok(Some(nearest));
    }
    why(cursor, true, &REASONS)
}

/// Takes the reason for a denial or a rejection, if one is given.
fn why<T: Copy>(
    cursor: &mut Cursor,
    by_store: bool,
    reasons: &[(&str, T)],
) -> Result<Option<T>, Unreadable> {
    if let Some(reason) = cursor.may_choose(reasons) {
        return Ok(Some(reason));
    }
    if cursor.kind() != Some(PieceKind::Word) || is_claim(cursor.here().text) {
        return Ok(None);
    }
    let known: Vec<&str> = reasons.iter().map(|(word, _)| *word).collect();
    let all = known.join(", ").into();
    Err(cursor.unknown(&known, |word| Problem::UnknownReason { word, known: all, by_store }))
}
