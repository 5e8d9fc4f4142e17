//! What ends a check without a verdict.

use crate::script::mistake::Mistake;

/// What stops a check early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// Of SQLite's virtual machine: in one statement, or in all together.
    Instructions,
    /// The size of a value, of a statement or of the database.
    Memory,
    /// The size of all that a check remembers.
    TotalMemory,
    /// How often SQLite has run a statement of the script.
    Statements,
    /// In one table or one query's result.
    Rows,
    /// Of one statement.
    Time,
    /// Of the search.
    States,
    /// Of the search on a server.
    Orders,
    /// Of one statement on a server.
    ServerTime,
    /// The connection to the server is lost.
    Connection,
    /// The same order has had different ends on a server.
    Unrepeatable,
    /// The user has stopped it.
    Interrupted,
}

impl Limit {
    /// How often a worker polls for work that an order has left.
    pub(crate) const POLLS: u32 = 20;
    /// For one statement.
    pub const STATEMENT_INSTRUCTIONS: u32 = 100_000;
    /// For one check.
    pub const ALL_INSTRUCTIONS: u32 = 2_000_000;
    /// For one statement.
    pub const STATEMENT_MILLISECONDS: u32 = 500;
    /// For one statement on a server, unless it waits for a worker.
    pub const SERVER_SECONDS: u64 = 5;
    /// In one table or one query's result.
    pub const ROWS: usize = 1_000;
    /// Of a value or a row.
    pub const VALUE_BYTES: i32 = 4_000;
    pub(crate) const DATABASE_BYTES: usize = 262_144;
    /// Of all the databases and steps that a check remembers.
    pub(crate) const ALL_BYTES: usize = 64_000_000;

    /// As in JSON.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::Instructions => "instructions",
            Self::Memory | Self::TotalMemory => "memory",
            Self::Statements => "statements",
            Self::Rows => "rows",
            Self::Time | Self::ServerTime => "time",
            Self::States | Self::Orders => "states",
            Self::Connection => "connection",
            Self::Unrepeatable => "unrepeatable",
            Self::Interrupted => "interrupted",
        }
    }
}

/// Why a check ends without a verdict.
#[derive(Clone, Debug)]
pub(crate) enum Halt {
    Mistake(Mistake),
    /// With the line of the statement that reached it.
    Limit(Limit, Option<u32>),
}

impl From<Mistake> for Halt {
    fn from(mistake: Mistake) -> Self {
        Self::Mistake(mistake)
    }
}

impl Halt {
    /// The same, about a line of the exercise.
    pub(crate) fn in_exercise(self) -> Self {
        match self {
            Self::Mistake(mistake) => mistake.in_exercise().into(),
            Self::Limit(limit, _) => Self::Limit(limit, None),
        }
    }
}
