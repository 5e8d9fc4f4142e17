//! What a name, a label and a number look like.

use super::{lexer::quoted_text, spelling::first_char};

/// Reserved words. As names, they would make a line ambiguous.
const RESERVED: [&str; 23] = [
    "lock",
    "store",
    "client",
    "step",
    "expect",
    "lease",
    "storage",
    "row",
    "under",
    "with",
    "without",
    "token",
    "granted",
    "denied",
    "accepted",
    "rejected",
    "skipped",
    "queued",
    "replayed",
    "unanswered",
    "value",
    "empty",
    "reply",
];

/// A name as it was typed, without its quotes.
pub(crate) fn unquoted(name: &str) -> &str {
    // Most names begin with a letter.
    if name.starts_with(|c: char| c.is_ascii_alphabetic()) {
        return name;
    }
    quoted_text(name).unwrap_or(name)
}

/// A name as a timeline has to spell it: `"Client 1"` needs quotes, and `worker-1` doesn't.
#[must_use]
pub fn spell_name(name: &str) -> String {
    if is_name(name) && !is_ordinal(name) { name.to_owned() } else { format!("\"{name}\"") }
}

pub(crate) fn spell_names(names: &[String]) -> Vec<String> {
    names.iter().map(|name| spell_name(name)).collect()
}

/// Whether this is a valid name without quotes: letters and digits of any script, `_` and `-`, and no reserved word. It
/// starts with a letter or `_`, and may be a path or a host, such as `/ls/cell/primary` or `db.example.com`.
pub(crate) fn is_name(text: &str) -> bool {
    let good = |c: char| c.is_alphanumeric() || "_-./".contains(c) || joins_a_letter(c);
    let first_part = text.strip_prefix('/').unwrap_or(text);
    let starts_well = first_part.starts_with(|c: char| c.is_alphabetic() || c == '_');
    let ends_well = !text.ends_with(['.', '/']) && !text.contains("//");
    starts_well && ends_well && text.chars().all(good) && !RESERVED.contains(&text)
}

/// Accents, vowel signs and joiners. They aren't letters, but words in many scripts need them.
fn joins_a_letter(c: char) -> bool {
    matches!(u32::from(c),
        0x0300..=0x036F | 0x0483..=0x0487 | 0x0591..=0x05BD | 0x0610..=0x061A | 0x064B..=0x065F
        | 0x0900..=0x0963 | 0x0971..=0x0DF3 | 0x0E31..=0x0E4E | 0x0EB1..=0x0ECE | 0x0F71..=0x0F84
        | 0x0F90..=0x0FBC | 0x1037..=0x103E | 0x135D..=0x135F | 0x17B4..=0x17D3 | 0x1AB0..=0x1AFF
        | 0x1DC0..=0x1DFF | 0x200C..=0x200D | 0x20D0..=0x20F0 | 0x3099..=0x309A | 0xFE20..=0xFE2F)
}

/// Whether this is an ordinal label such as `t3`. No client can have such a name.
pub(crate) fn is_ordinal(word: &str) -> bool {
    let digits = word.strip_prefix('t').unwrap_or_default();
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// The number in a quoted value. `007` is a text: a number is printed as it was written.
pub(crate) fn as_number(text: &str) -> Option<i64> {
    text.parse().ok().filter(|number: &i64| number.to_string() == text)
}

/// Whether a line's first word is meant as its time or its label.
pub(crate) fn is_label(word: &str) -> bool {
    matches!(first_char(word), '0'..='9' | '.' | '+') || is_ordinal(word)
}
