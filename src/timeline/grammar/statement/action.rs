//! Parses what follows a client's name: an action, a fault, or the end of one.

use super::{
    options::{ASK_OPTIONS, ActionOptions, refuse_travel},
    write::{parse_guarded_write, parse_raise, parse_read, parse_retry, parse_work, parse_write},
};
use crate::{
    ids::{ClientId, LockId, StoreId},
    time::Ms,
    timeline::{
        ast::{Action, Ask, AskKind, ClientFault, Guarded, Peer, Statement, UNTIL_THE_END},
        grammar::{
            clock::parse_clock_offset,
            cursor::Cursor,
            error::{Diagnostic, ParseError, error_at},
            habit::Habit,
            name_kind::NameKind,
            problem::Problem,
            symbols::{Symbol, SymbolTable},
        },
        words::{
            CLAIMS, PieceKind, Spanned, UNSUPPORTED, Word, closest_match, find_keyword, first_char,
            spell_name, spells,
        },
    },
};

/// Parses the rest of a statement, after its client and its keyword.
type ActionParser =
    fn(&mut Cursor, &mut SymbolTable, Word, ClientId) -> Result<Statement, ParseError>;

/// The keywords that can follow a client, each with its parser.
const ACTION_PARSERS: [(&str, ActionParser); 17] = [
    ("acquire", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_lock_request(cursor, names, word, AskKind::Acquire)?))
    }),
    ("renew", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_renew(cursor, names, word)?))
    }),
    ("release", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_lock_request(cursor, names, word, AskKind::Release)?))
    }),
    ("mint", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_mint(cursor, names, word)?))
    }),
    ("raise", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_raise(cursor, names, word)?))
    }),
    ("pause", |cursor, _, _, client| {
        Ok(Statement::Do(client, Action::Pause(parse_open_length(cursor, "30s")?)))
    }),
    ("crash", |cursor, _, _, client| Ok(Statement::ClientFault(client, parse_crash(cursor)?))),
    ("work", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_work(cursor, names, word)?))
    }),
    ("write", |cursor, names, word, client| {
        Ok(Statement::Do(client, Action::Write(parse_write(cursor, names, word)?)))
    }),
    ("check", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_check(cursor, names, word)?))
    }),
    ("retry", |cursor, names, _, client| Ok(Statement::Do(client, parse_retry(cursor, names)?))),
    ("read", |cursor, names, word, client| {
        Ok(Statement::Do(client, parse_read(cursor, names, word)?))
    }),
    ("partition", |cursor, names, _, client| {
        Ok(Statement::ClientFault(client, parse_partition(cursor, names)?))
    }),
    ("heal", |_, _, _, client| Ok(Statement::ClientFault(client, ClientFault::Heal))),
    ("clock", |cursor, _, _, client| {
        Ok(Statement::ClientFault(
            client,
            ClientFault::Clock { by_ms: parse_clock_offset(cursor)? },
        ))
    }),
    ("resumes", |_, _, _, client| Ok(Statement::Resumes(client))),
    ("restarts", |_, _, _, client| Ok(Statement::Restarts(client))),
];

/// The keywords alone.
pub(crate) const ACTIONS: [&str; ACTION_PARSERS.len()] = {
    let mut words = [""; ACTION_PARSERS.len()];
    let mut place = 0;
    while place < words.len() {
        words[place] = ACTION_PARSERS[place].0;
        place += 1;
    }
    words
};

/// The parser for what follows this keyword.
pub(crate) fn action_parser(word: &str) -> Option<ActionParser> {
    ACTION_PARSERS.iter().find(|(keyword, _)| *keyword == word).map(|(_, parser)| *parser)
}

/// Takes the name of a lock, if there is one. An expectation without its arrow isn't a name.
pub(crate) fn parse_lock_name(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    here: Word,
) -> Result<LockId, ParseError> {
    if cursor.peek().text == "lock" {
        return Err(cursor.stray_piece());
    }

    cursor.complete_with_names(NameKind::Lock);
    let next = cursor.peek().text;
    // A lock may have the name of an option.
    let is_lock = matches!(names.lookup(next), Some(Symbol::Lock(_)));
    if !is_lock && find_keyword(next, &UNSUPPORTED).is_some() {
        return Err(cursor.unknown_setting(&ASK_OPTIONS));
    }

    let is_option = names.is_keyword(next, &CLAIMS)
        || next == "unchecked"
        || !is_lock && find_keyword(next, &ASK_OPTIONS).is_some();
    let is_name = cursor.at_name(names) && !is_option;
    let name = if is_name { Some(cursor.take()) } else { None };
    names.lock(name, here)
}

/// `L`, `L lease 5s delay 2s reply lost`
fn parse_lock_request(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    keyword: Word,
    kind: AskKind,
) -> Result<Action, ParseError> {
    let lock = parse_lock_name(cursor, names, keyword)?;
    let lease = if kind == AskKind::Release { None } else { parse_own_lease(cursor)? };

    let [without_unchecked @ .., _] = &ASK_OPTIONS;
    let known: &[&str] = if kind == AskKind::Release { &ASK_OPTIONS } else { without_unchecked };
    let mut options = ActionOptions { is_lock_request: true, ..ActionOptions::default() };
    options.parse(cursor, names, known)?;

    let kind = if options.unchecked { AskKind::ReleaseUnchecked } else { kind };
    Ok(Action::Ask(Ask {
        lease,
        travel: options.travel(),
        reply_delay: options.reply_delay(),
        ..Ask::new(kind, lock)
    }))
}

/// `lease 5s`, if that's next. `lease=5s` is an expectation that lacks its arrow.
fn parse_own_lease(cursor: &mut Cursor) -> Result<Option<Spanned<Ms>>, ParseError> {
    if !first_char(cursor.peek_second()).is_ascii_digit() || !cursor.eat("lease") {
        return Ok(None);
    }
    let word = cursor.peek_amount(true);
    let lease = cursor.time("lease 5s")?;
    if lease.value == Ms::ZERO {
        return Err(error_at(Problem::ZeroLease { word: word.text.into() }, word));
    }
    Ok(Some(lease))
}

/// `check`, `check L`, `check then write "x"`
fn parse_check(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    keyword: Word,
) -> Result<Action, ParseError> {
    let names_lock = matches!(names.lookup(cursor.peek().text), Some(Symbol::Lock(_)))
        && !spells(cursor.peek_second(), "write");
    let stands_alone = matches!(cursor.kind(), None | Some(PieceKind::Arrow));
    if names_lock || stands_alone && !cursor.is_completing() {
        return Ok(Action::Check(parse_lock_name(cursor, names, keyword)?));
    }
    Ok(Action::CheckThenWrite(parse_then_write(cursor, names, keyword)?))
}

/// `renew L`, `renew then write "x"`
fn parse_renew(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    keyword: Word,
) -> Result<Action, ParseError> {
    if cursor.at_keyword("then") && names.is_keyword(cursor.peek().text, &["then"]) {
        return Ok(Action::RenewThenWrite(parse_then_write(cursor, names, keyword)?));
    }
    parse_lock_request(cursor, names, keyword, AskKind::Renew)
}

/// `mint`, `mint L`
fn parse_mint(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    keyword: Word,
) -> Result<Action, ParseError> {
    let lock = parse_lock_name(cursor, names, keyword)?;
    refuse_travel(cursor)?;
    if names.locks.get(lock.index()).is_some_and(|spec| spec.nodes > 0) {
        return Err(error_at(Problem::NotOnNodes { word: "mint".into() }, keyword));
    }
    Ok(Action::Mint(lock))
}

/// `partition`, `partition from L keeps messages`
fn parse_partition(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<ClientFault, ParseError> {
    let from = parse_peers(cursor, names)?;
    let keeps_messages = parse_keeps(cursor, "messages", "keeps messages")?;

    // `A partition 40s` has the same cause as `A partition for 40s`.
    if first_char(cursor.peek().text).is_ascii_digit() {
        return Err(error_at(Habit::UnwantedDuration, cursor.peek_amount(true)));
    }
    Ok(ClientFault::Partition { from, keeps_messages })
}

fn parse_then_write(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    before: Word,
) -> Result<Guarded, ParseError> {
    let has_then = cursor.eat("then");
    let here = cursor.peek();
    if has_then && cursor.eat("write") {
        return parse_guarded_write(cursor, names, before);
    }

    let problem = Problem::MissingThenWrite { word: before.text.into() };
    let missing = Diagnostic::at(problem, here);
    let meant = if has_then { "write" } else { "then write" };
    let fix = closest_match(here.text, &["write"]).map(|_| meant.to_owned());
    Err(missing.with_fix_if_any(here.span, fix).into())
}

/// `30s`, `30s keeps token`, or nothing.
fn parse_crash(cursor: &mut Cursor) -> Result<ClientFault, ParseError> {
    let length = parse_open_length(cursor, "30s")?;
    Ok(ClientFault::Crash { length, keeps_token: parse_keeps(cursor, "token", "keeps token")? })
}

/// How long a client or a node is paused or down, which a line may leave open. A diagnostic shows `example`.
pub(super) fn parse_open_length(
    cursor: &mut Cursor,
    example: &'static str,
) -> Result<Spanned<Ms>, ParseError> {
    let is_written = !matches!(cursor.kind(), None | Some(PieceKind::Arrow))
        && !spells(cursor.peek().text, "keeps");
    if is_written || cursor.is_completing() && cursor.at_end() {
        return cursor.draggable_time(example);
    }
    Ok(UNTIL_THE_END)
}

/// `keeps` and `what`, or nothing.
fn parse_keeps(cursor: &mut Cursor, what: &str, both: &str) -> Result<bool, ParseError> {
    let keeps = cursor.eat_optional("keeps")?;
    if keeps && !cursor.eat(what) {
        return Err(cursor.unknown_setting_like(&[what], both));
    }
    Ok(keeps)
}

/// `from L, S`; without it, every lock and store.
fn parse_peers(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Vec<Peer>, ParseError> {
    if !cursor.eat_optional("from")? {
        let locks = (0..).map(LockId).take(names.locks.len()).map(Peer::Lock);
        let stores = (0..).map(StoreId).take(names.stores.len()).map(Peer::Store);
        return Ok(locks.chain(stores).collect());
    }

    let mut peers = vec![parse_peer(cursor, names)?];
    cursor.complete_with_names(NameKind::Lock);
    cursor.complete_with_names(NameKind::Store);
    while cursor.eat_kind(PieceKind::Comma)
        || cursor.at_name(names)
            && !names.is_keyword(cursor.peek().text, &CLAIMS)
            && !names.is_keyword(cursor.peek().text, &["keeps"])
            && !first_char(cursor.peek().text).is_ascii_digit()
    {
        peers.push(parse_peer(cursor, names)?);
    }
    Ok(peers)
}

fn parse_peer(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Peer, ParseError> {
    let here = cursor.peek();
    match names.lookup(here.text) {
        Some(Symbol::Lock(lock)) => {
            cursor.take();
            Ok(Peer::Lock(lock))
        }
        Some(Symbol::Store(store)) => {
            cursor.take();
            Ok(Peer::Store(store))
        }
        _ => {
            let all = names.cast.locks.iter().chain(&names.cast.stores);
            let spelled: Vec<String> = all.map(|name| spell_name(name)).collect();
            let known: Vec<&str> = spelled.iter().map(String::as_str).collect();
            Err(cursor.unknown_setting(&known))
        }
    }
}
