//! Compares lines of timelines by their words, ignoring spelling, spacing and comments.

use fencelab::{
    time::Ms,
    timeline::{PieceKind, parse, with_plain_line_ends},
};

/// A line that isn't empty, without its comment, and with single spaces.
#[derive(Clone, PartialEq, Eq)]
pub struct Bare {
    /// Line number in the text, from 0.
    pub number: u32,
    /// Its text, in plain spelling.
    pub text: String,
    /// As it was typed, since an author may quote it that way.
    typed: String,
}

impl Bare {
    /// Its text without its time or label.
    pub fn statement(&self) -> &str {
        let is_label = |word: &str| {
            word.strip_prefix(['t', '+'])
                .unwrap_or(word)
                .starts_with(|it: char| it.is_ascii_digit())
        };
        self.text
            .split_once(' ')
            .filter(|(first, _)| is_label(first))
            .map_or(&self.text, |(_, rest)| rest)
    }

    /// Who does what: the first two words of its statement.
    pub fn topic(&self) -> impl Iterator<Item = &str> {
        self.statement().split(' ').take(2)
    }

    /// Its statement without any times and lengths.
    pub fn untimed(&self) -> String {
        let words = self.statement().split(' ').filter(|word| word.parse::<Ms>().is_err());
        words.collect::<Vec<_>>().join(" ")
    }

    /// Whether it starts with these words, with or without its time or label.
    pub fn begins(&self, with: &str) -> bool {
        let with = spaced(with);
        let begins = |text: &str| {
            let rest = text.strip_prefix(with.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', ',']))
        };
        let fits = |text: &str| begins(text) || text.split_once(' ').is_some_and(|it| begins(it.1));
        !with.is_empty() && (fits(&self.text) || fits(&self.typed))
    }
}

/// All lines of a text that hold more than a comment.
pub fn lines(text: &str) -> Vec<Bare> {
    let (plain, typed) = (parse(text).plain_text(), with_plain_line_ends(text));
    let numbered = (0..).zip(plain.lines().zip(typed.lines()));
    let bare = numbered.map(|(number, (plain, typed))| Bare {
        number,
        text: spaced(plain),
        typed: spaced(typed),
    });
    bare.filter(|line| !line.text.is_empty()).collect()
}

/// How many lines of `after` are new, or of `before` are gone, whichever is more: a changed line
/// counts once. Spacing, comments and empty lines don't count.
#[must_use]
pub fn lines_changed(before: &str, after: &str) -> usize {
    let [gone, added] = differing(before, after);
    gone.len().max(added.len())
}

/// The lines of `before` that are gone, and the new ones of `after`.
pub fn differing(before: &str, after: &str) -> [Vec<Bare>; 2] {
    let (mut gone, mut added) = (lines(before), lines(after));
    gone.retain(|line| {
        let there = added.iter().position(|other| other.text == line.text);
        there.map(|place| added.remove(place)).is_none()
    });
    [gone, added]
}

/// The words of a line with single spaces between them, without its comment.
fn spaced(line: &str) -> String {
    let mut text = String::new();
    let mut end = 0;
    for piece in parse(line).pieces {
        let is_silent = [PieceKind::Space, PieceKind::Newline, PieceKind::Comment];
        if is_silent.contains(&piece.kind) {
            continue;
        }
        // Pieces without a space between them are one word: `token=42`.
        if !text.is_empty() && piece.span.start > end {
            text.push(' ');
        }
        text.push_str(piece.span.of(line).trim_end());
        end = piece.span.end;
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_known_by_how_it_begins() {
        let found = lines(
            "# header\nlock  L   lease 10s\n\n13s   A write \"a  b\"  # late\nt4 A resumes -> token=41\n",
        );
        let texts: Vec<&str> = found.iter().map(|line| line.text.as_str()).collect();
        assert_eq!(texts, ["lock L lease 10s", "13s A write \"a  b\"", "t4 A resumes -> token=41"]);
        assert_eq!(found[1].number, 3);
        assert!(found[0].begins("lock L") && found[1].begins("A  write"));
        assert!(found[1].begins("13s A") && found[2].begins("A resumes"));
        assert!(!found[2].begins("A res") && !found[2].begins("") && !found[1].begins("write"));
    }

    #[test]
    fn a_changed_line_counts_once() {
        let before = "lock L\nA acquire\nA pause 30s\n";
        assert_eq!(lines_changed(before, "lock   L # same\n\nA acquire\nA pause 30s"), 0);
        assert_eq!(lines_changed(before, "lock L\nA acquire\nA pause 5s\n"), 1);
        assert_eq!(lines_changed(before, "lock L\nA acquire\nA pause 5s\nA write\n"), 2);
        assert_eq!(lines_changed(before, "A pause 30s\n"), 2);
        assert_eq!(lines_changed(before, "Lock L\u{2028}A: acquires\nA pauses 30 秒"), 0);
        assert_eq!(lines_changed("A write\n", "A write\nA write\n"), 1);
    }
}
