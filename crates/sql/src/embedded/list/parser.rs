//! Walks through a statement's tokens, and looks its names up.

use super::term::{Facts, Operand, Term, Type};
use crate::{
    embedded::{
        column::{Column, ColumnType},
        schema::{Schema, TableSchema},
    },
    explain::doubt::DoubtKind,
    script::lex::{Kind, Token, after},
};
use std::collections::BTreeMap;

/// It fails at the first word that isn't on the list.
pub(super) type Parsed<T> = Result<T, DoubtKind>;

#[derive(Clone)]
pub(super) struct KnownValue {
    pub(super) kind: Type,
    /// The number of the statement that has returned it, from 1. It's 0 for a request's value.
    pub(super) source: usize,
}

pub(super) type KnownValues = BTreeMap<String, KnownValue>;

/// What a statement's names can mean.
#[derive(Clone)]
pub(super) struct Context<'s> {
    pub(super) schema: &'s Schema,
    pub(super) values: KnownValues,
    /// The tables in which the script has ids generated.
    pub(super) generating: Vec<&'s str>,
}

pub(super) struct Parser<'p, 's> {
    pub(super) tokens: &'p [Token],
    /// Of the next token.
    pub(super) place: usize,
    pub(super) context: &'p Context<'s>,
    /// The tables that the statement names.
    pub(super) tables: Vec<&'s TableSchema>,
    pub(super) facts: Facts,
    /// The innermost `SELECT` has an aggregate.
    pub(super) has_aggregate: bool,
    /// Some subquery reads a table.
    pub(super) has_subquery: bool,
}

impl<'p, 's> Parser<'p, 's> {
    pub(super) fn new(tokens: &'p [Token], context: &'p Context<'s>) -> Self {
        let before_names = ["FROM", "JOIN", "UPDATE", "INTO", ","];
        let pairs = tokens.windows(2).filter(|pair| pair[0].is_any(&before_names));
        let tables = pairs.filter_map(|pair| context.schema.table(&pair[1].name()?)).collect();
        let facts = Facts::default();
        Self { tokens, place: 0, context, tables, facts, has_aggregate: false, has_subquery: false }
    }

    pub(super) fn peek(&self) -> Option<&'p Token> {
        self.tokens.get(self.place)
    }

    /// Whether these keywords or signs are next.
    pub(super) fn sees(&self, words: &str) -> bool {
        after(&self.tokens[self.place..], words).is_some()
    }

    pub(super) fn eat(&mut self, words: &str) -> bool {
        let is_next = self.sees(words);
        if is_next {
            self.place += words.split(' ').count();
        }
        is_next
    }

    pub(super) fn eat_any(&mut self, choices: &[&str]) -> bool {
        choices.iter().any(|words| self.eat(words))
    }

    pub(super) fn expect(&mut self, words: &str) -> Parsed<()> {
        if self.eat(words) { Ok(()) } else { Err(self.unlisted()) }
    }

    pub(super) fn expect_end(&self) -> Parsed<()> {
        self.peek().map_or(Ok(()), |_| Err(self.unlisted()))
    }

    /// The doubt about the next word.
    pub(super) fn unlisted(&self) -> DoubtKind {
        let word = self.peek().or(self.tokens.last()).map(Token::written).unwrap_or_default();
        DoubtKind::Unlisted(match self.tokens[..self.place].last() {
            _ if self.sees("| |") => "||".to_owned(),
            _ if self.sees(",") => "(…, …)".to_owned(),
            Some(before) if self.sees("(") => format!("{} (", before.written()),
            _ => word,
        })
    }

    pub(super) fn name(&mut self) -> Parsed<String> {
        let name = self.peek().and_then(Token::name).ok_or_else(|| self.unlisted())?;
        self.place += 1;
        Ok(name)
    }

    /// One or more, with commas between them.
    pub(super) fn list<T>(&mut self, item: fn(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        let mut items = vec![item(self)?];
        while self.eat(",") {
            items.push(item(self)?);
        }
        Ok(items)
    }

    pub(super) fn list_in_parentheses<T>(
        &mut self,
        item: fn(&mut Self) -> Parsed<T>,
    ) -> Parsed<Vec<T>> {
        self.expect("(")?;
        let items = self.list(item)?;
        self.expect(")")?;
        Ok(items)
    }

    /// A table's name, and its alias if it has one.
    pub(super) fn table(&mut self) -> Parsed<&'s TableSchema> {
        let name = self.peek().and_then(Token::name);
        let table = name.and_then(|name| self.context.schema.table(&name));
        let table = table.ok_or_else(|| self.unlisted())?;
        self.place += 1;
        if let Some(option) = &table.unknown_option {
            self.facts.doubt(DoubtKind::TableOption(table.name.clone(), option.clone()));
        }
        self.alias()?;
        Ok(table)
    }

    pub(super) fn alias(&mut self) -> Parsed<Option<String>> {
        let is_next =
            self.peek().is_some_and(|word| word.name().is_some() && !word.is_any(&NO_ALIAS));
        if self.eat("AS") || is_next { self.name().map(Some) } else { Ok(None) }
    }

    /// `price` or `product.price`
    pub(super) fn column(&mut self) -> Parsed<Term> {
        let start = self.place;
        let mut name = self.name()?;
        let mut tables = self.tables.clone();
        if self.eat(".") {
            if tables.iter().any(|table| table.name == name) {
                tables.retain(|table| table.name == name);
            }
            name = self.name()?;
        }
        let span = start..self.place;
        let mut term = self.column_of(&tables, &name).ok_or(DoubtKind::Unlisted(name))?;
        term.span = span;
        Ok(term)
    }

    /// If several tables have a column of this name, it may be any of them.
    pub(super) fn column_of(&self, tables: &[&TableSchema], name: &str) -> Option<Term> {
        let mut term = Term::new(Type::Null, 0..0);
        for table in tables {
            let Some(column) = table.column(name) else { continue };
            let own = self.type_of(table, column);
            term.kind = term.kind.common(&own).unwrap_or_else(|| Type::Other(name.to_owned()));
            term.operands.push(Operand::Column { table: table.name.clone(), column: name.into() });
        }
        if term.operands.is_empty() {
            if name != "rowid" {
                return None;
            }
            term.kind = Type::GeneratedId;
        }
        Some(Term { columns: vec![name.to_owned()], is_column: true, ..term })
    }

    pub(super) fn type_of(&self, table: &TableSchema, column: &Column) -> Type {
        match column.kind {
            _ if column.has_clock => Type::Clock(column.name.clone()),
            _ if column.numbers_rows && self.context.generating.contains(&&*table.name) => {
                Type::GeneratedId
            }
            _ if !column.is_plain => Type::Other(column.name.clone()),
            ColumnType::Whole { .. } if column.is_unsigned => Type::Unsigned,
            ColumnType::Whole { .. } => Type::Whole,
            ColumnType::Decimal { .. } => Type::Decimal,
            ColumnType::Text(_) | ColumnType::Enum(_) => Type::Text,
            ColumnType::Other => Type::Other(column.name.clone()),
        }
    }

    /// A term's words. A value that a later statement has returned anew gets another text.
    pub(super) fn text_of(&self, term: &Term) -> String {
        let mut text = String::new();
        for token in &self.tokens[term.span.clone()] {
            text += &token.written();
            if let Some(known) = self.context.values.get(&token.text)
                && token.kind == Kind::Value
            {
                text += &format!("#{} ", known.source);
            }
        }
        text
    }
}

/// What can follow a table or a returned column, and isn't its alias.
const NO_ALIAS: [&str; 27] = [
    "COLLATE",
    "CROSS",
    "DEFAULT",
    "EXCEPT",
    "FOR",
    "FROM",
    "GLOB",
    "GROUP",
    "HAVING",
    "INNER",
    "INTERSECT",
    "ISNULL",
    "JOIN",
    "LEFT",
    "LIKE",
    "LIMIT",
    "NOT",
    "NOTNULL",
    "ON",
    "ORDER",
    "OVER",
    "RETURNING",
    "SELECT",
    "SET",
    "UNION",
    "VALUES",
    "WHERE",
];
