//! Some downloads give their folders only numbers, such as `submission_4711`, and have a file beside
//! them that says whose each one is. We call that file a manifest. It may be YAML, CSV, a workbook
//! or plain text.

use crate::{
    assign::file_names::NUMBER_DIGITS_MIN,
    read::{upload::Upload, workbook},
    words::{self, is_number},
};
use fencelab::wording::Lang;
use std::collections::{BTreeMap, BTreeSet};

/// The lines that a manifest has about each file or folder beside it, by that one's name. Those are
/// the line that names it, and the indented lines below. Only `strays` are looked up.
pub fn entries<'u>(
    manifest: &'u Upload,
    strays: &NamesByWord<'u>,
) -> BTreeMap<&'u str, Vec<String>> {
    let mut entries: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    // The name that the lines are about, and how far its own line is indented.
    let mut open: Option<(&str, usize)> = None;
    for line in text(manifest).lines() {
        let indent = line.len() - line.trim_start().len();
        open = open.filter(|(_, outer)| indent > *outer);
        let mut words = line.split(|sign: char| !sign.is_alphanumeric() && !"_-.".contains(sign));
        open = open
            .or_else(|| Some((words.find_map(|word| only_name(word, strays, manifest))?, indent)));
        if let Some((name, _)) = open {
            entries.entry(name).or_default().push(line.to_owned());
        }
    }
    entries
}

/// A workbook's rows are read as CSV. One that can't be read stays among the files that the summary names.
fn text(manifest: &Upload) -> String {
    let Some(bytes) = &manifest.content.workbook else {
        return manifest.content.as_text().unwrap_or_default().to_owned();
    };
    let sheets = workbook::read(bytes, Lang::En).unwrap_or_default();
    sheets
        .into_iter()
        .flat_map(|sheet| sheet.table.records)
        .map(|record| record.text + "\n")
        .collect()
}

/// The names of files and folders, by themselves and by the long numbers in them.
pub type NamesByWord<'u> = BTreeMap<&'u str, BTreeSet<&'u str>>;

pub fn by_word<'u>(names: impl Iterator<Item = &'u str>) -> NamesByWord<'u> {
    let mut all = NamesByWord::new();
    for name in names.filter(|name| !name.is_empty()) {
        let mut words = words::split(name);
        words.retain(|word| is_number(word) && word.len() >= NUMBER_DIGITS_MIN);
        words.push(name);
        for word in words {
            all.entry(word).or_default().insert(name);
        }
    }
    all
}

/// The one name that has this word, apart from the manifest's own.
fn only_name<'u>(word: &str, names: &NamesByWord<'u>, manifest: &Upload) -> Option<&'u str> {
    let mut others = names.get(word)?.iter().filter(|name| **name != manifest.name());
    let first = others.next()?;
    others.next().is_none().then_some(first)
}
