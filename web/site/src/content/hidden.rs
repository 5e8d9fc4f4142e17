//! Comments, `<!-- … -->`, as they're typed in prose and in questions. No reader gets them.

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
