//! Turns content into pages, and into the data that their scripts read. Writes no file.

pub mod body;
pub mod check_sql;
pub mod code;
pub mod embed;
pub mod glossary;
mod highlight;
pub mod indexes;
pub mod island;
pub mod lab;
pub mod lang;
pub mod level_pages;
pub mod lists;
pub mod markdown;
pub mod note;
pub mod notices;
mod onward;
pub mod package;
pub mod page;
pub mod place;
pub mod recipe;
pub mod review;
mod sanitize;
pub mod search;
pub mod slides;
pub mod syntax;
pub mod teach;
