//! Keeps the `<!-- comments -->` in the texts of a TOML file from readers, whatever the file is for.

use crate::content::hidden;
use fencelab::wording::Lang;
use std::borrow::Cow;
use toml::{
    Spanned,
    de::{DeString, DeTable, DeValue},
};

/// The keys whose strings are listings, or pieces of them. These stay as typed, like code in Markdown.
const CODE_KEYS: [&str; 6] = ["code", "blame", "sql", "program", "python", "java"];

pub fn remove(table: &mut DeTable<'_>) {
    visit_texts(table, &mut |text, _| *text = Cow::Owned(hidden::without_comments(text)));
}

/// Visits the strings that may have comments, at any depth.
pub fn visit_texts(table: &mut DeTable<'_>, visit: &mut Visitor<'_>) {
    visit_table(table, false, visit);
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
    use crate::content::toml_file;
    use std::path::Path;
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
}
