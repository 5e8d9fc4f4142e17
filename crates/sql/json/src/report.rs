//! The answer, or the mistakes that prevent one.

use crate::example::{Event, Example};
use fencelab::explore::Answer;
use serde::{Deserialize, Serialize};

/// What came of trying every order.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// [`Answer::NothingToBreak`] means "not proved".
    pub answer: Answer,
    /// Why it's not proved.
    pub doubt: Option<Doubt>,
    /// If it's broken.
    pub example: Option<Example>,
    /// What has stopped the search.
    pub limit: Option<Limit>,
    /// It's broken only if a lease expires while its worker is running.
    pub needs_long_pause: bool,
    /// When a worker counts as rejected.
    pub rules: String,
    /// The answer as one paragraph.
    pub says: String,
    /// If a server has run the script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<Server>,
    /// On a server, this counts orders.
    pub states: u32,
    /// If it's safe.
    pub stops_at: Option<StopsAt>,
    /// [`crate::VERSION`].
    pub version: u32,
    /// The answer as one line.
    pub verdict: String,
    /// The list below the verdict.
    pub points: Vec<Point>,
    /// The lines whose row count a later write depends on.
    pub guards: Vec<u32>,
    /// The longest pause that was tried, if the script reads the clock.
    pub long_pause_ms: Option<u64>,
    /// The first one that a server has met.
    pub deadlock: Option<Deadlock>,
    /// If the orders couldn't pause inside some statement.
    pub races: Option<Races>,
}

/// An item of the list below a verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Point {
    /// What it's about.
    pub topic: Topic,
    /// A sentence or two.
    pub says: String,
}

/// What an item of that list is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Topic {
    /// Why it goes wrong or isn't proved, and the way out.
    Cause,
    /// What makes good news say less than it seems to.
    Warning,
    /// The row counts that the user's own code has to check, lest a later write still runs.
    Guard,
    /// What else that code has to do.
    YourCode,
    /// The workers, pauses and faults of the orders.
    Tried,
    /// What lies beyond those.
    NotTried,
    /// What a pass ends with, if the workers take turns.
    Result,
}

/// Why a script isn't proved.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Doubt {
    /// The kind of doubt.
    pub code: String,
    /// The statement that raises it.
    pub line: u32,
}

impl Doubt {
    /// The code for a lease that no order has let expire.
    pub const NEVER_EXPIRED: &str = "never-expired";
    /// The code for a query whose result decides nothing.
    pub const UNUSED_RESULT: &str = "unused-result";
    /// The code for a script that doesn't hold if one of its lines is the lease that it seems to be.
    pub const UNMARKED_LEASE: &str = "unmarked-lease";

    /// Whether a server could settle a doubt with this code. Otherwise, the script has to change.
    #[must_use]
    pub fn server_could_settle(code: &str) -> bool {
        ![Self::NEVER_EXPIRED, Self::UNUSED_RESULT, Self::UNMARKED_LEASE].contains(&code)
    }
}

/// A limit that the search has reached.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Limit {
    /// Which limit.
    pub code: String,
    /// The statement that reached it.
    pub line: Option<u32>,
}

/// The lines where the user's own code has to stop.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct StopsAt {
    /// When they violate a constraint.
    pub violation: Vec<u32>,
    /// When they find or change no row.
    pub zero_rows: Vec<u32>,
}

/// The server that has run a script, and how far it went.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Server {
    /// The first line with a clock that the checker can't set.
    pub clock_line: Option<u32>,
    /// The levels of the script's transactions.
    pub isolation: Vec<String>,
    /// With its version.
    pub name: String,
    /// No order has had more.
    pub pauses: u8,
    /// The first line that has returned several rows, of which only the first gave values.
    pub several_rows_line: Option<u32>,
    /// The columns that get times or random values.
    pub varying: Vec<Column>,
}

/// The full name of a column.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Column {
    /// Its own name.
    pub column: String,
    /// Its table's name.
    pub table: String,
}

/// An order in which workers wait for each other, until the server rejects one of them.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Deadlock {
    /// Up to that rejection.
    pub events: Vec<Event>,
    /// Where the rejected worker has waited.
    pub line: u32,
    /// The rejected worker.
    pub worker: String,
}

/// The runs in which workers have sent their statements at the same moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Races {
    /// How many have run.
    pub count: u32,
    /// The statements that were sent.
    pub lines: Vec<u32>,
}

/// What a script with mistakes gets instead of a [`Report`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Unreadable {
    /// There's at least one.
    pub diagnostics: Vec<Diagnostic>,
    /// [`crate::VERSION`].
    pub version: u32,
}

/// A mistake in a script.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Diagnostic {
    /// The kind of mistake, such as `sql-syntax`.
    pub code: String,
    /// The way out.
    pub help: String,
    /// The line is one of the exercise, not of the answer.
    pub in_exercise: bool,
    /// Where it is.
    pub line: u32,
    /// What is wrong.
    pub message: String,
    /// Always `error`.
    pub severity: String,
    /// A server may run what SQLite doesn't.
    pub dialect: bool,
}
