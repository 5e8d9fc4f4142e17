//! The steps of a scenario.

use crate::{
    ids::{LockId, Value},
    time::Ms,
    timeline::ast::{
        Action, Ask, AskKind, ClientFault, Job, LockFault, Span, Spanned, Statement, Timeline,
        Travel, Write,
    },
};

/// The answer after which a timeline's client does nothing. The text doesn't say what it does after another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Open {
    Read(Option<Value>),
    Denied,
}

/// A statement, and how its client treats the answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Step {
    /// As in the text.
    pub(crate) statement: Statement,
    /// The line of the text, from 0.
    pub(crate) line: u32,
    /// The first instruction that waits until this step is answered, or its job is over.
    pub(crate) awaited_at: usize,
    /// The client asks for the lock until it gets it.
    pub(crate) insists: bool,
    /// The steps that follow a yes, or the end of the job: what `-> storage accepts` implies.
    pub(crate) implied: Vec<usize>,
    pub(crate) open: Option<Open>,
    /// When the lock service handled it in the timeline's own run.
    pub(crate) handled_at: Vec<Ms>,
    /// The step that runs in its place if a fault loses its answer.
    pub(crate) unanswered: Option<usize>,
}

/// A time that stands nowhere in a text.
pub(crate) fn given(value: Ms) -> Spanned<Ms> {
    Spanned { value, span: Span::default() }
}

/// How the request of this action travels, if it can take time.
pub(crate) fn travel_of(action: &mut Action) -> Option<&mut Travel> {
    match action {
        Action::Ask(Ask { travel, .. })
        | Action::Write(Write { travel, .. })
        | Action::Retry(travel) => Some(travel),
        Action::CheckThenWrite(it) | Action::RenewThenWrite(it) => Some(&mut it.write.travel),
        Action::Mint(_)
        | Action::Check(_)
        | Action::Raise { .. }
        | Action::Pause(_)
        | Action::Work(_)
        | Action::Read { .. } => None,
    }
}

impl Step {
    /// A step whose client waits for it.
    pub(crate) fn new(statement: Statement, line: u32) -> Self {
        let (implied, handled_at) = (Vec::new(), Vec::new());
        Self {
            statement,
            line,
            awaited_at: 0,
            insists: false,
            implied,
            open: None,
            handled_at,
            unanswered: None,
        }
    }

    pub(crate) fn action(&self) -> Option<&Action> {
        if let Statement::Do(_, action) = &self.statement { Some(action) } else { None }
    }

    pub(crate) fn client_fault(&self) -> Option<&ClientFault> {
        if let Statement::ClientFault(_, fault) = &self.statement { Some(fault) } else { None }
    }

    pub(crate) fn write(&self) -> Option<&Write> {
        match self.action()? {
            Action::Write(write) => Some(write),
            Action::CheckThenWrite(it) | Action::RenewThenWrite(it) => Some(&it.write),
            _ => None,
        }
    }

    /// Whether it sets a value without `from read`. A store's own `+1` needs no read, so that is no blind write.
    pub(crate) fn is_blind_write(&self) -> bool {
        self.write().is_some_and(|write| !write.adds && !write.from_read)
    }

    pub(crate) fn job(&self) -> Option<&Job> {
        if let Action::Work(job) = self.action()? { Some(job) } else { None }
    }

    /// The length of a program's `wait`.
    pub(crate) fn wait(&self) -> Option<Ms> {
        if let Action::Pause(length) = self.action()? { Some(length.value) } else { None }
    }

    /// The length of a job or of a `wait`.
    pub(crate) fn length(&self) -> Option<Ms> {
        self.wait().or(self.job().map(|job| job.length.value))
    }

    /// How long the text says that the step's request takes: its `after`, its `delay`, and its store's `gap`.
    pub(crate) fn written_delay(&self, timeline: &Timeline) -> Ms {
        let after = match self.action() {
            Some(Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) => guarded.gap,
            _ => None,
        };
        let travel = self.write().map(|write| write.travel).or(self.ask().map(|ask| ask.travel));
        let delay = travel.and_then(|travel| travel.delay);
        let gap = self.write().and_then(|write| timeline.stores[write.store.index()].gap);
        [after, delay, gap].into_iter().flatten().fold(Ms::ZERO, |sum, time| sum.plus(time.value))
    }

    /// Whether it's a job or a `wait`, and no request.
    pub(crate) fn takes_time(&self) -> bool {
        self.length().is_some()
    }

    pub(crate) fn ask(&self) -> Option<&Ask> {
        if let Action::Ask(ask) = self.action()? { Some(ask) } else { None }
    }

    /// The lock that fails over, and how far its replica lags behind.
    pub(crate) fn failover(&self) -> Option<(LockId, Ms)> {
        let Statement::LockFault(lock, LockFault::Failover { losing, .. }, _) = self.statement
        else {
            return None;
        };
        Some((lock, losing))
    }

    /// The lock that it asks for.
    pub(crate) fn acquires(&self) -> Option<LockId> {
        self.ask().filter(|ask| ask.kind == AskKind::Acquire).map(|ask| ask.lock)
    }
}
