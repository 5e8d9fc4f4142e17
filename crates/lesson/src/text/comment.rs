//! Finds comments in code.

/// Where the comment of a line begins, if it has one. `language` is the name after a Markdown fence, or the ending of a file.
#[must_use]
pub fn comment_start(line: &str, language: &str) -> Option<usize> {
    let sign = match language {
        "sql" | "lua" => "--",
        "sh" | "bash" | "py" | "python" | "toml" | "yaml" | "yml" | "shell" | "ruby" | "tl" => "#",
        "java" | "js" | "ts" | "go" | "rust" | "javascript" | "typescript" | "kotlin" | "scala"
        | "c" | "cpp" | "csharp" => "//",
        _ => return None,
    };
    let mut quote = None;
    let mut before = ' ';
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
