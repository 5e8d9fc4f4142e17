//! Writes statements as text.

use crate::{
    ids::{LockId, RowId, StoreId, TaskId, Value},
    time::Ms,
    timeline::ast::{
        Action, AskKind, ClientFault, Guarded, Job, LockFault, Peer, ReadHow, Spanned, Statement,
        Timeline, TokenChoice, Travel, Write,
    },
};

/// Prints with the names of this timeline. Where it has one lock or store, that isn't named.
#[derive(Clone, Copy)]
pub(super) struct Printer<'t>(pub(super) &'t Timeline);

fn flag(is_set: bool, words: &str) -> String {
    if is_set { words.to_owned() } else { String::new() }
}

fn option(words: &str, value: Option<impl ToString>) -> String {
    value.map_or_else(String::new, |value| [words, " ", &value.to_string()].concat())
}

fn time(words: &str, time: Option<Spanned<Ms>>) -> String {
    option(words, time.map(|it| it.value))
}

fn travel(travel: Travel) -> String {
    let Travel { delay, lost, reply_lost, copy } = travel;
    [
        time(" delay", delay),
        flag(lost, " lost"),
        time(" copy after", copy),
        flag(reply_lost, " reply lost"),
    ]
    .concat()
}

impl Printer<'_> {
    pub(super) fn statement(self, statement: &Statement) -> String {
        let cast = &self.0.cast;
        let (subject, rest) = match statement {
            Statement::Do(client, action) => (cast.client(*client), self.action(action)),
            Statement::ClientFault(client, fault) => (cast.client(*client), self.fault(fault)),
            Statement::LockFault(lock, fault, _) => (cast.lock(*lock), fault.to_text()),
            Statement::StoreFault(store, fault) => (cast.store(*store), fault.to_text(cast)),
            Statement::Resumes(client) => (cast.client(*client), "resumes".to_owned()),
            Statement::Restarts(client) => (cast.client(*client), "restarts".to_owned()),
            Statement::LeaseExpires(of) => {
                return format!(
                    "lease{} expires",
                    option(" of", of.map(|it| cast.client(it).raw()))
                );
            }
        };
        [subject.raw(), " ", &rest].concat()
    }

    /// What follows the client's name.
    pub(super) fn action(self, action: &Action) -> String {
        let guarded = |it: &Guarded| self.write(&it.write) + &time(" after", it.gap);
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
                let way = travel(ask.travel) + &time(" reply delay", ask.reply_delay);
                [verb, &self.lock("", ask.lock), &unchecked, &way].concat()
            }
            Action::Mint(lock) => ["mint", &self.lock("", *lock)].concat(),
            Action::Raise { lock, store, row } => ["raise", &place(*store, *row, *lock)].concat(),
            Action::Pause(length) => time("pause", Some(*length)),
            Action::Work(job) => self.job(job),
            Action::Write(write) => self.write(write),
            Action::CheckThenWrite(it) => ["check then ", &guarded(it)].concat(),
            Action::RenewThenWrite(it) => ["renew then ", &guarded(it)].concat(),
            Action::Retry(again) => ["retry", &travel(*again)].concat(),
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
            option(" key", write.key.map(|key| format!("\"{}\"", self.0.cast.key(key).raw()))),
            self.task(write.task),
            flag(write.undoing, " undoing"),
            travel(write.travel),
        ]
        .concat()
    }

    fn job(self, job: &Job) -> String {
        [
            time("work", Some(job.length)),
            self.task(job.task),
            job.lock.map_or_else(String::new, |lock| self.lock(" under", lock)),
            time(" renewing every", job.renewing),
            flag(job.while_held, " while held"),
            flag(job.release.is_some(), " then release"),
            flag(job.release == Some(true), " unchecked"),
        ]
        .concat()
    }

    fn fault(self, fault: &ClientFault) -> String {
        let Timeline { cast, locks, stores, .. } = self.0;
        match fault {
            ClientFault::Crash { length, keeps_token } => {
                time("crash", Some(*length)) + &flag(*keeps_token, " keeps token")
            }
            ClientFault::Partition { from, keeps_messages } => {
                let names = from.iter().map(|peer| match *peer {
                    Peer::Lock(lock) => cast.lock(lock).raw(),
                    Peer::Store(store) => cast.store(store).raw(),
                });
                let is_all = from.len() == locks.len() + stores.len();
                let from = option(" from", (!is_all).then(|| names.collect::<Vec<_>>().join(", ")));
                ["partition", &from, &flag(*keeps_messages, " keeps messages")].concat()
            }
            ClientFault::Heal => "heal".to_owned(),
            ClientFault::Clock { by_ms } => LockFault::Clock { by_ms: *by_ms }.to_text(),
        }
    }

    pub(super) fn value(self, value: Value) -> String {
        match value {
            Value::Text(text) => format!("\"{}\"", self.0.cast.text(text).raw()),
            Value::Number(number) => format!("\"{number}\""),
        }
    }

    pub(super) fn lock(self, word: &str, lock: LockId) -> String {
        option(word, (self.0.locks.len() > 1).then(|| self.0.cast.lock(lock).raw()))
    }

    pub(super) fn row(self, row: RowId) -> String {
        option(" row", (row != RowId(0)).then(|| self.0.cast.row(row).raw()))
    }

    fn store(self, word: &str, store: StoreId) -> String {
        option(word, (self.0.stores.len() > 1).then(|| self.0.cast.store(store).raw()))
    }

    fn task(self, task: Option<TaskId>) -> String {
        option(" task", task.map(|task| self.0.cast.task(task).raw()))
    }
}
