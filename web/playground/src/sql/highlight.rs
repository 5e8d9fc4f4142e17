//! Colours SQL while it's typed. The checker isn't loaded yet, and the text may be anything.

use crate::ui::listing;
use fencelab_lesson::Colours;
use yew::Html;

/// Words that are rarely the name of a column.
const KEYWORDS: &str = "ADD ALTER AND AS ASC AUTO_INCREMENT BEGIN BETWEEN BIGINT BIGSERIAL BOOLEAN BY \
    CASE CHAR CHECK COLUMN COMMIT CONFLICT CONSTRAINT CREATE DECIMAL DEFAULT DELETE DESC DISTINCT DO \
    DROP DUPLICATE ELSE END EXISTS FALSE FOR FOREIGN FROM GROUP HAVING IF IGNORE IN INDEX INNER INSERT \
    INT INTEGER INTERVAL INTO IS ISOLATION JOIN KEY LEFT LIKE LIMIT LOCKED NOT NOTHING NOWAIT NULL \
    NUMERIC ON OR ORDER PRIMARY REFERENCES REPLACE RETURNING ROLLBACK SELECT SERIAL SET SHARE SKIP \
    SMALLINT START TABLE TEXT THEN TIMESTAMP TIMESTAMPTZ TRANSACTION TRUE UNION UNIQUE UNSIGNED UPDATE \
    USING VALUES VARCHAR WHEN WHERE WITH";

/// The checker takes no longer text, and an element for each of its words would make typing slow.
const BYTES_MAX: usize = 65_536;

/// The lines of a script, without their ends, each with a letter of [`Colours`] for each byte.
pub fn lines(script: &str) -> Vec<(&str, String)> {
    let letters = letters(script);
    let mut start = 0;
    let mut lines = Vec::new();
    for line in script.split('\n') {
        lines.push((line, letters[start..start + line.len()].to_owned()));
        start += line.len() + 1;
    }
    lines
}

/// For the lines of a listing.
pub fn colours(script: &str) -> Colours {
    let mut colours = Colours::default();
    for (line, letters) in lines(script) {
        let text = line.trim_start();
        colours.0.push([text.to_owned(), letters[line.len() - text.len()..].to_owned()]);
    }
    colours
}

/// SQL that can't be edited.
pub fn whole(script: &str) -> Html {
    listing::whole(script, &colours(script))
}

fn letters(script: &str) -> String {
    if script.len() > BYTES_MAX {
        return ".".repeat(script.len());
    }
    let mut letters = String::new();
    while let Some((letter, length)) = first_piece(&script[letters.len()..]) {
        letters.extend(std::iter::repeat_n(letter, length));
    }
    letters
}

/// The letter and the length of what a text begins with. What isn't closed goes on to the end.
fn first_piece(text: &str) -> Option<(char, usize)> {
    let first = text.chars().next()?;
    let piece = match first {
        '-' if text.starts_with("--") => ('c', text.find('\n').unwrap_or(text.len())),
        '/' if text.starts_with("/*") => ('c', closed_by(text, 2, "*/")),
        '\'' => ('s', closed_by(text, 1, "'")),
        '"' | '`' => ('.', closed_by(text, 1, &text[..1])),
        ':' if text.starts_with("::") => ('.', 2),
        // A named value looks like the number that it stands for.
        ':' => ('n', 1 + word_length(&text[1..])),
        '0'..='9' => ('n', word_length(text)),
        _ if is_in_word(first) => {
            let word = &text[..word_length(text)];
            let is_keyword = KEYWORDS.split(' ').any(|keyword| keyword.eq_ignore_ascii_case(word));
            (if is_keyword { 'k' } else { '.' }, word.len())
        }
        _ => ('.', first.len_utf8()),
    };
    Some(piece)
}

/// The length up to and with the first `end` after `from`.
fn closed_by(text: &str, from: usize, end: &str) -> usize {
    text[from..].find(end).map_or(text.len(), |place| from + place + end.len())
}

fn word_length(text: &str) -> usize {
    text.find(|letter| !is_in_word(letter)).unwrap_or(text.len())
}

fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_' || !letter.is_ascii()
}

#[cfg(test)]
mod tests {
    use super::{letters, lines};

    #[test]
    fn keywords_strings_values_and_comments_get_their_letters() {
        for (script, expected) in [
            ("update t2 set a = '--' -- b", "kkkkkk....kkk.....ssss.cccc"),
            ("WHERE `key` < :token::int", "kkkkk.........nnnnnn..kkk"),
            ("'it''s' - 41 /* on */", "sssssss...nn.cccccccc"),
            ("SET 价in = 'é", "kkk.........sss"),
            ("/*/ or", "cccccc"),
        ] {
            assert_eq!(letters(script), expected, "{script}");
        }
    }

    #[test]
    fn a_string_goes_on_in_the_next_line_and_a_comment_does_not() {
        let letters: Vec<_> = lines("'a\nb' -- c\nin\n").into_iter().map(|line| line.1).collect();
        assert_eq!(letters, ["ss", "ss.cccc", "kk", ""]);
    }
}
