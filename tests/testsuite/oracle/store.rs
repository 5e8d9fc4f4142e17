//! A naive store: finds values, watermarks and rejections by reading a journal from the start.

use super::exhaust;
use fencelab::{
    ids::{KeyId, LockId, RowId, Value},
    store::{
        FencedStore, Policy, Read, Reason, Scope, Start, StoreImage, StoreSettings, WriteRequest,
    },
    token::Token,
};

/// A call to the store.
#[derive(Clone, Copy, Debug)]
enum Call {
    Write(WriteRequest),
    Raise(LockId, RowId, Token),
    ReadFenced(LockId, RowId, Option<Token>),
    Collect(Option<RowId>),
    Delete(RowId),
    Restart,
    Snapshot,
    Restore { raising: bool },
}

/// The journal entry of an accepted call.
#[derive(Clone, Copy, Debug)]
enum Entry {
    Written(WriteRequest),
    Raised(LockId, RowId, Token),
    Deleted(RowId),
    /// A write or raise from before a restore; only its watermark is left.
    Remembered(LockId, RowId, Token, u32),
    /// Deletes the watermark of one row, or all watermarks so far.
    Forgotten(Option<RowId>),
}

/// The result of a call.
#[derive(PartialEq, Eq, Debug)]
enum Answer {
    Yes,
    Replayed,
    No(Reason),
    Nothing,
}

/// The value after a write. The numbers here are small.
fn after(before: Option<&Value>, offer: &WriteRequest) -> Value {
    match before {
        Some(before) if offer.adds => Value::Number(number(*before) + number(offer.value)),
        _ => offer.value,
    }
}

fn number(value: Value) -> i64 {
    match value {
        Value::Number(number) => number,
        Value::Text(_) => 0,
    }
}

#[derive(Clone)]
struct Naive {
    settings: StoreSettings,
    journal: Vec<Entry>,
    snapshot: Option<(Vec<Entry>, Option<Vec<RowId>>)>,
}

impl Naive {
    /// Whether these two places share a watermark.
    fn same_mark(&self, a: (LockId, RowId), b: (LockId, RowId)) -> bool {
        match self.settings.scope {
            Scope::Shared => true,
            Scope::Row => a.1 == b.1,
            Scope::Lock => a == b,
        }
    }

    /// The tokens that count for the watermark of this place and haven't been deleted, each with its
    /// operation number, which is 0 for a raise.
    fn marks(&self, lock: LockId, row: RowId) -> Vec<(Token, u32)> {
        let mut marks = Vec::new();
        let shared = self.settings.scope == Scope::Shared;
        for entry in &self.journal {
            match *entry {
                Entry::Written(WriteRequest {
                    lock: l,
                    row: r,
                    token: Some(token),
                    operation,
                    ..
                }) if self.same_mark((l, r), (lock, row)) => {
                    marks.push((token, operation.unwrap_or(1)));
                }
                Entry::Raised(l, r, token) if self.same_mark((l, r), (lock, row)) => {
                    marks.push((token, 0));
                }
                Entry::Remembered(l, r, token, by) if self.same_mark((l, r), (lock, row)) => {
                    marks.push((token, by));
                }
                Entry::Forgotten(None) => marks.clear(),
                // A watermark that all rows share doesn't belong to one row.
                Entry::Forgotten(Some(r)) | Entry::Deleted(r) if r == row && !shared => {
                    marks.clear()
                }
                _ => {}
            }
        }
        marks
    }

    fn seen(&self, lock: LockId, row: RowId) -> Option<Token> {
        let marks = self.marks(lock, row);
        let latest = match self.settings.policy {
            Policy::Holder => marks.last().map(|mark| mark.0),
            _ => marks.iter().map(|mark| mark.0).max(),
        };
        match self.settings.start {
            Start::Seen(first) => Some(latest.unwrap_or(first)),
            _ => latest,
        }
    }

    fn is_null(&self, lock: LockId, row: RowId) -> bool {
        self.settings.start == Start::Null && self.marks(lock, row).is_empty()
    }

    /// The values that a row has had since it was last deleted.
    fn values(&self, row: RowId) -> Vec<Value> {
        let first = self.settings.data.iter().filter(|(it, _)| *it == row);
        let mut values: Vec<Value> = first.map(|(_, value)| *value).collect();
        for entry in &self.journal {
            match entry {
                Entry::Written(offer) if offer.row == row => {
                    let value = after(values.last(), offer);
                    values.push(value);
                }
                Entry::Deleted(deleted) if *deleted == row => values.clear(),
                _ => {}
            }
        }
        values
    }

    fn knows(&self, key: KeyId) -> bool {
        self.journal
            .iter()
            .any(|entry| matches!(entry, Entry::Written(offer) if offer.key == Some(key)))
    }

    /// Checks the token of a write.
    fn judge_token(&self, offer: &WriteRequest) -> Result<(), Reason> {
        let Some(token) = offer.token else { return Err(Reason::Missing) };
        if self.is_null(offer.lock, offer.row) {
            return Err(Reason::Null);
        }
        let Some(seen) = self.seen(offer.lock, offer.row) else { return Ok(()) };
        let policy = self.settings.policy;
        if policy == Policy::Holder {
            return if token == seen {
                Ok(())
            } else {
                Err(Reason::NotHolder { holder: Some(seen) })
            };
        }
        if token < seen {
            return Err(Reason::Stale { seen });
        }
        let marks = self.marks(offer.lock, offer.row);
        if policy == Policy::Greater && token == seen {
            return Err(Reason::Duplicate { seen });
        }
        let done = marks.iter().filter(|mark| mark.0 == token).map(|mark| mark.1).max();
        match done.filter(|last| offer.operation.unwrap_or(1) <= *last) {
            Some(last) if policy == Policy::Operation => Err(Reason::OldOperation { last }),
            _ => Ok(()),
        }
    }

    fn judge(&self, offer: &WriteRequest) -> Answer {
        if self.settings.rows.as_ref().is_some_and(|rows| !rows.contains(&offer.row)) {
            return Answer::No(Reason::NoRow);
        }
        let values = self.values(offer.row);
        let version = u32::try_from(values.len()).expect("few");
        let policy = self.settings.policy;
        let verdict = match policy {
            Policy::Any => Ok(()),
            Policy::Version | Policy::Content => {
                let is_same = |read: Read| match policy {
                    Policy::Version => read.version == version,
                    _ => read.value.as_ref() == values.last(),
                };
                if offer.read.is_none_or(is_same) {
                    Ok(())
                } else {
                    Err(Reason::Changed { version })
                }
            }
            Policy::Absent if values.is_empty() => Ok(()),
            Policy::Absent => Err(Reason::Exists),
            Policy::Keyed | Policy::KeyOnce => match offer.key {
                None => Err(Reason::NoKey),
                Some(key) if self.knows(key) => return Answer::Replayed,
                Some(_) if policy == Policy::KeyOnce => Ok(()),
                Some(_) => self.judge_token(offer),
            },
            _ => self.judge_token(offer),
        };
        let result = number(after(values.last(), offer));
        match (verdict, offer.min) {
            (Err(reason), _) => Answer::No(reason),
            (Ok(()), Some(0)) if result < 0 => Answer::No(Reason::BelowMin { result }),
            (Ok(()), _) => Answer::Yes,
        }
    }

    fn judge_raise(&self, lock: LockId, row: RowId, token: Token) -> Answer {
        let policy = self.settings.policy;
        let compares = matches!(
            policy,
            Policy::Greater | Policy::GreaterOrEqual | Policy::Operation | Policy::Keyed
        );
        if self.settings.rows.as_ref().is_some_and(|rows| !rows.contains(&row)) {
            return Answer::No(Reason::NoRow);
        }
        match self.seen(lock, row) {
            _ if !compares && policy != Policy::Holder => Answer::Nothing,
            _ if self.is_null(lock, row) => Answer::No(Reason::Null),
            Some(seen) if compares && token < seen => Answer::No(Reason::Stale { seen }),
            // Raising to the same token again changes nothing.
            Some(seen) if token == seen => Answer::Nothing,
            _ => Answer::Yes,
        }
    }

    fn call(&mut self, call: Call) -> Answer {
        let keeps_tokens = matches!(
            self.settings.policy,
            Policy::Greater
                | Policy::GreaterOrEqual
                | Policy::Operation
                | Policy::Keyed
                | Policy::Holder
        );
        match call {
            Call::Write(offer) => {
                let answer = self.judge(&offer);
                if answer == Answer::Yes {
                    self.journal.push(Entry::Written(offer));
                }
                return answer;
            }
            Call::Raise(lock, row, token) => {
                let answer = self.judge_raise(lock, row, token);
                if answer == Answer::Yes {
                    self.journal.push(Entry::Raised(lock, row, token));
                }
                return answer;
            }
            Call::ReadFenced(lock, row, token) => {
                if !keeps_tokens {
                    return Answer::Nothing;
                }
                let Some(token) = token else { return Answer::No(Reason::Missing) };
                if let (Policy::Holder, Some(holder)) = (self.settings.policy, self.seen(lock, row))
                    && token != holder
                {
                    return Answer::No(Reason::NotHolder { holder: Some(holder) });
                }
                return self.call(Call::Raise(lock, row, token));
            }
            Call::Collect(row) => self.journal.push(Entry::Forgotten(row)),
            Call::Delete(row) => {
                self.journal.push(Entry::Deleted(row));
                if let Some(rows) = &mut self.settings.rows {
                    rows.retain(|it| *it != row);
                }
            }
            Call::Restart if self.settings.volatile => self.journal.push(Entry::Forgotten(None)),
            Call::Restart => {}
            Call::Snapshot => {
                self.snapshot = Some((self.journal.clone(), self.settings.rows.clone()));
            }
            Call::Restore { raising } => self.restore(raising),
        }
        Answer::Nothing
    }

    fn restore(&mut self, raising: bool) {
        let Some((journal, rows)) = self.snapshot.clone() else { return };
        let before = std::mem::replace(&mut self.journal, journal);
        self.settings.rows = rows;
        if !raising {
            return;
        }
        // Tokens seen before the restore still count, whatever data was restored.
        let now = Self { journal: before.clone(), ..self.clone() };
        for entry in before {
            let (lock, row, token, by) = match entry {
                Entry::Written(WriteRequest {
                    lock, row, token: Some(token), operation, ..
                }) => (lock, row, token, operation.unwrap_or(1)),
                Entry::Raised(lock, row, token) => (lock, row, token, 0),
                Entry::Remembered(lock, row, token, by) => (lock, row, token, by),
                Entry::Written(_) | Entry::Deleted(_) | Entry::Forgotten(_) => continue,
            };
            if now.marks(lock, row).contains(&(token, by)) {
                self.journal.push(Entry::Remembered(lock, row, token, by));
            }
        }
    }
}

/// The state machine and the naive store, with the state machine's backup.
#[derive(Clone)]
struct Both {
    machine: FencedStore,
    naive: Naive,
    image: Option<StoreImage>,
}

fn machine(both: &mut Both, call: Call) -> Answer {
    let store = &mut both.machine;
    let before = store.clone();
    let raised = |result: Result<_, Reason>, store: &FencedStore| match result {
        Err(reason) => Answer::No(reason),
        Ok(_) if *store == before => Answer::Nothing,
        Ok(_) => Answer::Yes,
    };
    match call {
        Call::Write(offer) => match store.write(&offer) {
            Ok(accepted) if accepted.replayed => Answer::Replayed,
            Ok(_) => Answer::Yes,
            Err(reason) => Answer::No(reason),
        },
        Call::Raise(lock, row, token) => raised(store.raise(lock, row, token), store),
        Call::ReadFenced(lock, row, token) => raised(store.fenced_read(lock, row, token), store),
        Call::Collect(row) => {
            store.collect(row);
            Answer::Nothing
        }
        Call::Delete(row) => {
            store.delete(row);
            Answer::Nothing
        }
        Call::Restart => {
            store.restart();
            Answer::Nothing
        }
        Call::Snapshot => {
            both.image = Some(store.image());
            Answer::Nothing
        }
        Call::Restore { raising } => {
            if let Some(image) = both.image.clone() {
                store.restore(image, raising);
            }
            Answer::Nothing
        }
    }
}

const ROWS: [RowId; 2] = [RowId(0), RowId(1)];
const LOCKS: [LockId; 2] = [LockId(0), LockId(1)];

fn step(both: &mut Both, call: Call) {
    let expected = both.naive.call(call);
    let got = machine(both, call);
    let settings = &both.naive.settings;
    assert_eq!(got, expected, "{call:?} after {:?} in {settings:?}", both.naive.journal);
    for row in ROWS {
        let seen = both.machine.row(row);
        let values = both.naive.values(row);
        assert_eq!(seen.value, values.last().copied(), "{call:?} {settings:?}");
        assert_eq!(seen.version as usize, values.len(), "{call:?} {settings:?}");
        if settings.policy.keeps_token() {
            let marks = LOCKS.iter().map(|lock| both.naive.seen(*lock, row));
            assert_eq!(
                seen.watermark,
                marks.max().flatten(),
                "{call:?} after {:?} in {settings:?}",
                both.naive.journal
            );
        }
    }
}

/// The calls that matter for a policy. Their values differ, so that overwrites are noticed.
fn alphabet(policy: Policy, scope: Scope) -> Vec<Call> {
    let base = |token: u64| WriteRequest {
        token: Some(Token(token)),
        value: Value::Number(i64::try_from(token).expect("small")),
        ..WriteRequest::default()
    };
    let mut writes: Vec<WriteRequest> = match policy {
        Policy::Version | Policy::Content | Policy::Absent => {
            [(0, None), (1, Some(Value::Number(1))), (2, Some(Value::Number(2)))]
                .into_iter()
                .flat_map(|(version, value)| {
                    [1, 2].map(|token| WriteRequest {
                        read: Some(Read { version, value }),
                        ..base(token)
                    })
                })
                .collect()
        }
        _ => vec![base(1), base(2), base(3), WriteRequest { token: None, ..base(4) }],
    };
    match policy {
        Policy::Operation => {
            let more = writes.clone().into_iter().filter(|offer| offer.token == Some(Token(2)));
            let more: Vec<_> = more
                .flat_map(|it| {
                    [
                        WriteRequest { operation: Some(1), ..it },
                        WriteRequest { operation: Some(2), ..it },
                    ]
                })
                .collect();
            writes.extend(more);
        }
        Policy::Keyed | Policy::KeyOnce => {
            let keyed: Vec<_> = writes
                .iter()
                .map(|it| WriteRequest {
                    key: Some(KeyId(u32::from(number(it.value) % 2 != 0))),
                    ..*it
                })
                .collect();
            writes.extend(keyed);
        }
        _ => {}
    }
    let other_place = WriteRequest { row: ROWS[1], lock: LOCKS[1], ..base(2) };
    writes.push(WriteRequest { key: Some(KeyId(1)), ..other_place });
    // Two are taken, if two are left.
    let taken = WriteRequest { adds: true, min: Some(0), value: Value::Number(-2), ..base(2) };
    writes.push(WriteRequest { key: Some(KeyId(0)), ..taken });
    let mut calls: Vec<Call> = writes.into_iter().map(Call::Write).collect();
    if scope == Scope::Lock {
        calls.push(Call::Write(WriteRequest { lock: LOCKS[1], ..base(1) }));
    }
    calls.extend([1, 2].map(|token| Call::Raise(LOCKS[0], ROWS[0], Token(token))));
    calls.extend([
        Call::ReadFenced(LOCKS[0], ROWS[0], Some(Token(2))),
        Call::ReadFenced(LOCKS[0], ROWS[0], None),
    ]);
    calls.extend([
        Call::Collect(Some(ROWS[0])),
        Call::Collect(None),
        Call::Delete(ROWS[0]),
        Call::Restart,
    ]);
    calls.extend([
        Call::Snapshot,
        Call::Restore { raising: false },
        Call::Restore { raising: true },
    ]);
    calls
}

fn settings(policy: Policy) -> Vec<StoreSettings> {
    let plain = StoreSettings { replays_across_rows: true, ..StoreSettings::new(policy) };
    let mut all = vec![
        plain.clone(),
        StoreSettings {
            rows: Some(vec![ROWS[0]]),
            data: vec![(ROWS[0], Value::Number(3))],
            ..plain.clone()
        },
    ];
    if policy.keeps_token() {
        all.extend(
            [Scope::Shared, Scope::Lock].map(|scope| StoreSettings { scope, ..plain.clone() }),
        );
        all.extend(
            [Start::Null, Start::Seen(Token(2))]
                .map(|start| StoreSettings { start, ..plain.clone() }),
        );
        all.push(StoreSettings { volatile: true, ..plain });
    }
    all
}

#[test]
fn every_short_sequence_of_calls_has_the_naive_result() {
    const LENGTH: u32 = 4;
    let mut steps = 0;
    for policy in Policy::ALL {
        for settings in settings(policy) {
            let naive = Naive { settings: settings.clone(), journal: Vec::new(), snapshot: None };
            let both = Both { machine: FencedStore::new(settings.clone()), naive, image: None };
            steps += exhaust(&both, &alphabet(policy, settings.scope), LENGTH, &step);
        }
    }
    assert_eq!(steps, 5_806_432, "calls compared");
}
