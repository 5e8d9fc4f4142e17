//! What the clients of a text do, in a form that can be compared with another text: names instead of ids.

use crate::timeline::lines::implied_writes;
use fencelab::{
    ids::{RowId, StoreId},
    say,
    time::Ms,
    timeline::{
        Parsed,
        ast::{
            Action, AskKind, ClientFault, LockFault, Peer, Spanned, Statement, StoreFault,
            Timeline, TokenChoice, Travel, Write,
        },
    },
    wording::Lang,
};
use std::iter::successors;

/// Something that a statement does. `check then write` has two steps.
pub struct Step {
    /// Its index among the timeline's lines.
    pub line: usize,
    /// The statement, as it's written.
    pub text: String,
    /// The client that does it, or the lock or store that it happens to.
    pub subject: String,
    pub what: What,
    /// How long after its start it ends, or reaches its store.
    pub length: Ms,
    pub mishaps: Mishaps,
}

/// What a step does.
#[derive(PartialEq)]
pub enum What {
    Write(Written),
    Read(Target),
    /// A job, with its length and its name.
    Job(Ms, Option<String>),
    Acquire,
    /// Another request that protects a write, such as `raise`.
    Guard(&'static str),
    Retry,
    /// A pause or a fault, in words, without the settings that may repair it.
    Trouble(String),
    /// A release, or a wait for something that happens anyway.
    Other(&'static str),
}

/// A row in those stores, of all that a request passes, that hold results.
#[derive(PartialEq)]
pub struct Target {
    pub stores: Vec<String>,
    pub row: String,
}

/// The parts of a write that decide what the work is.
#[derive(PartialEq)]
pub struct Written {
    pub target: Target,
    pub value: String,
    /// The amount, if it adds.
    pub adds: Option<i64>,
    pub from_read: bool,
    pub undoing: bool,
    task: Option<String>,
    token: TokenChoice,
}

/// What goes wrong with a request on its way: [`Travel`] without its spans.
#[derive(Clone, Copy, PartialEq, Default)]
pub struct Mishaps {
    delay: Option<Ms>,
    lost: bool,
    reply_lost: bool,
    copy: Option<Ms>,
}

impl From<Travel> for Mishaps {
    fn from(Travel { delay, lost, reply_lost, copy }: Travel) -> Self {
        Self { delay: delay.map(|it| it.value), lost, reply_lost, copy: copy.map(|it| it.value) }
    }
}

impl Mishaps {
    /// Whether the other request has at least this much trouble.
    pub fn are_kept_by(self, own: Self) -> bool {
        self.delay <= own.delay
            && (own.lost || !self.lost)
            && (own.reply_lost || !self.reply_lost)
            && (own.copy.is_some() || self.copy.is_none())
    }

    /// For a program, whose search delays every message by itself.
    pub fn without_delay(self) -> Self {
        Self { delay: None, ..self }
    }
}

impl Step {
    /// Whether a student's step does the work of this one. It may have gained a guard, a key or a minimum.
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

    /// Who does what, whatever the details.
    pub fn topic(&self) -> [&str; 2] {
        let verb = match &self.what {
            What::Write(_) => "write",
            What::Read(_) => "read",
            What::Job(..) => "work",
            What::Acquire => "acquire",
            What::Retry => "retry",
            What::Guard(verb) | What::Other(verb) => verb,
            What::Trouble(words) => words.split(' ').next().unwrap_or_default(),
        };
        [&self.subject, verb]
    }

    /// The write, if it is one.
    pub fn written(&self) -> Option<&Written> {
        if let What::Write(written) = &self.what { Some(written) } else { None }
    }

    /// Whether it's a write with a token that its client wasn't given.
    pub fn has_chosen_token(&self) -> bool {
        self.written().is_some_and(|written| written.token != TokenChoice::Own)
    }

    /// Why an answer without this step fails.
    pub fn is_missing(&self, lang: Lang) -> String {
        let text = &self.text;
        say!(lang, zh: "题目里的“{text}”被删掉或改动了。", en: "The exercise's `{text}` was removed or changed.")
    }

    /// Why an answer with this step fails.
    pub fn is_new(&self, lang: Lang) -> String {
        let text = &self.text;
        say!(lang, zh: "“{text}”是题目里没有的。", en: "`{text}` isn't part of the exercise.")
    }
}

/// The steps of a timeline. Of writes and reads, only those that reach one of these stores.
pub fn steps(parsed: &Parsed, stores: &[String]) -> Vec<Step> {
    let Timeline { cast, lines, .. } = &parsed.timeline;
    let forward = |store: StoreId| parsed.timeline.stores[store.index()].forwards;
    let passed =
        |store| successors(Some(store), |it| Some(forward(*it)?.to)).take(cast.stores.len());
    let in_gateways = |store| {
        passed(store)
            .filter_map(|it| forward(it)?.after)
            .fold(Ms::ZERO, |sum, it| sum.plus(it.value))
    };
    let target = |store: StoreId, row: RowId| {
        let names = passed(store).map(|it| cast.store(it).raw().to_owned());
        let stores: Vec<_> = names.filter(|it| stores.contains(it)).collect();
        (!stores.is_empty()).then(|| Target { stores, row: cast.row(row).raw().to_owned() })
    };
    let task = |task| cast.task(task).raw().to_owned();
    let write = |it: &Write, gap: Option<Spanned<Ms>>| {
        let written = Written {
            target: target(it.store, it.row)?,
            value: cast.value(it.value),
            adds: it.adds.then(|| it.value.number()),
            from_read: it.from_read,
            undoing: it.undoing,
            task: it.task.map(task),
            token: it.token,
        };
        let delays = [gap, it.travel.delay].into_iter().flatten();
        let length = delays.fold(in_gateways(it.store), |sum, it| sum.plus(it.value));
        Some((What::Write(written), length, it.travel.into()))
    };
    let plain = |what, length| Some((what, length, Mishaps::default()));
    let guard = |word| (What::Guard(word), Ms::ZERO, Mishaps::default());
    let other = |word| plain(What::Other(word), Ms::ZERO);
    let trouble = |words: String, length| plain(What::Trouble(words), length);
    let step = |statement: &Statement| match statement {
        Statement::Do(_, action) => match action {
            Action::Write(it) => write(it, None),
            Action::CheckThenWrite(it) | Action::RenewThenWrite(it) => write(&it.write, it.gap),
            Action::Read { store, row, .. } => plain(What::Read(target(*store, *row)?), Ms::ZERO),
            Action::Work(job) => plain(What::Job(job.length.value, job.task.map(task)), Ms::ZERO),
            Action::Retry(travel) => Some((What::Retry, Ms::ZERO, (*travel).into())),
            Action::Pause(length) => trouble(format!("pause {}", length.value), length.value),
            Action::Ask(ask) if ask.kind == AskKind::Acquire => {
                Some((What::Acquire, Ms::ZERO, ask.travel.into()))
            }
            Action::Ask(ask) if ask.kind == AskKind::Renew => {
                Some((What::Guard("renew"), Ms::ZERO, ask.travel.into()))
            }
            Action::Raise { .. } => Some(guard("raise")),
            Action::Mint(_) => Some(guard("mint")),
            Action::Ask(ask) => Some((What::Other("release"), Ms::ZERO, ask.travel.into())),
        },
        Statement::ClientFault(_, ClientFault::Crash { length, .. }) => {
            trouble(format!("crash {}", length.value), length.value)
        }
        Statement::ClientFault(_, ClientFault::Partition { from, keeps_messages }) => {
            let mut words = format!("partition {keeps_messages}");
            for peer in from {
                let name = match *peer {
                    Peer::Lock(lock) => cast.lock(lock),
                    Peer::Store(store) => cast.store(store),
                };
                words.extend([" ", name.raw()]);
            }
            trouble(words, Ms::ZERO)
        }
        Statement::ClientFault(_, ClientFault::Heal) => trouble("heal".to_owned(), Ms::ZERO),
        Statement::ClientFault(_, ClientFault::Clock { by_ms }) => {
            trouble(format!("clock {by_ms}"), Ms::ZERO)
        }
        Statement::LockFault(_, fault, _) => {
            let fault = match fault {
                LockFault::Restore { .. } => LockFault::Restore { bump: 0 },
                other => *other,
            };
            trouble(fault.to_text(), Ms::ZERO)
        }
        Statement::StoreFault(_, fault) => {
            let fault = match fault {
                StoreFault::Restore { .. } => StoreFault::Restore { raising: false },
                other => *other,
            };
            trouble(fault.to_text(cast), Ms::ZERO)
        }
        Statement::LeaseExpires(_) => other("expires"),
        Statement::Resumes(_) => other("resumes"),
        Statement::Restarts(_) => other("restarts"),
    };
    let mut all = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let subject = match line.statement {
            Statement::LockFault(lock, ..) => cast.lock(lock).raw(),
            Statement::StoreFault(store, _) => cast.store(store).raw(),
            _ => line.statement.subject().map_or("", |client| cast.client(client).raw()),
        };
        let text = line.span.of(parsed.text());
        let mut add = |text: String, (what, length, mishaps)| {
            all.push(Step {
                line: index,
                text,
                subject: subject.to_owned(),
                what,
                length,
                mishaps,
            });
        };
        step(&line.statement).into_iter().for_each(|it| add(text.to_owned(), it));
        match line.statement {
            Statement::Do(_, Action::CheckThenWrite(_)) => add(text.to_owned(), guard("check")),
            Statement::Do(_, Action::RenewThenWrite(_)) => add(text.to_owned(), guard("renew")),
            _ => {}
        }
        for (claim, store) in implied_writes(line) {
            let text = format!("{text} -> {}", claim.of(parsed.text()));
            if let Some(target) = target(store, RowId(0)) {
                let written = Written {
                    target,
                    value: subject.to_owned(),
                    adds: None,
                    from_read: false,
                    undoing: false,
                    task: None,
                    token: TokenChoice::Own,
                };
                add(text, (What::Write(written), in_gateways(store), Mishaps::default()));
            }
        }
    }
    all
}

/// Checks that an answer has the exercise's clients, and no others.
pub fn same_clients(given: &[String], own: &[String], lang: Lang) -> Result<(), String> {
    if let Some(name) = given.iter().find(|it| !own.contains(it)) {
        return Err(say!(lang, zh: "{name}被删掉或改名了。", en: "{name} was removed or renamed."));
    }
    match own.iter().find(|it| !given.contains(it)) {
        Some(name) => Err(say!(lang, zh: "题目里没有{name}。", en: "The exercise has no {name}.")),
        None => Ok(()),
    }
}
