//! Reads lessons and all that belongs to them. Knows nothing of HTML.

pub mod balance;
pub mod book;
pub mod cases;
pub mod class;
pub mod comments;
pub mod directive;
pub mod exercise;
pub mod facts;
pub mod field;
pub mod figure;
pub mod files;
pub mod folder;
pub mod lesson;
pub mod level;
pub mod practice;
pub mod prose;
pub mod questions;
pub mod recipe;
pub mod shelf;
pub mod spot;
pub mod sql;
pub mod syntax;
pub mod variants;
