//! Tells SQL from the prose around it. Prose may begin with "Update" or "With", too.

use super::code::is_fence;
use std::mem::take;

/// Words with which a line goes on in a statement.
const CLAUSES: [&str; 20] = [
    "add",
    "and",
    "case",
    "default",
    "do",
    "else",
    "end",
    "for",
    "from",
    "group",
    "limit",
    "on",
    "or",
    "order",
    "returning",
    "set",
    "union",
    "values",
    "when",
    "where",
];

/// SQL without prose in it.
pub struct Block {
    pub code: String,
    /// Whether it begins within a sentence, where it may be no more than an example.
    pub is_inline: bool,
}

/// The runs of SQL between fences and prose. Prose within a statement stays, as an error.
pub fn blocks(text: &str) -> Vec<Block> {
    let lines: Vec<&str> = text.lines().collect();
    let mut all = Vec::new();
    let mut has_prose = false;
    for fenced in lines.split(|line| is_fence(line)) {
        let mut block = Vec::new();
        let mut prose = Vec::new();
        for (line, part) in parts(fenced) {
            match part {
                Part::Prose => {
                    has_prose = true;
                    prose.push((line, part));
                    continue;
                }
                Part::Blank if !prose.is_empty() => continue,
                Part::Inline => all.push(take(&mut block)),
                Part::Start | Part::Comment if !prose.is_empty() => all.push(take(&mut block)),
                Part::Rest if !block.is_empty() => block.append(&mut prose),
                _ => {}
            }
            prose.clear();
            block.push((line, part));
        }
        all.push(block);
    }
    // A mistyped statement has no start that we know.
    let is_sql =
        |part: Part| matches!(part, Part::Start | Part::Inline) || part == Part::Rest && !has_prose;
    all.retain(|block| block.iter().any(|(_, part)| is_sql(*part)));
    let joined = |block: Vec<(&str, Part)>| {
        let lines: Vec<&str> = block.iter().map(|(line, _)| *line).collect();
        Block {
            code: lines.join("\n").trim_end().to_owned(),
            is_inline: block[0].1 == Part::Inline,
        }
    };
    all.into_iter().map(joined).collect()
}

/// What a line is, or a part of a line.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    Blank,
    Comment,
    Prose,
    /// The start of a statement.
    Start,
    /// The same after prose on its line.
    Inline,
    /// Any other SQL.
    Rest,
}

/// The lines, split where prose and SQL share one.
fn parts<'t>(lines: &[&'t str]) -> Vec<(&'t str, Part)> {
    let codes: Vec<&str> =
        lines.iter().map(|line| line.split("--").next().unwrap_or_default().trim()).collect();
    let mut all = Vec::new();
    let mut open: Option<&str> = None;
    let mut is_in_comment = false;
    for (place, (&line, &code)) in lines.iter().zip(&codes).enumerate() {
        is_in_comment |= code.starts_with("/*");
        let is_comment =
            is_in_comment && code.split_once("*/").is_none_or(|(_, rest)| rest.is_empty());
        is_in_comment &= !code.contains("*/");
        if code.is_empty() || is_comment {
            // Comments name the parts of a whole file.
            all.push((line, if line.trim().is_empty() { Part::Blank } else { Part::Comment }));
            continue;
        }
        let below = &codes[place + 1..];
        let (sql, part) = if open.is_some_and(|above| goes_on(above, code)) {
            (line, Part::Rest)
        } else if begins_statement(code, below) {
            (line, Part::Start)
        } else if let Some(sql) = after_prose(line, below) {
            (sql, Part::Inline)
        } else if code.ends_with(';') {
            (line, Part::Rest)
        } else {
            all.push((line, Part::Prose));
            open = None;
            continue;
        };
        let (sql, prose) = before_prose(sql);
        all.push((sql, part));
        all.extend(prose.map(|prose| (prose, Part::Prose)));
        open = Some(code).filter(|_| prose.is_none() && !code.ends_with(';'));
    }
    all
}

/// The statement in `My answer: UPDATE …`, `1. update …` or ``I'd use `UPDATE …` here``.
fn after_prose<'t>(line: &'t str, below: &[&str]) -> Option<&'t str> {
    let mut before = ' ';
    let mut is_in_word = false;
    for (at, sign) in line.char_indices().take_while(|(_, sign)| !"(=".contains(*sign)) {
        let rest = &line[at..];
        let is_capitals = rest.bytes().take(4).all(|byte| byte.is_ascii_uppercase());
        let may_start = !is_in_word
            && sign.is_ascii_alphabetic()
            && (is_capitals || ":：`.)、/".contains(before));
        if may_start && begins_statement(rest, below) {
            return Some(if before == '`' { rest.split('`').next().unwrap_or(rest) } else { rest });
        }
        is_in_word = sign.is_ascii_alphanumeric();
        if sign != ' ' {
            before = sign;
        }
    }
    None
}

/// The SQL at the start of a line, and the prose after its semicolon or full stop.
fn before_prose(line: &str) -> (&str, Option<&str>) {
    let comment = ["--", "/*"].iter().filter_map(|start| line.find(start)).min();
    let code = &line[..comment.unwrap_or(line.len())];
    let mut is_in_string = false;
    for (at, sign) in code.char_indices() {
        let end = at + sign.len_utf8();
        let rest = code[end..].trim();
        match sign {
            '\'' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            ';' | '；' if !rest.is_empty() && !is_more_sql(rest) => {
                return (&line[..end], Some(rest));
            }
            '。' => return (&line[..at], Some(rest)),
            '.' if rest.is_empty() || code[end..].starts_with(' ') => {
                return (&line[..at], Some(rest));
            }
            _ => {}
        }
    }
    (line, None)
}

/// Whether the words after a semicolon are SQL, even if it's mistyped.
fn is_more_sql(rest: &str) -> bool {
    let is_in_capitals =
        rest.starts_with(|sign: char| sign.is_ascii_uppercase()) && rest == rest.to_uppercase();
    begins_statement(rest, &[]) || rest.ends_with(';') || is_in_capitals && rest.is_ascii()
}

/// Also one that we can't run: without it, the answer would be another.
fn begins_statement(line: &str, below: &[&str]) -> bool {
    let first = line.trim().to_lowercase();
    let lines = [line].into_iter().chain(below.iter().copied().take(3));
    let words = lines.flat_map(|line| line.split([' ', '\t', ';'])).filter(|word| !word.is_empty());
    let words: Vec<String> = words.take(6).map(str::to_lowercase).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let is_alone = !first.trim_end_matches(';').contains(' ');
    !first.is_empty()
        && match words[..] {
            ["update", _, "set", ..]
            | ["update", _, _, "set", ..]
            | ["update", _, "as" | "join", ..]
            | ["update", "or", _, _, "set", ..] => true,
            ["insert" | "replace" | "merge", ..] => words.contains(&"into"),
            ["select", ..] => {
                words.contains(&"from")
                    || first.contains([':', '(', '*', ',']) && !first.ends_with(['.', ':'])
            }
            ["alter" | "create" | "drop" | "lock" | "unlock", what, ..] => {
                ["index", "table", "tables", "trigger", "unique", "view"].contains(&what)
            }
            ["delete", "from", ..]
            | ["start" | "begin", "transaction", ..]
            | ["with", "recursive", ..] => true,
            ["with", _, word, ..] => word == "as" || word.starts_with("as("),
            ["begin" | "commit" | "end" | "rollback", ..] => is_alone || first.contains(';'),
            _ => false,
        }
}

/// Whether a line belongs to the statement above it, which has no semicolon yet.
fn goes_on(above: &str, line: &str) -> bool {
    let word = |word: Option<&str>| word.unwrap_or_default().to_lowercase();
    let (last, first) = (word(above.split(' ').next_back()), word(line.split([' ', '(']).next()));
    let is_sentence = line.ends_with(['.', '!', '?', ':']) && !line.contains('=');
    above.ends_with([',', '(', '=', '<', '>', '+', '-'])
        || ["into", "select", "update"].contains(&&*last)
        || CLAUSES.contains(&&*last) && last != "end"
        || !is_sentence
            && (CLAUSES.contains(&&*first)
                || begins_with_sign(line)
                || line.contains(['=', '<', '>']))
}

fn begins_with_sign(line: &str) -> bool {
    line.starts_with([',', '(', ')', '+', '-', '*', '/', ':', '|'])
}
