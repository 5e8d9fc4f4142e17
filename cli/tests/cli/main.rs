//! The command's tests: a module for each topic, in one program, so that they're linked once.

mod support;

mod answers;
mod check;
mod command;
mod corrections;
mod documents;
mod downloads;
mod encodings;
mod explore;
mod files;
mod flags;
mod folders;
mod grade;
mod gradebook;
mod judge;
mod lazy_student;
mod leases;
mod lessons;
mod manual;
mod pages;
mod proved;
mod roster;
mod scores;
mod sql;
mod sql_leases;
mod students;
mod terminal;
mod verdicts;
mod workbooks;
mod workflows;
mod wrapped;
