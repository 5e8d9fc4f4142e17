//! What a page knows of a figure of connections: every state of its SQL scripts, as the build has worked them out.

use super::challenge::Table;
use serde::{Deserialize, Serialize};

/// One script of the figure, in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ScriptView {
    /// The label of its button, if the figure has several scripts.
    pub label: String,
    /// The file, for "Check my SQL".
    pub text: String,
    /// Its workers.
    pub connections: Vec<Connection>,
    /// The first one is the start.
    pub states: Vec<StateView>,
}

/// A worker's connection to the database.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Connection {
    /// The worker's name.
    pub worker: String,
    /// Its token, if a lock service gives it one.
    pub token: Option<String>,
}

/// The rows at one point, and who can run next.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StateView {
    /// What's committed.
    pub tables: Vec<Table>,
    /// The time in seconds, if the script reads it.
    pub now: Option<String>,
    /// What the reader can choose. Empty at the end.
    pub turns: Vec<Turn>,
    /// At the end, a sentence about the rows.
    pub sentence: String,
    /// How bad that end is, as the style sheet names it: `fine`, `risk` or `harm`.
    pub impact: String,
}

/// One step of a connection, or the expiry of a lease.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Turn {
    /// The connection's place. `None` if only time passes.
    pub connection: Option<usize>,
    /// What happens. There's at least one.
    pub entries: Vec<LogEntry>,
    /// The place of the next state.
    pub to: usize,
}

/// A statement with its result, or something else that happens.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LogEntry {
    /// The statement with its values, or the application's condition. Empty for other events.
    pub code: String,
    /// Whether the application runs it, and not the database.
    pub is_in_application: bool,
    /// What comes of it.
    pub result: String,
}
