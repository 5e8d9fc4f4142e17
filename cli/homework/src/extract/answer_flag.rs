//! `--answer`: the instructor says which file or column has the answer.

use crate::{
    assign::{
        item::{CellRole, Item, Origin},
        submission::Submission,
    },
    listing::first_few,
    read::headings::{FEEDBACK, has_any, is_teachers_remark},
    read::upload::stem,
    words::{self, is_number},
};
use fencelab::{say, wording::Lang};
use glob::{MatchOptions, Pattern};
use std::collections::BTreeSet;

const IGNORING_CASE: MatchOptions = MatchOptions {
    case_sensitive: false,
    require_literal_separator: false,
    require_literal_leading_dot: false,
};

/// The flag's values. Without any, everything that looks like an answer is one.
#[derive(Default)]
pub struct AnswerFlag {
    values: Vec<Value>,
}

struct Value {
    /// A heading may have `[` or `?`, so a name is also compared as it is.
    text: String,
    glob: Option<Pattern>,
}

impl AnswerFlag {
    pub fn new(values: &[String]) -> Self {
        let mut flag = Self::default();
        for value in values {
            let text = plain(value.trim_start_matches("./"));
            flag.values.push(Value { glob: Pattern::new(&text).ok(), text });
        }
        flag
    }

    pub fn is_given(&self) -> bool {
        !self.values.is_empty()
    }

    /// Whether a value is this very name, without wildcards.
    pub fn spells_out(&self, name: &str) -> bool {
        self.values.iter().any(|value| value.text == plain(name))
    }

    /// Whether a value asks for a file or a column that is named like feedback or a key.
    pub fn asks_for_feedback(&self) -> bool {
        self.values
            .iter()
            .any(|value| has_any(&value.text, FEEDBACK) || is_teachers_remark(stem(&value.text)))
    }

    /// Checks that the flag names something, so that a typo doesn't empty the whole table.
    ///
    /// # Errors
    /// Lists some of the names that it could have been.
    pub fn check(&self, class: &[Submission], lang: Lang) -> Result<(), String> {
        if !self.is_given() || class.iter().any(|student| !self.select(&student.items).is_empty()) {
            return Ok(());
        }
        let items = class.iter().flat_map(|student| &student.items);
        let mut all: BTreeSet<&str> = items.map(Item::name).collect();
        all.remove("");
        if all.is_empty() {
            return Ok(());
        }
        let names = first_few(&all.into_iter().map(str::to_owned).collect::<Vec<_>>(), lang);
        Err(say!(lang,
            zh: "fencelab：--answer：作业里没有叫这个名字的文件或列。现有的是：{names}\n",
            en: "fencelab: --answer: no file or column has that name. The submissions have: {names}\n"))
    }

    /// Those of one student's files and cells that may be the answer.
    pub fn select<'w>(&self, items: &'w [Item]) -> Vec<&'w Item> {
        let items = items.iter().filter(|item| !item.name().is_empty());
        if !self.is_given() {
            return items.filter(|item| !item.has_role(CellRole::Other)).collect();
        }
        let named: Vec<&Item> = items.clone().filter(|item| self.names(item)).collect();
        if !named.is_empty() {
            return named;
        }
        items.filter(|item| self.nearly_names(item)).collect()
    }

    fn names(&self, item: &Item) -> bool {
        match item.origin {
            Origin::File { .. } => {
                let path = item.place.replace('\\', "/");
                let mut endings = path.match_indices('/').map(|(at, _)| &path[at + 1..]);
                self.matches(item.name())
                    || self.matches_path(&path)
                    || endings.any(|ending| self.matches_path(ending))
                    || self.matches_behind_prefix(item)
            }
            Origin::Cell { .. } => self.matches(item.name()),
            Origin::Link => true,
        }
    }

    /// `price (1).sql` for `price.sql`, or a column's letter for its heading.
    fn nearly_names(&self, item: &Item) -> bool {
        if let Origin::Cell { letter, .. } = &item.origin {
            return self.spells_out(letter);
        }
        self.matches_copy(item.name())
    }

    /// Behind its prefix, a platform also numbers files that the student has given one name.
    fn matches_behind_prefix(&self, item: &Item) -> bool {
        let mut names = item.names_without_prefix().into_iter();
        names.any(|name| self.matches(name) || self.matches_copy(name))
    }

    fn matches_copy(&self, name: &str) -> bool {
        without_copy_number(name).is_some_and(|name| self.matches(&name))
    }

    fn matches(&self, name: &str) -> bool {
        let name = plain(name);
        self.values.iter().any(|value| value.matches(&name))
    }

    fn matches_path(&self, path: &str) -> bool {
        let path = plain(path);
        self.values.iter().any(|value| value.text.contains('/') && value.matches(&path))
    }
}

impl Value {
    fn matches(&self, name: &str) -> bool {
        let mut glob = self.glob.iter();
        self.text == name || glob.any(|glob| glob.matches_with(name, IGNORING_CASE))
    }
}

/// In small letters, and with single spaces. A form's heading may have line breaks.
fn plain(name: &str) -> String {
    let name = words::composed(name).to_lowercase();
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Browsers call a second file of the same name `price (1).sql`, and Canvas `price-1.sql`.
fn without_copy_number(name: &str) -> Option<String> {
    let (stem, extension) = name.rsplit_once('.')?;
    let (first, number) = stem.trim_end_matches([')', '）']).rsplit_once(['(', '（', '-'])?;
    (is_number(number) && number.len() < 3).then(|| format!("{}.{extension}", first.trim_end()))
}
