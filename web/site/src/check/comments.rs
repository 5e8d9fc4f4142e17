//! Looks for `<!-- comments -->` that aren't closed, in all of an author's TOML files.

use crate::{
    check::report::Report,
    content::{book::Book, toml_comments},
};
use std::path::Path;

pub fn check(folder: &Path, book: &Book, report: &mut Report) {
    for path in book.root.list(folder).unwrap_or_default() {
        if path.is_dir() && !path.is_symlink() {
            check(&path, book, report);
        } else if path.extension().is_some_and(|ending| ending == "toml") {
            let source = book.root.text(&path).unwrap_or_default();
            report.problems.extend(toml_comments::warnings(&path, &source));
        }
    }
}
