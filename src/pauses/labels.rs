//! Spells the user's names and values so that a timeline can hold them, and a picture can show them.

use crate::{printable::visible, timeline::spell_name};
use std::collections::{BTreeMap, BTreeSet};

/// A longer name is cut, and numbered if that makes it equal to another.
const NAME_CHARS_MAX: usize = 48;
/// A longer value or key gets a short label, because a part of it could be taken for another value.
const VALUE_CHARS_MAX: usize = 14;
/// How much of such a value the legend shows.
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

    /// A value or a key in quotes: its own text if that's short, or else `prefix` and a number.
    pub(super) fn value(&mut self, id: Id, prefix: char, text: impl FnOnce() -> String) -> String {
        let new_label = || {
            let text = on_one_line(&text());
            if text.chars().count() <= VALUE_CHARS_MAX && self.taken.insert(text.clone()) {
                return format!("\"{text}\"");
            }
            let mut labels = (self.legend.len() + 1..).map(|number| format!("{prefix}{number}"));
            let label = labels.find(|label| self.taken.insert(label.clone())).unwrap_or_default();
            self.legend.push(format!("# {label} = {}", shortened(&text, LEGEND_CHARS_MAX)));
            format!("\"{label}\"")
        };
        self.known.entry(id).or_insert_with(new_label).clone()
    }
}

/// A timeline has no way to escape a quote or a line end.
fn on_one_line(text: &str) -> String {
    visible(&text.replace(crate::timeline::is_newline, " ").replace('"', "'"))
}

fn shortened(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
