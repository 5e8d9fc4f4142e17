//! Blocks of code, with their comments marked: on a phone, the rest of a wrapped comment would look like code.

use fencelab_lesson::{code_spans, comment_start};
use maud::{Markup, html};

/// `language` is the name after a Markdown fence, or the ending of a file.
pub fn block(text: &str, language: &str) -> Markup {
    html! { pre { code translate="no" { (marked(text, language)) } } }
}

/// A short text in which what stands between backticks is code.
pub fn inline(text: &str) -> Markup {
    html! {
        @for (part, is_code) in code_spans(text) {
            @if is_code { code translate="no" { (part) } } @else { (part) }
        }
    }
}

/// The content of a block.
pub fn marked(text: &str, language: &str) -> Markup {
    html! {
        @for (place, line) in text.split('\n').enumerate() {
            @let (code, comment) = line.split_at(comment_start(line, language).unwrap_or(line.len()));
            @if place > 0 { "\n" }
            (code)
            @if !comment.is_empty() { span.comment { (comment) } }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_comments_are_marked_and_all_stays_text() {
        assert_eq!(
            marked("SELECT ' -- '; -- <b>\nEND\n", "sql").into_string(),
            "SELECT ' -- '; <span class=\"comment\">-- &lt;b&gt;</span>\nEND\n"
        );
        for (line, language) in [("aws --key $#", "sh"), ("a // 2", "py"), ("n = #KEYS", "lua")] {
            assert_eq!(comment_start(line, language), None, "{line}");
        }
    }
}
