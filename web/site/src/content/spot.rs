//! Finds the line of a problem in `lesson.toml`, so that an editor can jump to it.

use fencelab::timeline::decode;
use std::path::Path;

/// The file, and the line that `path` leads to by names (`quiz/question/choice`), as far as they exist.
pub fn of(file: &Path, path: &str) -> String {
    let text = std::fs::read(file).ok().and_then(|it| decode(&it).ok()).unwrap_or_default();
    match line(&text, path) {
        Some(line) => format!("{}:{line} ({path})", file.display()),
        None => format!("{} ({path})", file.display()),
    }
}

/// Line number, from 1. A name is that of an item (`id = "name"`), a table (`[name]`) or a key (`name = …`).
fn line(text: &str, path: &str) -> Option<usize> {
    let mut found = None;
    for name in path.split('/') {
        // A path may end in a language: `quiz/question (zh)`.
        let name = name.split_whitespace().next().unwrap_or_default();
        let named = format!("id = \"{name}\"");
        let tables = [format!("[{name}]"), format!("[[{name}]]")];
        let is_key = |line: &str| line.split_once('=').is_some_and(|(key, _)| key.trim() == name);
        let is_it = |line: &str| {
            line.contains(&named) || tables.iter().any(|it| it == line.trim()) || is_key(line)
        };
        let mut rest = text.lines().enumerate().skip(found.unwrap_or(0));
        let next = rest.find(|(_, line)| is_it(line));
        found = next.map(|(place, _)| place).or(found);
    }
    found.map(|place| place + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "title = \"t\"\n[[predict]]\nid = \"close\"\n\n[[quiz]]\nid = \"one\"\n\n[[quiz.items]]\nid = \"a\"\n\n[[quiz.items.choices]]\nid = \"x\"\n\n[[quiz.items]]\nid = \"b\"\n\n[[quiz.items.choices]]\nid = \"x\"\n[figures.late]\n";

    #[test]
    fn a_path_leads_to_its_line_and_as_far_as_it_goes() {
        let line = |path| line(TEXT, path);
        assert_eq!((line("title"), line("figures.late")), (Some(1), Some(19)));
        assert_eq!(line("predict/close"), Some(3));
        assert_eq!(line("one/a/x"), Some(12));
        assert_eq!(line("one/b/x"), Some(18));
        assert_eq!(line("one/b (zh)"), Some(15));
        assert_eq!(line("one/b/elsewhere"), Some(15));
        assert_eq!(line("nowhere"), None);
    }
}
