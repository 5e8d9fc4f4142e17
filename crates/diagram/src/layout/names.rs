//! The names of lanes, which stand in a column at the left.

use super::{TEXT, text_width};
use crate::story::{Lane, without_article};
use fencelab::{ids::Cast, say, wording::Lang};

/// The width of the column, at least.
const WIDTH_MIN: f64 = 54.0;
/// A word may widen the column to this part of the diagram, and to this many pixels.
const WORD_SHARE_MAX: f64 = 0.3;
const WORD_MAX: f64 = 190.0;
/// A name has this many lines at most.
const LINES_MAX: usize = 3;

/// What a lane is called. A letter alone doesn't say what it is.
#[must_use]
pub fn name(cast: &Cast, lane: Lane, lang: Lang) -> String {
    match lane {
        Lane::Client(client) => without_article(&cast.client(client).to_string()),
        Lane::Lock(lock) => {
            let name = without_article(&cast.lock(lock).to_string());
            let says_lock = name.to_ascii_lowercase().contains("lock") || name.contains('锁');
            // A long name needs all of its lines.
            if says_lock || text_width(&name, TEXT) > 2.0 * WIDTH_MIN {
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

/// The width of the column, in a diagram of this width. It's the same in both languages.
pub(super) fn width(cast: &Cast, lanes: &[Lane], diagram: f64) -> f64 {
    let (mut widest_line, mut widest_word): (f64, f64) = (0.0, 0.0);
    for lane in lanes {
        let name = name(cast, *lane, Lang::En);
        for line in name.lines() {
            widest_line = widest_line.max(text_width(line, TEXT));
        }
        for word in name.split_whitespace() {
            // Chinese can break anywhere.
            let word =
                word.split(|sign| sign >= '\u{2e80}').max_by_key(|part| part.len()).unwrap_or(word);
            let badge = if matches!(lane, Lane::Client(_)) { 10.0 } else { 0.0 };
            widest_word = widest_word.max(text_width(word, TEXT) + badge);
        }
    }
    let for_lines = (widest_line + 2.0).min(diagram * 0.19);
    let for_words = (widest_word + 2.0).min(diagram * WORD_SHARE_MAX).min(WORD_MAX);
    for_lines.max(for_words).max(WIDTH_MIN).ceil()
}

/// Breaks a name into lines of this width.
#[must_use]
pub fn wrap(name: &str, width: f64) -> Vec<String> {
    super::wrap::wrap(name, width, LINES_MAX)
}
