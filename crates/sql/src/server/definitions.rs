//! What a statement sets off besides itself: the routines that it calls, and the triggers, defaults
//! and views of its tables. It goes by names, so it may find too much, but not too little.

use crate::script::{
    file::Exercise,
    lex::{Dialect, Kind, Token, after, tokens_in},
    statement::{Purpose, Statement},
};

const WRITE_VERBS: [&str; 5] = ["DELETE", "INSERT", "MERGE", "REPLACE", "UPDATE"];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DefinitionKind {
    /// A function or a procedure.
    Routine,
    Trigger,
    /// With `PREPARE`.
    Prepared,
    View,
    /// A table with its defaults and checks, or a type of its columns.
    Table,
}

pub(super) struct Definition {
    pub(super) kind: DefinitionKind,
    /// A statement with this name sets it off. For a trigger, that's its table.
    name: String,
    /// With those of its body.
    pub(super) tokens: Vec<Token>,
}

pub(super) struct Definitions {
    dialect: Dialect,
    all: Vec<Definition>,
}

impl Definitions {
    pub(super) fn of(exercise: &Exercise, dialect: Dialect) -> Self {
        let mut all = Vec::new();
        for statement in statements(exercise) {
            if let Some((kind, name)) = defined(&statement.tokens) {
                all.push(Definition { kind, name, tokens: all_tokens(statement, dialect) });
            }
        }
        Self { dialect, all }
    }

    /// A statement's tokens, with those of a `DO` block.
    pub(super) fn tokens_of(&self, statement: &Statement) -> Vec<Token> {
        all_tokens(statement, self.dialect)
    }

    /// All that this statement may set off, directly or not.
    pub(super) fn reached_by(&self, statement: &Statement) -> Vec<&Definition> {
        let mut reached: Vec<&Definition> = Vec::new();
        if statement.written[0].is_any(&["PREPARE", "DEALLOCATE"]) {
            return reached;
        }
        let mut words = all_tokens(statement, self.dialect);
        let mut writes = has_write(&words);
        let mut rest: Vec<_> = self.all.iter().collect();
        while let Some(place) = rest.iter().position(|own| own.is_reached(&words, writes)) {
            let definition = rest.remove(place);
            writes |= definition.kind != DefinitionKind::Table && has_write(&definition.tokens);
            words.extend_from_slice(&definition.tokens);
            reached.push(definition);
        }
        reached
    }

    /// The statement that an `EXECUTE` runs, after the word `PREPARE`.
    pub(super) fn executed_by(&self, statement: &Statement) -> Option<&Definition> {
        let name = after(&statement.tokens, "EXECUTE")?.first()?.name()?;
        self.all.iter().find(|own| own.kind == DefinitionKind::Prepared && own.name == name)
    }
}

impl Definition {
    fn is_reached(&self, words: &[Token], writes: bool) -> bool {
        let needs_write = [DefinitionKind::Table, DefinitionKind::Trigger].contains(&self.kind);
        (writes || !needs_write)
            && words.iter().any(|word| word.name().as_ref() == Some(&self.name))
    }

    /// What follows the head of a trigger, which names the writes that fire it.
    pub(super) fn body(&self) -> &[Token] {
        let head_end = self.tokens.iter().position(|word| word.is("ON"));
        &self.tokens[head_end.filter(|_| self.kind == DefinitionKind::Trigger).unwrap_or(0)..]
    }
}

/// Every statement of a file.
pub(super) fn statements(exercise: &Exercise) -> impl Iterator<Item = &Statement> {
    let script = exercise.script.migration.iter().chain(&exercise.script.statements);
    exercise.setup.iter().chain(script).chain(&exercise.result).chain(&exercise.never)
}

/// Whether some statement among these tokens inserts, updates or deletes.
pub(super) fn has_write(tokens: &[Token]) -> bool {
    (0..tokens.len()).any(|place| {
        // Neither `FOR UPDATE` and its like, nor the functions `replace` and `insert`.
        let is_clause = place > 0 && tokens[place - 1].is_any(&["FOR", "KEY", "ON", "OR"]);
        let is_call = tokens.get(place + 1).is_some_and(|next| next.is("("));
        tokens[place].is_any(&WRITE_VERBS) && !is_clause && !is_call
    })
}

/// What a statement defines, and the name that sets it off.
fn defined(tokens: &[Token]) -> Option<(DefinitionKind, String)> {
    if let Some(rest) = after(tokens, "PREPARE") {
        return Some((DefinitionKind::Prepared, rest.first()?.name()?));
    }
    if !tokens[0].is_any(&["CREATE", "ALTER"]) {
        return None;
    }
    let (place, kind) = tokens.iter().enumerate().find_map(|(place, word)| {
        let kind = match &*word.text.to_uppercase() {
            "FUNCTION" | "PROCEDURE" => DefinitionKind::Routine,
            "TRIGGER" => DefinitionKind::Trigger,
            "VIEW" => DefinitionKind::View,
            "TABLE" | "DOMAIN" => DefinitionKind::Table,
            _ => return None,
        };
        Some((place, kind))
    })?;
    let mut rest = &tokens[place + 1..];
    if kind == DefinitionKind::Trigger {
        rest = &rest[rest.iter().position(|word| word.is("ON"))? + 1..];
    }
    for words in ["IF NOT EXISTS", "IF EXISTS", "ONLY"] {
        rest = after(rest, words).unwrap_or(rest);
    }
    let unqualified = rest.get(1..).and_then(|rest| after(rest, ".")).unwrap_or(rest);
    Some((kind, unqualified.first()?.name()?))
}

/// Whether a statement's strings are code: a routine's body, or a statement that is to be prepared.
pub(super) fn has_code_in_strings(statement: &Statement) -> bool {
    let kind = defined(&statement.tokens).map(|(kind, _)| kind);
    let is_routine = statement.purpose == Purpose::Schema && kind == Some(DefinitionKind::Routine);
    is_routine || statement.written[0].is("DO") || statement.has("PREPARE") && statement.has("FROM")
}

/// A statement's tokens, each string of code followed by its own.
pub(super) fn all_tokens(statement: &Statement, dialect: Dialect) -> Vec<Token> {
    if has_code_in_strings(statement) {
        with_inner_tokens(statement.tokens.clone(), dialect)
    } else {
        statement.tokens.clone()
    }
}

fn with_inner_tokens(tokens: Vec<Token>, dialect: Dialect) -> Vec<Token> {
    let mut all = Vec::new();
    for token in tokens.into_iter().filter(|token| token.kind != Kind::Comment) {
        let inner =
            quoted_text(&token).map(|(_, text)| tokens_in(Some(dialect), text, token.line).0);
        all.push(token);
        all.extend(with_inner_tokens(inner.unwrap_or_default(), dialect));
    }
    all
}

/// The quote of a string, and what it encloses. PostgreSQL's `$$` counts, too.
pub(super) fn quoted_text(token: &Token) -> Option<(&str, &str)> {
    let text = &*token.text;
    if token.kind == Kind::String {
        return Some(("'", text));
    }
    let quote_length = match text.chars().next().filter(|_| token.kind == Kind::Verbatim)? {
        '$' => text[1..].find('$')? + 2,
        '\'' | '"' => 1,
        _ => return None,
    };
    let (quote, rest) = text.split_at(quote_length);
    Some((quote, rest.strip_suffix(quote)?))
}
