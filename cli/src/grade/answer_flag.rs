//! `--answer`: the instructor says which file or column has the answer.

use super::{
    headings::{FEEDBACK, has_any},
    names::names,
    student::HandedIn,
    words::{self, is_number},
    work::{CellRole, Origin, Work},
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
        self.values.iter().any(|value| has_any(&value.text, FEEDBACK))
    }

    /// Checks that the flag names something, so that a typo doesn't empty the whole table.
    ///
    /// # Errors
    /// Lists some of the names that it could have been.
    pub fn check(&self, class: &[HandedIn], lang: Lang) -> Result<(), String> {
        if !self.is_given() || class.iter().any(|student| !self.select(&student.works).is_empty()) {
            return Ok(());
        }
        let works = class.iter().flat_map(|student| &student.works);
        let mut all: BTreeSet<&str> = works.map(Work::name).collect();
        all.remove("");
        if all.is_empty() {
            return Ok(());
        }
        let names = names(&all.into_iter().map(str::to_owned).collect::<Vec<_>>(), lang);
        Err(say!(lang,
            zh: "fencelab：--answer：作业里没有叫这个名字的文件或列。现有的是：{names}\n",
            en: "fencelab: --answer: no file or column has that name. The submissions have: {names}\n"))
    }

    /// Those of one student's files and cells that may be the answer.
    pub fn select<'w>(&self, works: &'w [Work]) -> Vec<&'w Work> {
        let works = works.iter().filter(|work| !work.name().is_empty());
        if !self.is_given() {
            return works.filter(|work| !work.has_role(CellRole::Other)).collect();
        }
        let named: Vec<&Work> = works.clone().filter(|work| self.names(work)).collect();
        if !named.is_empty() {
            return named;
        }
        works.filter(|work| self.nearly_names(work)).collect()
    }

    fn names(&self, work: &Work) -> bool {
        match work.origin {
            Origin::File { .. } => {
                let path = work.place.replace('\\', "/");
                let mut endings = path.match_indices('/').map(|(at, _)| &path[at + 1..]);
                self.matches(work.name())
                    || self.matches_path(&path)
                    || endings.any(|ending| self.matches_path(ending))
                    || self.matches_behind_prefix(work)
            }
            Origin::Cell { .. } => self.matches(work.name()),
            Origin::Link => true,
        }
    }

    /// `price (1).sql` for `price.sql`, or a column's letter for its heading.
    fn nearly_names(&self, work: &Work) -> bool {
        if let Origin::Cell { letter, .. } = &work.origin {
            return self.spells_out(letter);
        }
        self.matches_copy(work.name())
    }

    /// Behind its prefix, a platform also numbers files that the student has given one name.
    fn matches_behind_prefix(&self, work: &Work) -> bool {
        let mut names = work.names_without_prefix().into_iter();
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
