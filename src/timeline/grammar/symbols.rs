//! The names in a timeline: declares them, looks them up and turns them into ids.

use super::{
    error::{Diagnostic, ParseError, error_at},
    habit::Habit,
    lookalikes::Lookalikes,
    name_kind::NameKind,
    problem::Problem,
    quote::Quote,
};
use crate::{
    ids::{Cast, ClientId, KeyId, LockId, RowId, StoreId, TaskId, Value, ValueId},
    timeline::{
        ast::{ClientSpec, LockSpec, StoreSpec},
        limits::{NAME_CHARS_MAX, NAMES_MAX},
        words::{
            Span, Word, as_number, closest_match, find_keyword, is_name, is_newline, is_ordinal,
            quoted_text, spell_names, unquoted,
        },
    },
};
use std::collections::HashMap;

/// What a name stands for.
#[derive(Clone, Copy)]
pub(super) enum Symbol {
    Client,
    Lock(LockId),
    Store(StoreId),
}

/// The kinds of names that aren't declared, but used right away.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum WordKind {
    Row,
    Task,
    Value,
    Key,
}

/// A reference to a name that may be declared further down.
#[derive(Clone, Copy)]
pub(super) enum Link {
    /// This lock is half of another.
    Half(LockId),
    /// This store forwards to another.
    Forward(StoreId),
    /// This store keeps a lock.
    Keep(StoreId),
}

/// A link, and the name that it refers to.
struct PendingLink {
    link: Link,
    name: String,
    span: Span,
    line: u32,
}

/// The names found so far, and their settings.
pub(crate) struct SymbolTable {
    pub(crate) cast: Cast,
    pub(super) clients: Vec<ClientSpec>,
    pub(crate) locks: Vec<LockSpec>,
    pub(super) stores: Vec<StoreSpec>,
    kinds: HashMap<String, (NameKind, u32)>,
    /// The ids of rows, tasks, values and keys. Each kind has its own names.
    words: HashMap<(WordKind, String), u32>,
    /// References to resolve once all names are known.
    links: Vec<PendingLink>,
    pub(super) lookalikes: Lookalikes,
    /// A missing lock or store is reported once, however many lines need it.
    reported_no_lock: bool,
    reported_no_store: bool,
}

impl SymbolTable {
    pub(super) fn new() -> Self {
        // Row 0 is the default, for lines that name no row.
        let cast = Cast { rows: vec![String::new()], ..Cast::default() };
        Self {
            cast,
            clients: Vec::new(),
            locks: Vec::new(),
            stores: Vec::new(),
            kinds: HashMap::new(),
            words: HashMap::new(),
            links: Vec::new(),
            lookalikes: Lookalikes::default(),
            reported_no_lock: false,
            reported_no_store: false,
        }
    }

    fn kind(&self, name: &str) -> Option<(NameKind, u32)> {
        self.kinds.get(unquoted(name)).copied()
    }

    /// Whether the word is one of these keywords where a name could be, too. `Delay` is one, unless something has
    /// that name.
    pub(crate) fn is_keyword(&self, word: &str, keywords: &[&str]) -> bool {
        find_keyword(word, keywords)
            .is_some_and(|keyword| keyword == word || self.kind(word).is_none())
    }

    /// Whether there's a declared store with this name.
    pub(crate) fn is_store(&self, name: &str) -> bool {
        matches!(self.kind(name), Some((NameKind::Store, _)))
    }

    /// Whether a client with this name has appeared before.
    pub(crate) fn is_client(&self, name: &str) -> bool {
        matches!(self.kind(name), Some((NameKind::Client, _)))
    }

    /// Notes that a line declares a lock or store. If that line can't be parsed, it has its own
    /// diagnostic, and lines that need the lock or store get none.
    pub(crate) fn mark_declared(&mut self, keyword: &str) {
        self.reported_no_lock |= keyword == "lock";
        self.reported_no_store |= keyword == "store";
    }

    pub(super) fn declare_lock(
        &mut self,
        name: Word,
        spec: LockSpec,
    ) -> Result<LockId, ParseError> {
        let id = self.declare(name, NameKind::Lock, self.locks.len(), true)?;
        self.cast.locks.push(unquoted(name.text).to_owned());
        self.locks.push(spec);
        Ok(LockId(id))
    }

    pub(super) fn declare_store(
        &mut self,
        name: Word,
        spec: StoreSpec,
    ) -> Result<StoreId, ParseError> {
        let id = self.declare(name, NameKind::Store, self.stores.len(), true)?;
        self.cast.stores.push(unquoted(name.text).to_owned());
        self.stores.push(spec);
        Ok(StoreId(id))
    }

    /// Stores a reference until all names are known.
    pub(super) fn link(&mut self, link: Link, to: Word) {
        self.links.push(PendingLink {
            link,
            name: to.text.to_owned(),
            span: to.span,
            line: to.line,
        });
    }

    /// Resolves the stored references. A half gets the settings of the whole lock.
    pub(super) fn resolve_links(&mut self) -> Vec<ParseError> {
        let mut errors = Vec::new();
        for PendingLink { link, name, span, line } in std::mem::take(&mut self.links) {
            let word = Word { text: &name, span, line };
            let resolved = match link {
                Link::Half(half) => self.resolve_half(half, word),
                Link::Forward(from) => self.resolve_forward(from, word),
                Link::Keep(store) => self.resolve_keep(store, word),
            };
            errors.extend(resolved.err());
        }
        errors
    }

    fn resolve_half(&mut self, half: LockId, of: Word) -> Result<(), ParseError> {
        let whole = self.lock(Some(of), of)?;
        let spec = self.locks[whole.index()];
        if spec.nodes > 0 {
            return Err(error_at(Problem::NotOnNodes { word: "half".into() }, of));
        }
        if whole == half || spec.half_of.is_some() {
            return Err(error_at(Problem::Chained { name: of.text.into() }, of));
        }
        let line = self.locks[half.index()].line;
        self.locks[half.index()] = LockSpec { half_of: Some(whole), line, ..spec };
        Ok(())
    }

    fn resolve_forward(&mut self, from: StoreId, to: Word) -> Result<(), ParseError> {
        let store = self.store(Some(to), to)?;
        if self.stores[store.index()].forwards.is_some() {
            return Err(error_at(Problem::Chained { name: to.text.into() }, to));
        }
        if let Some(forward) = &mut self.stores[from.index()].forwards {
            forward.to = store;
        }
        Ok(())
    }

    fn resolve_keep(&mut self, store: StoreId, name: Word) -> Result<(), ParseError> {
        let lock = self.lock(Some(name), name)?;
        if self.locks[lock.index()].nodes > 0 {
            return Err(error_at(Problem::NotOnNodes { word: "keeps".into() }, name));
        }
        if let Some(keeps) = &mut self.stores[store.index()].keeps {
            keeps.value = lock;
        }
        Ok(())
    }

    /// What this name stands for.
    pub(super) fn lookup(&self, name: &str) -> Option<Symbol> {
        match self.kind(name)? {
            (NameKind::Lock, id) => Some(Symbol::Lock(LockId(id))),
            (NameKind::Store, id) => Some(Symbol::Store(StoreId(id))),
            _ => Some(Symbol::Client),
        }
    }

    /// Sets a client's settings, once.
    pub(super) fn declare_client(
        &mut self,
        name: Word,
        spec: ClientSpec,
    ) -> Result<(), ParseError> {
        if self.is_client(name.text) {
            return Err(error_at(Problem::DeclaredTwice { name: name.text.into() }, name));
        }
        let client = self.add_client(name, true)?;
        self.clients[client.index()] = spec;
        Ok(())
    }

    /// The client with this name, new or known.
    pub(crate) fn client(&mut self, name: Word) -> Result<ClientId, ParseError> {
        self.add_client(name, false)
    }

    /// The same, where the line may be one that declares it.
    pub(crate) fn add_client(
        &mut self,
        name: Word,
        is_declared: bool,
    ) -> Result<ClientId, ParseError> {
        if let Some((NameKind::Client, id)) = self.kind(name.text) {
            self.lookalikes.count_use(NameKind::Client, id);
            return Ok(ClientId(id));
        }
        let id = self.declare(name, NameKind::Client, self.clients.len(), is_declared)?;
        self.cast.clients.push(unquoted(name.text).to_owned());
        self.clients.push(ClientSpec::default());
        Ok(ClientId(id))
    }

    fn declare(
        &mut self,
        name: Word,
        kind: NameKind,
        count: usize,
        is_declared: bool,
    ) -> Result<u32, ParseError> {
        check_name(name)?;
        if kind == NameKind::Client && is_ordinal(name.text) {
            return Err(error_at(Problem::BadName { word: name.text.into() }, name));
        }

        match self.kind(name.text) {
            Some((other, _)) if other == kind => {
                Err(error_at(Problem::DeclaredTwice { name: name.text.into() }, name))
            }
            Some((other, _)) => {
                Err(error_at(Problem::NameTaken { name: name.text.into(), kind: other }, name))
            }
            None => {
                let id = next_id(count, name)?;
                self.kinds.insert(unquoted(name.text).to_owned(), (kind, id));
                self.lookalikes.add(kind, id, name, is_declared);
                Ok(id)
            }
        }
    }

    /// The row with this name, new or known.
    pub(super) fn row(&mut self, name: Word) -> Result<RowId, ParseError> {
        self.add_row(name, false)
    }

    /// The row with this name, where the line may be a store's list of rows.
    pub(super) fn add_row(&mut self, name: Word, is_declared: bool) -> Result<RowId, ParseError> {
        check_name(name)?;
        if let Some(row) = self.word(WordKind::Row, unquoted(name.text)) {
            self.lookalikes.count_use(NameKind::Row, row);
            return Ok(RowId(row));
        }
        let id = next_id(self.cast.rows.len(), name)?;
        self.lookalikes.add(NameKind::Row, id, name, is_declared);
        Ok(RowId(self.add_word(WordKind::Row, unquoted(name.text))))
    }

    /// The task with this name, new or known.
    pub(super) fn task(&mut self, name: Word) -> Result<TaskId, ParseError> {
        check_name(name)?;
        if let Some(task) = self.word(WordKind::Task, unquoted(name.text)) {
            self.lookalikes.count_use(NameKind::Task, task);
            return Ok(TaskId(task));
        }
        let id = next_id(self.cast.tasks.len(), name)?;
        self.lookalikes.add(NameKind::Task, id, name, false);
        Ok(TaskId(self.add_word(WordKind::Task, unquoted(name.text))))
    }

    /// The value with this text. There can be as many values as lines.
    pub(super) fn value(&mut self, text: &str) -> Value {
        if let Some(number) = as_number(text) {
            return Value::Number(number);
        }
        let known = self.word(WordKind::Value, text);
        Value::Text(ValueId(known.unwrap_or_else(|| self.add_word(WordKind::Value, text))))
    }

    /// The idempotency key with this text. There can be as many keys as lines.
    pub(super) fn key(&mut self, text: &str) -> KeyId {
        let known = self.word(WordKind::Key, text);
        KeyId(known.unwrap_or_else(|| self.add_word(WordKind::Key, text)))
    }

    fn word(&self, kind: WordKind, text: &str) -> Option<u32> {
        self.words.get(&(kind, text.to_owned())).copied()
    }

    fn add_word(&mut self, kind: WordKind, text: &str) -> u32 {
        let list = match kind {
            WordKind::Row => &mut self.cast.rows,
            WordKind::Task => &mut self.cast.tasks,
            WordKind::Value => &mut self.cast.values,
            WordKind::Key => &mut self.cast.keys,
        };
        let id = u32::try_from(list.len()).unwrap_or(u32::MAX);
        list.push(text.to_owned());
        self.words.insert((kind, text.to_owned()), id);
        id
    }

    /// The lock with this name or, without a name, the only lock.
    pub(super) fn lock(&mut self, name: Option<Word>, here: Word) -> Result<LockId, ParseError> {
        if self.locks.is_empty() {
            let is_reported = std::mem::replace(&mut self.reported_no_lock, true);
            let name = self.free_name(name, ["L", "L1", "lock1"]);
            let line = format!("lock {name}  lease 10s  tokens from 1\n");
            return Err(missing_line(is_reported, here, &line, |line| Problem::NoLock { line }));
        }

        if let Some(name) = name {
            if let Some(Symbol::Lock(lock)) = self.lookup(name.text) {
                return Ok(lock);
            }
            let problem = |name, known| Problem::UnknownLock { name, known };
            return Err(unknown_name(name, &self.cast.locks, problem));
        }

        let whole_locks: Vec<LockId> = self.whole_locks().collect();
        if let [only] = whole_locks[..] {
            return Ok(only);
        }
        let known = spell_names(&self.cast.locks).join(", ").into();
        Err(error_at(Problem::WhichLock { known }, here))
    }

    /// The locks that aren't half of another.
    fn whole_locks(&self) -> impl Iterator<Item = LockId> + '_ {
        let all = (0..).map(LockId).zip(&self.locks);
        all.filter(|(_, spec)| spec.half_of.is_none()).map(|(lock, _)| lock)
    }

    /// The name that a line has given, or else the first of these that isn't taken.
    fn free_name<'t>(&self, given: Option<Word<'t>>, names: [&'static str; 3]) -> &'t str {
        let given = given.filter(|name| check_name(*name).is_ok()).map(|name| name.text);
        given.into_iter().chain(names).find(|name| self.kind(name).is_none()).unwrap_or(names[0])
    }

    /// The store with this name or, without a name, the only store.
    pub(super) fn store(&mut self, name: Option<Word>, here: Word) -> Result<StoreId, ParseError> {
        if self.stores.is_empty() {
            let is_reported = std::mem::replace(&mut self.reported_no_store, true);
            let name = self.free_name(name, ["S", "S1", "store1"]);
            // A fence would remove the accident that the author wants to show.
            let line = format!("store {name}  accepts any\n");
            return Err(missing_line(is_reported, here, &line, |line| Problem::NoStore { line }));
        }

        if let Some(name) = name {
            if let Some(Symbol::Store(store)) = self.lookup(name.text) {
                return Ok(store);
            }
            let problem = |name, known| Problem::UnknownStore { name, known };
            return Err(unknown_name(name, &self.cast.stores, problem));
        }

        if self.stores.len() == 1 {
            return Ok(StoreId(0));
        }
        let known = spell_names(&self.cast.stores).join(", ").into();
        Err(error_at(Problem::WhichStore { known }, here))
    }
}

fn next_id(count: usize, name: Word) -> Result<u32, ParseError> {
    match u32::try_from(count) {
        Ok(id) if count < NAMES_MAX => Ok(id),
        _ => Err(error_at(Problem::TooManyNames { most: NAMES_MAX }, name)),
    }
}

fn check_name(name: Word) -> Result<(), ParseError> {
    let is_valid = match quoted_text(name.text) {
        Some(inner) => !inner.trim().is_empty() && !inner.contains(is_newline),
        None => is_name(name.text),
    };
    let has_sign = |c: char| c == ' ' || c.is_ascii_punctuation() && c != '-' && c != '_';
    if !is_valid && name.text.starts_with(char::is_alphanumeric) && name.text.contains(has_sign) {
        return Err(error_at(Habit::NameNeedsQuotes { word: name.text.into() }, name));
    }
    if !is_valid {
        return Err(error_at(Problem::BadName { word: name.text.into() }, name));
    }
    if unquoted(name.text).chars().count() > NAME_CHARS_MAX {
        return Err(error_at(Problem::NameTooLong { most: NAME_CHARS_MAX }, name));
    }
    Ok(())
}

fn unknown_name(
    name: Word,
    declared: &[String],
    problem: fn(Quote, Quote) -> Problem,
) -> ParseError {
    let declared = spell_names(declared);
    let declared: Vec<&str> = declared.iter().map(String::as_str).collect();
    // If there's only one, suggest that one, but not in place of a time.
    let only =
        declared.first().filter(|_| declared.len() == 1 && check_name(name).is_ok()).copied();
    let meant = closest_match(name.text, &declared).or(only).map(str::to_owned);
    let problem = problem(name.text.into(), declared.join(", ").into());
    Diagnostic::at(problem, name).with_fix_if_any(name.span, meant).into()
}

fn missing_line(
    is_reported: bool,
    here: Word,
    line: &str,
    problem: fn(String) -> Problem,
) -> ParseError {
    if is_reported {
        return ParseError::AlreadyReported;
    }
    let problem = problem(line.trim().to_owned());
    let missing = Diagnostic::at(problem, here);
    missing.with_fix(Span::default(), line).into()
}
