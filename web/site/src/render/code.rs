//! Blocks of highlighted code.

use crate::content::highlight;
use fencelab_lesson::{Colours, code_spans};
use maud::{Html, html};

/// `language` is the name after a Markdown fence, or the ending of a file.
pub fn block(text: &str, language: &str) -> Html {
    html! { pre { code translate="no" { (marked(text, language)) } } }
}

/// A short text in which what stands between backticks is code.
pub fn inline(text: &str) -> Html {
    html! {
        @for (part, is_code) in code_spans(text) {
            @if is_code { code translate="no" { (part) } } @else { (part) }
        }
    }
}

/// The content of a block.
pub fn marked(text: &str, language: &str) -> Html {
    html! {
        @for (place, (line, letters)) in highlight::lines(text, language).into_iter().enumerate() {
            @if place > 0 { "\n" }
            @for (letter, piece) in Colours::split(line, &letters).unwrap_or_else(|| vec![(b'.', line)]) {
                @if let Some(class) = Colours::class(letter) { span class=(class) { (piece) } } @else { (piece) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_is_highlighted_and_stays_text() {
        assert_eq!(
            marked("SELECT ' -- '; -- <b>\nx\n", "sql").into_string(),
            "<span class=\"keyword\">SELECT</span> <span class=\"string\">' -- '</span>; <span class=\"comment\">-- &lt;b&gt;</span>\nx\n"
        );
        for (line, language) in [("aws --key $#", "sh"), ("a // 2", "py"), ("n = #KEYS", "lua")] {
            assert_eq!(fencelab_lesson::comment_start(line, language), None, "{line}");
        }
    }
}
