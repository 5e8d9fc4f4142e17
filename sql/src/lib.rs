//! Tries every order of an SQL script's workers, and says whether it ends as if the lock had held. `docs/sql.md` is the
//! reference for users.
//!
//! A text becomes an [`Exercise`] (`lex`, `statement`, `file`). A [`Database`] says what its statements do, and they're
//! grouped into steps (`plan`). The explorer's search tries their orders (`model`), and compares each result with those of
//! workers that run one after the other (`serial`).

mod check;
mod clue;
mod contents;
mod database;
mod definition;
mod doubt;
mod example;
mod file;
pub mod json;
mod lex;
mod mistake;
mod model;
mod plan;
mod serial;
#[cfg(not(target_arch = "wasm32"))]
mod sqlite;
mod statement;
mod value;
pub mod wording;

pub use check::{Report, Settings, check};
pub use clue::Clue;
pub use database::{Access, Database, Description, Failure, Limit, Rows, Table};
pub use doubt::{Doubt, DoubtKind};
pub use example::{Cause, Event, EventKind, Example};
pub use file::{Exercise, Script, Worker, setup_and_script};
pub use lex::with_plain_signs;
pub use mistake::Mistake;
#[cfg(not(target_arch = "wasm32"))]
pub use sqlite::Sqlite;
pub use statement::{Role, Statement};
pub use value::{Value, Values};
