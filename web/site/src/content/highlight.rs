//! Finds the keywords, strings, numbers and comments in code.

use crate::content::memo::Memo;
use fencelab_lesson::{Colours, comment_start, level::Level};
use std::sync::LazyLock;
use syntect::{
    easy::ScopeRegionIterator,
    parsing::{ParseState, Scope, ScopeStack, SyntaxSet},
};

static SYNTAXES: LazyLock<SyntaxSet> = LazyLock::new(SyntaxSet::load_defaults_newlines);

/// Longer code is highlighted only for its comments: a grammar's patterns can take long on it.
const BYTES_MAX: usize = 100_000;
const LINE_BYTES_MAX: usize = 2_000;

/// The letter of [`Colours`] for each scope of a grammar. The first that fits counts.
const LETTERS: [(&str, char); 9] = [
    ("comment", 'c'),
    ("string", 's'),
    ("constant.numeric", 'n'),
    ("constant.language", 'k'),
    ("keyword.operator.logical", 'k'),
    ("keyword.operator", '.'),
    ("keyword", 'k'),
    ("storage.type.string", 's'),
    ("storage", 'k'),
];

/// A letter of [`Colours`] for each byte of the code. `language` is the name after a Markdown fence, or the ending of a file.
pub fn letters(code: &str, language: &str) -> String {
    static FOUND: Memo<String> = Memo::new();
    FOUND.get(&(code, language), || {
        by_grammar(code, language).unwrap_or_else(|| only_comments(code, language))
    })
}

fn by_grammar(code: &str, language: &str) -> Option<String> {
    if code.len() > BYTES_MAX || code.lines().any(|line| line.len() > LINE_BYTES_MAX) {
        return None;
    }
    let name = match language {
        "" | "tl" | "timeline" => return None,
        "mysql" | "postgresql" | "postgres" | "pgsql" | "sqlite" => "sql",
        "python3" => "python",
        name => name,
    };
    let mut parser = ParseState::new(SYNTAXES.find_syntax_by_token(name)?);
    let known =
        LETTERS.iter().filter_map(|(scope, letter)| Some((Scope::new(scope).ok()?, *letter)));
    let known: Vec<(Scope, char)> = known.collect();
    let mut scopes = ScopeStack::new();
    let mut letters = String::new();
    for line in code.lines() {
        // The grammars expect each line to end.
        let line = format!("{line}\n");
        let changes = parser.parse_line(&line, &SYNTAXES).ok()?;
        for (text, change) in ScopeRegionIterator::new(&changes, &line) {
            scopes.apply(change).ok()?;
            let fits = |(scope, _): &&(Scope, char)| {
                scopes.scopes.iter().any(|open| scope.is_prefix_of(*open))
            };
            let letter = known.iter().find(fits).map_or('.', |(_, letter)| *letter);
            letters.extend(std::iter::repeat_n(letter, text.len()));
        }
    }
    letters.truncate(code.len());
    (letters.len() == code.len()).then_some(letters)
}

fn only_comments(code: &str, language: &str) -> String {
    let mut letters = String::new();
    for line in code.split_inclusive('\n') {
        let start = comment_start(line, language).unwrap_or(line.len());
        letters += &".".repeat(start);
        letters += &"c".repeat(line.len() - start);
    }
    letters
}

/// The lines of some code, without their ends, each with its letters.
pub fn lines<'c>(code: &'c str, language: &str) -> Vec<(&'c str, String)> {
    let letters = letters(code, language);
    let mut start = 0;
    let mut lines = Vec::new();
    for line in code.split('\n') {
        lines.push((line, letters[start..start + line.len()].to_owned()));
        start += line.len() + 1;
    }
    lines
}

/// The colours of all code that a level shows.
pub fn of_level(level: &Level) -> Colours {
    let listings = level.versions.iter().flat_map(|version| &version.listings);
    of_listings(listings.flat_map(|listing| {
        [&listing.code, &listing.helpers].map(|code| (code.as_str(), listing.language.as_text()))
    }))
}

/// Takes each listing's code and language.
pub fn of_listings<'a>(listings: impl IntoIterator<Item = (&'a str, &'a str)>) -> Colours {
    let mut colours = Colours::default();
    for (code, language) in listings {
        for (line, letters) in lines(code, language) {
            let text = line.trim_start();
            if colours.pieces(text).is_none() {
                colours.0.push([text.to_owned(), letters[line.len() - text.len()..].to_owned()]);
            }
        }
    }
    colours
}

#[cfg(test)]
mod tests {
    use super::letters;

    #[test]
    fn each_language_gets_its_own_keywords_strings_numbers_and_comments() {
        for (language, code, expected) in [
            ("python", "if not x: f('#', 10)  # é", "kk.kkk......sss..nn...cccc"),
            ("py", "s = '''a\nif'''", "....ssssssssss"),
            ("java", "return \"//\" + 1; // a", "kkkkkk.ssss...n..cccc"),
            ("mysql", "update t set a = '--' -- b", "kkkkkk...kkk.....ssss.cccc"),
            ("tl", "A acquire # late", "..........cccccc"),
            ("no-such", "if 1", "...."),
        ] {
            assert_eq!(letters(code, language), expected, "{code}");
        }
    }
}
