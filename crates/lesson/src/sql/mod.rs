//! What a page gets of an SQL script that the build has run.

pub mod challenge;
pub mod connections;
