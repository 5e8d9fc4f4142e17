//! What the clients of a text do, in a form that can be compared with another text: names instead of ids.

use super::grade::{Departure, Reason};
use crate::timeline::lines::implied_writes;
use fencelab::{
    Run,
    ids::{RowId, StoreId},
    time::Ms,
    timeline::{
        Parsed,
        ast::{
            Action, AskKind, ClientFault, LockFault, Peer, ReadHow, Statement, StoreFault,
            Timeline, TokenChoice, Travel, Write,
        },
    },
};
use std::iter::successors;

/// Something that a statement does. `check then write` has two steps, a write and a guard.
pub struct Step<'t> {
    pub statement: &'t Statement,
    /// The statement, as it's written.
    pub text: String,
    /// The client that does it, or the lock or store that it happens to.
    pub subject: &'t str,
    pub what: What,
    /// Of two steps at the same time, the upper line is first.
    pub start: (Ms, usize),
    /// How long after its start it ends, or reaches its store.
    pub length: Ms,
    pub travel: Travel,
}

/// What a step does.
#[derive(Clone, PartialEq)]
pub enum What {
    /// A `retry` is its client's last write again.
    Write(Written),
    Read(Target),
    /// A job, with its length and its name.
    Job(Ms, Option<String>),
    Acquire,
    Release,
    /// A request or an option that protects the work, such as `raise` or `key`, in words.
    Guard(String),
    /// A write's `min`.
    Minimum(u32),
    /// A pause or a fault, in words, without the settings that may repair it.
    Trouble(String),
}

/// A row in those stores, of all that a request passes, that hold results.
#[derive(Clone, PartialEq)]
pub struct Target {
    pub stores: Vec<String>,
    pub row: String,
}

/// The parts of a write that decide what the work is.
#[derive(Clone, PartialEq)]
pub struct Written {
    pub target: Target,
    pub value: String,
    /// The amount, if it adds.
    pub adds: Option<i64>,
    pub from_read: bool,
    pub undoing: bool,
    task: Option<String>,
    pub token: TokenChoice,
}

impl Step<'_> {
    /// Whether the two differ in no more than their times.
    pub fn is_same(&self, own: &Self) -> bool {
        self.subject == own.subject
            && self.what == own.what
            && self.is_retry() == own.is_retry()
            && self.delays() == own.delays()
            && self.mishaps() == own.mishaps()
    }

    /// Whether an answer's step does the work of this one. It may have gained a guard, a key or a minimum.
    pub fn is_done_by(&self, own: &Self) -> bool {
        self.subject == own.subject
            && match (&self.what, &own.what) {
                (What::Write(given), What::Write(own)) => {
                    (&given.target, &given.value, given.adds, given.undoing)
                        == (&own.target, &own.value, own.adds, own.undoing)
                        && (given.task.is_none() || given.task == own.task)
                        && [given.token, TokenChoice::Own].contains(&own.token)
                        // A store can add by itself, but it can't derive a text from what was read.
                        && (!given.from_read || own.from_read || given.adds.is_some())
                }
                (given, own) => given == own,
            }
    }

    /// Another kind of lock fails in other ways, so any fault of a lock may stand for another.
    pub fn has_topic_of(&self, own: &Self) -> bool {
        self.topic() == own.topic() || (self.lock_fault().is_some() && own.lock_fault().is_some())
    }

    /// Who does what, whatever the details.
    fn topic(&self) -> [&str; 2] {
        let verb = match &self.what {
            What::Write(_) if self.is_retry() => "retry",
            What::Write(_) => "write",
            What::Read(_) => "read",
            What::Job(..) => "work",
            What::Acquire => "acquire",
            What::Release => "release",
            What::Minimum(_) => "min",
            What::Guard(words) | What::Trouble(words) => {
                words.split(' ').next().unwrap_or_default()
            }
        };
        [self.subject, verb]
    }

    pub fn written(&self) -> Option<&Written> {
        if let What::Write(written) = &self.what { Some(written) } else { None }
    }

    pub fn lock_fault(&self) -> Option<LockFault> {
        match (self.statement, &self.what) {
            (Statement::LockFault(_, fault, _), What::Trouble(_)) => Some(*fault),
            _ => None,
        }
    }

    pub fn is_retry(&self) -> bool {
        matches!(self.statement, Statement::Do(_, Action::Retry(_)))
    }

    pub fn is_work(&self) -> bool {
        matches!(self.what, What::Write(_) | What::Job(..))
    }

    /// How long its request, a copy of that and its reply are on their way.
    pub fn delays(&self) -> [Option<Ms>; 3] {
        let reply = if let Statement::Do(_, Action::Ask(ask)) = self.statement {
            ask.reply_delay
        } else {
            None
        };
        [self.travel.delay, self.travel.copy, reply].map(|delay| delay.map(|delay| delay.value))
    }

    /// Whether its request is lost, whether its reply is, and whether a copy arrives.
    pub fn mishaps(&self) -> [bool; 3] {
        [self.travel.lost, self.travel.reply_lost, self.travel.copy.is_some()]
    }

    pub fn reason(&self, how: Departure) -> Reason {
        Reason::Step { how, text: self.text.clone(), topic: self.topic().join(" ") }
    }

    /// Why an answer fails that has to have this step, if its own doesn't do the same.
    pub fn unless_done_by(&self, own: Option<&Self>) -> Option<Reason> {
        match own {
            None => Some(self.reason(Departure::Removed)),
            Some(own) => (!self.is_done_by(own)).then(|| self.reason(Departure::Changed)),
        }
    }
}

/// The steps of a text, in the order of its lines. Of writes and reads, only those that reach one of these stores.
pub fn steps<'t>(parsed: &'t Parsed, run: &Run, stores: &[String]) -> Vec<Step<'t>> {
    let timeline = &parsed.timeline;
    let reader = Reader { timeline, stores };
    let mut all: Vec<Step> = Vec::new();
    for (index, line) in timeline.lines.iter().enumerate() {
        let statement = &line.statement;
        let subject = match *statement {
            Statement::LockFault(lock, ..) => timeline.cast.lock(lock).raw(),
            Statement::StoreFault(store, _) => timeline.cast.store(store).raw(),
            _ => statement.subject().map_or("", |client| timeline.cast.client(client).raw()),
        };
        let text = line.span.of(parsed.text());
        let start = (run.starts.get(index).copied().unwrap_or(run.end), index);
        let step = |text: &str, (what, length, travel)| Step {
            statement,
            text: text.to_owned(),
            subject,
            what,
            start,
            length,
            travel,
        };

        let last_write =
            || all.iter().rfind(|step| step.subject == subject && step.written().is_some());
        let main = match statement {
            Statement::Do(_, Action::Retry(travel)) => {
                last_write().map(|write| (write.what.clone(), Ms::ZERO, *travel))
            }
            _ => reader.main_part(statement),
        };
        all.extend(main.map(|part| step(text, part)));
        for guard in reader.guards(statement).into_iter().flatten() {
            all.push(step(text, (guard, Ms::ZERO, Travel::default())));
        }
        for (claim, store) in implied_writes(line) {
            let text = format!("{text} -> {}", claim.of(parsed.text()));
            all.extend(reader.implied_write(subject, store).map(|part| step(&text, part)));
        }
    }
    all
}

/// A step's `what`, `length` and `travel`.
type Part = (What, Ms, Travel);

struct Reader<'t> {
    timeline: &'t Timeline,
    stores: &'t [String],
}

impl Reader<'_> {
    fn main_part(&self, statement: &Statement) -> Option<Part> {
        let cast = &self.timeline.cast;
        let trouble = |words: String| (What::Trouble(words), Ms::ZERO);
        let (what, length) = match statement {
            Statement::Do(_, Action::Write(write)) => return self.write(write, Ms::ZERO),
            Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) => {
                return self.write(&guarded.write, guarded.gap.map_or(Ms::ZERO, |gap| gap.value));
            }
            Statement::Do(_, Action::Ask(ask)) => {
                let what = match ask.kind {
                    AskKind::Acquire => What::Acquire,
                    AskKind::Renew => What::Guard("renew".to_owned()),
                    AskKind::Release | AskKind::ReleaseUnchecked => What::Release,
                };
                return Some((what, Ms::ZERO, ask.travel));
            }
            Statement::Do(_, Action::Read { store, row, .. }) => {
                (What::Read(self.target(*store, *row)?), Ms::ZERO)
            }
            Statement::Do(_, Action::Work(job)) => {
                let task = job.task.map(|task| cast.task(task).raw().to_owned());
                (What::Job(job.length.value, task), job.length.value)
            }
            Statement::Do(_, Action::Raise { .. }) => (What::Guard("raise".to_owned()), Ms::ZERO),
            Statement::Do(_, Action::Mint(_)) => (What::Guard("mint".to_owned()), Ms::ZERO),
            // Nothing depends on its answer, so it doesn't count as the check before a write.
            Statement::Do(_, Action::Check(_)) => (What::Guard("check alone".to_owned()), Ms::ZERO),
            Statement::Do(_, Action::Pause(length)) => {
                (What::Trouble(format!("pause {}", length.value)), length.value)
            }
            Statement::ClientFault(_, ClientFault::Crash { length, .. }) => {
                (What::Trouble(format!("crash {}", length.value)), length.value)
            }
            Statement::ClientFault(_, ClientFault::Partition { from, keeps_messages }) => {
                let peers = from.iter().map(|peer| match *peer {
                    Peer::Lock(lock) => cast.lock(lock).raw(),
                    Peer::Store(store) => cast.store(store).raw(),
                });
                trouble(format!("partition {keeps_messages} {}", Vec::from_iter(peers).join(" ")))
            }
            Statement::ClientFault(_, ClientFault::Heal) => trouble("heal".to_owned()),
            Statement::ClientFault(_, ClientFault::Clock { by_ms }) => {
                trouble(format!("clock {by_ms}"))
            }
            // Skipping tokens is how a lock is repaired after a restore.
            Statement::LockFault(_, skip @ LockFault::Skip { .. }, _) => {
                (What::Guard(skip.to_text()), Ms::ZERO)
            }
            Statement::LockFault(_, LockFault::Restore { .. }, _)
            | Statement::StoreFault(_, StoreFault::Restore { .. }) => trouble("restore".to_owned()),
            Statement::LockFault(_, fault, _) => trouble(fault.to_text()),
            Statement::StoreFault(_, fault) => trouble(fault.to_text(cast)),
            // The others wait for something that happens anyway.
            Statement::Do(_, Action::Retry(_))
            | Statement::LeaseExpires(_)
            | Statement::Resumes(_)
            | Statement::Restarts(_) => return None,
        };
        Some((what, length, Travel::default()))
    }

    /// The options of a statement that protect the work.
    fn guards(&self, statement: &Statement) -> Vec<Option<What>> {
        let guard = |is_there: bool, word: &str| is_there.then(|| What::Guard(word.to_owned()));
        let of_write = |write: &Write, asks: Option<What>| {
            let key = write.key.map(|key| format!("key {}", self.timeline.cast.keys[key.index()]));
            let operation = write.operation.map(|number| format!("operation {number}"));
            vec![
                asks,
                key.map(What::Guard),
                write.min.map(What::Minimum),
                operation.map(What::Guard),
            ]
        };
        match statement {
            Statement::Do(_, action) => match action {
                Action::Write(write) => of_write(write, None),
                Action::CheckThenWrite(guarded) => of_write(&guarded.write, guard(true, "check")),
                Action::RenewThenWrite(guarded) => of_write(&guarded.write, guard(true, "renew")),
                Action::Read { how, .. } => {
                    vec![
                        guard(*how == ReadHow::Fenced, "fenced"),
                        guard(*how != ReadHow::Cache, "uncached"),
                    ]
                }
                Action::Work(job) => {
                    vec![guard(job.renewing.is_some(), "renewing"), guard(job.while_held, "held")]
                }
                Action::Ask(ask) => vec![guard(ask.kind == AskKind::Release, "checked")],
                Action::Mint(_)
                | Action::Check(_)
                | Action::Raise { .. }
                | Action::Pause(_)
                | Action::Retry(_) => Vec::new(),
            },
            Statement::LockFault(_, LockFault::Restore { bump: bump @ 1.. }, _) => {
                vec![guard(true, &format!("bump {bump}"))]
            }
            Statement::StoreFault(_, StoreFault::Restore { raising }) => {
                vec![guard(*raising, "raising")]
            }
            _ => Vec::new(),
        }
    }

    fn write(&self, write: &Write, gap: Ms) -> Option<Part> {
        let cast = &self.timeline.cast;
        let written = Written {
            target: self.target(write.store, write.row)?,
            value: cast.value(write.value),
            adds: write.adds.then(|| write.value.number()),
            from_read: write.from_read,
            undoing: write.undoing,
            task: write.task.map(|task| cast.task(task).raw().to_owned()),
            token: write.token,
        };
        let delay = write.travel.delay.map_or(Ms::ZERO, |delay| delay.value);
        Some((
            What::Write(written),
            self.time_in_gateways(write.store).plus(gap).plus(delay),
            write.travel,
        ))
    }

    fn implied_write(&self, client: &str, store: StoreId) -> Option<Part> {
        let written = Written {
            target: self.target(store, RowId(0))?,
            value: client.to_owned(),
            adds: None,
            from_read: false,
            undoing: false,
            task: None,
            token: TokenChoice::Own,
        };
        Some((What::Write(written), self.time_in_gateways(store), Travel::default()))
    }

    fn target(&self, store: StoreId, row: RowId) -> Option<Target> {
        let cast = &self.timeline.cast;
        let names = self.passed(store).map(|passed| cast.store(passed).raw().to_owned());
        let stores: Vec<_> = names.filter(|name| self.stores.contains(name)).collect();
        (!stores.is_empty()).then(|| Target { stores, row: cast.row(row).raw().to_owned() })
    }

    fn time_in_gateways(&self, store: StoreId) -> Ms {
        let specs = self.passed(store).map(|passed| &self.timeline.stores[passed.index()]);
        let delays =
            specs.filter_map(|spec| Some([spec.gap, spec.forwards?.after])).flatten().flatten();
        delays.fold(Ms::ZERO, |sum, delay| sum.plus(delay.value))
    }

    /// The stores that a request to this one passes.
    fn passed(&self, store: StoreId) -> impl Iterator<Item = StoreId> {
        let stores = &self.timeline.stores;
        successors(Some(store), |passed| Some(stores[passed.index()].forwards?.to))
            .take(stores.len())
    }
}
