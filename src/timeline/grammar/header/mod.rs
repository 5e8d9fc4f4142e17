//! The header lines, which declare locks, stores and clients, and set the `step`.

mod client;
mod line;
mod lock;
mod setting;
mod store;

pub(crate) use line::{ALL_SETTINGS, is_header_line, parse_header};
