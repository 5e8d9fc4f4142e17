//! A program, as far as the model knows the language: at most one lock, and one row in each store.

mod history;
mod model;
mod parse;
mod store;

pub use history::HARMS;
pub use model::GOALS;

use std::cmp::Ordering;

/// The most stores that a program may have. With a fixed number, a worker's state needs no heap.
const STORES: usize = 2;

/// A program, and what may happen to it. Read one with [`str::parse`].
#[derive(Clone, Debug, Default)]
pub struct Program {
    /// How many faults may happen.
    pub faults: u8,
    /// The lock service and the stores have none.
    pub only_clients_fail: bool,
    /// Looks for harm, which takes a history of writes. Unless set, it does so if there are no goals.
    pub judges_harm: bool,
    /// A restart of the lock service takes back its last token.
    unlogged: bool,
    stores: Vec<store::Settings>,
    workers: Vec<Vec<Instruction>>,
    goals: Vec<Goal>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
enum Value {
    #[default]
    Empty,
    Number(i16),
    /// By its place among the program's texts.
    Text(u8),
}

impl Value {
    fn number(self) -> i16 {
        match self {
            Self::Number(number) => number,
            Self::Empty | Self::Text(_) => 0,
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Comparison(fn(Ordering) -> bool, i16);

impl Comparison {
    fn holds(self, value: Value) -> bool {
        self.0(value.number().cmp(&self.1))
    }
}

#[derive(Clone, Copy, Debug)]
struct Goal {
    always: bool,
    store: usize,
    comparison: Comparison,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Reply {
    Granted,
    Denied,
    Accepted,
    Rejected,
    Unanswered,
}

#[derive(Clone, Copy, Debug)]
enum Condition {
    Reply(Reply),
    Empty,
    Value(Comparison),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Write {
    store: u8,
    value: Value,
    adds: bool,
    from_read: bool,
    min: Option<i16>,
    operation: u8,
    key: Option<Value>,
}

#[derive(Clone, Copy, Debug)]
enum Instruction {
    Acquire,
    TryAcquire,
    /// Also a renewal: where a lease can expire at any time, both only say whether it has.
    Check,
    Release,
    Raise(usize),
    Read {
        store: usize,
        fenced: bool,
    },
    Write(Write),
    Retry,
    StartJob,
    EndJob,
    /// Goes on there, unless the condition holds.
    Unless(Condition, usize),
    Jump(usize),
}
