//! Formats a timeline: plain spelling, aligned labels, single spaces, comments set apart.

use crate::timeline::{
    diagnostics::parse,
    grammar::{Code, Diagnostic, Parsed},
    limits::DIAGNOSTICS_MAX,
    words::{LineLayout, Piece, PieceKind, Span},
};

/// Longer labels don't shift the statements of other lines.
const LABEL_CHARS_MAX: usize = 16;

/// Formats the text with canonical spelling and spacing, and `\n` at the end of each line. Its meaning and its
/// comments stay the same; lines that can't be parsed are left as they are. Formatting twice
/// changes nothing more.
#[must_use]
pub fn format(text: &str) -> String {
    let parsed = parse(text);
    if !is_parsed_to_the_end(&parsed) {
        return text.to_owned();
    }

    let plain = parsed.plain_text();
    let layouts: Vec<LineLayout> = plain.split('\n').map(LineLayout::new).collect();
    let column = statement_column(&layouts);
    let sources = line_texts(text, &parsed.pieces);
    let unindented = parsed.timeline.goal_and_allow_lines();

    let mut formatted = Vec::new();
    for (number, (layout, source)) in (0..).zip(layouts.iter().zip(sources)) {
        let line = if parsed.has_error(number) {
            source.trim_end().to_owned()
        } else if unindented.contains(&number) {
            layout.laid_out(0)
        } else {
            layout.laid_out(column)
        };
        formatted.push(line);
    }
    formatted.join("\n")
}

/// The parser gives up on a text that is too large, or has too many errors.
fn is_parsed_to_the_end(parsed: &Parsed) -> bool {
    let mut codes = parsed.diagnostics.iter().map(Diagnostic::code);
    let is_too_large = codes.any(|code| matches!(code, Code::TextTooLong | Code::TooManyLines));
    !is_too_large && parsed.unreadable_lines.len() < DIAGNOSTICS_MAX
}

/// Statements start two spaces behind the widest label.
fn statement_column(lines: &[LineLayout]) -> usize {
    let widths = lines.iter().filter_map(LineLayout::label).map(|label| label.chars().count());
    widths.filter(|width| *width <= LABEL_CHARS_MAX).max().map_or(0, |widest| widest + 2)
}

/// The lines of a text, without line endings.
fn line_texts<'t>(text: &'t str, pieces: &[Piece]) -> Vec<&'t str> {
    let mut lines = Vec::new();
    let mut start = 0;
    for end in pieces.iter().filter(|piece| piece.kind == PieceKind::Newline) {
        lines.push(Span { start, end: end.span.start }.of(text));
        start = end.span.end;
    }
    lines.push(&text[start as usize..]);
    lines
}

#[cfg(test)]
mod tests {
    use super::format;

    #[test]
    fn a_ragged_text_is_laid_out() {
        let ragged = "lock L lease 10s tokens from 41   # the lock\n\
                      store  S accepts token>seen\n\
                      0s A acquire->token = 41 ,lease=10s\n\
                      \t B acquire  # again\n\
                      12.5s   A   write \"x  y\"->accepted\n\
                      expect S=\"x  y\"\n";
        let neat = "lock L  lease 10s  tokens from 41  # the lock\n\
                    store S  accepts token > seen\n\
                    0s     A acquire -> token=41, lease=10s\n\
                    \u{20}      B acquire  # again\n\
                    12.5s  A write \"x  y\" -> accepted\n\
                    expect S = \"x  y\"\n";
        assert_eq!(format(ragged), neat);
        assert_eq!(format(neat), neat);
    }

    #[test]
    fn line_ends_of_other_systems_become_plain_ones() {
        assert_eq!(
            format("lock L # a\r\nA   acquire\rB pause 1s "),
            "lock L  # a\nA acquire\nB pause 1s"
        );
    }

    #[test]
    fn a_long_label_moves_no_other_line() {
        let text = std::format!("lock L\nt{}   A acquire\nt1 B acquire", "0".repeat(40));
        let neat = std::format!("lock L\nt{} A acquire\nt1  B acquire", "0".repeat(40));
        assert_eq!(format(&text), neat);
    }

    #[test]
    fn a_line_that_cannot_be_read_is_left_alone() {
        let text = "lock L\nA   explodes   now";
        assert_eq!(format(text), text);
        let hopeless = "A   explodes\n".repeat(200) + "B   pause   1s";
        assert_eq!(format(&hopeless), hopeless);
    }
}
