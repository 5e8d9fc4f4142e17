//! Finds the SQL in a listing, and decides whether it's the SQL that a proof runs. Anything else is marked as pseudocode.

use fencelab_lesson::comment_start;
use fencelab_sql::{Exercise, Values};
use fencelab_sql_lexer::{Kind, Lexer};

/// What a statement within other code begins with.
const VERBS: [&str; 6] = ["SELECT ", "INSERT ", "UPDATE ", "DELETE ", "CREATE ", "ALTER "];

/// The words in a condition that name no column.
const CONDITION_WORDS: [&str; 8] = ["WHERE", "AND", "OR", "NOT", "IS", "NULL", "FOR", "UPDATE"];

/// A line of a statement that stands within other code.
struct SqlLine<'a> {
    whole: &'a str,
    /// Without a variable before it, and without its comment.
    sql: &'a str,
}

fn begins_with_verb(code: &str) -> bool {
    VERBS.iter().any(|verb| code.starts_with(verb))
}

/// A statement begins a line or follows its `=`, and ends with the first line that ends in a semicolon.
fn find_sql_lines<'a>(listing: &'a str, language: &str) -> Vec<SqlLine<'a>> {
    let is_statement = |code: &&str| language == "sql" || begins_with_verb(code);
    let mut found = Vec::new();
    let mut is_open = false;
    for whole in listing.lines() {
        let code = whole[..comment_start(whole, language).unwrap_or(whole.len())].trim();
        if code.is_empty() {
            continue;
        }
        let assigned = code.split_once(" = ").map(|(_, value)| value).filter(is_statement);
        let sql = if is_open || is_statement(&code) { Some(code) } else { assigned };
        if let Some(sql) = sql {
            found.push(SqlLine { whole, sql });
            is_open = !sql.ends_with(';');
        }
    }
    found
}

/// The lines of a listing that are nothing but SQL.
pub fn sql_lines(listing: &str, language: &str) -> String {
    let lines = find_sql_lines(listing, language).into_iter();
    let pure = lines.filter(|line| line.whole.trim() == line.sql);
    pure.flat_map(|line| [line.whole, "\n"]).collect()
}

/// The statements that a listing shows, each in one line: those that stand by themselves, and those in double quotes.
pub fn statements_in(listing: &str, language: &str) -> Vec<String> {
    if language == "sql" {
        return unquoted_statements(listing, language);
    }
    let lines =
        listing.lines().map(|line| &line[..comment_start(line, language).unwrap_or(line.len())]);
    let code = Vec::from_iter(lines).join("\n");

    let mut found = Vec::new();
    let mut quoted = String::new();
    for (place, piece) in code.split('"').chain(["", ";"]).enumerate() {
        let is_quoted = place % 2 == 1;
        if is_quoted {
            quoted += piece;
        } else if !piece.chars().all(|sign| sign == '+' || sign.is_whitespace()) {
            let text = Vec::from_iter(quoted.split_whitespace()).join(" ");
            quoted.clear();
            if begins_with_verb(&text.to_uppercase()) {
                found.push(text);
            }
            found.extend(unquoted_statements(piece, language));
        }
    }
    found
}

fn unquoted_statements(code: &str, language: &str) -> Vec<String> {
    let lines = find_sql_lines(code, language);
    let statements = lines.split_inclusive(|line| line.sql.ends_with(';'));
    let joined =
        |lines: &[SqlLine<'_>]| Vec::from_iter(lines.iter().map(|line| line.sql)).join(" ");
    statements.map(joined).collect()
}

/// The first of these statements that the script doesn't run, or runs before the one above it.
pub fn first_not_run<'a>(shown: &'a [String], script: &str) -> Option<&'a String> {
    let run = comparable(script);
    let mut rest = run.iter();
    shown.iter().find(|text| {
        let own = comparable(text);
        let is_run = |statement: &Vec<String>| {
            let is_schema = ["CREATE", "ALTER"].contains(&statement[0].as_str());
            if is_schema { run.contains(statement) } else { rest.any(|later| later == statement) }
        };
        own.is_empty() || !own.iter().all(is_run)
    })
}

/// The first write of the script `with` a fix that neither the script `without` it nor the listing has.
pub fn first_not_shown(shown: &[String], with: &Exercise, without: &str) -> Option<String> {
    let known: Vec<_> =
        shown.iter().map(String::as_str).chain([without]).flat_map(comparable).collect();
    let texts =
        with.script.statements.iter().map(|statement| statement.with_values(&Values::new()));
    texts.into_iter().find(|text| {
        let is_write =
            |own: &Vec<String>| ["INSERT", "UPDATE", "DELETE"].contains(&own[0].as_str());
        comparable(text).iter().any(|own| is_write(own) && !known.contains(own))
    })
}

/// Those of these statements that the script doesn't have.
pub fn added_to<'a>(
    script: &str,
    shown: &'a [String],
) -> impl Iterator<Item = &'a String> + use<'a> {
    let known = comparable(script);
    shown.iter().filter(move |text| comparable(text).iter().any(|own| !known.contains(own)))
}

/// Whether two statements have the same verb and the same `WHERE`, apart from their names and values.
pub fn has_same_condition(one: &str, other: &str) -> bool {
    let outlines = |sql| Vec::from_iter(comparable(sql).iter().map(|tokens| outline(tokens)));
    outlines(one) == outlines(other)
}

/// A statement's verb and its tokens from `WHERE` on, with all columns alike and all values alike.
fn outline(tokens: &[String]) -> Vec<String> {
    let mut outline = vec![tokens[0].clone()];
    for token in tokens.iter().skip_while(|token| *token != "WHERE") {
        let is_value = token.starts_with(|first: char| first == '\'' || first.is_ascii_digit());
        let is_word = token.starts_with(char::is_alphabetic);
        let plain = if is_value {
            ":"
        } else if is_word && !CONDITION_WORDS.contains(&token.as_str()) {
            "column"
        } else {
            token
        };
        outline.push(plain.to_owned());
    }
    outline
}

/// The tokens of each statement, with words in capitals and all placeholders alike. Empty if it isn't SQL.
fn comparable(sql: &str) -> Vec<Vec<String>> {
    let plain = |token: String| match token.chars().next() {
        Some('\'') => token,
        _ if [":", "#{", "%("].iter().any(|start| token.starts_with(start)) => ":".to_owned(),
        _ => token.to_uppercase(),
    };
    let all = statements(&sql.replace('?', ":value").replace("%s", ":value")).unwrap_or_default();
    all.into_iter().map(|statement| statement.into_iter().map(plain).collect()).collect()
}

/// Whether the listing's statements stand in the script, whole and with none between them. Comments and spacing
/// don't matter.
pub fn is_part_of(listing: &str, script: &str) -> bool {
    let Some((listing, script)) = statements(listing).zip(statements(script)) else { return false };
    !listing.is_empty() && script.windows(listing.len()).any(|part| part == listing)
}

/// The tokens of each statement. `None` if it isn't SQL.
fn statements(sql: &str) -> Option<Vec<Vec<String>>> {
    let characters: Vec<char> = sql.chars().collect();
    let mut lexer = Lexer::new(None, &characters, 1);
    let mut tokens = Vec::new();
    lexer.skip_space().ok()?;
    while !lexer.rest().is_empty() {
        let before = lexer.rest();
        let (kind, _) = lexer.token().ok()?;
        if kind != Kind::Comment {
            tokens.push(String::from_iter(lexer.taken_since(before)));
        }
        lexer.skip_space().ok()?;
    }

    let statements = tokens.split(|token| token == ";").filter(|statement| !statement.is_empty());
    Some(statements.map(<[_]>::to_vec).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_statements_in_a_row_count() {
        let script = "BEGIN;\n-- worker A\nUPDATE t SET n=n-1 WHERE n > 0;\nCOMMIT;";
        assert!(is_part_of("-- 扣库存\nUPDATE t\nSET n = n - 1\nWHERE n > 0", script));
        for other in ["UPDATE t SET n = n - 1;", "BEGIN; COMMIT;", "-- worker A", "save('x"] {
            assert!(!is_part_of(other, script), "{other}");
        }
    }

    #[test]
    fn statements_are_found_within_other_code() {
        let listing = "// UPDATE later\nn = SELECT n FROM t;\nif (n > 0)\n  UPDATE t // now\n  SET n = :n; // 0 rows\ndone();";
        assert_eq!(statements_in(listing, "java"), ["SELECT n FROM t;", "UPDATE t SET n = :n;"]);
    }

    #[test]
    fn statements_are_found_in_strings() {
        let listing = "log(\"done\");\ndb.run(\"UPDATE t\" +\n  \" SET n = ?\", n);\ndb.run(\"\"\"\n  delete from t\n\"\"\")";
        assert_eq!(statements_in(listing, "java"), ["UPDATE t SET n = ?", "delete from t"]);
    }

    #[test]
    fn a_listing_may_differ_from_its_script_only_in_case_and_the_names_of_placeholders() {
        let script =
            "CREATE TABLE t (n int);\nUPDATE t SET n = :token WHERE n < :token;\nDELETE FROM t;";
        for (listing, is_run) in [
            ("update t set n = ? where n < :n;\nCREATE TABLE t (n int);", true),
            ("UPDATE t SET n = :n WHERE n <= :n;", false),
            ("UPDATE t SET n = 1 WHERE n < :n;", false),
            ("CREATE TABLE t (n int UNIQUE);", false),
            ("DELETE FROM t;\nUPDATE t SET n = :n WHERE n < :n;", false),
        ] {
            let shown = statements_in(listing, "sql");
            assert_eq!(first_not_run(&shown, script).is_none(), is_run, "{listing}");
        }
    }
}
