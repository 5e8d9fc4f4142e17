//! Reads the fences of a code block: its language, and words such as `fix` or `ask="How long?"`.

use super::typed::half_width;

/// What follows the backticks or tildes.
pub struct Fence {
    /// In small letters.
    pub language: String,
    /// The words after the language.
    pub words: Vec<Word>,
}

/// `name`, or `name=value`.
pub struct Word {
    /// What stands before the `=`.
    pub name: String,
    /// Without its quotes.
    pub value: Option<String>,
}

impl Fence {
    /// That never fails.
    #[must_use]
    pub fn read(info: &str) -> Self {
        let mut words = words(info).into_iter();
        let language = words.next().map(|word| word.name.to_lowercase()).unwrap_or_default();
        Self { language, words: words.collect() }
    }

    /// Whether its code is a timeline or a program.
    #[must_use]
    pub fn is_proof(&self) -> bool {
        self.language == "timeline" || self.language == "program"
    }

    /// The value of the word with this name.
    #[must_use]
    pub fn value(&self, name: &str) -> Option<&str> {
        self.words.iter().rfind(|word| word.name == name)?.value.as_deref()
    }
}

/// Whether the source of a fenced code block ends with a fence.
pub fn is_closed(source: &str) -> bool {
    let mut lines = source.trim_end().lines();
    let signs = lines.next().and_then(|first| first.trim_start().get(..3)).unwrap_or_default();
    lines.last().is_some_and(|last| last.ends_with(signs))
}

/// Spaces or commas separate the words. There may be spaces around a `=`.
pub fn words(text: &str) -> Vec<Word> {
    let is_gap = |sign: char| sign.is_whitespace() || half_width(sign) == ',';
    let is_equals = |sign: char| half_width(sign) == '=';

    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(is_gap);
    while !rest.is_empty() {
        let (name, after) = split_before(rest, |sign| is_gap(sign) || is_equals(sign));
        rest = after;
        let mut value = None;
        if let Some(assigned) = after.trim_start().strip_prefix(is_equals) {
            let assigned = assigned.trim_start();
            let (own, after) = quoted(assigned).unwrap_or_else(|| split_before(assigned, is_gap));
            value = Some(own.to_owned());
            rest = after;
        }
        words.push(Word { name: name.chars().map(half_width).collect(), value });
        rest = rest.trim_start_matches(is_gap);
    }
    words
}

fn split_before(text: &str, is_end: impl Fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(is_end).unwrap_or(text.len()))
}

/// The quoted words that a text begins with, and the rest.
fn quoted(text: &str) -> Option<(&str, &str)> {
    let pairs = [('"', '"'), ('\'', '\''), ('“', '”')];
    pairs.into_iter().find_map(|(open, close)| text.strip_prefix(open)?.split_once(close))
}
