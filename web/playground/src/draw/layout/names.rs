//! The names of lanes, which stand in a column at the left.

use super::{Lane, TEXT, text_width};
use fencelab::{ids::Cast, say, wording::Lang};

/// The width of the column, at least.
const WIDTH_MIN: f64 = 54.0;
/// Even on a phone, a word isn't broken up to this width.
const WORD_MAX: f64 = 78.0;
/// A name has this many lines at most.
const LINES_MAX: usize = 3;

/// What a lane is called. A letter alone doesn't say what it is.
#[must_use]
pub fn name(cast: &Cast, lane: Lane, lang: Lang) -> String {
    match lane {
        Lane::Client(client) => without_article(&cast.client(client).to_string()),
        Lane::Lock(lock) => {
            let name = without_article(&cast.lock(lock).to_string());
            if name.to_ascii_lowercase().contains("lock") || name.contains('锁') {
                name
            } else if cast.locks.len() == 1 && name.len() == 1 {
                say!(lang, zh: "锁", en: "lock")
            } else {
                say!(lang, zh: "锁 {name}", en: "lock {name}")
            }
        }
        Lane::Row(store, row) => {
            let mut name = without_article(&cast.store(store).to_string());
            if name.len() == 1 {
                name = say!(lang, zh: "存储{name}", en: "store {name}");
            }
            if row.0 > 0 { format!("{name}\n{}", cast.row(row)) } else { name }
        }
    }
}

/// A figure's own names are made for sentences.
fn without_article(name: &str) -> String {
    name.strip_prefix("the ").unwrap_or(name).to_owned()
}

/// The width of the column, in a diagram of this width. It's the same in both languages.
pub(super) fn width(cast: &Cast, lanes: &[Lane], diagram: f64) -> f64 {
    let (mut widest_line, mut widest_word): (f64, f64) = (0.0, 0.0);
    for lane in lanes {
        let name = name(cast, *lane, Lang::En);
        for line in name.lines() {
            widest_line = widest_line.max(text_width(line, TEXT));
        }
        for word in name.split_whitespace() {
            let badge = if matches!(lane, Lane::Client(_)) { 10.0 } else { 0.0 };
            widest_word = widest_word.max(text_width(word, TEXT) + badge);
        }
    }
    let for_lines = (widest_line + 2.0).min(diagram * 0.19);
    for_lines.max((widest_word + 2.0).min(WORD_MAX)).max(WIDTH_MIN).ceil()
}

/// Breaks a name into lines of this width: between words, or else anywhere.
#[must_use]
pub fn wrap(name: &str, width: f64) -> Vec<String> {
    let mut lines = Vec::new();
    for mut rest in name.lines() {
        while !rest.is_empty() && lines.len() <= LINES_MAX {
            let ends = rest.char_indices().map(|(at, sign)| at + sign.len_utf8());
            let first = ends.clone().next().unwrap_or(rest.len());
            let fitting = ends.take_while(|end| text_width(&rest[..*end], TEXT) <= width).last();
            let mut end = fitting.unwrap_or(first);
            if end < rest.len() && !rest[end..].starts_with(' ') {
                end = rest[..end].rfind([' ', '-', '_']).map_or(end, |at| at + 1);
            }
            lines.push(rest[..end].trim_end().to_owned());
            rest = rest[end..].trim_start();
        }
    }
    if lines.len() > LINES_MAX {
        lines.truncate(LINES_MAX);
        lines[LINES_MAX - 1].pop();
        lines[LINES_MAX - 1].push('…');
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_breaks_between_words_if_it_can() {
        assert_eq!(wrap("Redis lock", 54.0), ["Redis", "lock"]);
        assert_eq!(wrap("数据库\n订单表的一行", 54.0), ["数据库", "订单表的", "一行"]);
        assert_eq!(wrap(&"x".repeat(100), 54.0), ["xxxxxx", "xxxxxx", "xxxxx…"]);
    }
}
