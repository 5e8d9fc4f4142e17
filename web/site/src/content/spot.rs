//! Finds the line of a problem in `lesson.toml`, so that an editor can jump to it.

use crate::content::toml_file;
use fencelab::text::LineIndex;
use fencelab_decode::unicode_text;
use std::{cmp::Reverse, path::Path};
use toml::de::{DeTable, DeValue};

/// The file, and the line that `path` leads to by names (`quiz/question/choice`), as far as they exist.
pub fn of(file: &Path, path: &str) -> String {
    labelled(file, path, path)
}

/// The file, and the line that names a timeline. A prediction may have the same name.
pub fn of_timeline(file: &Path, name: &str) -> String {
    labelled(file, &format!("timelines/{name}"), name)
}

fn labelled(file: &Path, path: &str, label: &str) -> String {
    let text = unicode_text(&std::fs::read(file).unwrap_or_default()).unwrap_or_default();
    match line(&text, path) {
        Some(line) => format!("{}:{line} ({label})", file.display()),
        None => format!("{} ({label})", file.display()),
    }
}

/// Line number, from 1. A name is an item's id (`id = "name"`) or a key, which may be dotted.
fn line(text: &str, path: &str) -> Option<usize> {
    let document = DeValue::Table(DeTable::parse(text).ok()?.into_inner());
    // A path may end in a language: `quiz/question (zh)`.
    let path = path.split_once(" (").map_or(path, |(path, _)| path);
    let names: Vec<_> = path.split('/').collect();

    let offset = *follow(&document, &names).last()?;
    Some(LineIndex::new(text).line_at(offset))
}

/// The offset of each name that exists, each inside the one before it.
fn follow(scope: &DeValue<'_>, names: &[&str]) -> Vec<usize> {
    let Some((name, rest)) = names.split_first() else { return Vec::new() };
    let trails = candidates(scope, name).into_iter().map(|found| {
        let mut trail = vec![found.offset];
        trail.extend(follow(found.value, rest));
        trail
    });

    // Where a name has several meanings, the first that leads furthest wins.
    trails.min_by_key(|trail| Reverse(trail.len())).unwrap_or_else(|| follow(scope, rest))
}

/// A value, and the offset of its name in the text.
struct Named<'a> {
    offset: usize,
    value: &'a DeValue<'a>,
}

/// What a name may mean, likeliest first: a key of `scope`, an item inside it, or a deeper key.
fn candidates<'a>(scope: &'a DeValue<'a>, name: &str) -> Vec<Named<'a>> {
    let inner = toml_file::descendants(scope);
    let items = inner.iter().filter_map(|value| by_id(value.get_ref(), name));
    let deeper_keys = inner.iter().filter_map(|value| by_key(value.get_ref(), name));
    by_key(scope, name).into_iter().chain(items).chain(deeper_keys).collect()
}

fn by_id<'a>(item: &'a DeValue<'a>, name: &str) -> Option<Named<'a>> {
    let id = item.get("id")?;
    (id.get_ref().as_str() == Some(name)).then_some(Named { offset: id.span().start, value: item })
}

fn by_key<'a>(table: &'a DeValue<'a>, name: &str) -> Option<Named<'a>> {
    if let Some((first, rest)) = name.split_once('.') {
        return by_key(table.get(first)?.get_ref(), rest);
    }
    let (key, value) = table.as_table()?.get_key_value(name)?;
    Some(Named { offset: key.span().start, value: value.get_ref() })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "title = \"t\"\n[[predict]]\nid = \"close\"\n\n[[quiz]]\nid = \"one\"\n\n[[quiz.items]]\nid = \"a\"\n\n[[quiz.items.choices]]\nid = \"x\"\n\n[[quiz.items]]\nid = \"b\"\n\n[[quiz.items.choices]]\nid = \"x\"\n[figures.late]\n";

    #[test]
    fn a_path_leads_to_its_line_and_as_far_as_it_goes() {
        let line = |path| line(TEXT, path);
        assert_eq!((line("title"), line("figures.late")), (Some(1), Some(19)));
        assert_eq!(line("predict/close"), Some(3));
        assert_eq!(line("one/a/x"), Some(12));
        assert_eq!(line("one/b/x"), Some(18));
        assert_eq!(line("one/b (zh)"), Some(15));
        assert_eq!(line("one/b/elsewhere"), Some(15));
        assert_eq!(line("nowhere"), None);
    }

    #[test]
    fn comments_and_strings_that_look_like_a_name_are_passed_over() {
        let text = r#"# id = "late"
            description = """
            minutes = 3
            """
            minutes = 4
            [[quiz]]
            id='late'
        "#;
        assert_eq!(line(text, "minutes"), Some(5));
        assert_eq!(line(text, "late"), Some(7));
    }

    #[test]
    fn a_name_is_looked_for_only_inside_the_one_before_it() {
        let text = "[[patches]]\nid = \"a\"\n[[patches]]\nid = \"b\"\nprogram = []\n";
        assert_eq!(line(text, "patches"), Some(1));
        assert_eq!(line(text, "a/program"), Some(2));
        assert_eq!(line(text, "b/program"), Some(5));
    }

    #[test]
    fn an_item_may_have_the_name_of_a_key() {
        let text = "timelines.a = 'a.tl'\n[[quiz]]\nid = 'timelines'\nitems = [\n{ id = 'a' },\n{ id = 'b' }]";
        assert_eq!(line(text, "a"), Some(5));
        assert_eq!(line(text, "timelines/a"), Some(1));
        assert_eq!(line(text, "timelines/b"), Some(6));
    }
}
