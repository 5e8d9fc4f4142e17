//! Writes suggested statements in the timeline language.

use super::{Scene, Suggestion, SuggestionKind, free_letter};
use crate::{
    ids::{ClientId, LockId, RowId, StoreId, Value},
    sim::Place,
    store::Policy,
    timeline::{
        ast::{Line, LockFault, StoreFault},
        words::{FROM_READ, spell_name},
    },
};

impl Scene<'_> {
    /// A client acquires a lock.
    pub(super) fn acquires(&self, client: ClientId, lock: LockId) -> Suggestion {
        let name = &spell_name(self.timeline.cast.client(client).raw());
        Suggestion { client: Some(client), ..self.asks(SuggestionKind::Acquire, name, lock) }
    }

    /// A new client acquires a lock.
    pub(super) fn new_client_acquires(&self, lock: LockId) -> Option<Suggestion> {
        let name = free_letter(&self.timeline.cast)?;
        Some(self.asks(SuggestionKind::NewClientAcquires, &name, lock))
    }

    fn asks(&self, kind: SuggestionKind, name: &str, lock: LockId) -> Suggestion {
        let statement = self.with_lock(&[name, " acquire"].concat(), " ", lock);
        let about = (self.timeline.locks.len() > 1).then_some(Place::Lock(lock));
        Suggestion { kind, client: None, about, statement }
    }

    /// A client writes.
    pub(super) fn writes(&self, client: ClientId, store: StoreId, lock: LockId) -> Suggestion {
        let name = &spell_name(self.timeline.cast.client(client).raw());
        let statement = [name, " ", &self.write(client, store, lock)].concat();
        let about = (self.timeline.stores.len() > 1).then_some(Place::Store(store));
        Suggestion { kind: SuggestionKind::Write, client: Some(client), about, statement }
    }

    /// A fault of a lock.
    pub(super) fn lock_fault(&self, lock: LockId, fault: LockFault) -> Suggestion {
        let name = &spell_name(self.timeline.cast.lock(lock).raw());
        fault_of(SuggestionKind::LockFault(fault), name, &fault.to_text())
    }

    /// A fault of a store.
    pub(super) fn store_fault(&self, store: StoreId, fault: StoreFault) -> Suggestion {
        let cast = &self.timeline.cast;
        let name = &spell_name(cast.store(store).raw());
        fault_of(SuggestionKind::StoreFault(fault), name, &fault.to_text(cast))
    }

    /// `write "a1" to S row R under L`, plus whatever the store's policy needs. No other line
    /// writes this value. From a number, it takes one if one is left.
    pub(super) fn write(&self, client: ClientId, store: StoreId, lock: LockId) -> String {
        self.write_or_subtract(client, store, lock, "write -1 min 0")
    }

    /// A write of a new value, or `subtraction` if the row holds a number.
    fn write_or_subtract(
        &self,
        client: ClientId,
        store: StoreId,
        lock: LockId,
        subtraction: &str,
    ) -> String {
        let write = match self.first_row(store).value {
            Some(Value::Number(_)) => subtraction.to_owned(),
            _ => format!("write \"{}\"", self.fresh_value(client)),
        };
        self.addressed(&write, store, self.first_row_id(store), lock)
    }

    /// A value that no line writes yet.
    pub(in crate::edit) fn fresh_value(&self, client: ClientId) -> String {
        fresh(&self.value_prefix(client), &self.timeline.cast.values)
    }

    /// Adds to a write where it goes, and whatever the store's policy needs.
    pub(in crate::edit) fn addressed(
        &self,
        write: &str,
        store: StoreId,
        row: RowId,
        lock: LockId,
    ) -> String {
        let cast = &self.timeline.cast;
        let words = self.with_store(write, " to ", store);
        let words = self.with_lock(&(words + &self.row(row)), " under ", lock);
        let policy = self.timeline.stores.get(store.index()).map(|spec| spec.policy.value);
        match policy {
            Some(Policy::Keyed | Policy::KeyOnce) => {
                [&words, " key \"", &fresh("k", &cast.keys), "\""].concat()
            }
            Some(Policy::Operation) => format!("{words} operation {}", self.next_operation()),
            _ => words,
        }
    }

    /// How a client's values begin, so that they say who wrote them: with its initial, unless another client has that too.
    fn value_prefix(&self, client: ClientId) -> String {
        let initial = |name: &str| name.chars().take(1).collect::<String>().to_ascii_lowercase();
        let (cast, name) = (&self.timeline.cast, self.timeline.cast.client(client).raw());
        let alike = cast.clients.iter().filter(|other| initial(other) == initial(name));
        if alike.count() > 1 { format!("{name}-") } else { initial(name) }
    }

    /// The same write, worked out from what the client has read. The client's own sum has no lower limit.
    pub(super) fn write_from_read(&self, client: ClientId, store: StoreId, lock: LockId) -> String {
        self.write_or_subtract(client, store, lock, "write -1") + FROM_READ
    }

    /// `raise S row R under L`
    pub(super) fn raise(&self, store: StoreId, lock: LockId) -> String {
        let words = self.with_store("raise", " ", store) + &self.row(self.first_row_id(store));
        self.with_lock(&words, " under ", lock)
    }

    /// `read S row R`
    pub(in crate::edit) fn read(&self, store: StoreId, row: RowId) -> String {
        self.with_store("read", " ", store) + &self.row(row)
    }

    /// Names the lock if there are several.
    pub(in crate::edit) fn with_lock(&self, words: &str, before: &str, lock: LockId) -> String {
        let cast = &self.timeline.cast;
        match cast.locks.len() > 1 {
            true => [words, before, &spell_name(cast.lock(lock).raw())].concat(),
            false => words.to_owned(),
        }
    }

    /// Names the store if there are several.
    fn with_store(&self, words: &str, before: &str, store: StoreId) -> String {
        let cast = &self.timeline.cast;
        match cast.stores.len() > 1 {
            true => [words, before, &spell_name(cast.store(store).raw())].concat(),
            false => words.to_owned(),
        }
    }

    /// ` row R`, unless it's the default row.
    fn row(&self, row: RowId) -> String {
        if row == RowId::default() {
            return String::new();
        }
        format!(" row {}", spell_name(self.timeline.cast.row(row).raw()))
    }

    /// The next operation number: one above the highest in the text.
    fn next_operation(&self) -> u32 {
        let writes = self.timeline.lines.iter().filter_map(Line::write);
        writes.filter_map(|write| write.operation).max().unwrap_or(0).saturating_add(1)
    }
}

fn fault_of(kind: SuggestionKind, name: &str, words: &str) -> Suggestion {
    Suggestion { kind, client: None, about: None, statement: [name, " ", words].concat() }
}

/// The first of `a1`, `a2` … that isn't used yet.
fn fresh(prefix: &str, used: &[String]) -> String {
    let names = (1_u32..).map(|number| format!("{prefix}{number}"));
    names.into_iter().find(|name| !used.contains(name)).unwrap_or_default()
}
