//! Splits a text into pieces that cover it byte for byte.

use super::{
    span::Span,
    spelling::{is_invisible, to_half_width},
};

/// The kinds of pieces.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum PieceKind {
    /// Spaces and tabs, including the full-width space of Chinese keyboards, and spaces without a width.
    Space,
    /// The end of a line.
    Newline,
    /// From `#` or `//` to the end of the line.
    Comment,
    /// A value in any kind of quotes. The closing quote may be missing.
    Quoted,
    /// `->` or `→`, and common mistakes for it: `=>`, `-->`.
    Arrow,
    /// `,`, `，` or `、`.
    Comma,
    /// `=`, `==`, `!=`, `<`, `<=`, `>`, `>=`, also full-width.
    Operator,
    /// Other punctuation: `:`, `;`, brackets.
    Mark,
    /// Anything else: labels, keywords, names, numbers.
    Word,
}

/// A piece of the text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Piece {
    /// Its kind.
    pub kind: PieceKind,
    /// Where it is in the text.
    pub span: Span,
}

/// All pieces of a text, in order and without gaps.
#[must_use]
pub(crate) fn lex(text: &str) -> Vec<Piece> {
    let mut pieces = Vec::new();
    let mut start = 0;
    while let Some((kind, length)) = first_piece(&text[start..]) {
        let end = start + length;
        pieces.push(Piece { kind, span: Span::new(start, end) });
        start = end;
    }
    pieces
}

fn first_piece(rest: &str) -> Option<(PieceKind, usize)> {
    // Most pieces are plain words and the single spaces between them.
    match rest.as_bytes() {
        [first, ..] if first.is_ascii_alphanumeric() => {
            return Some((PieceKind::Word, word_len(rest)));
        }
        [b' ', b'!'..=b'~', ..] => return Some((PieceKind::Space, 1)),
        [b'\n', ..] => return Some((PieceKind::Newline, 1)),
        _ => {}
    }

    let first = rest.chars().next()?;
    let run = |belongs: fn(char) -> bool| rest.find(|c| !belongs(c)).unwrap_or(rest.len());
    if let Some(length) = arrow_len(rest) {
        return Some((PieceKind::Arrow, length));
    }
    Some(match first {
        '\r' if rest.starts_with("\r\n") => (PieceKind::Newline, 2),
        _ if is_newline(first) => (PieceKind::Newline, first.len_utf8()),
        _ if comment_text(rest).is_some() => (PieceKind::Comment, run(|c| !is_newline(c))),
        _ if closing_quotes(first).is_some() => (PieceKind::Quoted, quoted_len(rest)),
        _ if is_comma(first) => (PieceKind::Comma, first.len_utf8()),
        _ if starts_with_operator(rest) => (PieceKind::Operator, operator_len(rest)),
        _ if is_mark(first) => (PieceKind::Mark, first.len_utf8()),
        _ if is_blank(first) => (PieceKind::Space, run(is_blank)),
        _ => (PieceKind::Word, word_len(rest)),
    })
}

/// Whether this ends a line. These are all of Unicode's line ends: word processors write VT and U+2028.
#[must_use]
pub fn is_newline(c: char) -> bool {
    matches!(c, '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

fn is_space(c: char) -> bool {
    c.is_whitespace() && !is_newline(c) || c == '\u{feff}'
}

/// Between words, invisible characters are spaces. Within one, they don't split it.
fn is_blank(c: char) -> bool {
    is_space(c) || is_invisible(c)
}

fn is_comma(c: char) -> bool {
    matches!(c, ',' | '，' | '、')
}

fn starts_with_operator(rest: &str) -> bool {
    let mut chars = rest.chars();
    match chars.next() {
        Some('!' | '！') => matches!(chars.next(), Some('=' | '＝')),
        // A message quotes `<name` as one word.
        Some('<') => !chars.next().is_some_and(char::is_alphabetic),
        first => matches!(first.map(to_half_width), Some('=' | '>' | '<' | '≥' | '≤' | '≠')),
    }
}

fn is_mark(c: char) -> bool {
    c == '。' || matches!(to_half_width(c), ':' | ';' | '(' | ')' | '[' | ']' | '{' | '}')
}

/// What follows one of these signs, if the text starts with it in any width.
fn strip_sign<'t>(text: &'t str, signs: &[&str]) -> Option<&'t str> {
    signs.iter().find_map(|sign| {
        let mut rest = text.chars();
        sign.chars().all(|c| rest.next().map(to_half_width) == Some(c)).then_some(rest.as_str())
    })
}

/// What follows the sign that starts a comment.
pub(crate) fn comment_text(text: &str) -> Option<&str> {
    strip_sign(text, &["#", "//"])
}

/// The two arrows, then those of other languages, and what word processors turn an arrow into.
const ARROWS: [&str; 6] = ["->", "→", "=>", "-->", "—>", "⇒"];

pub(crate) fn arrow_len(rest: &str) -> Option<usize> {
    // This runs for most pieces that aren't words.
    if rest.starts_with(|c: char| c.is_ascii() && c != '-' && c != '=') {
        return None;
    }
    strip_sign(rest, &ARROWS).map(|after| rest.len() - after.len())
}

/// Whether this is an arrow that this language doesn't have.
pub(crate) fn is_wrong_arrow(text: &str) -> bool {
    strip_sign(text, &ARROWS[2..]).is_some()
}

/// The length of an operator: `>=` and `==` are one piece.
fn operator_len(rest: &str) -> usize {
    let mut chars = rest.chars();
    let first = chars.next().map_or(0, char::len_utf8);
    match chars.next() {
        Some(second @ ('=' | '＝')) if !rest.starts_with(['≥', '≤', '≠']) => {
            first + second.len_utf8()
        }
        _ => first,
    }
}

/// The characters that can close a value opened by this one, if it's a quote at all.
fn closing_quotes(open: char) -> Option<&'static [char]> {
    Some(match open {
        '"' => &['"'],
        '“' | '”' | '„' | '＂' => &['”', '“', '"', '＂'],
        '‘' | '’' | '‚' | '\'' | '＇' => &['’', '‘', '\'', '＇'],
        '「' | '『' | '｢' => &['」', '』', '｣'],
        '«' | '»' => &['»', '«'],
        '`' => &['`'],
        _ => return None,
    })
}

/// The length of a quoted value, up to its closing quote or else to the end of the line.
fn quoted_len(rest: &str) -> usize {
    let Some(inner) = quoted_text(rest) else { return rest.find(is_newline).unwrap_or(rest.len()) };
    let open = rest.chars().next().map_or(0, char::len_utf8);
    let close = rest[open + inner.len()..].chars().next().map_or(0, char::len_utf8);
    open + inner.len() + close
}

/// The text between the opening quote and the first matching one on its line.
pub(crate) fn quoted_text(text: &str) -> Option<&str> {
    let open = text.chars().next()?;
    let closers = closing_quotes(open)?;
    let inner = &text[open.len_utf8()..];
    let value =
        &inner[..inner.find(|c| matches!(c, '\n' | '\r') || closers.contains(&c)).unwrap_or(0)];
    // Between straight quotes, the rarer line ends are part of the value.
    if open == '"' && inner[value.len()..].starts_with('"') {
        return Some(value);
    }
    // `"x”`: an input method has replaced the closing quote.
    let closers = if open == '"' { &['”', '“'] } else { closers };
    let (value, rest) = inner.split_at(inner.find(|c| is_newline(c) || closers.contains(&c))?);
    (!rest.starts_with(is_newline)).then_some(value)
}

fn word_len(text: &str) -> usize {
    let bytes = text.as_bytes();
    let plain = bytes.iter().position(|byte| !byte.is_ascii_alphanumeric()).unwrap_or(bytes.len());
    if plain > 0 && matches!(bytes.get(plain), None | Some(b' ' | b'\n')) {
        return plain;
    }

    let is_digit = |c| to_half_width(c).is_ascii_digit();
    let mut end = 0;
    for (place, c) in text.char_indices() {
        let (before, rest) = text.split_at(place);
        let next = place + c.len_utf8();
        // `1,5s` and `12:00` are one word, so that no fix keeps just a part of them.
        let is_in_number = || before.ends_with(is_digit) && text[next..].starts_with(is_digit);
        let ends = || {
            is_space(c)
                || is_newline(c)
                || (is_comma(c) || is_mark(c))
                    && !(matches!(to_half_width(c), ',' | ':' | '.') && is_in_number())
                || starts_with_operator(rest)
                || matches!(c, '"' | '＂' | '“' | '”' | '‘' | '「' | '」' | '『')
                || comment_text(rest).is_some()
                || arrow_len(rest).is_some()
        };
        // The first character can't end the word, or this wouldn't be a word.
        if place > 0 && !c.is_ascii_alphanumeric() && ends() {
            break;
        }
        // A joiner can be the last character of a name.
        if !is_invisible(c) || matches!(c, '\u{200c}' | '\u{200d}') {
            end = next;
        }
    }
    end
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(text: &str) -> Vec<&str> {
        let solid = |piece: &Piece| piece.kind != PieceKind::Space;
        lex(text).into_iter().filter(solid).map(|piece| piece.span.of(text)).collect()
    }

    #[test]
    fn a_line_falls_into_its_words() {
        assert_eq!(
            cut("t0  A acquire->token=41, lease =10s # why"),
            ["t0", "A", "acquire", "->", "token", "=", "41", ",", "lease", "=", "10s", "# why"]
        );
        assert_eq!(
            cut("写入者 write \"a # b\" → accepted"),
            ["写入者", "write", "\"a # b\"", "→", "accepted"]
        );
        assert_eq!(
            cut("token>=seen\r\nA-1 pause\rB"),
            ["token", ">=", "seen", "\r\n", "A-1", "pause", "\r", "B"]
        );
    }

    #[test]
    fn wide_and_wrong_signs_are_pieces_of_their_own() {
        assert_eq!(
            cut("甲：acquire－＞token＝41"),
            ["甲", "：", "acquire", "－＞", "token", "＝", "41"]
        );
        assert_eq!(
            cut("write “a b” => x==y // z"),
            ["write", "“a b”", "=>", "x", "==", "y", "// z"]
        );
        assert_eq!(cut("\"a” 'b c' 「d e」"), ["\"a”", "'b c'", "「d e」"]);
        assert_eq!(
            cut("1,5s 12:00 t1:A w1,w2 \u{200b}a\u{200b}b\u{200b}"),
            ["1,5s", "12:00", "t1", ":", "A", "w1", ",", "w2", "a\u{200b}b"]
        );
    }

    #[test]
    fn the_pieces_are_the_whole_text() {
        for text in
            ["", "\"open\nnext", "->->", "-", "\r", "a\u{3000}b", ">=>", "\"\"\"", "😀#", "“", "≥="]
        {
            let all: String = lex(text).into_iter().map(|piece| piece.span.of(text)).collect();
            assert_eq!(all, text);
        }
    }
}
