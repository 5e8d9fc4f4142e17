//! Refuses the names that would reach one of the user's own MySQL databases.
//!
//! In `shop.product`, `shop` is a database where a table belongs, and a table or an alias within an
//! expression. So the name's position decides. Only an expression that we recognise is allowed.

use crate::script::{
    file::Exercise,
    lex::{Dialect, Kind, Token, tokens_in},
    mistake::{Mistake, Problem},
    statement::Statement,
};

/// What a column can follow in an expression.
const BEFORE_COLUMNS: &str = "( , = < > ! + - * / % | & ^ ~ ALL AND BETWEEN BINARY BY CASE DISTINCT \
    DIV ELSE FROM HAVING INTERVAL LIKE MOD NOT ON OR REGEXP RETURNING RLIKE SELECT SET THEN UPDATE \
    WHEN WHERE XOR";

/// After one of these words, a name may be that of a table, a view or a routine.
const BEFORE_OBJECTS: &str = "ALTER ANALYZE CALL CHECK CREATE DELETE DROP FLUSH INTO LOCK OPTIMIZE \
    REFERENCES RENAME REPAIR TABLE TABLES TO UNION USING VIEW ;";

/// These functions take the name of a sequence.
const SEQUENCE_FUNCTIONS: [&str; 3] = ["LASTVAL", "NEXTVAL", "SETVAL"];

/// Their arguments are expressions, even after `FROM` or among tables.
const PLAIN_FUNCTIONS: [&str; 5] = ["EXTRACT", "JSON_TABLE", "SUBSTR", "SUBSTRING", "TRIM"];

/// The part of a statement that a token is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Clause {
    /// A list of tables, or anything that we don't recognise.
    Objects,
    /// The same after a `JOIN`, so that `ON` begins a condition.
    JoinedTables,
    /// After a join's `ON`. A comma leads to the next table.
    JoinCondition,
    Expression,
    /// The arguments of one of [`PLAIN_FUNCTIONS`].
    Arguments,
}

/// A mistake for each name that may reach one of these `databases`.
pub(super) fn mistakes(exercise: &Exercise, databases: &[String]) -> Vec<Mistake> {
    let script = &exercise.script;
    let parts =
        [&exercise.setup, &script.migration, &script.statements, &exercise.result, &exercise.never];
    let statements: Vec<&Statement> = parts.into_iter().flatten().collect();
    let runs_strings =
        statements.iter().any(|own| own.has("PREPARE") || own.has("EXECUTE IMMEDIATE"));
    let mut mistakes = Vec::new();
    for statement in statements {
        mistakes.extend(in_tokens(&statement.tokens, databases));
        if runs_strings {
            for string in &statement.tokens {
                mistakes.extend(in_tokens(&tokens_of_string(string), databases));
            }
        }
    }
    mistakes
}

/// Empty for any other token.
fn tokens_of_string(token: &Token) -> Vec<Token> {
    let is_string = token.kind == Kind::String || token.text.starts_with(['\'', '"']);
    let text = if is_string { token.text.trim_matches(['\'', '"']) } else { "" };
    tokens_in(Some(Dialect::Mysql), text, token.line).0
}

pub(super) fn in_tokens(tokens: &[Token], databases: &[String]) -> Vec<Mistake> {
    let databases: Vec<String> = databases.iter().map(|name| name.to_lowercase()).collect();
    let tokens: Vec<&Token> =
        tokens.iter().filter(|token| !token.text.starts_with("/*+")).collect();
    let mut mistakes = Vec::new();
    for (place, clause) in clauses(&tokens).into_iter().enumerate() {
        let token = tokens[place];
        let is_database = name(token).is_some_and(|name| databases.contains(&name));
        if is_database
            && is_at(&tokens, place + 1, ".")
            && !is_table_of_column(&tokens, place, clause)
        {
            let words = tokens[place..].iter().take(3).map(|word| word.text.trim_matches('`'));
            mistakes.push(Problem::OutsideDatabase(words.collect()).at(token.line));
        }
    }
    mistakes
}

/// With `ANSI_QUOTES`, `"shop"` is a name, too.
fn name(token: &Token) -> Option<String> {
    let quoted = token.text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    token.name().or(quoted.map(str::to_lowercase))
}

fn is_at(tokens: &[&Token], place: usize, text: &str) -> bool {
    tokens.get(place).is_some_and(|token| token.is(text))
}

fn is_among(token: &Token, words: &str) -> bool {
    words.split(' ').any(|word| token.text.eq_ignore_ascii_case(word)) && token.kind != Kind::String
}

/// Whether the name at this place, which a dot follows, is surely a table or an alias of the statement.
fn is_table_of_column(tokens: &[&Token], place: usize, clause: Clause) -> bool {
    // `shop.product.price`, or a function such as `shop.total()`.
    if is_at(tokens, place + 3, ".") || is_at(tokens, place + 3, "(") {
        return false;
    }
    let is_in_expression = [Clause::JoinCondition, Clause::Expression, Clause::Arguments]
        .contains(&clause)
        && is_among(tokens[place - 1], BEFORE_COLUMNS);
    let is_deleted_table = tokens[0].is("DELETE") && is_at(tokens, place + 2, "*");
    (is_in_expression || is_deleted_table) && is_declared(tokens, place)
}

/// Whether the statement also has this name without a dot, as it would have a table or an alias.
fn is_declared(tokens: &[&Token], place: usize) -> bool {
    let wanted = name(tokens[place]);
    (0..tokens.len()).any(|other| name(tokens[other]) == wanted && !is_at(tokens, other + 1, "."))
}

/// The clause that each token is in, before that token changes it.
fn clauses(tokens: &[&Token]) -> Vec<Clause> {
    let mut clauses = Vec::new();
    let mut outer_clauses = Vec::new();
    let mut clause = Clause::Objects;
    for (place, token) in tokens.iter().enumerate() {
        clauses.push(clause);
        if token.is("(") {
            outer_clauses.push(clause);
            clause = in_parentheses(clause, &tokens[..place]);
        } else if token.is(")") {
            clause = outer_clauses.pop().unwrap_or(Clause::Objects);
        } else {
            clause = after_word(clause, tokens, place);
        }
    }
    clauses
}

fn in_parentheses(outer: Clause, before: &[&Token]) -> Clause {
    match before.last() {
        Some(function) if function.is_any(&SEQUENCE_FUNCTIONS) => Clause::Objects,
        Some(function) if function.is_any(&PLAIN_FUNCTIONS) => Clause::Arguments,
        Some(word) if word.is("CHECK") => Clause::Expression,
        _ => match outer {
            Clause::Objects | Clause::JoinedTables => Clause::Objects,
            Clause::JoinCondition | Clause::Expression | Clause::Arguments => Clause::Expression,
        },
    }
}

fn after_word(clause: Clause, tokens: &[&Token], place: usize) -> Clause {
    let token = tokens[place];
    let follows = |distance: usize, words: &str| {
        place.checked_sub(distance).is_some_and(|before| is_among(tokens[before], words))
    };
    // In `shop.from`, the keyword is only a name.
    if follows(1, ".") {
        return clause;
    }
    let is_among_tables = [Clause::JoinedTables, Clause::JoinCondition].contains(&clause);
    match &*token.text.to_uppercase() {
        _ if token.kind == Kind::String => clause,
        "SELECT" | "WHERE" | "HAVING" | "RETURNING" => Clause::Expression,
        // Not `CHARACTER SET`, `ON DELETE SET NULL` or a column's type.
        "SET" if !follows(1, "CHAR CHARACTER DELETE UPDATE") && !is_at(tokens, place + 1, "(") => {
            Clause::Expression
        }
        // Not the index hint `FOR ORDER BY`.
        "BY" if follows(1, "GROUP ORDER") && !follows(2, "FOR") => Clause::Expression,
        "UPDATE" if follows(1, "KEY") => Clause::Expression,
        "FROM" if clause == Clause::Arguments => clause,
        "FROM" | "UPDATE" => Clause::Objects,
        "JOIN" | "STRAIGHT_JOIN" => Clause::JoinedTables,
        "ON" if is_among_tables => Clause::JoinCondition,
        "," if is_among_tables => Clause::JoinedTables,
        _ if is_among(token, BEFORE_OBJECTS) => Clause::Objects,
        _ => clause,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_refused(script: &str) -> bool {
        let text = format!("CREATE TABLE shop (id int);\n-- worker A, B\n{script}");
        !mistakes(&Exercise::read_in(Some(Dialect::Mysql), &text), &["Shop".to_owned()]).is_empty()
    }

    #[test]
    fn a_database_is_refused_wherever_a_table_can_stand() {
        for script in [
            "UPDATE shop.product SET price = price + 1 WHERE id IN (SELECT id FROM shop)",
            "UPDATE IGNORE `shop` . product shop SET shop.price = 1",
            "UPDATE /*+ NO_ICP(shop) */ \"shop\".product AS shop SET price = 1",
            "UPDATE shop, shop.product SET price = 1",
            "UPDATE shop JOIN shop.product p ON p.id = shop.id SET price = 1",
            "UPDATE shop JOIN t ON t.id = shop.id, shop.product SET price = 1",
            "UPDATE shop JOIN t USING (id), (a, shop.product) SET price = 1",
            "UPDATE shop USE INDEX FOR ORDER BY (i), shop.product SET price = 1",
            "UPDATE (SELECT id FROM shop WHERE id = 1) s, shop.product SET price = 1",
            "UPDATE shop SET shop.product.price = 1",
            "UPDATE shop SET id = shop.next_id()",
            "INSERT shop.product SELECT * FROM shop",
            "REPLACE INTO shop.product SELECT * FROM shop",
            "DELETE shop.product FROM shop, shop.product",
            "DELETE FROM shop USING shop, shop.product",
            "SELECT id FROM shop WHERE id IN (TABLE shop.product)",
            "SELECT TRIM((SELECT name FROM shop.product)) FROM shop",
            "SELECT NEXTVAL(shop.ids), NEXT VALUE FOR shop.ids FROM shop",
            "CALL shop.reset",
            "LOCK TABLES shop WRITE, shop.product WRITE",
            "TRUNCATE shop.product",
            "CREATE TABLE copy LIKE shop.product",
            "CREATE INDEX shop ON shop.product (id)",
            "ALTER TABLE shop CHARACTER SET utf8mb4, RENAME TO shop.copy",
            "ALTER TABLE shop ADD FOREIGN KEY (id) REFERENCES shop.product (id)",
            "DELIMITER //\nCREATE PROCEDURE p() BEGIN SET @a = 1; DROP TABLE shop, shop.product; END//",
            "SET @s = 'DELETE FROM shop.product'; PREPARE s FROM @s; EXECUTE s",
        ] {
            assert!(is_refused(script), "{script}");
        }
    }

    #[test]
    fn a_table_or_an_alias_may_have_a_databases_name() {
        for script in [
            "UPDATE shop SET shop.id = shop.id + 1, shop.n = 2 WHERE shop.id = 7 ORDER BY shop.id",
            "UPDATE LOW_PRIORITY IGNORE shop SET id = GREATEST(1, shop.id)",
            "SELECT shop.*, a.id FROM account a, store shop WHERE NOT shop.id = a.id",
            "SELECT shop.id FROM (SELECT 1 AS id) shop GROUP BY shop.id HAVING shop.id > 0",
            "SELECT 1 FROM a LEFT JOIN shop ON shop.id = a.id AND a.n IN (1, shop.n) FOR UPDATE",
            "SELECT EXTRACT(DAY FROM shop.opened), CASE WHEN shop.n THEN shop.id END FROM shop",
            "SELECT 1 FROM shop WHERE EXISTS (SELECT 1 FROM a WHERE a.id = shop.id) OR shop.id = 1",
            "INSERT shop VALUES (1) ON DUPLICATE KEY UPDATE shop.id = shop.id + 1",
            "DELETE shop.* FROM shop JOIN a ON shop.id = a.id",
            "INSERT INTO log VALUES ('shop.product')",
        ] {
            assert!(!is_refused(script), "{script}");
        }
    }
}
