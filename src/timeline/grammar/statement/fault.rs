//! Parses faults of a lock or store: everything after its name.

use super::action::parse_open_length;
use crate::{
    ids::{LockId, RowId, StoreId},
    time::Ms,
    timeline::{
        ast::{LockFault, LockFaultKind, Statement, StoreFault, StoreFaultKind},
        grammar::{
            clock::parse_clock_offset,
            cursor::Cursor,
            error::{ParseError, error_at},
            habit::Habit,
            name_kind::NameKind,
            problem::Problem,
            symbols::SymbolTable,
        },
        words::{PieceKind, Span, Word, find_keyword, spells},
    },
};

/// Parses what follows a fault's keyword.
type FaultParser<F> = fn(&mut Cursor, &mut SymbolTable) -> Result<F, ParseError>;

/// `None` for the faults of a node, which `parse_node_fault` reads.
fn lock_fault_parser(kind: LockFaultKind) -> Option<FaultParser<LockFault>> {
    Some(match kind {
        LockFaultKind::Revoke => |_, _| Ok(LockFault::Revoke),
        LockFaultKind::Failover => |cursor, _| failover(cursor),
        LockFaultKind::Snapshot => |_, _| Ok(LockFault::Snapshot),
        LockFaultKind::Restore => |cursor, _| {
            let has_bump = cursor.eat_optional("bump")?;
            Ok(LockFault::Restore { bump: if has_bump { cursor.count()? } else { 0 } })
        },
        LockFaultKind::Skip => |cursor, _| Ok(LockFault::Skip { by: cursor.count()? }),
        LockFaultKind::Reset => |_, _| Ok(LockFault::Reset),
        LockFaultKind::Restart => |_, _| Ok(LockFault::Restart),
        LockFaultKind::Split => |_, _| Ok(LockFault::Split),
        LockFaultKind::Heal => |_, _| Ok(LockFault::Heal),
        LockFaultKind::Clock => {
            |cursor, _| Ok(LockFault::Clock { by_ms: parse_clock_offset(cursor)? })
        }
        LockFaultKind::NodeCrash | LockFaultKind::NodeClock => return None,
    })
}

fn store_fault_parser(kind: StoreFaultKind) -> FaultParser<StoreFault> {
    match kind {
        StoreFaultKind::Snapshot => |_, _| Ok(StoreFault::Snapshot),
        StoreFaultKind::Restore => {
            |cursor, _| Ok(StoreFault::Restore { raising: cursor.eat_optional("raising")? })
        }
        StoreFaultKind::Collect => {
            |cursor, names| Ok(StoreFault::Collect { row: row(cursor, names)? })
        }
        StoreFaultKind::Delete => {
            |cursor, names| Ok(StoreFault::Delete { row: row(cursor, names)?.unwrap_or_default() })
        }
        StoreFaultKind::Restart => |_, _| Ok(StoreFault::Restart),
        StoreFaultKind::Slow => {
            |cursor, _| Ok(StoreFault::Slow { by: cursor.time("slow 5s")?.value })
        }
    }
}

/// The keyword and the parser of each fault of a lock on one server.
fn lock_faults() -> impl Iterator<Item = (&'static str, FaultParser<LockFault>)> + Clone {
    LockFaultKind::ALL
        .into_iter()
        .filter_map(|kind| Some((kind.as_text(), lock_fault_parser(kind)?)))
}

fn store_faults() -> impl Iterator<Item = (&'static str, FaultParser<StoreFault>)> + Clone {
    StoreFaultKind::ALL.into_iter().map(|kind| (kind.as_text(), store_fault_parser(kind)))
}

/// Whether a fault can start with this word.
pub(crate) fn is_fault(word: &str) -> bool {
    is_lock_fault(word)
        || store_faults().any(|(keyword, _)| spells(word, keyword))
        || spells(word, "node")
}

fn is_lock_fault(word: &str) -> bool {
    lock_faults().any(|(keyword, _)| spells(word, keyword))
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
        0 if spells(cursor.peek().text, "node") => {
            return Err(error_at(Habit::LockWithoutNodes, cursor.peek()));
        }
        0 => (parse_fault(cursor, names, name, lock_faults())?, Span::default()),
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

    let length = parse_open_length(cursor, "crash 5s")?;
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
    if find_keyword(cursor.peek().text, &["failover", "fail"]).is_some() {
        return Err(error_at(Habit::StoreFailover, cursor.peek()));
    }
    Ok(Statement::StoreFault(store, parse_fault(cursor, names, name, store_faults())?))
}

fn parse_fault<F>(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    name: Word,
    faults: impl Iterator<Item = (&'static str, FaultParser<F>)> + Clone,
) -> Result<F, ParseError> {
    if let Some((_, rest)) = faults.clone().find(|(keyword, _)| cursor.eat(keyword)) {
        return rest(cursor, names);
    }
    let known: Vec<&str> = faults.map(|(keyword, _)| keyword).collect();
    Err(unknown_fault(cursor, name, &known, &known.join(", ")))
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
