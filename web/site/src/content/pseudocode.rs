//! Decides whether a claim's listing is the SQL that its proof runs. Anything else is marked as pseudocode.

use fencelab_sql_lexer::{Kind, Lexer};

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
    use super::is_part_of;

    #[test]
    fn only_whole_statements_in_a_row_count() {
        let script = "BEGIN;\n-- worker A\nUPDATE t SET n=n-1 WHERE n > 0;\nCOMMIT;";
        assert!(is_part_of("-- 扣库存\nUPDATE t\nSET n = n - 1\nWHERE n > 0", script));
        for other in ["UPDATE t SET n = n - 1;", "BEGIN; COMMIT;", "-- worker A", "save('x"] {
            assert!(!is_part_of(other, script), "{other}");
        }
    }
}
