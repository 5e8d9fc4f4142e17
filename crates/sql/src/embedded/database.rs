//! What the checker needs of SQLite, and the limits within which it runs a stranger's statements.

use crate::{
    rule::{limit::Limit, plan::Description, rows::Rows},
    script::value::Value,
};

/// An SQLite database in memory. It reaches no file, and enforces [`Limit::Instructions`], [`Limit::Memory`],
/// [`Limit::Rows`] and [`Limit::Time`].
pub trait Database {
    /// Replaces the whole database with what [`Self::save`] has returned.
    ///
    /// # Errors
    /// If SQLite runs out of memory.
    fn load(&mut self, image: &[u8]) -> Result<(), Failure>;

    /// The whole database.
    ///
    /// # Errors
    /// If SQLite runs out of memory.
    fn save(&mut self) -> Result<Vec<u8>, Failure>;

    /// Compiles a statement without running it.
    ///
    /// # Errors
    /// If SQLite can't.
    fn describe(&mut self, statement: &str) -> Result<Description, Failure>;

    /// Runs a statement, with one value for each `?`.
    ///
    /// # Errors
    /// If it doesn't run to its end.
    fn run(&mut self, statement: &str, values: &[Value]) -> Result<Rows, Failure>;
}

/// Why a statement didn't run to its end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// It violates a constraint. This is SQLite's message.
    Constraint(String),
    /// SQLite can't run it. This is its message.
    Error(String),
    /// It was stopped.
    Limit(Limit),
}
