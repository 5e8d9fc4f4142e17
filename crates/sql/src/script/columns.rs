//! Finds the columns that a statement sets or compares, in any dialect.

use super::lex::{Kind, Token, after, find, length_of_parentheses, orderings};

/// Outside of parentheses, each of these ends an assignment's expression.
const ASSIGNMENT_ENDS: [&str; 6] = [",", "FROM", "LIMIT", "ORDER", "RETURNING", "WHERE"];

/// Outside of parentheses, each of these ends a `WHERE`.
const CLAUSE_ENDS: [&str; 3] = ["LIMIT", "ORDER", "RETURNING"];

/// Outside of parentheses, each of these stands between two conditions, or beside one.
const CONDITION_ENDS: [&str; 15] = [
    ",",
    "AND",
    "ELSE",
    "END",
    "HAVING",
    "IF",
    "LIMIT",
    "ON",
    "OR",
    "ORDER",
    "RETURNING",
    "SET",
    "THEN",
    "WHEN",
    "WHERE",
];

/// `until_at = :now + 30`
pub(crate) struct Assignment<'t> {
    /// In small letters.
    pub(crate) column: String,
    pub(crate) expression: &'t [Token],
}

impl Assignment<'_> {
    /// `used = used + 1`
    pub(crate) fn is_counter(&self) -> bool {
        let [name, sign, ..] = without_table(self.expression) else { return false };
        name.name().as_ref() == Some(&self.column) && sign.is_any(&["+", "-"])
    }

    /// `attempts = attempts + 1`, also as in `COALESCE(attempts, 0) + 1` or `:attempts + 1`.
    pub(crate) fn adds_one(&self) -> bool {
        let is_own = |token: &Token| {
            token.name().as_ref() == Some(&self.column)
                || token.kind == Kind::Value && token.text == self.column
        };
        let has_one = ["+ 1", "1 +"].iter().any(|words| find(self.expression, words).is_some());
        let operators = self.expression.iter().filter(|token| token.is_any(&["+", "-", "*", "/"]));
        self.expression.iter().any(is_own) && has_one && operators.count() == 1
    }

    /// The `me` of `owner = :me`.
    pub(crate) fn value_name(&self) -> Option<&str> {
        let [value] = self.expression else { return None };
        (value.kind == Kind::Value).then_some(&value.text)
    }

    /// `state = 'running'`
    pub(crate) fn is_constant(&self) -> bool {
        self.expression.iter().all(is_constant)
    }

    /// Whether this is `day = :day`, and the condition is exactly `day < :day`.
    pub(crate) fn only_rises_under(&self, condition: &[Token]) -> bool {
        let Some(sign) = condition.iter().position(|token| token.is_any(&["<", ">"])) else {
            return false;
        };
        let mut sides = [&condition[..sign], &condition[sign + 1..]];
        if condition[sign].is(">") {
            sides.reverse();
        }
        let [lower, higher] = sides;

        let has_arithmetic = higher.iter().any(|token| token.is_any(&["+", "-", "*", "/"]));
        self.is_own_column(lower)
            && higher.iter().map(spelling).eq(self.expression.iter().map(spelling))
            && !has_arithmetic
    }

    /// Whether this assignment makes a test of its column false, as `running = 1` does for
    /// `running = 0`, `NOT running`, `running <> 1` and `running IS NULL`.
    pub(crate) fn flips(&self, condition: &[Token]) -> bool {
        let [value] = self.expression else { return false };
        let mut operands = condition.to_vec();
        operands
            .retain(|token| !token.is_any(&["(", ")", ",", "=", "!", "<", ">", "IS", "IN", "NOT"]));
        let (literals, column): (Vec<_>, Vec<_>) =
            operands.into_iter().partition(|token| is_constant(token) && token.kind != Kind::Sign);
        let is_plain_value = is_constant(value) || value.kind == Kind::Value;
        if !is_plain_value || !self.is_own_column(&column) || orderings(condition) > 0 {
            return false;
        }

        let is_listed = if literals.is_empty() {
            spelling(value) != "0"
        } else {
            literals.iter().any(|literal| spelling(literal) == spelling(value))
        };
        let negations = condition.iter().filter(|token| token.is_any(&["NOT", "!", "<"])).count();
        let is_negated = negations % 2 == 1;
        is_listed == is_negated
    }

    fn is_own_column(&self, tokens: &[Token]) -> bool {
        matches!(without_table(tokens), [name] if name.name().as_ref() == Some(&self.column))
    }
}

/// The `used + 1` of `slot.used + 1`.
fn without_table(tokens: &[Token]) -> &[Token] {
    match tokens {
        [_table, dot, rest @ ..] if dot.is(".") => rest,
        whole => whole,
    }
}

/// The same text for tokens that may mean the same, such as `TRUE`, `1` and `'1'`.
fn spelling(token: &Token) -> String {
    match token.written().to_lowercase().trim_matches('\'') {
        "true" => "1".to_owned(),
        "false" => "0".to_owned(),
        other => other.to_owned(),
    }
}

fn is_constant(token: &Token) -> bool {
    let is_number = token.text.starts_with(|first: char| first.is_ascii_digit());
    is_number
        || matches!(token.kind, Kind::String | Kind::Sign)
        || token.is_any(&["NULL", "TRUE", "FALSE"])
}

/// The assignments of each `SET`, and of MySQL's `ON DUPLICATE KEY UPDATE`.
pub(crate) fn assignments(tokens: &[Token]) -> Vec<Assignment<'_>> {
    let mut all = Vec::new();
    for place in 0..tokens.len() {
        let mut next = after(&tokens[place..], "SET").or(after(&tokens[place..], "KEY UPDATE"));
        while let Some(rest) = next {
            let (item, later) = rest.split_at(length_until(rest, &ASSIGNMENT_ENDS));
            all.extend(assignment(item));
            next = after(later, ",");
        }
    }
    all
}

fn assignment(tokens: &[Token]) -> Option<Assignment<'_>> {
    let equals = find(tokens, "=")?;
    Some(Assignment { column: tokens[..equals].last()?.name()?, expression: &tokens[equals + 1..] })
}

/// How many tokens come before the first of `ends` outside of parentheses, or before the end of
/// the surrounding parentheses or statement.
pub(crate) fn length_until(tokens: &[Token], ends: &[&str]) -> usize {
    let mut length = 0;
    while let Some(token) = tokens.get(length) {
        if token.is_any(ends) || token.is_any(&[")", ";"]) || token.is_inner_semicolon() {
            break;
        }
        length += length_of_parentheses(&tokens[length..]).max(1);
    }
    length
}

/// The table of the first `INSERT`, in small letters and without its schema.
pub(crate) fn inserted_table(tokens: &[Token]) -> Option<String> {
    let insert = &tokens[find(tokens, "INSERT")?..];
    match &insert[find(insert, "INTO")? + 1..] {
        [_schema, dot, table, ..] if dot.is(".") => table.name(),
        rest => rest.first()?.name(),
    }
}

/// The `name` of each `column AS name`.
pub(crate) fn aliases(tokens: &[Token], column: &str) -> Vec<String> {
    let renamings = tokens
        .windows(3)
        .filter(|words| words[0].name().as_deref() == Some(column) && words[1].is("AS"));
    renamings.filter_map(|words| words[2].name()).collect()
}

/// What follows each `WHERE`, also in a subquery.
pub(crate) fn where_clauses(tokens: &[Token]) -> impl Iterator<Item = &[Token]> {
    let starts = (0..tokens.len()).filter_map(|place| after(&tokens[place..], "WHERE"));
    starts.map(|clause| &clause[..length_until(clause, &CLAUSE_ENDS)])
}

/// The conditions that a statement's own `WHERE` joins with `AND`, so that each has to be true.
pub(crate) fn required_conditions(tokens: &[Token]) -> Vec<&[Token]> {
    let clause = after(&tokens[length_until(tokens, &["WHERE"])..], "WHERE").unwrap_or_default();
    conjuncts(&clause[..length_until(clause, &CLAUSE_ENDS)])
}

fn conjuncts(mut rest: &[Token]) -> Vec<&[Token]> {
    let mut all = Vec::new();
    if length_until(rest, &["OR", "XOR", "|", "CASE", "SELECT"]) < rest.len() {
        return all;
    }
    while !rest.is_empty() {
        let (condition, later) = rest.split_at(length_until(rest, &["AND"]));
        match condition {
            [_, inner @ .., _] if length_of_parentheses(condition) == condition.len() => {
                all.extend(conjuncts(inner));
            }
            _ => all.push(condition),
        }
        rest = after(later, "AND").unwrap_or_default();
    }
    all
}

/// The conditions that ask if this column or value is greater or less than something that can vary.
/// `attempts < 3` doesn't, and neither does a count of rows.
pub(crate) fn comparisons_by_size<'t>(tokens: &'t [Token], column: &str) -> Vec<&'t [Token]> {
    let mut all = Vec::new();
    for place in 0..tokens.len() {
        if !tokens[place].is_any(&CONDITION_ENDS) && !tokens[place].is("(") {
            continue;
        }
        let rest = &tokens[place + 1..];
        let condition = &rest[..length_until(rest, &CONDITION_ENDS)];
        let is_column = |token: &Token| {
            token.name().as_deref() == Some(column)
                || token.kind == Kind::Value && token.text == column
        };

        if orderings(&outside_parentheses(condition)) > 0
            && condition.iter().any(is_column)
            && condition.iter().filter(|token| !is_constant(token)).count() > 1
            && find(condition, "COUNT (").is_none()
        {
            all.push(condition);
        }
    }
    all
}

pub(crate) fn outside_parentheses(mut tokens: &[Token]) -> Vec<Token> {
    let mut outside = Vec::new();
    while let Some(token) = tokens.first() {
        let length = length_of_parentheses(tokens);
        if length == 0 {
            outside.push(token.clone());
        }
        tokens = &tokens[length.max(1)..];
    }
    outside
}
