//! Some downloads give their folders only numbers, such as `submission_4711`, and have a file beside
//! them that says whose each one is. We call that file an index. It may be YAML, CSV or plain text.

use crate::grade::{
    student::NUMBER_DIGITS_MIN,
    upload::Upload,
    words::{self, is_number},
};
use std::collections::BTreeMap;

/// The lines that an index has about each file or folder beside it, by that one's name. Those are
/// the line that names it, and the indented lines below. Only `strays` are looked up.
pub fn entries<'u>(index: &'u Upload, strays: &[&'u Upload]) -> BTreeMap<&'u str, Vec<String>> {
    let names = neighbours(index, strays);
    let mut entries: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    // The name that the lines are about, and how far its own line is indented.
    let mut open: Option<(&str, usize)> = None;
    for line in index.content.as_text().unwrap_or_default().lines() {
        let indent = line.len() - line.trim_start().len();
        open = open.filter(|(_, outer)| indent > *outer);
        let mut words = line.split(|sign: char| !sign.is_alphanumeric() && !"_-.".contains(sign));
        open = open.or_else(|| Some((*words.find_map(|word| names.get(word))?, indent)));
        if let Some((name, _)) = open {
            entries.entry(name).or_default().push(line.to_owned());
        }
    }
    entries
}

/// The file or the folder beside the index that an upload is, or is in.
pub fn name_beside<'u>(index: &Upload, upload: &'u Upload) -> Option<&'u str> {
    let (_, folder) = index.path.split_last()?;
    let name = upload.path.strip_prefix(folder)?.first()?;
    (name != index.name() && !name.is_empty()).then_some(name)
}

/// The names beside an index, by themselves and by a number that only they have.
fn neighbours<'u>(index: &Upload, strays: &[&'u Upload]) -> BTreeMap<&'u str, &'u str> {
    let mut by_word: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for name in strays.iter().filter_map(|stray| name_beside(index, stray)) {
        let mut words = words::split(name);
        words.retain(|word| is_number(word) && word.len() >= NUMBER_DIGITS_MIN);
        words.push(name);
        for word in words {
            by_word.entry(word).or_default().push(name);
        }
    }
    by_word.retain(|_, names| names.iter().all(|name| *name == names[0]));
    by_word.into_iter().map(|(word, names)| (word, names[0])).collect()
}
