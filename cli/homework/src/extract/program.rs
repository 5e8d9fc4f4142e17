//! Finds a program or a timeline in a message: between fences, or between a greeting and a signature.

use super::{
    prose::{first_word, hides_lines, is_fence, is_sentence},
    snippet::{Certainty, Snippet},
    starter_code::StarterCode,
};
use crate::{
    read::layout::{Indentation, Layout},
    words::digits,
};
use fencelab::{program::Document, text::dedent, timeline::Code};
use fencelab_lesson::meanings;
use std::collections::BTreeSet;

/// Lines that begin so are meant as code, even if they have an error.
const SCENE_WORDS: [&str; 3] = ["lock", "store", "worker"];
/// So are these, but they're no answer by themselves.
const OTHER_WORDS: [&str; 4] = ["always", "client", "expect", "finally"];
/// These begin a remark that isn't one of our comments: `read  <-- look here`.
const REMARK_SIGNS: [&str; 5] = ["<-", "←", "--", "/*", "（"];

/// The errors that wrong indentation causes.
const INDENT_ERRORS: [Code; 7] = [
    Code::BadIndent,
    Code::EmptyBlock,
    Code::InsideWorker,
    Code::MixedIndent,
    Code::OutsideWorker,
    Code::StrayBreak,
    Code::StrayElse,
];

/// Whether this code could fail only because of how we've converted its document.
pub fn may_be_misindented(code: &str, layout: &Layout) -> bool {
    match layout.indentation_of(code) {
        Indentation::Typed => false,
        Indentation::Converted => {
            Document::parse(code).errors().any(|error| INDENT_ERRORS.contains(&error.code()))
        }
        Indentation::Estimated => Document::parse(code).is_program(),
    }
}

/// The text itself if it has no errors, or else its first blocks of code.
pub fn snippets(text: &str, starter: StarterCode, count_max: usize) -> Vec<Snippet> {
    let is_readable = starter.can_read(text) && !starter.statements(text).is_empty();
    let blocks = if is_readable { vec![text.to_owned()] } else { blocks(text, starter, count_max) };
    if blocks.is_empty() {
        return Vec::new();
    }
    let cut = certainty_of_cut(text, &blocks, starter);
    let mut snippets = Vec::new();
    for code in &blocks {
        let mut snippet = Snippet { code: code.clone(), certainty: cut };
        if may_have_prose(code) || declares_twice(code) {
            snippet.doubt(Certainty::Guess);
        }
        if hides_lines(split_comment(code).1, text) {
            snippet.doubt(Certainty::LostLineBreaks);
        }
        snippets.push(snippet);
    }
    snippets
}

/// Whether a lock, a store or a worker comes twice, as in an answer below the original.
fn declares_twice(code: &str) -> bool {
    let mut declared = BTreeSet::new();
    let mut declarations = code.lines().filter(|line| SCENE_WORDS.contains(&first_word(line)));
    declarations.any(|line| !declared.insert(Vec::from_iter(line.split_whitespace().take(2))))
        && !Document::parse(code).is_readable()
}

/// What the lines that are in none of the blocks leave open.
fn certainty_of_cut(text: &str, blocks: &[String], starter: StarterCode) -> Certainty {
    let mut kept: Vec<&str> = blocks.iter().flat_map(|code| code.lines()).map(str::trim).collect();
    let known: Vec<String> =
        kept.iter().copied().chain(starter.text().lines()).flat_map(meanings).collect();
    let fence_count = text.lines().filter(|line| is_fence(line)).count();
    let mut certainty = Certainty::Whole;
    let mut is_fenced = false;
    for line in text.lines() {
        is_fenced ^= is_fence(line);
        let Some(meaning) = meanings(line).pop().filter(|_| !is_fence(line)) else { continue };
        if let Some(place) = kept.iter().position(|own| *own == line.trim()) {
            kept.remove(place);
        } else if !is_statement(line.trim(), starter) {
            certainty = certainty.max(Certainty::AmongProse);
        } else if is_fenced && fence_count > 2 && known.contains(&meaning) {
            // An explanation quotes it.
            certainty = certainty.max(Certainty::Guess);
        } else {
            return Certainty::Ambiguous;
        }
    }
    certainty
}

/// Whether a line would be right below the exercise, by itself or as a worker's step.
fn is_statement(line: &str, starter: StarterCode) -> bool {
    let above = starter.text().trim_end();
    [format!("{above}\n{line}"), format!("{above}\nworker Other:\n  {line}")].iter().any(|text| {
        let last = text.lines().count() - 1;
        Document::parse(text).errors().all(|error| error.line as usize != last)
    })
}

/// Whether a line with an error could be prose that we took for code, such as a signature.
fn may_have_prose(code: &str) -> bool {
    let lines: Vec<&str> = code.lines().map(|line| split_comment(line).0).collect();
    let is_blank = |line: &&str| line.trim().is_empty();
    Document::parse(code).errors().any(|error| {
        let number = error.line as usize;
        let Some(line) = lines.get(number) else { return false };
        let is_at_edge =
            lines[..number].iter().all(is_blank) || lines[number + 1..].iter().all(is_blank);
        (is_at_edge || !is_typo(line)) && !has_only_bad_lease(line)
    })
}

/// Whether a line would declare a lock if its lease had another length, as `lock L lease 30 years` would.
fn has_only_bad_lease(line: &str) -> bool {
    let Some((before, after)) = line.split_once(" lease ") else { return false };
    let words: Vec<&str> = after.split_whitespace().collect();
    let has_unit_apart = words.first().is_some_and(|word| word.parse::<f64>().is_ok());
    (1..=1 + usize::from(has_unit_apart)).filter_map(|length| words.get(length..)).any(|rest| {
        let mended = format!("{before} lease 10s {}", rest.join(" "));
        first_word(before) == "lock" && Document::parse(&mended).is_readable()
    })
}

/// `  relase` and `  write =1` are mistyped code. `  Kind regards` and `2026001 Ana` aren't.
fn is_typo(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    let plain_words = words.iter().take_while(|word| word.chars().all(char::is_alphabetic)).count();
    let reads_like_prose = plain_words > 1 && (plain_words == words.len() || !begins_code(line));
    let is_name_or_id =
        line.trim_start().starts_with(char::is_uppercase) || digits(first_word(line)) > 4;
    let has_remark = REMARK_SIGNS.iter().any(|sign| line.contains(sign));
    is_meant_as_code(line) && !reads_like_prose && !is_name_or_id && !has_remark
}

fn blocks(text: &str, starter: StarterCode, count_max: usize) -> Vec<String> {
    let lines: Vec<&str> = text.lines().collect();
    let blocks = lines.split(|line| is_fence(line) || is_caption(line)).map(|block| {
        let block = dedent(&block.join("\n"));
        let code = without_prose(&Vec::from_iter(block.lines()));
        (BTreeSet::from_iter(starter.statements(&code)), code)
    });
    let blocks: Vec<_> = blocks.filter(|(lines, _)| sets_scene(lines)).take(count_max).collect();
    // An explanation may quote a few lines of the answer.
    let is_quote = |own: &BTreeSet<String>| {
        blocks.iter().any(|(other, _)| other.len() > 2 * own.len() && own.is_subset(other))
    };
    let answers = blocks.iter().filter(|(lines, code)| starter.is_same(code) || !is_quote(lines));
    answers.map(|(_, code)| code.clone()).collect()
}

/// A heading such as "lock homework" doesn't.
fn sets_scene(lines: &BTreeSet<String>) -> bool {
    lines.iter().any(|line| {
        let has_value = line.contains(|sign: char| sign == '=' || sign.is_ascii_digit());
        let is_code = lines.len() > 1 || has_value || Document::parse(line).is_readable();
        is_code && SCENE_WORDS.contains(&line.split(' ').next().unwrap_or_default())
    })
}

/// `After:` between two programs.
fn is_caption(line: &str) -> bool {
    let is_code = line.starts_with([' ', '\t', '#'])
        || ["else", "if", "repeat", "worker", "workers"]
            .contains(&&*first_word(line).to_lowercase());
    line.trim_end().ends_with([':', '：']) && !is_code
}

/// A block without the prose above and below its code. Prose within the code stays an error.
fn without_prose(lines: &[&str]) -> String {
    let is_code = code_lines(lines);
    let first = is_code.iter().position(|is_code| *is_code).unwrap_or(lines.len());
    let end = is_code.iter().rposition(|is_code| *is_code).map_or(first, |last| last + 1);
    lines[first..end].join("\n")
}

/// For each line, whether it's code.
fn code_lines(lines: &[&str]) -> Vec<bool> {
    let Some(first) = lines.iter().position(|line| begins_code(line)) else {
        return vec![false; lines.len()];
    };
    let document = Document::parse(&lines[first..].join("\n"));
    let mut is_code = vec![false; first];
    for (number, line) in (0..).zip(&lines[first..]) {
        let has_error = document.errors().any(|error| error.line == number);
        is_code.push(!line.trim().is_empty() && (is_meant_as_code(line) || !has_error));
    }
    is_code
}

fn split_comment(line: &str) -> (&str, &str) {
    let start = ["#", "＃", "//"].iter().filter_map(|sign| line.find(sign)).min();
    line.split_at(start.unwrap_or(line.len()))
}

fn begins_code(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    // "allow me to explain" is prose, so only a whole `allow` line counts.
    let is_allow_line =
        word == "allow" && !Document::parse(line).parsed().timeline.allowed.is_empty();
    SCENE_WORDS.contains(&word) || OTHER_WORDS.contains(&word) || is_allow_line
}

/// "always check in the store." isn't.
fn is_meant_as_code(line: &str) -> bool {
    let is_step = line.starts_with(|sign: char| " \t".contains(sign) || sign.is_ascii_digit());
    let code = split_comment(line).0;
    (is_step || begins_code(line)) && !is_sentence(code.trim_end().trim_end_matches([':', '：']))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROGRAM: &str = "lock L\nstore S\nworker A, B:\n  acquire\n  write \"a\"";

    #[test]
    fn a_program_is_found_among_other_words() {
        let found = |text: String| blocks(&text, StarterCode::Document("store Other"), 9);
        assert_eq!(found(format!("Dear teacher,\n\n{PROGRAM}\n\nThanks!\nAna")), [PROGRAM]);
        assert_eq!(
            found(format!("老师好：\n```text\n{PROGRAM}\n```\n关键是\n```\nstore S\n```")),
            [PROGRAM]
        );
        assert_eq!(
            found(format!("1. Here:\n   ~~~\n   {}", PROGRAM.replace('\n', "\n   "))),
            [PROGRAM]
        );
        assert_eq!(
            found(format!("Before:\nstore Other\nAfter:\n{PROGRAM}")),
            ["store Other", PROGRAM]
        );
        let mistyped = format!("{PROGRAM}\n  relase");
        assert_eq!(found(format!("Hi\n{mistyped}\nBye")), [mistyped], "a wrong line stays");
        assert_eq!(found(format!("{PROGRAM}\nalways check in the store.")), [PROGRAM]);
        assert!(found("See the file.".to_owned()).is_empty());
    }
}
