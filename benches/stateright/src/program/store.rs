//! A store with one row, and what each policy accepts.

use super::{Value, Write};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum Policy {
    #[default]
    Any,
    Greater,
    GreaterOrEqual,
    Operation,
    Keyed,
    KeyOnce,
    Holder,
    Version,
    Content,
    Absent,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Settings {
    pub policy: Policy,
    pub start: Value,
    pub volatile: bool,
    pub keeps_lock: bool,
}

impl Settings {
    fn is_fence(self) -> bool {
        matches!(
            self.policy,
            Policy::Greater | Policy::GreaterOrEqual | Policy::Operation | Policy::Keyed
        )
    }

    fn has_watermark(self) -> bool {
        self.is_fence() || (self.policy == Policy::Holder && !self.keeps_lock)
    }
}

/// A grant of the lock; all 0 for none. After a failover, two grants may have the same token.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Grant {
    pub number: u8,
    pub token: u8,
}

/// What a read returns.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Row {
    pub value: Value,
    /// How many writes were applied.
    pub writes: u8,
}

/// A write as it's sent. A retry and a duplicate equal their original.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Request {
    pub worker: usize,
    /// The place of its instruction. Jumps only go forward, so later writes have higher ones.
    pub place: usize,
    /// The place of the first attempt at the same addition.
    pub first: usize,
    pub write: Write,
    pub grant: Grant,
    /// What the value was made from.
    pub read: Option<Row>,
}

#[derive(Clone, Copy)]
pub(super) enum Answer {
    Applied,
    /// This write had the same key.
    Replayed(Request),
    /// Rejected for its token, or for lack of a key.
    Refused,
    /// Rejected for what the row holds.
    Conflict,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Store {
    pub row: Row,
    /// The watermark, and the latest operation under it.
    pub seen: (u8, u8),
    /// The applied writes, if the store looks at keys.
    pub recorded: Vec<Request>,
}

impl Store {
    /// Returns whether it's accepted.
    pub fn raise(&mut self, settings: Settings, token: u8) -> bool {
        if token == 0 || (settings.is_fence() && token < self.seen.0) {
            return false;
        }
        if settings.has_watermark() && token != self.seen.0 {
            self.seen = (token, 0);
        }
        true
    }

    /// Returns whether it's accepted.
    pub fn fenced_read(&mut self, settings: Settings, token: u8, held: Grant) -> bool {
        match settings.policy {
            Policy::Holder => self.is_holder(settings, token, held) && self.raise(settings, token),
            _ => !settings.is_fence() || self.raise(settings, token),
        }
    }

    fn is_holder(&self, settings: Settings, token: u8, held: Grant) -> bool {
        token != 0
            && if settings.keeps_lock {
                token == held.token
            } else {
                [0, token].contains(&self.seen.0)
            }
    }

    pub fn write(&mut self, settings: Settings, request: Request, held: Grant) -> Answer {
        let Request { write, read, grant: Grant { token, .. }, .. } = request;
        if let Some(first) = self.recorded.iter().find(|it| it.write.key == write.key) {
            return Answer::Replayed(*first);
        }
        let needs_key = matches!(settings.policy, Policy::Keyed | Policy::KeyOnce);
        let is_entitled = match settings.policy {
            Policy::Greater => token > self.seen.0,
            Policy::GreaterOrEqual | Policy::Keyed => token != 0 && token >= self.seen.0,
            Policy::Operation => token != 0 && (token, write.operation) > self.seen,
            Policy::Holder => self.is_holder(settings, token, held),
            _ => true,
        };
        if !is_entitled || (needs_key && write.key.is_none()) {
            return Answer::Refused;
        }
        let conflicts = match settings.policy {
            Policy::Version => read.is_some_and(|read| read != self.row),
            Policy::Content => read.is_some_and(|read| read.value != self.row.value),
            Policy::Absent => self.row.value != Value::Empty,
            _ => false,
        };
        let value = match write.adds {
            true => Value::Number(self.row.value.number() + write.value.number()),
            false => write.value,
        };
        if conflicts || write.min.is_some_and(|min| value.number() < min) {
            return Answer::Conflict;
        }
        self.row = Row { value, writes: self.row.writes + 1 };
        if settings.has_watermark() {
            self.seen =
                (token, if settings.policy == Policy::Operation { write.operation } else { 0 });
        }
        self.recorded.extend(needs_key.then_some(request));
        Answer::Applied
    }
}
