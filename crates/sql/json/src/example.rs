//! An order that goes wrong.

use serde::{Deserialize, Serialize};

/// An order that goes wrong, beside the right result that comes closest.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Example {
    /// In order.
    pub events: Vec<Event>,
    /// Which of a challenge's further data the tables and requests are.
    pub further_data: Option<usize>,
    /// What the two results don't tell.
    pub note: Option<String>,
    /// One for each worker.
    pub requests: Vec<Request>,
    /// What each query for the result returns at the end.
    pub result: Vec<Table>,
    /// What those queries should return.
    pub right: Vec<Table>,
    /// The workers of the run that gives `right`.
    pub right_order: Vec<String>,
    /// After the setup and the migration.
    pub tables: Vec<Table>,
    /// Those of `result` and `right`, if comparing the two shows what's wrong.
    pub titles: Option<[String; 2]>,
    /// The name of the rule.
    pub violates: String,
}

/// Something that a worker does, or that happens to it. Its kind decides which fields it has.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// Whether a start is the worker's second try.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again: Option<bool>,
    /// The workers that are in a statement's way.
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<Vec<String>>,
    /// Such as `granted`, `ran` or `rejected`.
    pub kind: String,
    /// Where the statement ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_line: Option<u32>,
    /// Where the statement begins.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// A pause or a delay is longer than this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub more_than_ms: Option<u64>,
    /// What came of the statement, in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<String>,
    /// How many rows the statement has changed or found.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rows: Option<u64>,
    /// The event in words.
    pub says: String,
    /// With its values filled in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub statement: Option<String>,
    /// All tables afterwards, if it changes any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tables: Option<Vec<Table>>,
    /// In decimal, since JSON has no 64-bit numbers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
    /// The worker's name.
    pub worker: String,
    /// Whether the statement inserts, updates or deletes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writes: Option<bool>,
}

impl Event {
    /// The first and the last line of the statement that it runs.
    #[must_use]
    pub fn lines(&self) -> Option<(usize, usize)> {
        Some((self.line? as usize, self.last_line? as usize))
    }
}

/// Rows to show.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Table {
    /// Their names.
    pub columns: Vec<String>,
    /// For each cell, whether it's marked. Empty if none is.
    pub differs: Vec<Vec<bool>>,
    /// Empty for a query's result.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// Each cell is an SQL literal.
    pub rows: Vec<Vec<String>>,
}

/// What one worker is asked to do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Request {
    /// `:id = 7, :price = 90`
    pub values: String,
    /// The worker's name.
    pub worker: String,
}
