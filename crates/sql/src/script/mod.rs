//! Reads a file: its tokens, statements, workers and mistakes. Nothing here runs a statement.

pub(crate) mod body;
pub(crate) mod columns;
pub(crate) mod comment;
pub(crate) mod ddl;
mod definition;
pub(crate) mod dump;
pub(crate) mod file;
mod heading;
pub(crate) mod lex;
pub(crate) mod locks;
pub(crate) mod mistake;
pub(crate) mod parts;
pub(crate) mod placeholder;
pub(crate) mod statement;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod unclear;
pub(crate) mod value;
pub(crate) mod variables;
pub(crate) mod worker;
