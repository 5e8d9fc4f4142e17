//! What tells a line of prose from a line of code, in either of our languages.

use crate::{read::link, words::is_chinese};

/// Whether a line without its comment reads like a sentence, a caption or a signature.
pub fn is_sentence(line: &str) -> bool {
    let mut outside_of_strings = line.split(['\'', '"']).step_by(2).flat_map(str::chars);
    line.trim_end().ends_with(['.', '!', '?', ':', '。', '！', '？', '：'])
        || outside_of_strings.any(is_chinese)
        || line.split_whitespace().any(is_address)
}

/// On the web, or for email.
pub fn is_address(word: &str) -> bool {
    word.contains("://") || word.contains('@') && word.contains('.')
}

/// Whether a line opens or closes a code block of Markdown.
pub fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

pub fn first_word(line: &str) -> &str {
    let mut words = line.trim_start().split(|sign: char| !sign.is_ascii_alphanumeric());
    words.next().unwrap_or_default()
}

/// Whether this comment in a text of one line may have run over the code below it. Moodle's
/// worksheet has spaces in place of line breaks.
pub fn hides_lines(comment: &str, text: &str) -> bool {
    !text.trim().contains('\n') && comment.trim().contains("  ")
}

/// A comment may cite the exercise's own link.
pub fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    ["#", "＃", "//", "--"].iter().any(|sign| line.starts_with(sign))
        && link::find(line).next().is_none_or(|link| link.start > 0)
}
