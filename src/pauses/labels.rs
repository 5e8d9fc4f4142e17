//! Spells the user's names and values so that a timeline can hold them, and a picture can show them.

use crate::{
    printable::visible,
    timeline::{is_newline, spell_name},
};
use std::collections::{BTreeMap, BTreeSet};

/// A longer name is cut, and numbered if that makes it equal to another.
const NAME_CHARS_MAX: usize = 48;
/// A longer value or key gets a short label. Cutting it could make it look like another.
const VALUE_CHARS_MAX: usize = 18;
/// A longer title is cut.
const TITLE_CHARS_MAX: usize = 120;
/// How much of a long value the legend shows.
const LEGEND_CHARS_MAX: usize = 200;

/// Gives each thing of one kind its own label.
pub(super) struct Labels<Id> {
    known: BTreeMap<Id, String>,
    taken: BTreeSet<String>,
    /// A comment line for each short label, with what it stands for.
    pub(super) legend: Vec<String>,
}

impl<Id: Ord> Labels<Id> {
    pub(super) fn new() -> Self {
        Self { known: BTreeMap::new(), taken: BTreeSet::new(), legend: Vec::new() }
    }

    /// The name of a worker, a lock or a row, with quotes if it needs them.
    pub(super) fn name(&mut self, id: Id, name: &str) -> String {
        let new_label = || {
            let plain = shortened(&on_one_line(name), NAME_CHARS_MAX);
            let base = if plain.trim().is_empty() { "unnamed" } else { plain.trim() };
            let mut label = base.to_owned();
            for number in 2.. {
                if self.taken.insert(label.clone()) {
                    break;
                }
                label = format!("{base}-{number}");
            }
            spell_name(&label)
        };
        self.known.entry(id).or_insert_with(new_label).clone()
    }

    /// A value or a key in quotes. `all` has the text of each one in the run, by its id.
    ///
    /// A long text is replaced by a field that none of the others has, or else by `prefix` and a number.
    pub(super) fn value(&mut self, id: Id, prefix: char, all: &BTreeMap<Id, String>) -> String {
        if let Some(label) = self.known.get(&id) {
            return label.clone();
        }
        let text = on_one_line(&all[&id]);
        let is_unique = |field: &&str| {
            let mut others = all.iter().filter(|(other, _)| **other != id);
            others.all(|(_, other)| fields(&on_one_line(other)).all(|known| known != *field))
        };
        let own_fields = fields(&text).filter(is_unique).map(str::to_owned);
        let numbered = (self.legend.len() + 1..).map(|number| format!("{prefix}{number}"));

        let mut labels = [text.clone()].into_iter().chain(own_fields).chain(numbered);
        let is_free = |label: &String| {
            label.chars().count() <= VALUE_CHARS_MAX && !self.taken.contains(label)
        };
        let label = labels.find(is_free).expect("there's always another number");
        if label != text {
            self.legend.push(format!("# \"{label}\" = {}", shortened(&text, LEGEND_CHARS_MAX)));
        }
        let quoted = format!("\"{label}\"");
        self.taken.insert(label);
        self.known.insert(id, quoted.clone());
        quoted
    }
}

/// The parts such as `balance: 70` of an object, as JavaScript and Rust print it.
fn fields(text: &str) -> impl Iterator<Item = &str> {
    let is_whole = |part: &&str| {
        let count = |signs: &[char]| part.matches(signs).count();
        part.contains(": ") && count(&['\'']) % 2 == 0 && count(&['[', '(']) == count(&[']', ')'])
    };
    text.split([',', '{', '}']).map(str::trim).filter(is_whole)
}

/// The line that gives a picture this headline's first line as its title.
pub(super) fn title(headline: &str) -> String {
    let first_line = on_one_line(headline.lines().next().unwrap_or_default());
    format!("title \"{}\"", shortened(&first_line, TITLE_CHARS_MAX))
}

/// A timeline has no way to escape a quote or a line end.
fn on_one_line(text: &str) -> String {
    visible(&text.replace(is_newline, " ").replace('"', "'"))
}

fn shortened(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
