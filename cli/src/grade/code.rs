//! Finds the code in a message: between fences, or between a greeting and a signature.

use super::{sql_lines, start::Start};
use fencelab::program::Document;
use std::collections::BTreeSet;

/// Blocks beyond this number aren't read. A student hands in one.
const BLOCKS_MAX: usize = 50;

/// Lines that begin so are meant as code, even if they have an error.
const DOCUMENT_WORDS: [&str; 7] =
    ["always", "client", "expect", "finally", "lock", "store", "worker"];

/// The pieces of code in a text, also those with errors. None if it's all prose.
pub fn pieces(text: &str, start: Start) -> Vec<String> {
    let lines: Vec<&str> = text.lines().collect();
    let blocks = lines
        .split(|line| is_fence(line) || is_caption(line, start))
        .map(|block| without_prose(&dedent(block), start));
    let blocks: Vec<String> =
        blocks.filter(|block| start.resembles(block)).take(BLOCKS_MAX).collect();
    // An explanation may quote a few lines of the answer.
    let words: Vec<_> =
        blocks.iter().map(|block| BTreeSet::from_iter(start.statements(block))).collect();
    let is_quote = |own: &BTreeSet<String>| {
        words.iter().any(|other| other.len() > 2 * own.len() && own.is_subset(other))
    };
    let (mut pieces, mut migration) = (Vec::new(), String::new());
    for (block, own) in blocks.iter().zip(&words) {
        if is_migration(block, start) {
            migration.extend([block.trim_end().trim_end_matches(';'), ";\n"]);
        } else if start.is_same(block) || !is_quote(own) {
            pieces.push([&*std::mem::take(&mut migration), block].concat());
        }
    }
    match pieces.last_mut() {
        Some(last) => last.insert_str(0, &migration),
        None if migration.is_empty() => {}
        None => pieces.push(migration),
    }
    pieces
}

/// Whether a text is code from its first line to its last, and has no errors.
pub fn is_whole(text: &str, start: Start) -> bool {
    let lines: Vec<&str> = text.trim().lines().collect();
    let has_no_prose = || {
        let is_sql = sql_lines::of(&lines);
        is_sql.first() == Some(&true) && is_sql.last() == Some(&true)
    };
    !start.statements(text).is_empty()
        && start.can_read(text)
        && (matches!(start, Start::Document(_)) || has_no_prose())
}

/// Whether a text has no code, not even with errors.
pub fn is_prose(text: &str, start: Start) -> bool {
    !start.resembles(text) && !is_whole(text, start)
}

/// `After:` between two programs. Between two SQL statements, such a line may also join the steps of one answer.
fn is_caption(line: &str, start: Start) -> bool {
    let is_code = line.starts_with([' ', '\t', '#'])
        || ["else", "if", "repeat", "worker", "workers"].contains(&&*first_word(line));
    matches!(start, Start::Document(_)) && line.trim_end().ends_with([':', '：']) && !is_code
}

fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// The lines without the indentation that they share, as in a Markdown list.
fn dedent<'t>(lines: &[&'t str]) -> Vec<&'t str> {
    let indent = |line: &&str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let shared = lines.iter().filter(|line| !line.trim().is_empty()).map(indent).min();
    lines.iter().map(|line| line.get(shared.unwrap_or(0)..).unwrap_or_default()).collect()
}

fn first_word(line: &str) -> String {
    let mut words = line.trim_start().split(|sign: char| !sign.is_ascii_alphabetic());
    words.next().unwrap_or_default().to_lowercase()
}

/// Whether a block only changes the tables, and so belongs to the statements in another one.
fn is_migration(block: &str, start: Start) -> bool {
    let mut statements = block.split(';').filter(|statement| !statement.trim().is_empty());
    matches!(start, Start::Sql(_))
        && statements.all(|statement| ["alter", "create"].contains(&&*first_word(statement)))
}

/// A block without the prose above and below its code. Prose within the code stays an error.
fn without_prose(lines: &[&str], start: Start) -> String {
    let is_code: Vec<bool> = match start {
        Start::Document(_) => document_lines(lines),
        Start::Sql(_) => sql_lines::of(lines),
    };
    let first = is_code.iter().position(|is_code| *is_code).unwrap_or(lines.len());
    let end = is_code.iter().rposition(|is_code| *is_code).map_or(first, |last| last + 1);
    lines[first..end].join("\n")
}

/// For each line, whether it's code of a program or a timeline.
fn document_lines(lines: &[&str]) -> Vec<bool> {
    let begins_code =
        |line: &&str| DOCUMENT_WORDS.contains(&line.split_whitespace().next().unwrap_or_default());
    let Some(first) = lines.iter().position(begins_code) else { return vec![false; lines.len()] };
    let document = Document::parse(&lines[first..].join("\n"));
    let mut is_code = vec![false; first];
    for (number, line) in (0..).zip(&lines[first..]) {
        let has_error = || document.errors().any(|error| error.line == number);
        let is_step =
            line.starts_with([' ', '\t']) || line.starts_with(|sign: char| sign.is_ascii_digit());
        is_code.push(!line.trim().is_empty() && (is_step || begins_code(line) || !has_error()));
    }
    is_code
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROGRAM: &str = "lock L\nstore S\nworker A, B:\n  acquire\n  write \"a\"";
    const UPDATE: &str = "UPDATE t SET a = 1\nWHERE id = :id;";

    #[test]
    fn a_program_is_found_among_other_words() {
        let found = |text: String| pieces(&text, Start::Document("store Other"));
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
        assert!(found("See the file.".to_owned()).is_empty());
    }

    #[test]
    fn sql_is_found_among_other_words() {
        let found = |text: String| pieces(&text, Start::Sql("SELECT 1"));
        assert_eq!(found(format!("Hi, here's mine:\n{UPDATE}\nThanks, I'm done")), [UPDATE]);
        let open = UPDATE.trim_end_matches(';');
        for around in [
            "Update the fence, too:",
            "With this change it's safe.",
            "Kind regards,\nAna",
            "谢谢老师",
            "Select a.sql.",
        ] {
            assert_eq!(found(format!("{around}\n{open}\n{around}")), [open]);
            assert!(found(around.to_owned()).is_empty());
        }
        let long = "UPDATE\n  t\nSET\n  a = 1\n\nWHERE id IN (\n7\n)\nRETURNING a";
        assert_eq!(found(format!("Hi\n{long}\nBye")), [long]);
        let column = "ALTER TABLE t ADD fence int";
        let steps = format!("First:\n```sql\n{column}\n```\nThen:\n```sql\n{UPDATE}\n```");
        assert_eq!(found(steps), [format!("{column};\n{UPDATE}")]);
        let locked = format!("LOCK TABLES t WRITE;\n{UPDATE}\nUNLOCK TABLES");
        assert_eq!(found(format!("Hi\n{locked}")), [locked], "no statement is dropped");
    }
}
