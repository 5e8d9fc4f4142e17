//! Finds the SQL in a listing, and decides whether it's the SQL that a proof runs. Anything else is marked as pseudocode.

use fencelab_lesson::comment_start;
use fencelab_sql_lexer::{Kind, Lexer};

/// What a statement within other code begins with.
const VERBS: [&str; 4] = ["SELECT ", "INSERT ", "UPDATE ", "DELETE "];

/// A line of a statement that stands within other code.
struct SqlLine<'a> {
    whole: &'a str,
    /// Without a variable before it, and without its comment.
    sql: &'a str,
}

/// A statement begins a line or follows its `=`, and ends with the first line that ends in a semicolon.
fn find_sql_lines<'a>(listing: &'a str, language: &str) -> Vec<SqlLine<'a>> {
    let is_statement = |code: &&str| VERBS.iter().any(|verb| code.starts_with(verb));
    let mut found = Vec::new();
    let mut is_open = false;
    for whole in listing.lines() {
        let code = whole[..comment_start(whole, language).unwrap_or(whole.len())].trim();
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

/// The statements that a listing shows, each in one line.
pub fn statements_in(listing: &str, language: &str) -> Vec<String> {
    let lines = find_sql_lines(listing, language);
    let statements = lines.split_inclusive(|line| line.sql.ends_with(';'));
    let joined =
        |lines: &[SqlLine<'_>]| Vec::from_iter(lines.iter().map(|line| line.sql)).join(" ");
    statements.map(joined).collect()
}

/// Whether the script has this statement, whatever each of them calls its placeholders.
pub fn has_statement(script: &str, statement: &str) -> bool {
    let is_same = |(one, other): (&String, &String)| {
        one == other || (is_placeholder(one) && is_placeholder(other))
    };
    let Some((wanted, script)) = statements(statement).zip(statements(script)) else {
        return false;
    };
    wanted.iter().all(|wanted| {
        script.iter().any(|own| own.len() == wanted.len() && own.iter().zip(wanted).all(is_same))
    })
}

fn is_placeholder(token: &str) -> bool {
    [":", "#{", "%("].iter().any(|start| token.starts_with(start))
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
    fn only_the_names_of_placeholders_may_differ() {
        let script = "BEGIN;\nUPDATE t SET n = :token WHERE n < :token;";
        assert!(has_statement(script, "UPDATE t SET n = :n WHERE n < :n;"));
        for other in ["UPDATE t SET n = :n WHERE n <= :n;", "UPDATE t SET n = 1 WHERE n < :n;"] {
            assert!(!has_statement(script, other), "{other}");
        }
    }
}
