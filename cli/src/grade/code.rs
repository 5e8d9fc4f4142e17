//! Finds a program or a timeline in a message: between fences, or between a greeting and a signature.

use super::start::Start;
use fencelab::program::Document;
use std::collections::BTreeSet;

/// Lines that begin so are meant as code, even if they have an error.
const SCENE_WORDS: [&str; 3] = ["lock", "store", "worker"];
/// So are these, but they're no answer by themselves.
const OTHER_WORDS: [&str; 4] = ["always", "client", "expect", "finally"];

/// Code from a student's message.
pub struct Piece {
    pub code: String,
    /// Whether the student may have meant other code: it's put together from several blocks, or may be an example.
    pub is_guess: bool,
}

impl From<String> for Piece {
    fn from(code: String) -> Self {
        Self { code, is_guess: false }
    }
}

/// The text itself if it has no errors, or else its first blocks of code.
pub fn pieces(text: &str, start: Start, count_max: usize) -> Vec<String> {
    if start.can_read(text) && !start.statements(text).is_empty() {
        return vec![text.to_owned()];
    }
    let lines: Vec<&str> = text.lines().collect();
    let blocks = lines.split(|line| is_fence(line) || is_caption(line)).map(|block| {
        let code = without_prose(&dedent(block));
        (BTreeSet::from_iter(start.statements(&code)), code)
    });
    let sets_scene =
        |line: &String| SCENE_WORDS.contains(&line.split(' ').next().unwrap_or_default());
    let blocks: Vec<_> =
        blocks.filter(|(lines, _)| lines.iter().any(sets_scene)).take(count_max).collect();
    // An explanation may quote a few lines of the answer.
    let is_quote = |own: &BTreeSet<String>| {
        blocks.iter().any(|(other, _)| other.len() > 2 * own.len() && own.is_subset(other))
    };
    let answers = blocks.iter().filter(|(lines, code)| start.is_same(code) || !is_quote(lines));
    answers.map(|(_, code)| code.clone()).collect()
}

/// `After:` between two programs.
fn is_caption(line: &str) -> bool {
    let is_code = line.starts_with([' ', '\t', '#'])
        || ["else", "if", "repeat", "worker", "workers"].contains(&&*first_word(line));
    line.trim_end().ends_with([':', '：']) && !is_code
}

/// Whether a line opens or closes a code block of Markdown.
pub fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// The lines without the indentation that they share, as in a Markdown list.
fn dedent<'t>(lines: &[&'t str]) -> Vec<&'t str> {
    let indent = |line: &&str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let shared = lines.iter().filter(|line| !line.trim().is_empty()).map(indent).min();
    lines.iter().map(|line| line.get(shared.unwrap_or(0)..).unwrap_or_default()).collect()
}

fn first_word(line: &str) -> String {
    let mut words = line.trim_start().split(|sign: char| !sign.is_ascii_alphabetic());
    words.next().unwrap_or_default().to_lowercase()
}

/// A block without the prose above and below its code. Prose within the code stays an error.
fn without_prose(lines: &[&str]) -> String {
    let is_code = code_lines(lines);
    let first = is_code.iter().position(|is_code| *is_code).unwrap_or(lines.len());
    let end = is_code.iter().rposition(|is_code| *is_code).map_or(first, |last| last + 1);
    lines[first..end].join("\n")
}

/// For each line, whether it's code.
fn code_lines(lines: &[&str]) -> Vec<bool> {
    let begins_code = |line: &&str| {
        let word = line.split_whitespace().next().unwrap_or_default();
        SCENE_WORDS.contains(&word) || OTHER_WORDS.contains(&word)
    };
    let Some(first) = lines.iter().position(begins_code) else { return vec![false; lines.len()] };
    let document = Document::parse(&lines[first..].join("\n"));
    let mut is_code = vec![false; first];
    for (number, line) in (0..).zip(&lines[first..]) {
        let has_error = || document.errors().any(|error| error.line == number);
        let is_step =
            line.starts_with([' ', '\t']) || line.starts_with(|sign: char| sign.is_ascii_digit());
        // "always check in the store."
        let is_sentence = line.trim_end().ends_with(['.', '!', '?', '。', '！']);
        let is_meant = (is_step || begins_code(line)) && !is_sentence;
        is_code.push(!line.trim().is_empty() && (is_meant || !has_error()));
    }
    is_code
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROGRAM: &str = "lock L\nstore S\nworker A, B:\n  acquire\n  write \"a\"";

    #[test]
    fn a_program_is_found_among_other_words() {
        let found = |text: String| pieces(&text, Start::Document("store Other"), 9);
        assert_eq!(found(format!("Dear teacher,\n\n{PROGRAM}\n\nThanks!\nAna")), [PROGRAM]);
        assert_eq!(
            found(format!("老师好：\n```text\n{PROGRAM}\n```\n关键是\n```\nstore S\n```")),
            [PROGRAM]
        );
        assert_eq!(
            found(format!("1. Here:\n   ~~~\n   {}", PROGRAM.replace('\n', "\n   "))),
            [PROGRAM]
        );
        assert_eq!(
            found(format!("Before:\nstore Other\nAfter:\n{PROGRAM}")),
            ["store Other", PROGRAM]
        );
        let mistyped = format!("{PROGRAM}\n  relase");
        assert_eq!(found(format!("Hi\n{mistyped}\nBye")), [mistyped], "a wrong line stays");
        assert_eq!(found(format!("{PROGRAM}\nalways check in the store.")), [PROGRAM]);
        assert!(found("See the file.".to_owned()).is_empty());
    }
}
