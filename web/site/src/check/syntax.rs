//! Checks that every row of the syntax reference can be read, and that its examples do what it says.

use crate::{
    check::{
        explored::{self, executed},
        report::Report,
    },
    content::book::Book,
};
use fencelab::{explore::Options, program::is_program};

pub fn check(book: &Book, report: &mut Report) {
    for topic in &book.syntax {
        let place = format!("lab/syntax.toml: {}", topic.id);
        report.counts.add("rows of the syntax reference", topic.rows.len());
        for (code, _) in &topic.rows {
            explored::read(&format!("{place} `{code}`"), &topic.within.replace("{}", code), report);
        }
        let Some(example) = &topic.example else { continue };
        if !is_program(&example.text) {
            executed(&place, &example.text, report);
        }
        explored::expect(&place, &example.text, Options::default(), Some(example.answer), report);
    }
}
