//! Challenges: levels in which the reader writes the fix, in SQL. This is what a page gets of one, in one language.

use serde::{Deserialize, Serialize};

pub use fencelab_sql_json::{Request, Table};

/// A challenge whose script is broken, and whose fixes are safe.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ChallengeView {
    /// Its name in addresses and in storage.
    pub id: String,
    /// What the script is for.
    pub title: String,
    /// The situation, and what to do.
    pub story: String,
    /// What's at stake, as a sentence.
    pub must: String,
    /// What to learn from it. Shown after a win.
    pub explain: String,
    /// The first is the idea. The first fix comes after the last.
    pub hints: Vec<String>,
    /// The whole SQL file, which answers are checked against.
    pub exercise: String,
    /// Other rows and requests, which an answer has to survive too.
    pub further_data: Vec<String>,
    /// The result has to be right after every step.
    #[serde(default)]
    pub at_every_step: bool,
    /// The doubts that its own fixes have. They don't keep an answer from winning.
    #[serde(default)]
    pub accepted_doubts: Vec<String>,
    /// One fault of these kinds may happen.
    pub faults: Vec<String>,
    /// The statements that make the tables.
    pub setup: String,
    /// What they hold at the start.
    pub tables: Vec<Table>,
    /// One for each worker.
    pub requests: Vec<Request>,
    /// What the reader starts from.
    pub script: String,
    /// The first row of keys: values, columns and tables.
    pub names: Vec<String>,
    /// The second row: signs and keywords.
    pub keywords: Vec<String>,
    /// There's at least one.
    pub fixes: Vec<Fix>,
}

/// A script that is safe.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Fix {
    /// Its idea.
    pub title: String,
    /// With its migration.
    pub script: String,
}
