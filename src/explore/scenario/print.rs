//! Writes statements as text.

use super::build::Scenario;
use crate::{
    ids::{Cast, LockId, RowId, StoreId, TaskId, Value},
    time::Ms,
    timeline::{
        ast::{
            Action, AskKind, ClientFault, Guarded, Job, LockFault, Peer, ReadHow, Spanned,
            Statement, Timeline, TokenChoice, Travel, Write,
        },
        spell_name,
    },
};

/// Prints with the names and the units of this scenario's text. Where it has one lock or store, that isn't named.
#[derive(Clone, Copy)]
pub(crate) struct Printer<'t>(pub(crate) &'t Scenario);

fn flag(is_set: bool, words: &str) -> String {
    if is_set { words.to_owned() } else { String::new() }
}

fn option(words: &str, value: Option<impl ToString>) -> String {
    value.map_or_else(String::new, |value| [words, " ", &value.to_string()].concat())
}

pub(crate) fn value(value: Value, cast: &Cast) -> String {
    match value {
        Value::Text(text) => format!("\"{}\"", cast.text(text).raw()),
        Value::Number(number) => format!("\"{number}\""),
    }
}

/// With a space before it. The row without a name is left out.
pub(crate) fn row(row: RowId, cast: &Cast) -> String {
    option(" row", (row != RowId(0)).then(|| spell_name(cast.row(row).raw())))
}

impl Printer<'_> {
    pub(crate) fn statement(self, statement: &Statement) -> String {
        let cast = &self.0.timeline.cast;
        let (subject, rest) = match statement {
            Statement::Do(client, action) => (cast.client(*client), self.action(action)),
            Statement::ClientFault(client, fault) => (cast.client(*client), self.fault(fault)),
            // A clock that is set to end a lease.
            Statement::LockFault(lock, LockFault::Clock { by_ms }, _)
                if u32::try_from(*by_ms)
                    == Ok(self.0.timeline.locks[lock.index()].lease.value.0) =>
            {
                let lease = self.0.timeline.locks[lock.index()].lease;
                (cast.lock(*lock), format!("clock +{}", self.length(lease)))
            }
            Statement::LockFault(lock, fault, _) => (cast.lock(*lock), fault.to_text()),
            Statement::StoreFault(store, fault) => (cast.store(*store), fault.to_text(cast)),
            Statement::Resumes(client) => (cast.client(*client), "resumes".to_owned()),
            Statement::Restarts(client) => (cast.client(*client), "restarts".to_owned()),
            Statement::LeaseExpires(of) => {
                return format!(
                    "lease{} expires",
                    option(" of", of.map(|it| spell_name(cast.client(it).raw())))
                );
            }
        };
        [&spell_name(subject.raw()), " ", &rest].concat()
    }

    /// What follows the client's name.
    pub(crate) fn action(self, action: &Action) -> String {
        let guarded = |it: &Guarded| self.write(&it.write) + &self.time(" after", it.gap);
        let place =
            |store, row, lock| self.store("", store) + &self.row(row) + &self.lock(" under", lock);
        match action {
            Action::Ask(ask) => {
                let verb = match ask.kind {
                    AskKind::Acquire => "acquire",
                    AskKind::Renew => "renew",
                    AskKind::Release | AskKind::ReleaseUnchecked => "release",
                };
                let unchecked = flag(ask.kind == AskKind::ReleaseUnchecked, " unchecked");
                let way = self.travel(ask.travel) + &self.time(" reply delay", ask.reply_delay);
                let lease = self.time(" lease", ask.lease);
                [verb, &self.lock("", ask.lock), &lease, &unchecked, &way].concat()
            }
            Action::Mint(lock) => ["mint", &self.lock("", *lock)].concat(),
            Action::Check(lock) => format!("check{}", self.lock("", *lock)),
            Action::Raise { lock, store, row, token } => {
                format!("raise{}{}", place(*store, *row, *lock), option(" with token", *token))
            }
            Action::Pause(length) => self.time("pause", Some(*length)),
            Action::Work(job) => self.job(job),
            Action::Write(write) => self.write(write),
            Action::CheckThenWrite(it) => ["check then ", &guarded(it)].concat(),
            Action::RenewThenWrite(it) => ["renew then ", &guarded(it)].concat(),
            Action::Retry(again) => ["retry", &self.travel(*again)].concat(),
            Action::Read { store, row, lock, how } => {
                let how = match how {
                    ReadHow::Plain => "",
                    ReadHow::Fenced => " fenced",
                    ReadHow::Cache => " from cache",
                };
                ["read", &place(*store, *row, *lock), how].concat()
            }
        }
    }

    fn write(self, write: &Write) -> String {
        let value = match write.adds {
            true => format!("write {:+}", write.value.number()),
            false => ["write ", &self.value(write.value)].concat(),
        };
        let token = match write.token {
            TokenChoice::Own => String::new(),
            TokenChoice::Given(token) => format!(" with token {token}"),
            TokenChoice::Absent => " without token".to_owned(),
        };
        [
            value,
            option(" min", write.min),
            flag(write.from_read, " from read"),
            self.store(" to", write.store),
            self.row(write.row),
            self.lock(" under", write.lock),
            token,
            option(" operation", write.operation),
            option(
                " key",
                write.key.map(|key| format!("\"{}\"", self.0.timeline.cast.key(key).raw())),
            ),
            self.task(write.task),
            flag(write.undoing, " undoing"),
            self.travel(write.travel),
        ]
        .concat()
    }

    fn job(self, job: &Job) -> String {
        [
            self.time("work", Some(job.length)),
            self.task(job.task),
            job.lock.map_or_else(String::new, |lock| self.lock(" under", lock)),
            self.time(" renewing every", job.renewing),
            flag(job.while_held, " while held"),
            flag(job.release.is_some(), " then release"),
            flag(job.release == Some(true), " unchecked"),
        ]
        .concat()
    }

    fn fault(self, fault: &ClientFault) -> String {
        let Timeline { cast, locks, stores, .. } = &self.0.timeline;
        match fault {
            ClientFault::Crash { length, keeps_token } => {
                self.time("crash", Some(*length)) + &flag(*keeps_token, " keeps token")
            }
            ClientFault::Partition { from, keeps_messages } => {
                let names = from.iter().map(|peer| match *peer {
                    Peer::Lock(lock) => spell_name(cast.lock(lock).raw()),
                    Peer::Store(store) => spell_name(cast.store(store).raw()),
                });
                let is_all = from.len() == locks.len() + stores.len();
                let from = option(" from", (!is_all).then(|| names.collect::<Vec<_>>().join(", ")));
                ["partition", &from, &flag(*keeps_messages, " keeps messages")].concat()
            }
            ClientFault::Heal => "heal".to_owned(),
            ClientFault::Clock { by_ms } => LockFault::Clock { by_ms: *by_ms }.to_text(),
        }
    }

    /// As the text has it, such as `2h`, unless the value was changed.
    pub(crate) fn length(self, length: Spanned<Ms>) -> String {
        let written = length.span.of(&self.0.text);
        if written.parse() == Ok(length.value) {
            written.to_owned()
        } else {
            length.value.to_string()
        }
    }

    fn time(self, words: &str, time: Option<Spanned<Ms>>) -> String {
        option(words, time.map(|time| self.length(time)))
    }

    fn travel(self, Travel { delay, lost, reply_lost, copy }: Travel) -> String {
        [
            self.time(" delay", delay),
            flag(lost, " lost"),
            self.time(" copy after", copy),
            flag(reply_lost, " reply lost"),
        ]
        .concat()
    }

    pub(crate) fn value(self, written: Value) -> String {
        value(written, &self.0.timeline.cast)
    }

    pub(crate) fn lock(self, word: &str, lock: LockId) -> String {
        option(
            word,
            (self.0.timeline.locks.len() > 1)
                .then(|| spell_name(self.0.timeline.cast.lock(lock).raw())),
        )
    }

    fn row(self, id: RowId) -> String {
        row(id, &self.0.timeline.cast)
    }

    fn store(self, word: &str, store: StoreId) -> String {
        option(
            word,
            (self.0.timeline.stores.len() > 1)
                .then(|| spell_name(self.0.timeline.cast.store(store).raw())),
        )
    }

    fn task(self, task: Option<TaskId>) -> String {
        option(" task", task.map(|task| spell_name(self.0.timeline.cast.task(task).raw())))
    }
}
