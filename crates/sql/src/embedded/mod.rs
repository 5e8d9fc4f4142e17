//! The first engine. SQLite runs the statements (`compile`, `runner`), and the core's search tries
//! their orders (`model`). A script is safe only if it's on the `list` of what all servers do alike.

pub(crate) mod check;
mod column;
mod compile;
mod contents;
mod crossed_locks;
pub(crate) mod database;
pub(crate) mod in_turn;
mod list;
mod model;
mod queries;
mod remedy;
mod replay;
mod runner;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod scanner;
pub(crate) mod schedules;
mod schema;
mod server_syntax;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod sqlite;
mod state;
mod text;
