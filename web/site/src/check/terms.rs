//! Checks that lessons introduce a glossary term before they use it.

use crate::{
    check::report::Report,
    content::{
        book::{Book, Term},
        prose::{Block, blocks},
    },
};

/// Checks the lessons in order. The front page is a preface: it may use every term.
pub fn check(book: &Book, report: &mut Report) {
    report.counts.add("terms", book.terms.len());
    for lang in book.langs.iter().copied() {
        let mut introduced: Vec<&str> = Vec::new();
        for lesson in book.lessons.iter().filter(|lesson| !lesson.is_front()) {
            let (file, text) = lesson.prose(lang);
            for (line, prose) in lines(text) {
                let said = without_names(&prose);
                let new = book.terms.iter().filter(|term| prose.contains(&link(term)));
                introduced.extend(new.map(|term| term.id.as_str()));
                for term in &book.terms {
                    let word = term.word(lang);
                    if !introduced.contains(&term.id.as_str()) && uses(&said, word) {
                        report.problem(
                            format!("{}:{line}", file.display()),
                            &format!(
                                "“{word}” is used before it is introduced: link it to {}",
                                link(term)
                            ),
                            &format!(
                                "“{word}”还没有介绍过就用了：第一次出现时链接到{}",
                                link(term)
                            ),
                        );
                        // Report each term only once.
                        introduced.push(&term.id);
                    }
                }
            }
        }
        for term in book.terms.iter().filter(|term| !introduced.contains(&term.id.as_str())) {
            let tag = lang.as_tag();
            report.problem(
                format!("glossary.toml: {}", term.id),
                &format!("no lesson introduces it in {tag}.md: link it, or take it out"),
                &format!("没有一课的{tag}.md介绍过它：加上链接，或者删掉"),
            );
        }
    }
}

fn link(term: &Term) -> String {
    format!("../glossary/#{}", term.id)
}

/// The lines of prose, numbered from 1.
fn lines(text: &str) -> Vec<(usize, String)> {
    let prose = blocks(text).into_iter().filter_map(|block| match block {
        Block::Prose { text, line } => Some((text, line)),
        Block::Directive { .. } => None,
    });
    let lines = prose.flat_map(|(text, first)| {
        (first..).zip(text.lines()).map(|(line, text)| (line, text.to_owned())).collect::<Vec<_>>()
    });
    lines.collect()
}

/// The text that a reader sees, without `{{…}}`, `` `…` `` and link targets.
fn without_names(line: &str) -> String {
    let mut said = line.to_owned();
    for (open, close) in [("{{", "}}"), ("](", ")"), ("`", "`")] {
        while let Some(start) = said.find(open) {
            let from = start + open.len();
            let Some(length) = said[from..].find(close) else { break };
            said.replace_range(start..from + length + close.len(), "\u{fffc}");
        }
    }
    said
}

/// Whether the text uses a word. Latin words have to stand alone, perhaps in the plural; Chinese
/// words match anywhere.
fn uses(text: &str, word: &str) -> bool {
    if !word.is_ascii() {
        return text.contains(word);
    }
    let (text, word) = (text.to_lowercase(), word.to_lowercase());
    text.match_indices(&word).any(|(start, _)| {
        let before = text[..start].chars().next_back();
        let after = text[start + word.len()..].trim_start_matches('s').chars().next();
        let is_letter =
            |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || "`-_".contains(c));
        !is_letter(before) && !is_letter(after)
    })
}

#[cfg(test)]
mod tests {
    use super::{uses, without_names};

    #[test]
    fn words_stand_by_themselves() {
        assert!(uses("a Fencing Token is a number", "fencing token"));
        assert!(uses("fencing tokens grow", "fencing token"));
        assert!(!uses("it was granted", "grant") && !uses(&without_names("`lock L`"), "lock"));
        assert!(!uses(&without_names("[x](../lock/) {{lease lock L}} y"), "lock"));
        assert!(uses("令牌是编号", "令牌") && !uses("编号", "令牌"));
    }
}
