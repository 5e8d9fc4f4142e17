//! Helpers for plain text that the readers of timelines, quizzes, SQL, lessons and homework share.
//!
//! Stored texts and the checksums in grade tables depend on their results.

/// The ASCII character for a full-width one, such as `a` for `ａ`. Returns any other character unchanged.
#[must_use]
pub fn half_width(character: char) -> char {
    match character {
        // Each full-width character has the same distance from its ASCII one.
        '！'..='～' => char::from_u32(u32::from(character) - 0xfee0).unwrap_or(character),
        _ => character,
    }
}

/// The text as a browser's text field has it: with `\n` for `\r\n` and `\r`, and without a byte order mark.
#[must_use]
pub fn with_unix_line_ends(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// The text without the spaces and tabs that all its lines begin with. Each line ends in `\n`.
#[must_use]
pub fn dedent(text: &str) -> String {
    let filled = text.lines().filter(|line| !line.trim().is_empty());
    let shared = filled.map(indentation).min().unwrap_or(0);

    let mut dedented = String::with_capacity(text.len());
    for line in text.lines() {
        dedented += &line[shared.min(indentation(line))..];
        dedented.push('\n');
    }
    dedented
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

/// Finds the lines of byte offsets in a text whose lines end in `\n`.
pub struct LineIndex {
    line_ends: Vec<usize>,
}

impl LineIndex {
    /// The index of this text.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self { line_ends: text.match_indices('\n').map(|(offset, _)| offset).collect() }
    }

    /// The number of the line that has this offset, from 1.
    #[must_use]
    pub fn line_at(&self, offset: usize) -> usize {
        self.line_ends.partition_point(|end| *end < offset) + 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_full_width_characters_are_folded() {
        let folded: String = "！ａ～。锁a".chars().map(half_width).collect();
        assert_eq!(folded, "!a~。锁a");
    }

    #[test]
    fn line_ends_are_the_same_from_every_editor() {
        assert_eq!(with_unix_line_ends("\u{feff}a\r\nb\rc\n\u{2028}"), "a\nb\nc\n\u{2028}");
    }

    #[test]
    fn blank_lines_do_not_limit_a_dedent() {
        assert_eq!(dedent("  a\n\n \u{3000}\n    b"), "a\n\n\u{3000}\n  b\n");
    }

    #[test]
    fn a_line_end_belongs_to_its_line() {
        let index = LineIndex::new("a\n\nb");
        assert_eq!([0, 1, 2, 3, 4].map(|offset| index.line_at(offset)), [1, 1, 2, 3, 3]);
    }
}
