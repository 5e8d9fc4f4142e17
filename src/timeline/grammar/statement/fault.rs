//! Parses faults of a lock or store: everything after its name.

use super::action::parse_crash_length;
use crate::{
    ids::{LockId, RowId, StoreId},
    time::Ms,
    timeline::{
        ast::{LockFault, Statement, StoreFault},
        grammar::{
            clock::parse_clock_offset,
            cursor::Cursor,
            error::{ParseError, error_at},
            name_kind::NameKind,
            problem::Problem,
            symbols::SymbolTable,
        },
        words::{PieceKind, Span, Word, find_keyword, spells},
    },
};

/// The first word of a fault, and the parser for the rest.
type FaultParser<F> = (&'static str, fn(&mut Cursor, &mut SymbolTable) -> Result<F, ParseError>);

pub(crate) const LOCK_FAULTS: [FaultParser<LockFault>; 10] = [
    ("revoke", |_, _| Ok(LockFault::Revoke)),
    ("failover", |cursor, _| failover(cursor)),
    ("snapshot", |_, _| Ok(LockFault::Snapshot)),
    ("restore", |cursor, _| {
        let has_bump = cursor.eat_optional("bump")?;
        Ok(LockFault::Restore { bump: if has_bump { cursor.count()? } else { 0 } })
    }),
    ("skip", |cursor, _| Ok(LockFault::Skip { by: cursor.count()? })),
    ("reset", |_, _| Ok(LockFault::Reset)),
    ("restart", |_, _| Ok(LockFault::Restart)),
    ("split", |_, _| Ok(LockFault::Split)),
    ("heal", |_, _| Ok(LockFault::Heal)),
    ("clock", |cursor, _| Ok(LockFault::Clock { by_ms: parse_clock_offset(cursor)? })),
];

pub(crate) const STORE_FAULTS: [FaultParser<StoreFault>; 6] = [
    ("snapshot", |_, _| Ok(StoreFault::Snapshot)),
    ("restore", |cursor, _| Ok(StoreFault::Restore { raising: cursor.eat_optional("raising")? })),
    ("collect", |cursor, names| Ok(StoreFault::Collect { row: row(cursor, names)? })),
    ("delete", |cursor, names| {
        Ok(StoreFault::Delete { row: row(cursor, names)?.unwrap_or_default() })
    }),
    ("restart", |_, _| Ok(StoreFault::Restart)),
    ("slow", |cursor, _| Ok(StoreFault::Slow { by: cursor.time("slow 5s")?.value })),
];

/// Whether a fault can start with this word.
pub(crate) fn is_fault(word: &str) -> bool {
    is_lock_fault(word)
        || STORE_FAULTS.iter().any(|(keyword, _)| spells(word, keyword))
        || spells(word, "node")
}

fn is_lock_fault(word: &str) -> bool {
    LOCK_FAULTS.iter().any(|(keyword, _)| spells(word, keyword))
}

/// `row X`, or nothing.
fn row(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Option<RowId>, ParseError> {
    if !cursor.eat_optional("row")? {
        return Ok(None);
    }
    let name = cursor.name(NameKind::Row)?;
    names.row(name).map(Some)
}

/// `L failover losing 2s`. A lock on several nodes has other faults.
pub(super) fn parse_lock_fault(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    name: Word,
    lock: LockId,
) -> Result<Statement, ParseError> {
    if find_keyword(cursor.peek().text, &["fail", "failed"]).is_some()
        && spells(cursor.peek_second(), "over")
    {
        return fails_over(cursor, names, lock);
    }

    let (fault, length) = match names.locks.get(lock.index()).map_or(0, |spec| spec.nodes) {
        0 => (parse_fault(cursor, names, name, &LOCK_FAULTS)?, Span::default()),
        nodes => parse_node_fault(cursor, name, nodes)?,
    };
    Ok(Statement::LockFault(lock, fault, length))
}

/// `L fails over`, another spelling of `failover`.
fn fails_over(
    cursor: &mut Cursor,
    names: &SymbolTable,
    lock: LockId,
) -> Result<Statement, ParseError> {
    let mut rest = *cursor;
    let span = rest.take().span.to(rest.take().span);
    let word = cursor.accept(Word { text: "failover", span, ..cursor.peek() });
    if names.locks.get(lock.index()).is_some_and(|spec| spec.nodes > 0) {
        return Err(error_at(Problem::NotOnNodes { word: word.text.into() }, word));
    }
    Ok(Statement::LockFault(lock, failover(cursor)?, Span::default()))
}

/// `losing 2s`, `renewing`, both or neither.
fn failover(cursor: &mut Cursor) -> Result<LockFault, ParseError> {
    let renewing = cursor.eat_optional("renewing")?;
    let losing =
        if cursor.eat_optional("losing")? { cursor.time("losing 2s")?.value } else { Ms::ZERO };
    Ok(LockFault::Failover { losing, renewing: renewing || cursor.eat_optional("renewing")? })
}

/// `L node 3 crash 2s keeps lock`, with the span of the length.
fn parse_node_fault(
    cursor: &mut Cursor,
    name: Word,
    nodes: u32,
) -> Result<(LockFault, Span), ParseError> {
    const EXAMPLES: &str = "revoke, node 1 crash 5s, node 1 clock +10s";
    if cursor.eat("revoke") {
        return Ok((LockFault::Revoke, Span::default()));
    }

    let word = cursor.peek();
    if is_lock_fault(word.text) {
        return Err(error_at(Problem::NotOnNodes { word: word.text.into() }, word));
    }
    if !cursor.eat("node") {
        return Err(unknown_fault(cursor, name, &["revoke", "node"], EXAMPLES));
    }

    cursor.complete_with(&["1"]);
    let node = cursor.count_up_to(nodes)?;
    if cursor.eat("clock") {
        return Ok((
            LockFault::NodeClock { node, by_ms: parse_clock_offset(cursor)? },
            Span::default(),
        ));
    }
    if !cursor.eat("crash") {
        return Err(cursor.unknown_action(&["crash", "clock"], EXAMPLES));
    }

    let length = parse_crash_length(cursor, "crash 5s")?;
    let keeps_lock = cursor.eat_optional("keeps")?;
    if keeps_lock && !cursor.eat("lock") {
        return Err(cursor.unknown_setting_like(&["lock"], "keeps lock"));
    }
    Ok((LockFault::NodeCrash { node, length: length.value, keeps_lock }, length.span))
}

/// `S restore raising`
pub(super) fn parse_store_fault(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    name: Word,
    store: StoreId,
) -> Result<Statement, ParseError> {
    Ok(Statement::StoreFault(store, parse_fault(cursor, names, name, &STORE_FAULTS)?))
}

fn parse_fault<F>(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    name: Word,
    faults: &[FaultParser<F>],
) -> Result<F, ParseError> {
    if let Some((_, rest)) = faults.iter().find(|(keyword, _)| cursor.eat(keyword)) {
        return rest(cursor, names);
    }
    let known: Vec<&str> = faults.iter().map(|(keyword, _)| *keyword).collect();
    Err(unknown_fault(cursor, name, &known, &fault_list(faults)))
}

/// The diagnostic for a word that is no fault, or for a missing one. `words` shows what is possible.
fn unknown_fault(cursor: &Cursor, name: Word, known: &[&str], words: &str) -> ParseError {
    if cursor.at_punctuation() {
        return cursor.stray_piece();
    }
    cursor.complete_with(known);
    match cursor.kind() {
        Some(PieceKind::Word) => cursor.unknown_action(known, words),
        _ => {
            let name = name.text.into();
            let known = words.into();
            error_at(Problem::MissingAction { name, known }, cursor.peek())
        }
    }
}

/// The keywords of these faults, as a problem lists them in `known`.
pub(crate) fn fault_list<F>(faults: &[FaultParser<F>]) -> String {
    let keywords: Vec<&str> = faults.iter().map(|(keyword, _)| *keyword).collect();
    keywords.join(", ")
}
