//! Comments, `<!-- … -->`, as they're typed in prose and in the texts of TOML files. No reader gets them.

/// `--`, and what word processors and Chinese keyboards make of it.
const DASHES: [&str; 4] = ["--", "－－", "—", "–"];

/// What follows `<!--`.
pub fn start(text: &str) -> Option<&str> {
    let rest = text.strip_prefix(['<', '＜', '《'])?.strip_prefix(['!', '！'])?;
    DASHES.iter().any(|dash| rest.starts_with(dash)).then_some(rest)
}

/// What follows `-->`.
pub fn end(text: &str) -> Option<&str> {
    let mut ends = text.match_indices(['>', '＞', '》']);
    // In a comment that's typed right, `—>` is an arrow.
    let is_plain = text.starts_with("--") && text.contains("-->");
    let dashes = &DASHES[..if is_plain { 1 } else { DASHES.len() }];
    let (at, end) = ends.find(|(at, _)| dashes.iter().any(|dash| text[..*at].ends_with(dash)))?;
    Some(&text[at + end.len()..])
}

/// A comment in a text.
pub struct Comment<'a> {
    /// The offset of its `<!--`.
    pub start: usize,
    /// As [`start`] returns it.
    pub inside: &'a str,
    /// As [`end`] returns it.
    pub after: Option<&'a str>,
}

/// The comments of a text, except those between backticks. One that never ends takes the rest.
pub fn comments(text: &str) -> Vec<Comment<'_>> {
    let mut found = Vec::new();
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        if let Some(inside) = start(rest) {
            let after = end(inside);
            found.push(Comment { start: text.len() - rest.len(), inside, after });
            rest = after.unwrap_or_default();
        } else {
            rest = &rest[code_length(rest).unwrap_or(letter.len_utf8())..];
        }
    }
    found
}

/// If a text begins with code between backticks: its length, with both of them.
pub fn code_length(text: &str) -> Option<usize> {
    Some(text.strip_prefix('`')?.find('`')? + 2)
}

pub fn without_comments(text: &str) -> String {
    let mut kept = text.to_owned();
    for comment in comments(text).iter().rev() {
        let end = text.len() - comment.after.unwrap_or_default().len();
        kept.replace_range(comment.start..end, "");
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_go_and_code_stays() {
        for (text, kept) in [
            ("a<!-- `b` {{c}} -->d<!---->e", "ade"),
            ("甲＜！－－乙－－＞丙", "甲丙"),
            ("`<!-- a -->` ` b<!-- c -->", "`<!-- a -->` ` b"),
            ("a <!-- never\nends", "a "),
            ("a < b --> c", "a < b --> c"),
        ] {
            assert_eq!(without_comments(text), kept);
        }
    }
}
