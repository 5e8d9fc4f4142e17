//! Looks for `<!-- comments -->` that aren't closed, in all of an author's TOML files.

use crate::{
    check::report::Report,
    content::{book::Book, hidden, prose::slips, toml_comments},
    problem::Problem,
};
use fencelab::text::LineIndex;
use std::path::Path;
use toml::de::DeTable;

pub fn check(folder: &Path, book: &Book, report: &mut Report) {
    for path in book.root.list(folder).unwrap_or_default() {
        if path.is_dir() && !path.is_symlink() {
            check(&path, book, report);
        } else if path.extension().is_some_and(|ending| ending == "toml") {
            let source = book.root.text(&path).unwrap_or_default();
            report.problems.extend(warnings(&path, &source));
        }
    }
}

/// Warns of each comment in a file that hides more or less than was meant.
fn warnings(file: &Path, source: &str) -> Vec<Problem> {
    let Ok(mut table) = DeTable::parse(source) else { return Vec::new() };
    let mut found = Vec::new();
    toml_comments::visit_texts(table.get_mut(), &mut |text, start| {
        for comment in hidden::comments(text) {
            let Some(slip) = slips::in_comment(comment.inside, comment.after) else { continue };
            let offset = start + typed_offset(&source[start..], &text[comment.start..]);
            let line = LineIndex::new(source).line_at(offset);
            found.push(slip.warning_if(true).at(format!("{}:{line}", file.display())));
        }
    });
    found
}

/// Where the first line of a comment is in the source. If it has an escape, the start of its string has to do.
fn typed_offset(source: &str, comment: &str) -> usize {
    comment.lines().next().and_then(|line| source.find(line)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::wording::Lang;

    #[test]
    fn an_unclosed_comment_is_named_with_its_line() {
        let source = "a = 'x<!-- y -->'\ncode = '<!--'\nb = '''\none\ntwo <!-- three\n'''\n";
        let found = warnings(Path::new("x"), source);
        let told: Vec<_> = found.iter().map(|problem| problem.in_lang(Lang::En)).collect();
        assert_eq!(told, ["x:5: warning: this comment never ends: close it with `-->`"]);
    }
}
