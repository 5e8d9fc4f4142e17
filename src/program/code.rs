//! A program as drivers run it: for each worker a list of instructions, with its loops unrolled.

use crate::{
    ids::{Cast, ClientId, LockId, Value},
    sim::EventKind,
    time::Ms,
    timeline::{self, ast::Comparison},
};

/// A program without errors. To run only some of its workers, remove the others. To change anything else, parse
/// another text.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Program {
    /// Its `lock`, `store` and `client` lines and its goals, each with a line break: how each of its timelines begins.
    pub scene: String,
    /// The workers, in text order.
    pub workers: Vec<Worker>,
    pub(super) statements: timeline::Parsed,
}

impl Program {
    /// The scene, with a line for each request and job of each worker, whether or not a run gets there. A `wait` is a
    /// `pause`. The text, the spans and the line numbers are the program's, and the lines have no times.
    #[must_use]
    pub fn statements(&self) -> &timeline::Parsed {
        &self.statements
    }
}

/// Programs that are only spelled differently are equal.
impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        self.scene == other.scene && self.workers == other.workers
    }
}

impl Eq for Program {}

/// One worker, and what it does.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Worker {
    /// Its name.
    pub name: String,
    /// Its instructions. Jumps only go forward, and the worker is done behind the last one.
    pub code: Vec<Instruction>,
    pub(crate) client: ClientId,
    /// One for each instruction.
    pub(crate) ops: Vec<Op>,
}

/// An instruction as drivers run it. Statements are given by their index among a timeline's lines.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Op {
    Do(usize),
    /// `try acquire`
    Try(usize),
    Check(LockId),
    Unless(Condition, usize),
    Jump(usize),
    /// A crashed client comes back. Only a timeline's clients do.
    Restart,
}

impl Op {
    /// The index of its statement.
    pub(crate) fn statement(&self) -> Option<usize> {
        match *self {
            Self::Do(index) | Self::Try(index) => Some(index),
            Self::Check(_) | Self::Unless(..) | Self::Jump(_) | Self::Restart => None,
        }
    }
}

/// One instruction of a worker.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Instruction {
    /// A request, or a job. The worker waits for the answer, or until the job is over.
    Do {
        /// Line number, from 0.
        line: u32,
        /// The statement as a timeline has it behind a client's name.
        text: String,
        /// It's a `try acquire`: the worker goes on if it's denied.
        tries: bool,
    },
    /// `check`: granted if the worker's latest grant is still valid, and otherwise denied.
    Check {
        /// Line number, from 0.
        line: u32,
        /// The lock that it asks about.
        lock: LockId,
    },
    /// Jumps to this instruction, unless the condition holds.
    Unless(Condition, usize),
    /// Jumps to this instruction.
    Jump(usize),
    /// `wait`: time passes.
    Wait {
        /// Line number, from 0.
        line: u32,
        /// The statement.
        text: String,
        /// How much time.
        length: Ms,
    },
}

/// The answer to a worker's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Reply {
    /// The lock service said yes.
    Granted,
    /// The lock service said no.
    Denied,
    /// A store said yes, or replayed a recorded result.
    Accepted,
    /// A store said no.
    Rejected,
    /// No answer came.
    Unanswered,
}

impl Reply {
    /// What the client whose request caused this event is told. It hears nothing of copies, or from behind a gateway.
    pub(crate) fn of(kind: EventKind) -> Option<Self> {
        use EventKind as Is;
        match kind {
            _ if kind.request().is_some_and(|it| it.copy || it.forwarded) => None,
            Is::Granted { .. }
            | Is::ToldWrongly { .. }
            | Is::Renewed { .. }
            | Is::Released { .. }
            | Is::Minted { .. } => Some(Self::Granted),
            Is::WriteAccepted { .. }
            | Is::WriteReplayed { .. }
            | Is::Raised { .. }
            | Is::ReadServed { .. } => Some(Self::Accepted),
            Is::AnswerLost { .. }
            | Is::WriteLost { .. }
            | Is::ReplyLost { .. }
            | Is::StoreUnreachable { .. } => Some(Self::Unanswered),
            _ => kind.denied().map(|_| Self::Denied).or(kind.rejected().map(|_| Self::Rejected)),
        }
    }
}

/// What follows `if`.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Condition {
    /// The worker's last request got this answer. A job is no request.
    Reply(Reply),
    /// Its last read gave it no value.
    Empty,
    /// The value of its last read compares like this.
    Value(Comparison),
}

impl Condition {
    /// Whether it holds after this answer, and with this value from the last read. A rejected read has no value.
    #[must_use]
    pub fn holds(&self, reply: Option<Reply>, value: Option<Value>, cast: &Cast) -> bool {
        match self {
            Self::Reply(wanted) => reply == Some(*wanted),
            Self::Empty => value.is_none(),
            Self::Value(comparison) => comparison.holds(value, cast),
        }
    }
}
