//! Finds SQL in a message. Prose may begin with "Update" or "With", too.

use super::{code::is_fence, start::Start};
use std::collections::BTreeSet;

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

/// The answers in a text. Blocks of SQL are steps of one answer, until one of them writes what an earlier one wrote for
/// the exercise: then it's another try.
pub fn pieces(text: &str, start: Start, count_max: usize) -> Vec<String> {
    let asked = written(&start.statements(start.text()));
    let mut copies = Vec::new();
    let mut answers: Vec<(String, BTreeSet<String>)> = Vec::new();
    for block in blocks(text).into_iter().take(count_max) {
        if start.is_same(&block) {
            copies.push(block);
            continue;
        }
        let statements = start.statements(&block);
        let writes = &written(&statements) & &asked;
        let Some((answer, earlier)) = answers.last_mut() else {
            answers.push((block, writes));
            continue;
        };
        let known = start.statements(answer);
        if statements.iter().all(|statement| known.contains(statement))
            && statements.len() * 2 < known.len()
        {
            // An explanation may quote a part of the answer.
        } else if earlier.is_disjoint(&writes) {
            // The last line may be a comment.
            answer.extend(["\n;\n", &block]);
            earlier.extend(writes);
        } else {
            answers.push((block, writes));
        }
    }
    // The statement may stay as it was, with new ones around it.
    if let ([(answer, writes)], [copy]) = (&mut answers[..], &copies[..])
        && writes.is_empty()
    {
        let is_first =
            text.find(copy.trim()) < text.find(answer.lines().next().unwrap_or_default());
        *answer =
            if is_first { format!("{copy}\n;\n{answer}") } else { format!("{answer}\n;\n{copy}") };
    }
    answers.into_iter().map(|(answer, _)| answer).chain(copies).collect()
}

/// The columns that these statements set, and the tables that they insert into or delete from.
fn written(statements: &[String]) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for statement in statements {
        let words: Vec<&str> = statement.split(' ').take_while(|word| *word != "where").collect();
        for three in words.windows(3) {
            if let ["set" | ",", name, "="] | [_, "into", name] | ["delete", "from", name] = three {
                all.insert((*name).to_owned());
            }
        }
    }
    all
}

/// The runs of SQL between fences and prose. Prose within a statement stays, as an error.
fn blocks(text: &str) -> Vec<String> {
    let lines: Vec<&str> = text.lines().collect();
    let mut all = Vec::new();
    let mut has_prose = false;
    for fenced in lines.split(|line| is_fence(line)) {
        let mut block: Vec<&str> = Vec::new();
        let mut prose = Vec::new();
        for (line, part) in parts(fenced) {
            match part {
                Part::Prose => {
                    has_prose = true;
                    prose.push(line);
                    continue;
                }
                Part::Blank if !prose.is_empty() => continue,
                Part::Start | Part::Comment if !prose.is_empty() => {
                    all.push(std::mem::take(&mut block))
                }
                Part::Rest if !block.is_empty() => block.append(&mut prose),
                _ => {}
            }
            prose.clear();
            block.push(line);
        }
        all.push(block);
    }
    let is_sql = |block: &Vec<&str>| {
        let mut parts = parts(block).into_iter();
        parts.any(|(_, part)| part == Part::Start || part == Part::Rest && !has_prose)
    };
    all.into_iter().filter(is_sql).map(|block| block.join("\n").trim_end().to_owned()).collect()
}

/// What a line is, or a part of a line.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    Blank,
    Comment,
    Prose,
    /// The start of a statement.
    Start,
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
            is_in_comment && !code.split_once("*/").is_some_and(|(_, rest)| !rest.is_empty());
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
            all.push(("", Part::Prose));
            (sql, Part::Start)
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

/// The line up to its last semicolon, and the words after it, unless they're SQL or a comment.
fn before_prose(line: &str) -> (&str, Option<&str>) {
    let code = line.split("--").next().unwrap_or_default();
    let Some((sql, rest)) = code.rsplit_once(';') else { return (line, None) };
    let is_in_string = sql.matches('\'').count() % 2 == 1;
    let is_sql = begins_statement(rest, &[])
        || rest.contains(['=', '*', '('])
        || rest.trim_start().starts_with(|sign: char| sign.is_ascii_uppercase())
            && rest == rest.to_uppercase();
    if rest.trim().is_empty() || is_in_string || is_sql {
        return (line, None);
    }
    (&line[..=sql.len()], Some(rest))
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

#[cfg(test)]
mod tests {
    use super::*;

    const EXERCISE: &str = "UPDATE t SET a = 0;";
    const UPDATE: &str = "UPDATE t SET a = 1\nWHERE id = :id;";

    #[test]
    fn sql_is_found_among_other_words() {
        let found = |text: String| pieces(&text, Start::Sql(EXERCISE), 9);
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
        assert_eq!(found(steps), [format!("{column}\n;\n{UPDATE}")]);
        let locked = format!("LOCK TABLES t WRITE;\n{UPDATE}\nUNLOCK TABLES");
        assert_eq!(found(format!("Hi\n{locked}")), [locked], "no statement is dropped");
    }

    #[test]
    fn sql_may_share_a_line_with_prose() {
        let one = UPDATE.replace('\n', " ");
        for text in [
            format!("My answer is: {one}"),
            format!("答：{one}谢谢"),
            format!("1. {one} Thanks!"),
            format!("I'd use `{one}`, since it's safe."),
            format!("So my answer is {one}"),
        ] {
            assert_eq!(pieces(&text, Start::Sql(EXERCISE), 9), [&*one], "{text}");
        }
        for whole in [
            "UPDATE t SET a = 'x; y'",
            "BEGIN; UPDATE t SET a = 1; COMMIT",
            "UPDATE t SET a = 1; -- done; bye",
        ] {
            assert_eq!(pieces(whole, Start::Sql(EXERCISE), 9), [whole]);
        }
    }

    #[test]
    fn blocks_are_steps_until_they_write_the_same_column() {
        let found = |text: String| pieces(&text, Start::Sql(EXERCISE), 9);
        let raise = "UPDATE t SET fence = :token;";
        assert_eq!(
            found(format!("First\n{raise}\nand then\n{UPDATE}")),
            [format!("{raise}\n;\n{UPDATE}")]
        );
        let other = "UPDATE t SET fence = 1, a = 2;";
        assert_eq!(found(format!("{UPDATE}\nOr maybe: {other}")), [UPDATE, other]);
        assert_eq!(found(format!("Before:\n{EXERCISE}\nAfter:\n{UPDATE}")), [UPDATE, EXERCISE]);
        assert_eq!(
            found(format!("Add\n{raise}\nabove\n{EXERCISE}"))[0],
            format!("{raise}\n;\n{EXERCISE}")
        );
        let commented = format!("/* {other}\n{other} */\n{UPDATE}");
        assert_eq!(found(commented.clone()), [commented]);
    }
}
