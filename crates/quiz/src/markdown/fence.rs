//! Reads the fences of a code block: its language, and words such as `fix` or `ask="How long?"`.

use super::typed::{half_width, is_invisible};

/// The attributes whose value is a sentence or a list. Without quotes, only a space ends such a value.
const FREE_TEXTS: [&str; 5] = ["accepts", "ask", "fix", "names", "say"];

/// What follows the backticks or tildes.
pub struct Fence {
    /// In small letters.
    pub language: String,
    /// The words after the language.
    pub words: Vec<Word>,
}

/// `name`, `name=value`, or a `[label]`.
pub struct Word {
    /// What stands before the `=`.
    pub name: String,
    /// Without its quotes.
    pub value: Option<String>,
}

impl Fence {
    /// Never fails: whoever takes a word decides whether it's a mistake.
    #[must_use]
    pub fn read(info: &str) -> Self {
        let info = info.replace(is_invisible, "");
        // Generators take `js:file.js`, `js{1,3}` and `js[Label]` for JavaScript.
        let ends_language = |sign| is_gap(sign) || ":[=".contains(half_width(sign));
        let (language, rest) = split_before(info.trim_start_matches(is_gap), ends_language);
        let language: String = language.chars().map(half_width).collect();
        Self { language: language.to_lowercase(), words: words(rest) }
    }

    /// Whether its code is a timeline or a program.
    #[must_use]
    pub fn is_proof(&self) -> bool {
        self.language == "timeline" || self.language == "program"
    }
}

/// Splits a line that begins with three or more backticks or tildes into those, and what follows them.
pub fn split_signs(line: &str) -> Option<(&str, &str)> {
    let sign = line.chars().next().filter(|sign| "`~".contains(half_width(*sign)))?;
    let (signs, info) = split_before(line, |other| other != sign);
    // In a line with more backticks, they mark code within a sentence.
    let is_inline = sign == '`' && info.contains('`');
    (signs.chars().count() >= 3 && !is_inline).then_some((signs, info))
}

/// Whether the source of a code block has a second fence, if it has a first one.
pub fn is_closed(source: &str) -> bool {
    let mut lines = source.trim_end().lines();
    let first = lines.next().unwrap_or_default();
    let Some((signs, _)) = split_signs(first.trim_start_matches(|sign| !"`~".contains(sign)))
    else {
        return true;
    };
    let last = lines.next_back().unwrap_or_default().trim_start_matches([' ', '\t', '>']);
    split_signs(last).is_some_and(|(closing, rest)| closing.starts_with(signs) && rest.is_empty())
}

/// Spaces, commas, semicolons or braces separate the words. There may be spaces around a `=`.
pub fn words(text: &str) -> Vec<Word> {
    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(is_gap);
    while !rest.is_empty() {
        let label_end = rest.find(']').filter(|_| rest.starts_with('['));
        let (name, after) = match label_end {
            Some(end) => rest.split_at(end + 1),
            None => split_before(rest, |sign| is_gap(sign) || is_equals(sign)),
        };
        let name: String = name.chars().map(half_width).collect();
        rest = after;

        let mut value = None;
        if let Some(assigned) = after.trim_start().strip_prefix(is_equals) {
            let (own, after) = split_value(&name, assigned);
            value = Some(own.to_owned());
            rest = after;
        }
        words.push(Word { name, value });
        rest = rest.trim_start_matches(is_gap);
    }
    words
}

/// Splits what follows a `=` into the value and the rest.
fn split_value<'a>(name: &str, assigned: &'a str) -> (&'a str, &'a str) {
    let start = assigned.trim_start();
    if let Some(split) = quoted(start) {
        return split;
    }
    let (value, rest) = if FREE_TEXTS.contains(&name) {
        split_before(start, |sign| sign.is_whitespace() || sign == '}')
    } else {
        split_before(start, is_gap)
    };
    // In `id= attempts=first`, the id is empty.
    let is_next_word = start.len() < assigned.len() && value.contains(is_equals) && name != "names";
    if is_next_word { ("", start) } else { (value.trim_end_matches(','), rest) }
}

fn is_gap(sign: char) -> bool {
    sign.is_whitespace() || ",;{}".contains(half_width(sign))
}

fn is_equals(sign: char) -> bool {
    half_width(sign) == '='
}

fn split_before(text: &str, is_end: impl Fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(is_end).unwrap_or(text.len()))
}

/// The quoted words that a text begins with, and the rest.
fn quoted(text: &str) -> Option<(&str, &str)> {
    let pairs = [('"', '"'), ('\'', '\''), ('“', '”'), ('‘', '’')];
    pairs.into_iter().find_map(|(open, close)| text.strip_prefix(open)?.split_once(close))
}
