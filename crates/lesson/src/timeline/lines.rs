//! Compares lines of timelines by their words, ignoring spelling, spacing and comments.

use fencelab::{
    ids::StoreId,
    time::Ms,
    timeline::{
        Parsed, Piece, PieceKind,
        ast::{Claim, Line, Span},
        parse,
    },
};

/// A line that isn't empty, without its comment, and with single spaces.
#[derive(Clone, PartialEq, Eq)]
pub struct Bare {
    /// Line number in the text, from 0.
    pub number: u32,
    /// Its text, in plain spelling.
    pub text: String,
    /// What it does in a run: its text without what it expects behind an arrow, but with the writes that this implies.
    pub meaning: String,
    /// As it was typed, since an author may quote it that way.
    typed: String,
}

impl Bare {
    /// Its meaning without its time or label.
    pub fn statement(&self) -> &str {
        let is_label = |word: &str| {
            word.strip_prefix(['t', '+'])
                .unwrap_or(word)
                .starts_with(|sign: char| sign.is_ascii_digit())
        };
        self.meaning
            .split_once(' ')
            .filter(|(first, _)| is_label(first))
            .map_or(&self.meaning, |(_, rest)| rest)
    }

    /// Its statement without any times and lengths.
    pub fn untimed(&self) -> String {
        let words = self.statement().split(' ').filter(|word| word.parse::<Ms>().is_err());
        words.collect::<Vec<_>>().join(" ")
    }

    /// The kind and the name of what it declares, such as `store S`.
    pub fn declares(&self) -> Option<[&str; 2]> {
        declaration(&self.meaning)
    }

    /// Whether it starts with these words, with or without its time or label.
    pub fn begins(&self, with: &str) -> bool {
        let with = spaced(&parse(with).pieces, with);
        let begins = |text: &str| {
            let rest = text.strip_prefix(with.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', ',', ':']))
        };
        let fits =
            |text: &str| begins(text) || text.split_once(' ').is_some_and(|(_, rest)| begins(rest));
        !with.is_empty() && (fits(&self.text) || fits(&self.typed))
    }
}

/// All lines of a text that hold more than a comment, or than words for the figure.
pub fn lines(text: &str) -> Vec<Bare> {
    let typed = parse(text);
    let plain = parse(&typed.plain_text());
    let mut statements = plain.timeline.lines.iter().peekable();
    let mut all = Vec::new();
    for (number, (pieces, typed_pieces)) in (0..).zip(by_line(&plain).zip(by_line(&typed))) {
        let arrow = pieces.iter().take_while(|piece| piece.kind != PieceKind::Arrow).count();
        let mut of_run = pieces[..arrow].to_vec();
        of_run.retain(|piece| !plain.is_about_figure(piece));
        let mut meaning = spaced(&of_run, plain.text());
        while let Some(line) = statements.next_if(|line| line.number <= number) {
            for (place, (_, store)) in implied_writes(line).enumerate() {
                let gap = if place == 0 { " -> " } else { ", " };
                meaning.extend([gap, plain.timeline.cast.store(store).raw(), " accepts"]);
            }
        }
        let typed = spaced(typed_pieces, text);
        let text = spaced(pieces, plain.text());
        all.extend((!meaning.is_empty() || arrow < pieces.len()).then_some(Bare {
            number,
            text,
            meaning,
            typed,
        }));
    }
    all
}

fn by_line(parsed: &Parsed) -> impl Iterator<Item = &[Piece]> {
    parsed.pieces.split(|piece| piece.kind == PieceKind::Newline)
}

/// The writes that `-> storage accepts` implies: where it's written, and the store.
pub fn implied_writes(line: &Line) -> impl Iterator<Item = (Span, StoreId)> {
    line.expected.iter().filter_map(|expected| match expected.kind {
        Claim::Accepted { implied } | Claim::Rejected { implied, .. } => {
            Some((expected.span, implied?))
        }
        _ => None,
    })
}

/// The kind and the name of what a line in plain spelling declares, such as `store S`. `None` for any other line.
#[must_use]
pub fn declaration(line: &str) -> Option<[&str; 2]> {
    let mut words = line.split(' ');
    let kind = words.next().filter(|word| ["client", "lock", "store"].contains(word))?;
    Some([kind, words.next()?])
}

/// Whether a line of a text begins with these words, with or without its time.
#[must_use]
pub fn has_line(text: &str, words: &str) -> bool {
    lines(text).iter().any(|line| line.begins(words))
}

/// What each line of a text does, in plain words. Texts with the same meanings differ only in how they're typed.
#[must_use]
pub fn meanings(text: &str) -> Vec<String> {
    lines(text).into_iter().map(|line| line.meaning).collect()
}

/// How many lines of `after` are new, or of `before` are gone, whichever is more: a changed line
/// counts once. Spacing, comments, empty lines and what an arrow expects don't count.
#[must_use]
pub fn lines_changed(before: &str, after: &str) -> usize {
    let [gone, added] = differing(before, after);
    gone.len().max(added.len())
}

/// The lines of `before` that are gone, and the new ones of `after`.
pub fn differing(before: &str, after: &str) -> [Vec<Bare>; 2] {
    let mut gone = lines(before);
    let mut added = lines(after);
    gone.retain(|line| {
        let there = added.iter().position(|other| other.meaning == line.meaning);
        there.map(|place| added.remove(place)).is_none()
    });
    [gone, added]
}

/// These pieces of a text with single spaces between them, without comments.
fn spaced(pieces: &[Piece], text: &str) -> String {
    let mut spaced = String::new();
    for piece in pieces {
        match piece.kind {
            PieceKind::Space | PieceKind::Newline | PieceKind::Comment => continue,
            PieceKind::Comma | PieceKind::Mark => {}
            _ if spaced.is_empty() => {}
            _ => spaced.push(' '),
        }
        spaced.push_str(piece.span.of(text).trim_end());
    }
    spaced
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
        assert_eq!(
            texts,
            ["lock L lease 10s", "13s A write \"a  b\"", "t4 A resumes -> token = 41"]
        );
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
        assert_eq!(
            lines_changed("store S accepts token>seen", "store S  accepts token ＞ seen"),
            0
        );
        assert_eq!(lines_changed(before, &before.replace("acquire", "acquire -> granted")), 0);
        let writes = "lock L\nstore S\nA acquire -> storage accepts";
        assert_eq!(lines_changed(writes, &writes.replace("storage accepts", "S rejects")), 0);
        assert_eq!(lines_changed(writes, &writes.replace(" -> storage accepts", "")), 1);
        assert_eq!(lines_changed("A write\n", "A write\nA write\n"), 1);
    }
}
