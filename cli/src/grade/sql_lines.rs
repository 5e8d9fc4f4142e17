//! Tells the lines of SQL from the prose around them. Prose may begin with "Update" or "With", too.

/// Words with which a line goes on in a statement.
const CLAUSES: [&str; 19] = [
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
    "values",
    "when",
    "where",
];

/// For each line, whether it's SQL.
pub fn of(lines: &[&str]) -> Vec<bool> {
    let codes: Vec<&str> =
        lines.iter().map(|line| line.split("--").next().unwrap_or_default().trim()).collect();
    let (mut is_sql, mut open) = (Vec::new(), None::<&str>);
    for (place, code) in codes.iter().copied().enumerate() {
        if code.is_empty() {
            // Comments name the parts of a whole file.
            is_sql.push(!lines[place].trim().is_empty());
            continue;
        }
        let is_part = begins_statement(&codes[place..])
            || open.is_some_and(|above| goes_on(above, code))
            || code.ends_with(';');
        is_sql.push(is_part);
        open = Some(code).filter(|_| is_part && !code.ends_with(';'));
    }
    is_sql
}

/// Whether a line of this text begins a statement.
pub fn has_statement(text: &str) -> bool {
    let lines: Vec<&str> = text.lines().collect();
    (0..lines.len()).any(|place| begins_statement(&lines[place..]))
}

/// Also one that we can't run: without it, the answer would be another.
fn begins_statement(lines: &[&str]) -> bool {
    let first = lines[0].trim().to_lowercase();
    let words = lines
        .iter()
        .take(4)
        .flat_map(|line| line.split([' ', '\t', ';']))
        .filter(|word| !word.is_empty());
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
