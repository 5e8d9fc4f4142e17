//! Blocks of code, with their comments marked: on a phone, the rest of a wrapped comment would look like code.

use maud::{Markup, html};

/// `language` is the name after a Markdown fence, or the ending of a file.
pub fn block(text: &str, language: &str) -> Markup {
    html! { pre { code translate="no" { (marked(text, language)) } } }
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

fn comment_start(line: &str, language: &str) -> Option<usize> {
    let sign = match language {
        "sql" | "lua" => "--",
        "sh" | "bash" | "py" | "python" | "toml" | "yaml" | "tl" => "#",
        "java" | "js" | "ts" | "go" | "rust" => "//",
        _ => return None,
    };
    let (mut quote, mut before) = (None, ' ');
    for (at, letter) in line.char_indices() {
        match quote {
            Some(open) if letter == open && before != '\\' => quote = None,
            None if matches!(letter, '"' | '\'') => quote = Some(letter),
            None if before.is_whitespace() && line[at..].starts_with(sign) => return Some(at),
            _ => {}
        }
        before = letter;
    }
    None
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
