//! The statements on the list, and what they do to which rows.

use super::{
    parser::{Context, Parsed, Parser},
    select::{ReturnedItem, RowChoice, Selection},
    term::{Facts, Pin, Term, Type, names_one_row},
};
use crate::{
    embedded::schema::TableSchema, explain::doubt::DoubtKind, script::statement::Statement,
};

#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Verb {
    /// It isn't on the list, so nothing else is known.
    #[default]
    Unknown,
    Select,
    Insert,
    /// An `INSERT` that updates the row that is in its way.
    Upsert,
    Update,
    Delete,
}

#[derive(Default)]
pub(super) struct Shape<'s> {
    pub(super) verb: Verb,
    /// The table that it writes, or the first that it selects from.
    pub(super) table: Option<&'s TableSchema>,
    /// What's known of each row that it inserts, or of the rows that it looks for.
    pub(super) rows: Vec<Vec<Pin>>,
    /// It has a join, an aggregate, or a subquery on a table.
    pub(super) combines_rows: bool,
    /// The columns that decide which rows it finds. `ORDER BY` isn't among them.
    pub(super) condition_columns: Vec<String>,
    pub(super) is_ordered: bool,
    pub(super) assigned: Vec<String>,
    pub(super) generates_id: bool,
    pub(super) choice: RowChoice,
    pub(super) returned: Vec<ReturnedItem>,
    pub(super) facts: Facts,
}

impl<'s> Shape<'s> {
    pub(super) fn of(statement: &Statement, context: &Context<'s>) -> Self {
        let mut parser = Parser::new(&statement.tokens, context);
        let mut shape = parser.statement().unwrap_or_else(|doubt| {
            // What was noted so far may come from reading only a part of an expression.
            parser.facts.unlisted = vec![doubt];
            Self::default()
        });
        shape.combines_rows |= parser.has_subquery;
        shape.facts = parser.facts;
        if let Some(table) = shape.table.filter(|_| shape.verb != Verb::Select) {
            check_constraints(table, context, &mut shape.facts);
        }
        shape
    }

    /// The type of a column that it returns, as a value.
    pub(super) fn returned_type(&self, name: &str) -> Type {
        let item = self.returned.iter().find(|item| item.name.as_deref() == Some(name));
        match item.map(|item| &item.term.kind) {
            Some(Type::Unsigned) => Type::Whole,
            Some(kind) => kind.clone(),
            None => Type::Other(format!(":{name}")),
        }
    }
}

/// A `CHECK` is a condition of every write.
fn check_constraints<'s>(table: &'s TableSchema, context: &Context<'s>, facts: &mut Facts) {
    for check in &table.checks {
        let mut parser = Parser::new(check, context);
        parser.tables = vec![table];
        if let Err(doubt) = parser.condition() {
            parser.facts.doubt(doubt);
        }
        if !parser.facts.unlisted.is_empty() || !parser.facts.differences.is_empty() {
            facts.doubt(DoubtKind::TableOption(table.name.clone(), "CHECK".to_owned()));
        }
        facts.calculations.append(&mut parser.facts.calculations);
        facts.compared_texts.append(&mut parser.facts.compared_texts);
    }
}

impl<'s> Parser<'_, 's> {
    fn statement(&mut self) -> Parsed<Shape<'s>> {
        if ["REPLACE", "INSERT OR REPLACE", "UPDATE OR"].iter().any(|words| self.sees(words)) {
            return Err(DoubtKind::Replace);
        }
        let mut shape = if self.eat("INSERT") {
            self.insert()?
        } else if self.eat("UPDATE") {
            self.update()?
        } else if self.eat("DELETE FROM") {
            let table = self.table()?;
            let condition = self.optional_where()?;
            self.shape_of(Verb::Delete, table, condition)
        } else {
            self.query()?
        };
        if self.eat("RETURNING") {
            shape.returned = self.returned()?;
            // SQLite returns a decimal before we've rounded it.
            for item in shape.returned.iter_mut().filter(|item| item.term.kind.is_decimal()) {
                item.term.kind = Type::ComputedDecimal;
            }
        }
        self.expect_end()?;
        Ok(shape)
    }

    pub(super) fn shape_of(
        &self,
        verb: Verb,
        table: &'s TableSchema,
        condition: Option<Term>,
    ) -> Shape<'s> {
        let Term { pins, columns, .. } = condition.unwrap_or(Term::new(Type::Whole, 0..0));
        let choice = if names_one_row(table, &pins) { RowChoice::One } else { RowChoice::Open };
        let rows = vec![pins];
        Shape {
            verb,
            table: Some(table),
            rows,
            condition_columns: columns,
            choice,
            ..Shape::default()
        }
    }

    pub(super) fn optional_where(&mut self) -> Parsed<Option<Term>> {
        if self.eat("WHERE") { self.condition().map(Some) } else { Ok(None) }
    }

    fn query(&mut self) -> Parsed<Shape<'s>> {
        let Selection { tables, returned, choice, condition, is_grouped, is_ordered } =
            self.select()?;
        let shape = match tables.first() {
            Some(table) => self.shape_of(Verb::Select, table, condition),
            None => Shape { verb: Verb::Select, ..Shape::default() },
        };
        let combines_rows = tables.len() > 1 || is_grouped;
        Ok(Shape { returned, choice, combines_rows, is_ordered, ..shape })
    }
}
