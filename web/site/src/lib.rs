//! Writes lessons as a static site, and checks everything in them that can be executed.

#[cfg(test)]
mod anybody;
mod balance;
mod body;
mod book;
mod bundle;
mod cases;
mod check;
mod class;
mod code;
mod comments;
mod content;
mod embed;
mod facts;
mod field;
mod figure;
mod files;
mod glossary;
mod island;
mod lab;
mod lesson;
mod lists;
mod out;
mod page;
mod place;
mod practice;
mod problem;
mod questions;
mod recipe;
mod review;
mod scorm;
mod search;
mod shelf;
mod spot;
mod sql;
mod syntax;
mod teach;
mod variants;
mod worker;
mod write;

pub use book::Author;
pub use bundle::Bundle;
pub use check::run as check;
pub use place::Place;
pub use problem::Problem;
pub use write::{Plan, build};
