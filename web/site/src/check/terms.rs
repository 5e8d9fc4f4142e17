//! Checks that lessons introduce a glossary term before they use it.

use crate::{
    check::report::Report,
    content::{
        book::{Book, Term},
        prose::Prose,
    },
};
use fencelab_lesson::{Words, bilingual};
use pulldown_cmark::{Event, Tag, TagEnd};
use std::collections::BTreeMap;

/// Checks the lessons in order. The front page is a preface: it may use every term.
pub fn check(book: &Book, report: &mut Report) {
    report.counts.add("terms", book.terms.len());
    for lang in book.langs.iter().copied() {
        let common = book.terms.iter().filter(|term| term.is_common);
        let mut introduced: Vec<&str> = common.map(|term| term.id.as_str()).collect();
        for lesson in book.course() {
            let prose = lesson.prose(lang);
            for (line, said) in lines(prose) {
                let is_linked = |term: &&Term| prose.links().any(|it| it == (line, &link(term)));
                let new = book.terms.iter().filter(is_linked);
                introduced.extend(new.map(|term| term.id.as_str()));
                for term in &book.terms {
                    let word = term.word(lang);
                    if !introduced.contains(&term.id.as_str()) && uses(&said, word) {
                        report.warning(
                            prose.place(line),
                            Words {
                                zh: format!(
                                    "“{word}”还没有介绍过就用了：第一次出现时链接到{}",
                                    link(term)
                                ),
                                en: format!(
                                    "“{word}” is used before it is introduced: link it to {}",
                                    link(term)
                                ),
                            },
                        );
                        // Report each term only once.
                        introduced.push(&term.id);
                    }
                }
            }
        }
        for term in book.terms.iter().filter(|term| !introduced.contains(&term.id.as_str())) {
            let tag = lang.as_tag();
            report.warning(
                format!("glossary.toml: {}", term.id),
                bilingual!(
                    zh: "没有一课的{tag}.md介绍过它：加上链接，或者删掉",
                    en: "no lesson introduces it in {tag}.md: link it, or take it out",
                ),
            );
        }
    }
}

fn link(term: &Term) -> String {
    format!("../glossary/#{}", term.id)
}

/// The words of each line, without code and facts.
fn lines(prose: &Prose) -> BTreeMap<usize, String> {
    let (mut lines, mut is_code) = (BTreeMap::<_, String>::new(), false);
    for (line, event) in prose.events() {
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_code = true,
            Event::End(TagEnd::CodeBlock) => is_code = false,
            Event::Text(text) if !is_code => *lines.entry(*line).or_default() += text,
            _ => lines.entry(*line).or_default().push(' '),
        }
    }
    lines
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
    use super::*;

    #[test]
    fn words_stand_by_themselves() {
        assert!(uses("a Fencing Token is a number", "fencing token"));
        assert!(uses("fencing tokens grow", "fencing token"));
        let prose = Prose::parse(
            "en.md".into(),
            "`lock L` [x](../lock/) {{lease lock L}} y\n```\nlock\n```\n",
            "",
            fencelab::wording::Lang::En,
        );
        let said: String = lines(&prose).into_values().collect();
        assert!(!uses("it was granted", "grant") && !uses(&said, "lock") && uses(&said, "y"));
        assert!(uses("令牌是编号", "令牌") && !uses("编号", "令牌"));
    }
}
