//! Tries every order of an SQL script's workers, and says whether it ends as if the lock had held.
//! `docs/sql.md` is the reference for users.
//!
//! 1. A text becomes an [`Exercise`] (`lex`, `statement`, `parts`, `file`).
//! 2. A [`Database`] compiles its statements (`compile`), and they're grouped into steps (`plan`).
//! 3. The explorer's search tries their orders (`model`, `runner`), and `rule` compares the results
//!    with those of workers that run one after the other (`serial`).
//! 4. An order that goes wrong becomes an [`Example`] with its [`Cause`]. If there's none, the script
//!    is safe only if it's on the `list` of what all servers do alike.
//!
//! With `--on`, a [`server`] takes the place of SQLite and of the search. The rule and the
//! explanations are the same, since they know only an `engine`.

mod cause;
mod check;
mod clue;
mod column;
mod compile;
mod contents;
mod damage;
mod database;
mod ddl;
mod definition;
mod doubt;
mod engine;
mod example;
mod file;
pub mod json;
mod lex;
mod list;
mod mistake;
mod model;
mod parts;
mod placeholder;
mod plan;
mod queries;
mod replay;
mod rule;
mod runner;
#[cfg(not(target_arch = "wasm32"))]
mod scanner;
mod schema;
mod serial;
#[cfg(not(target_arch = "wasm32"))]
pub mod server;
#[cfg(not(target_arch = "wasm32"))]
mod sqlite;
mod statement;
mod trace;
mod value;
pub mod wording;
mod worker;

pub use cause::{AfterFault, Cause, Fault, Place, StaleRead};
pub use check::{Report, ServerRun, Settings, check, starting_tables};
pub use clue::Clue;
pub use damage::{Damage, DamageKind, NamedCells};
pub use database::{Access, ColumnName, Database, Description, Failure, Limit, Rows, Table};
pub use doubt::{Doubt, DoubtKind};
pub use example::Example;
pub use file::{Exercise, Script, setup_and_script};
pub use lex::{Dialect, with_plain_signs};
pub use mistake::Mistake;
pub use rule::Rule;
pub use runner::RejectingLines;
#[cfg(not(target_arch = "wasm32"))]
pub use scanner::Scanner;
#[cfg(not(target_arch = "wasm32"))]
pub use sqlite::Sqlite;
pub use statement::{Role, Statement};
pub use trace::{Event, EventKind};
pub use value::{Value, Values};
pub use worker::Worker;
