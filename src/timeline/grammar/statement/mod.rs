//! The statements, such as `3s A write "x" -> accepted`. Start at [`parse_statement_line`].

mod action;
mod fault;
mod line;
mod lookahead;
mod options;
mod write;

pub(crate) use action::{ACTIONS, action_parser, parse_lock_name};
pub(crate) use fault::is_fault;
pub(crate) use line::parse_statement_line;
pub(crate) use lookahead::{is_allowance, is_goal, is_subject, lock_expiry, opening_keyword};
pub(crate) use options::{WORK_OPTIONS, WRITE_OPTIONS};
