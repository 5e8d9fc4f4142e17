//! Spells a statement so that SQLite computes what some server does. If that has another effect,
//! the verdict depends on the server.

use super::shape::Shape;
use crate::{
    embedded::{column::DECIMALS_MAX, text::sqlite_text},
    explain::doubt::DoubtKind,
    script::{
        lex::{Token, after, length_of_parentheses, own_tokens, split_at_commas},
        statement::Statement,
    },
};

/// What stands before, between and after a function's arguments.
type Spelling = [&'static str; 3];

/// PostgreSQL skips a NULL in the first two, so SQLite's least or greatest value stands in for it.
/// MySQL skips none in the third.
const CALLS: [(&str, Spelling); 3] = [
    ("GREATEST", ["nullif(max(coalesce(", ", -9e999), coalesce(", ", -9e999)), -9e999)"]),
    ("LEAST", ["nullif(min(coalesce(", ", X'FF'), coalesce(", ", X'FF')), X'FF')"]),
    ("CONCAT", ["('' || (", ") || (", "))"]),
];

/// What MySQL means by these: the name, its tokens, and the other spelling.
const OPERATORS: [(&str, &str, &str); 2] = [("/", "/", "* 1.0 /"), ("||", "| |", "OR")];

/// Another way to read a statement.
pub(super) struct Reading {
    /// For SQLite, with the same values.
    pub(super) text: String,
    /// If it has another effect.
    pub(super) doubt: DoubtKind,
}

pub(super) fn other_readings(statement: &Statement, shape: &Shape) -> Vec<Reading> {
    let tokens = &statement.tokens;
    let mut all = Vec::new();
    for (name, spelling) in CALLS {
        all.push((respell_calls(tokens, name, spelling), DoubtKind::ServerDependent(name)));
    }
    for (name, signs, spelling) in OPERATORS {
        all.push((respell_operators(tokens, signs, spelling), DoubtKind::ServerDependent(name)));
    }
    all.push((with_exact_decimals(tokens, shape), DoubtKind::Decimal));
    all.retain(|(other, _)| other != tokens);
    all.into_iter().map(|(other, doubt)| Reading { text: sqlite_text(&other), doubt }).collect()
}

/// An `INSERT IGNORE` without its `IGNORE`, which tells why it skips a row.
pub(super) fn without_ignore(statement: &Statement) -> Option<String> {
    let tokens = &statement.tokens;
    let rest = after(tokens, "INSERT IGNORE").or(after(tokens, "INSERT OR IGNORE"))?;
    Some(format!("INSERT {}", sqlite_text(rest)))
}

fn respell_calls(mut tokens: &[Token], name: &str, spelling: Spelling) -> Vec<Token> {
    let [before, between, behind] = spelling;
    let mut result = Vec::new();
    while let [first, rest @ ..] = tokens {
        let length = if first.is(name) { length_of_parentheses(rest) } else { 0 };
        tokens = &rest[length..];
        let [_, arguments @ .., _] = &rest[..length] else {
            result.push(first.clone());
            continue;
        };
        for (place, argument) in split_at_commas(arguments).enumerate() {
            result.extend(own_tokens(if place == 0 { before } else { between }, first));
            result.extend(respell_calls(argument, name, spelling));
        }
        result.extend(own_tokens(behind, first));
    }
    result
}

fn respell_operators(mut tokens: &[Token], signs: &str, spelling: &str) -> Vec<Token> {
    let mut result = Vec::new();
    while let [first, rest @ ..] = tokens {
        if let Some(rest) = after(tokens, signs) {
            // A word after `OR` needs a space, which a unary plus stands in for.
            result.extend(own_tokens(&format!("{spelling} +"), first));
            tokens = rest;
        } else {
            result.push(first.clone());
            tokens = rest;
        }
    }
    result
}

/// Rounds away the errors of floating point wherever a computed decimal is compared.
fn with_exact_decimals(tokens: &[Token], shape: &Shape) -> Vec<Token> {
    let spans = &shape.facts.compared_decimals;
    let mut result = Vec::new();
    for (place, token) in tokens.iter().enumerate() {
        for _ in spans.iter().filter(|span| span.start == place) {
            result.extend(own_tokens("round(", token));
        }
        result.push(token.clone());
        for _ in spans.iter().filter(|span| span.end == place + 1) {
            result.extend(own_tokens(&format!(", {DECIMALS_MAX})"), token));
        }
    }
    result
}
