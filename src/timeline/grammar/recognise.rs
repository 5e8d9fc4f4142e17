//! Tells a timeline with mistakes from another tool's text. Obsidian and Hugo call their lists of dates `timeline`, too.

use super::{
    cursor::Cursor,
    header::ALL_SETTINGS,
    parser::parse_as_typed,
    statement::{ACTIONS, is_fault},
};
use crate::timeline::words::{
    PieceKind, closest_match, find_keyword, is_label, is_ordinal, lex, parse_time, source_lines,
};

/// Whether the text has a line that was meant for us, even a mistyped one.
#[must_use]
pub fn has_timeline_line(text: &str) -> bool {
    let lines = source_lines(&lex(text));
    let mut cursors = lines.iter().map(|line| Cursor::new(text, line, 0, None));
    if cursors.any(|cursor| is_declaration(cursor) || is_statement(cursor)) {
        return true;
    }
    // One line such as "First release" says nothing, but a whole text that we can run is ours.
    let parsed = parse_as_typed(text);
    parsed.is_readable() && !parsed.timeline.lines.is_empty()
}

/// `lock L` and `Store Orders accepts any` are declarations, and "Store opens" isn't.
fn is_declaration(mut cursor: Cursor) -> bool {
    let first = cursor.take().text;
    if cursor.at_end() || closest_match(first, &["lock", "store"]).is_none() {
        return false;
    }
    let rest = cursor.after_name();
    if rest.at_end() {
        return first == "lock" || first == "store" || is_letter(cursor.peek().text);
    }
    let setting = closest_match(rest.peek().text, &ALL_SETTINGS.concat());
    setting.is_some() || (first == "lock" && is_letter(cursor.peek().text))
}

/// `3s Ann relase` and `A release` are statements. "+ First release" and "1920s Market crash" aren't.
fn is_statement(mut cursor: Cursor) -> bool {
    let first = cursor.peek().text;
    let is_decade = first.len() == "1920s".len() && first.ends_with("0s");
    let has_unit = first.ends_with(char::is_alphabetic);
    let has_time = is_ordinal(first) || (has_unit && !is_decade && parse_time(first).is_ok());
    if is_label(first) {
        cursor.take();
        cursor.skip_colon();
    }

    let has_letter = is_letter(cursor.peek().text);
    let mut rest = cursor.after_name();
    let verb = rest.take().text;
    let action = find_keyword(verb, &ACTIONS).or_else(|| closest_match(verb, &ACTIONS));
    if has_time {
        return has_letter || action.is_some() || is_fault(verb);
    }
    match rest.kind() {
        _ if action.is_none() => false,
        Some(PieceKind::Quoted) => has_letter || action == Some("write"),
        None | Some(PieceKind::Arrow) => has_letter || action == Some("acquire"),
        Some(_) => has_letter && is_label(rest.peek().text),
    }
}

fn is_letter(name: &str) -> bool {
    matches!(name.as_bytes(), [letter] if letter.is_ascii_alphabetic())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typo_leaves_a_line_ours() {
        for text in [
            "lock L",
            "lokc L lease 10s",
            "Store Orders acepts any",
            "A aquire",
            "0 worker-1 acquire",
            "0s A grabs the lock",
            "t1 甲 relase",
            "A pause 30",
            "Ann write \"x\"",
            "Ann work 5s",
        ] {
            assert!(has_timeline_line(text), "{text}");
        }
    }

    #[test]
    fn a_list_of_dates_is_not_ours() {
        for text in [
            "",
            "# 2020",
            "[line-3, body-2]\n+ 1970\n+ First release\n+ A new work",
            "title: \"History\"\ndate: 2020-01-01\n- Store opens",
            "title History\n2002 : LinkedIn\n2004 : Google acquires Keyhole",
            "1920s Market crash\n2021 Remote work\nStore opens\nA word about locks",
            "- [2020-01-01] Beta release\n+ 1969年\n+ 第一个数据包",
        ] {
            assert!(!has_timeline_line(text), "{text}");
        }
    }
}
