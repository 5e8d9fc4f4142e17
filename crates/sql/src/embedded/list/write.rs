//! The `UPDATE`s and `INSERT`s on the list.

use super::{
    parser::{Parsed, Parser},
    select::RowChoice,
    shape::{Shape, Verb},
    term::{Operand, Pin, Term, Type, is_pinned},
};
use crate::{
    embedded::{column::ColumnType, schema::TableSchema},
    explain::doubt::DoubtKind,
    script::value::Value,
};

impl<'s> Parser<'_, 's> {
    pub(super) fn update(&mut self) -> Parsed<Shape<'s>> {
        let table = self.table()?;
        let assignments = self.assignments(table)?;
        for (place, (_, term)) in assignments.iter().enumerate() {
            let mut earlier = assignments[..place].iter().map(|(column, _)| column);
            if let Some(column) = earlier.find(|column| term.columns.contains(column)) {
                self.facts.differences.push(DoubtKind::ReusedColumn(column.clone()));
            }
        }
        let condition = self.optional_where()?;
        let assigned = assignments.into_iter().map(|(column, _)| column).collect();
        Ok(Shape { assigned, ..self.shape_of(Verb::Update, table, condition) })
    }

    fn assignments(&mut self, table: &TableSchema) -> Parsed<Vec<(String, Term)>> {
        self.expect("SET")?;
        let assignments = self.list(Self::assignment)?;
        for (column, term) in &assignments {
            self.store(table, column, term);
            // The last id to be stored needn't be the highest.
            if term.kind == Type::GeneratedId {
                self.facts.doubt(DoubtKind::GeneratedId);
            }
        }
        Ok(assignments)
    }

    fn assignment(&mut self) -> Parsed<(String, Term)> {
        let column = self.name()?;
        self.expect("=")?;
        Ok((column, self.expression()?))
    }

    /// Notes that a column gets a value. Whether it fits shows only in the rows.
    fn store(&mut self, table: &TableSchema, name: &str, term: &Term) {
        let Some(column) = table.column(name) else {
            return self.facts.doubt(DoubtKind::Unlisted(name.to_owned()));
        };
        let mut checks = table.checks.iter().flatten();
        let is_checked =
            column.is_unsigned || checks.any(|word| word.name().as_deref() == Some(name));
        match &term.kind {
            Type::UnsignedDifference if column.is_unsigned => {}
            Type::GeneratedId => self.facts.id_copies.push(name.to_owned()),
            Type::Other(_) if !column.is_plain => {}
            Type::ComputedDecimal if is_checked => self.facts.doubt(DoubtKind::Decimal),
            kind if kind.is_decimal() && matches!(column.kind, ColumnType::Text(_)) => {
                self.facts.doubt(DoubtKind::MixedTypes);
            }
            _ => self.facts.use_term(term),
        }
        if table.is_in_key(name) {
            self.check_key(table, name);
        }
    }

    /// A unique key compares the values of this column.
    fn check_key(&mut self, table: &TableSchema, name: &str) {
        let Some(stored) = self.column_of(&[table], name) else { return };
        match stored.kind {
            Type::GeneratedId => {}
            // SQLite compares it before we've rounded it.
            Type::Decimal => self.facts.doubt(DoubtKind::Decimal),
            _ => self.facts.compare(&[stored]),
        }
    }

    pub(super) fn insert(&mut self) -> Parsed<Shape<'s>> {
        self.eat_any(&["IGNORE", "OR IGNORE"]);
        self.expect("INTO")?;
        let table = self.table()?;
        let columns = if self.sees("(") {
            self.list_in_parentheses(Self::name)?
        } else {
            if table.is_reordered {
                self.facts.doubt(DoubtKind::TableOption(table.name.clone(), "AFTER".to_owned()));
            }
            table.columns.iter().map(|column| column.name.clone()).collect()
        };
        let mut shape = Shape { verb: Verb::Insert, table: Some(table), ..Shape::default() };
        for terms in self.inserted_rows()? {
            let mut pins = Vec::new();
            for (column, term) in columns.iter().zip(&terms) {
                self.store(table, column, term);
                if !matches!(term.operands[..], [Operand::Literal(Value::Null)]) {
                    pins.push(Pin {
                        column: column.clone(),
                        value: self.text_of(term),
                        span: term.span.clone(),
                    });
                }
            }
            let mut ids = table.columns.iter().filter(|column| column.numbers_rows);
            shape.generates_id |= ids.any(|id| !is_pinned(&pins, &id.name));
            shape.rows.push(pins);
        }
        // A default can be a duplicate, too.
        for column in table.keys.iter().flatten() {
            self.check_key(table, column);
        }
        if shape.rows.len() == 1 {
            shape.choice = RowChoice::One;
        }
        if self.eat("ON CONFLICT") {
            self.on_conflict(table, &mut shape)?;
        }
        Ok(shape)
    }

    fn inserted_rows(&mut self) -> Parsed<Vec<Vec<Term>>> {
        if self.eat("VALUES") {
            return self.list(|parser| parser.list_in_parentheses(Self::expression));
        }
        let selection = self.select()?;
        self.has_subquery |= !selection.tables.is_empty();
        Ok(vec![selection.returned.into_iter().map(|item| item.term).collect()])
    }

    fn on_conflict(&mut self, table: &TableSchema, shape: &mut Shape) -> Parsed<()> {
        if self.sees("(") {
            self.list_in_parentheses(Self::name)?;
        }
        if self.eat("DO NOTHING") {
            return Ok(());
        }
        self.expect("DO UPDATE")?;
        // MySQL has no `ON CONFLICT`, so its order of assignments doesn't matter.
        shape.assigned = self.assignments(table)?.into_iter().map(|(column, _)| column).collect();
        shape.verb = Verb::Upsert;
        self.optional_where()?;
        Ok(())
    }
}
