//! Writes the steps of a run as the statements of a timeline. Each line expects the answer that its worker got.
//!
//! A timeline's client always uses its latest grant, its latest token and its latest read, while a worker passes what
//! it likes. So this module follows what the timeline's clients know, and names what differs. A refused request that
//! no statement can express has changed nothing, and becomes a comment.

use super::{
    labels::Labels,
    plan::{DEFAULT_LEASE, Plan},
    request::{Call, Reply, Request, WriteCall},
    step::{Step, StepEvent},
};
use crate::{
    facade::{Lease, Written},
    ids::ValueId,
    lang::say,
    store::{Policy, Reason},
    time::Ms,
    timeline::grammar::reason_word,
    token::Token,
};
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

/// A timeline whose times can still change.
pub(super) struct Script {
    /// The lines before the first statement.
    pub(super) header: Vec<String>,
    pub(super) lines: Vec<Line>,
}

pub(super) struct Line {
    pub(super) at: Ms,
    pub(super) worker: String,
    pub(super) kind: LineKind,
}

pub(super) enum LineKind {
    /// What follows the worker's name, and what follows the arrow.
    Statement(String, String),
    /// The same for a request that the simulator doesn't run.
    Comment(String, String),
    Pause,
    /// The end of the pause, which has no text.
    Wake,
}

/// How a run is written.
#[derive(Clone, Copy)]
pub(super) struct Style<'s> {
    /// The timeline's policy: the store's own or, in place of a compare-and-set, [`Policy::Any`].
    pub(super) policy: Policy,
    /// Whether a write depends on its worker's read of that row, unless its call says otherwise.
    pub(super) infers_reads: bool,
    pub(super) describe: &'s dyn Fn(ValueId) -> String,
}

/// Workers, locks and the store share one kind of name in a timeline.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Subject<'s> {
    Worker(usize),
    Lock(&'s str),
    Store,
}

/// What a timeline's client knows of a lock.
#[derive(Clone, Copy, Default)]
struct Belief {
    /// The number of its latest grant, or 0.
    grant: u32,
    token: Option<Token>,
    is_released: bool,
}

#[derive(Default)]
struct Client<'s> {
    beliefs: BTreeMap<&'s str, Belief>,
    read_rows: BTreeSet<&'s str>,
    last_write: Option<&'s Request>,
}

struct Writer<'s> {
    plan: &'s Plan,
    style: Style<'s>,
    /// The lease that each lock is declared with.
    leases: BTreeMap<&'s str, Ms>,
    rows: BTreeSet<&'s str>,
    /// The keys that come with different values, each with the number of its task.
    tasks: BTreeMap<&'s str, usize>,
    clients: Vec<Client<'s>>,
    subjects: Labels<Subject<'s>>,
    row_names: Labels<&'s str>,
    value_texts: BTreeMap<ValueId, String>,
    values: Labels<ValueId>,
    key_texts: BTreeMap<&'s str, String>,
    keys: Labels<&'s str>,
}

impl Script {
    pub(super) fn new(plan: &Plan, steps: &[Step], style: Style<'_>) -> Self {
        let about_rows = answers(steps).filter(|(_, request, _)| request.call.is_about_row());
        let rows: BTreeSet<&str> =
            about_rows.map(|(_, request, _)| request.target.as_str()).collect();
        let mut values: BTreeSet<ValueId> =
            rows.iter().filter_map(|row| plan.store.get(row).copied()).collect();
        let mut keys = BTreeSet::new();
        for (_, request, _) in answers(steps) {
            match &request.call {
                Call::Write(write) => {
                    values.insert(write.value);
                    keys.extend(write.key.as_deref());
                }
                Call::Recorded => keys.extend([request.target.as_str()]),
                _ => {}
            }
        }

        let mut writer = Writer {
            plan,
            style,
            leases: declared_leases(steps),
            rows,
            tasks: tasks(steps),
            clients: plan.workers.iter().map(|_| Client::default()).collect(),
            subjects: Labels::new(),
            row_names: Labels::new(),
            value_texts: values.into_iter().map(|value| (value, (style.describe)(value))).collect(),
            values: Labels::new(),
            key_texts: keys.into_iter().map(|key| (key, key.to_owned())).collect(),
            keys: Labels::new(),
        };

        // Workers come first, so that they keep their names.
        let workers: Vec<String> =
            (0..plan.workers.len()).map(|worker| writer.worker(worker)).collect();
        let mut header = writer.declarations();
        let mut lines = Vec::new();
        for Step { at, worker, event } in steps {
            let kind = match event {
                StepEvent::Answered(request, reply) => writer.request(*at, *worker, request, reply),
                StepEvent::Paused => LineKind::Pause,
                StepEvent::Woken => LineKind::Wake,
                StepEvent::Crashed => LineKind::Statement("crash".to_owned(), String::new()),
            };
            lines.push(Line { at: *at, worker: workers[*worker].clone(), kind });
        }
        header.append(&mut writer.values.legend);
        header.append(&mut writer.keys.legend);
        Self { header, lines }
    }
}

fn answers(steps: &[Step]) -> impl Iterator<Item = (Ms, &Request, &Reply)> {
    steps.iter().filter_map(|step| match &step.event {
        StepEvent::Answered(request, reply) => Some((step.at, request, reply)),
        StepEvent::Paused | StepEvent::Woken | StepEvent::Crashed => None,
    })
}

/// How long a lease lasts that was granted or renewed at this time.
fn length(at: Ms, lease: &Lease) -> Ms {
    Ms::try_from(lease.expires_at - Duration::from(at)).unwrap_or(Ms::FOREVER)
}

/// A lock is declared with its first lease, or with `forever` if it has such a lease, because no request can name that.
fn declared_leases(steps: &[Step]) -> BTreeMap<&str, Ms> {
    let mut leases: BTreeMap<&str, Option<Ms>> = BTreeMap::new();
    for (at, request, reply) in
        answers(steps).filter(|(_, request, _)| request.call.is_about_lock())
    {
        let declared = leases.entry(&request.target).or_default();
        if let Reply::Lease(lease) = reply
            && (declared.is_none() || lease.expires_at == Lease::FOREVER)
        {
            *declared = Some(length(at, lease));
        }
    }

    // A raise needs a lock, even if its token comes from elsewhere.
    if leases.is_empty()
        && answers(steps).any(|(_, request, _)| matches!(request.call, Call::Raise { .. }))
    {
        leases.insert("L", None);
    }
    leases.into_iter().map(|(lock, lease)| (lock, lease.unwrap_or(DEFAULT_LEASE))).collect()
}

/// Writes with one key are one operation, even if a retry has computed another value. A timeline says that with a task.
fn tasks(steps: &[Step]) -> BTreeMap<&str, usize> {
    let mut first_values = BTreeMap::new();
    let mut tasks = BTreeMap::new();
    for (_, request, _) in answers(steps) {
        if let Call::Write(WriteCall { key: Some(key), value, .. }) = &request.call
            && *first_values.entry(key).or_insert(value) != value
        {
            let number = tasks.len() + 1;
            tasks.entry(key.as_str()).or_insert(number);
        }
    }
    tasks
}

impl<'s> Writer<'s> {
    fn worker(&mut self, worker: usize) -> String {
        self.subjects.name(Subject::Worker(worker), &self.plan.workers[worker])
    }

    /// The lock's name after `words`. A timeline's only lock needs neither.
    fn lock(&mut self, words: &str, lock: &'s str) -> String {
        if self.leases.len() < 2 {
            return String::new();
        }
        format!("{words} {}", self.subjects.name(Subject::Lock(lock), lock))
    }

    fn row(&mut self, row: &'s str) -> String {
        self.row_names.name(row, row)
    }

    fn value(&mut self, value: ValueId) -> String {
        self.values.value(value, 'v', &self.value_texts)
    }

    fn key(&mut self, key: &'s str) -> String {
        self.keys.value(key, 'k', &self.key_texts)
    }

    fn declarations(&mut self) -> Vec<String> {
        let mut lines = Vec::new();
        for (lock, lease) in &self.leases {
            lines.push(format!(
                "lock {}  lease {lease}",
                self.subjects.name(Subject::Lock(lock), lock)
            ));
        }

        let mut rows = Vec::new();
        for row in self.rows.clone() {
            let first = self.plan.store.get(row).map(|value| format!(" = {}", self.value(*value)));
            rows.push(self.row(row) + &first.unwrap_or_default());
        }
        if !rows.is_empty() {
            let name = self.subjects.name(Subject::Store, "DB");
            lines.push(format!(
                "store {name}  accepts {}  rows {}",
                self.style.policy,
                rows.join(", ")
            ));
        }
        let own_policy = self.plan.store.policy();
        if own_policy != self.style.policy {
            lines.push(say!(self.plan.lang,
                zh: "# 存储本来是{own_policy}，但有的写入没有带上最近一次读到的行。被拒绝的写入写成了注释。",
                en: "# The store accepts {own_policy}, but a write didn't carry its latest read. Rejected writes are comments."));
        }
        lines.extend(self.plan.allowed.iter().map(|harm| format!("allow {harm}")));
        lines
    }

    fn request(&mut self, at: Ms, worker: usize, request: &'s Request, reply: &Reply) -> LineKind {
        let target = request.target.as_str();
        let statement = match &request.call {
            Call::Read => {
                self.clients[worker].read_rows.insert(target);
                format!("read row {}", self.row(target))
            }
            Call::Raise { token } => {
                format!("raise row {}{}", self.row(target), self.token(worker, Some(*token)))
            }
            Call::Write(write) => self.write(worker, request, write, reply),
            Call::Recorded => format!("recorded {}", self.key(target)),
            _ => self.lock_request(at, request, reply),
        };
        let expected = self.expectation(&request.call, reply);
        if !self.is_expressible(worker, request, reply) {
            return LineKind::Comment(statement, expected);
        }
        self.learn(worker, request, reply);
        LineKind::Statement(statement, expected)
    }

    fn lock_request(&mut self, at: Ms, request: &'s Request, reply: &Reply) -> String {
        let mut statement = format!("{}{}", request.call.name(), self.lock("", &request.target));
        match (&request.call, reply) {
            (Call::ReleaseUnchecked, _) => statement += " unchecked",
            (Call::Acquire { .. } | Call::Renew { .. }, Reply::Lease(lease))
                if self.leases.get(request.target.as_str()) != Some(&length(at, lease)) =>
            {
                statement += &format!(" lease {}", length(at, lease));
            }
            _ => {}
        }
        statement
    }

    fn write(
        &mut self,
        worker: usize,
        request: &'s Request,
        write: &'s WriteCall,
        reply: &Reply,
    ) -> String {
        let client = &self.clients[worker];
        // A rejected retry is no harm, unlike a rejected write of the holder. An applied one only sets the same value again.
        if reply.is_refusal() && client.last_write == Some(request) {
            return "retry".to_owned();
        }
        let depends = write.read.is_some() || (!write.is_blind && self.style.infers_reads);
        let is_from_read = depends && client.read_rows.contains(request.target.as_str());

        let mut statement =
            format!("write {} row {}", self.value(write.value), self.row(&request.target));
        if is_from_read {
            statement += " from read";
        }
        statement += &self.token(worker, write.token);
        if let Some(operation) = write.operation {
            statement += &format!(" operation {operation}");
        }
        if let Some(key) = &write.key {
            statement += &format!(" key {}", self.key(key));
            if let Some(task) = self.tasks.get(key.as_str()) {
                statement += &format!(" task T{task}");
            }
        }
        if *reply == Reply::Lost {
            statement += " reply lost";
        }
        statement
    }

    /// The options that make a write or a raise carry this token. It's made under the lock that the token is from, or
    /// else under the worker's latest.
    fn token(&mut self, worker: usize, token: Option<Token>) -> String {
        let fit = |(_, belief): &(&&str, &Belief)| {
            let is_granted = belief.grant > 0;
            (is_granted, belief.token == token, !belief.is_released, belief.grant)
        };
        let best = self.clients[worker].beliefs.iter().max_by_key(fit);
        let own_token = best.and_then(|(_, belief)| belief.token);
        let lock = best.map(|(lock, _)| *lock).or(self.leases.keys().next().copied());

        let under = lock.map(|lock| self.lock(" under", lock)).unwrap_or_default();
        match token {
            _ if token == own_token => under,
            Some(token) => format!("{under} with token {token}"),
            None => format!("{under} without token"),
        }
    }

    fn expectation(&mut self, call: &Call, reply: &Reply) -> String {
        match (call, reply) {
            (Call::Acquire { .. }, Reply::Lease(Lease { token, .. }))
            | (_, Reply::Token(token)) => {
                format!("token={token}")
            }
            (Call::Release { .. } | Call::ReleaseUnchecked, Reply::Lease(_)) => String::new(),
            (_, Reply::Lease(_)) => "granted".to_owned(),
            (_, Reply::Denied(_)) => "denied".to_owned(),
            (_, Reply::Row(row)) => self.read_value(row.value),
            (_, Reply::Recorded(value)) => self.read_value(*value),
            (_, Reply::Raised | Reply::Written(Written::Applied(_)) | Reply::Lost) => {
                "accepted".to_owned()
            }
            (_, Reply::Written(Written::Replayed(_))) => "replayed".to_owned(),
            (_, Reply::Rejected(Reason::KeyReused)) => "rejected key-reused".to_owned(),
            (_, Reply::Rejected(reason)) => format!("rejected {}", reason_word((*reason).into())),
        }
    }

    fn read_value(&mut self, value: Option<ValueId>) -> String {
        value.map_or_else(|| "empty".to_owned(), |value| format!("value={}", self.value(value)))
    }

    /// Whether a timeline's client would get this reply, too.
    fn is_expressible(&self, worker: usize, request: &Request, reply: &Reply) -> bool {
        match (&request.call, reply) {
            (Call::Renew { grant, .. } | Call::Check { grant } | Call::Release { grant }, _) => {
                let latest = self.clients[worker].beliefs.get(request.target.as_str());
                latest.is_some_and(|belief| belief.grant == *grant)
            }
            (Call::Recorded, _) | (_, Reply::Rejected(Reason::KeyReused | Reason::NoRow)) => false,
            (_, Reply::Rejected(_)) => self.style.policy == self.plan.store.policy(),
            _ => true,
        }
    }

    fn learn(&mut self, worker: usize, request: &'s Request, reply: &Reply) {
        let client = &mut self.clients[worker];
        let lock = request.target.as_str();
        match (&request.call, reply) {
            (Call::Acquire { .. } | Call::Renew { .. }, Reply::Lease(lease)) => {
                let belief =
                    Belief { grant: lease.number, token: Some(lease.token), is_released: false };
                client.beliefs.insert(lock, belief);
            }
            (Call::Release { .. } | Call::ReleaseUnchecked, _) => {
                client.beliefs.entry(lock).and_modify(|belief| belief.is_released = true);
            }
            (_, Reply::Token(token)) => {
                client.beliefs.entry(lock).or_default().token = Some(*token)
            }
            (Call::Write(_), _) => client.last_write = Some(request),
            _ => {}
        }
    }
}
