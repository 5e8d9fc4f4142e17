//! The interactive parts of a page, one folder for each kind.

pub mod challenge;
pub mod check_sql;
pub mod connections;
pub mod figure;
pub mod interview;
pub mod lab;
pub mod level;
pub mod quiz;
