//! Keeps the `<!-- comments -->` in the texts of a TOML file from readers, whatever the file is for.

use crate::{
    content::{hidden, prose::slips, toml_file::line_at},
    problem::Problem,
};
use fencelab::wording::Lang;
use std::{borrow::Cow, path::Path};
use toml::{
    Spanned,
    de::{DeString, DeTable, DeValue},
};

/// The keys whose strings are listings, or pieces of them. These stay as typed, like code in Markdown.
const CODE_KEYS: [&str; 6] = ["code", "blame", "sql", "program", "python", "java"];

pub fn remove(table: &mut DeTable<'_>) {
    visit_table(table, false, &mut |text, _| *text = Cow::Owned(hidden::without_comments(text)));
}

/// Warns of each comment in a file that hides more or less than was meant.
pub fn warnings(file: &Path, source: &str) -> Vec<Problem> {
    let Ok(mut table) = DeTable::parse(source) else { return Vec::new() };
    let mut found = Vec::new();
    visit_table(table.get_mut(), false, &mut |text, start| {
        for comment in hidden::comments(text) {
            let Some(slip) = slips::in_comment(comment.inside, comment.after) else { continue };
            let line =
                line_at(source, typed_offset(&source[start..], &text[comment.start..]) + start);
            found.push(slip.warning_if(true).at(format!("{}:{line}", file.display())));
        }
    });
    found
}

/// Where the first line of a comment is in the source. If it has an escape, the start of its string has to do.
fn typed_offset(source: &str, comment: &str) -> usize {
    comment.lines().next().and_then(|line| source.find(line)).unwrap_or_default()
}

/// Gets each text, and the offset of its string in the file.
type Visitor<'v> = dyn FnMut(&mut DeString<'_>, usize) + 'v;

fn visit_table(table: &mut DeTable<'_>, is_code: bool, visit: &mut Visitor<'_>) {
    for (key, value) in table.iter_mut() {
        let key: &str = key.get_ref();
        let is_language = Lang::ALL.iter().any(|lang| lang.as_tag() == key);
        visit_value(value, if is_language { is_code } else { CODE_KEYS.contains(&key) }, visit);
    }
}

fn visit_value(value: &mut Spanned<DeValue<'_>>, is_code: bool, visit: &mut Visitor<'_>) {
    let start = value.span().start;
    match value.get_mut() {
        DeValue::Table(table) => visit_table(table, is_code, visit),
        DeValue::Array(values) => {
            for value in values.iter_mut() {
                visit_value(value, is_code, visit);
            }
        }
        DeValue::String(text) if !is_code => visit(text, start),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::toml_file;
    use toml::Table;

    #[test]
    fn texts_lose_their_comments_at_any_depth_and_listings_keep_them() {
        let typed =
            "title = 'aN'\ncode.en = 'C'\n[java]\ncode = 'C'\nnotes = [{ zh = 'Nb', en = 'cN' }]\n\
            [[patches]]\njava = [['a', 'C']]\nwhy = 'd'\n"
                .replace('C', "<!-- bean -->");
        let read: Table =
            toml_file::parse(Path::new("x"), &typed.replace('N', "<!-- note -->")).expect("TOML");
        assert_eq!(read, typed.replace('N', "").parse().expect("TOML"));
    }

    #[test]
    fn an_unclosed_comment_is_named_with_its_line() {
        let source = "a = 'x<!-- y -->'\ncode = '<!--'\nb = '''\none\ntwo <!-- three\n'''\n";
        let found = warnings(Path::new("x"), source);
        let told: Vec<_> = found.iter().map(|problem| problem.in_lang(Lang::En)).collect();
        assert_eq!(told, ["x:5: warning: this comment never ends: close it with `-->`"]);
    }
}
