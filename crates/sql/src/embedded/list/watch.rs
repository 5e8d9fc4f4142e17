//! The list's rules about values, which only show in the rows. It sees each run of a statement.

use super::{
    Doubts,
    reading::{Reading, other_readings, without_ignore},
    select::RowChoice,
    shape::Shape,
    term::{Operand, Term},
};
use crate::{
    embedded::{
        column::{Column, ColumnType},
        contents::Contents,
        schema::{Schema, TableSchema},
    },
    explain::doubt::DoubtKind,
    rule::{
        engine::{Content, Effect},
        limit::Halt,
        plan::{Plan, Query},
        rows::{ColumnName, Rows},
    },
    script::value::{NOW, Value},
};
use std::ops::Range;

/// A float holds so many digits exactly.
const FLOAT_DIGITS: u8 = 15;

pub(crate) struct Watch<'w> {
    schema: &'w Schema,
    plan: &'w Plan<'w>,
    /// For each query.
    shapes: Vec<Shape<'w>>,
    readings: Vec<Vec<Reading>>,
    pub(crate) doubts: Doubts,
}

/// A row that a statement names by a whole unique key.
pub(crate) struct NamedRow {
    pub(crate) table: String,
    /// Each column of that key, and the places of the tokens that give its value.
    pub(crate) key: Vec<(String, Range<usize>)>,
}

/// One run of a statement.
struct Run<'r> {
    query: &'r Query<'r>,
    before: Content,
    values: &'r [Value],
    effect: &'r Effect,
}

impl<'w> Watch<'w> {
    pub(super) fn new(
        schema: &'w Schema,
        plan: &'w Plan,
        shapes: Vec<Shape<'w>>,
        doubts: Doubts,
    ) -> Self {
        let pairs = plan.queries.iter().zip(&shapes);
        let readings = pairs.map(|(query, shape)| other_readings(query.statement, shape)).collect();
        Self { schema, plan, shapes, readings, doubts }
    }

    /// The names of the columns in which the script has ids generated.
    pub(crate) fn generated_columns(&self) -> Vec<ColumnName> {
        let inserts = self.shapes.iter().filter(|shape| shape.generates_id);
        let mut names = Vec::new();
        for table in inserts.filter_map(|shape| shape.table) {
            let ids = table.columns.iter().filter(|column| column.numbers_rows);
            names.extend(ids.map(|column| ColumnName::new(&table.name, &column.name)));
        }
        names
    }

    /// The rows that the query at this place names.
    pub(crate) fn named_rows(&self, place: usize) -> Vec<NamedRow> {
        let shape = &self.shapes[place];
        let Some(table) = shape.table else { return Vec::new() };
        let mut rows = Vec::new();
        for pins in &shape.rows {
            let pinned = |column: &String| {
                let pin = pins.iter().find(|pin| pin.column == *column)?;
                Some((column.clone(), pin.span.clone()))
            };
            let key = table.keys.iter().find_map(|key| key.iter().map(pinned).collect());
            rows.extend(key.map(|key| NamedRow { table: table.name.clone(), key }));
        }
        rows
    }

    /// Notes a run of the query at this place.
    pub(crate) fn note(
        &mut self,
        contents: &mut Contents,
        place: usize,
        before: Content,
        values: &[Value],
        effect: &Effect,
    ) -> Result<(), Halt> {
        let query = &self.plan.queries[place];
        let run = Run { query, before, values, effect };
        if self.doubts.difference.is_none() {
            for kind in self.differences(contents, place, &run)? {
                self.doubts.add_difference(kind.at(query.line()));
            }
        }
        for kind in self.unlisted(contents, &self.shapes[place], &run) {
            self.doubts.add_unlisted(kind.at(query.line()));
        }
        Ok(())
    }

    /// What SQLite has computed, and some server wouldn't.
    fn differences(
        &self,
        contents: &mut Contents,
        place: usize,
        run: &Run,
    ) -> Result<Vec<DoubtKind>, Halt> {
        let mut kinds = Vec::new();
        for Reading { text, doubt } in &self.readings[place] {
            match contents.run(run.query, text, run.before, run.values) {
                Ok(other) if is_same_effect(&other, run.effect) => {}
                Ok(_) | Err(Halt::Mistake(_)) => kinds.push(doubt.clone()),
                Err(limit) => return Err(limit),
            }
        }
        if let Some(text) = without_ignore(run.query.statement) {
            let plain = contents.run(run.query, &text, run.before, run.values)?;
            if plain.outcome.is_err_and(|violation| !violation.starts_with("UNIQUE")) {
                kinds.push(DoubtKind::IgnoredError);
            }
        }
        for table in self.schema.tables.iter().filter(|own| run.query.statement.names(&own.name)) {
            kinds.extend(misfits(table, contents, run.effect.content));
        }
        kinds.extend(confusable_texts(contents, &self.shapes[place], run));
        Ok(kinds)
    }

    fn unlisted(&self, contents: &Contents, shape: &Shape, run: &Run) -> Vec<DoubtKind> {
        let mut kinds = Vec::new();
        if run.effect.rounding_tie {
            kinds.push(DoubtKind::Decimal);
        }
        if shape.facts.calculations.iter().any(|term| self.may_overflow(contents, term, run)) {
            kinds.push(DoubtKind::Overflow);
        }
        if run.effect.outcome.as_ref().is_ok_and(|rows| leaves_a_choice(run.query, shape, rows)) {
            kinds.push(DoubtKind::SeveralRows);
        }
        kinds
    }

    /// PostgreSQL computes in the largest type of the operands, and fails beyond it.
    fn may_overflow(&self, contents: &Contents, calculation: &Term, run: &Run) -> bool {
        let mut bound = 0_u128;
        let mut limit = 0;
        for addend in calculation.as_addends() {
            let mut addend_bound = u128::from(addend.has_product);
            for operand in &addend.operands {
                let cells = cells(contents, operand, run.before, run.values);
                let largest = cells.into_iter().map(magnitude).max().unwrap_or(0);
                let largest_of_type = if is_our_now(operand, run.query) {
                    i64::MAX.unsigned_abs()
                } else {
                    self.largest_of_type(operand, largest)
                };
                limit = limit.max(largest_of_type);
                if addend.has_product {
                    addend_bound = addend_bound.saturating_mul(largest.max(1).into());
                } else {
                    addend_bound += u128::from(largest);
                }
            }
            bound = bound.saturating_add(addend_bound);
        }
        bound > limit.into()
    }

    fn largest_of_type(&self, operand: &Operand, largest: u64) -> u64 {
        let int_max = u64::from(i32::MAX.unsigned_abs());
        if let Operand::Column { table, column } = operand
            && let Some(column) = self.schema.table(table).and_then(|table| table.column(column))
            && let ColumnType::Whole { max, .. } = column.kind
        {
            return max.max(i16::MAX.into()).unsigned_abs();
        }
        if largest <= int_max { int_max } else { i64::MAX.unsigned_abs() }
    }
}

/// A server gets it as a `bigint`.
fn is_our_now(operand: &Operand, query: &Query) -> bool {
    let Operand::Value(place) = operand else { return false };
    query.uses_now && query.statement.values().nth(*place).is_some_and(|value| value.text == NOW)
}

fn is_same_effect(one: &Effect, other: &Effect) -> bool {
    let [one_rows, other_rows] =
        [one, other].map(|effect| effect.outcome.as_ref().map(|rows| (&rows.rows, rows.changed)));
    one.content == other.content && one_rows == other_rows
}

fn magnitude(cell: &Value) -> u64 {
    if let Value::Integer(number) = cell { number.unsigned_abs() } else { 0 }
}

/// The values that an operand can have.
fn cells<'c>(
    contents: &'c Contents,
    operand: &'c Operand,
    content: Content,
    values: &'c [Value],
) -> Vec<&'c Value> {
    match operand {
        Operand::Column { table, column } => {
            contents.table(content, table).into_iter().flat_map(|rows| rows.cells(column)).collect()
        }
        Operand::Value(place) => Vec::from_iter(values.get(*place)),
        Operand::Literal(value) => vec![value],
    }
}

/// For each column, a cell that a server would refuse, cut or round.
fn misfits(table: &TableSchema, contents: &Contents, content: Content) -> Vec<DoubtKind> {
    let Some(rows) = contents.table(content, &table.name) else { return Vec::new() };
    let found = table.columns.iter().filter_map(|column| {
        let value = rows.cells(&column.name).find(|cell| !fits(cell, column))?.clone();
        Some(DoubtKind::Misfit {
            column: column.name.clone(),
            type_name: column.type_name.clone(),
            value,
        })
    });
    found.collect()
}

fn fits(cell: &Value, column: &Column) -> bool {
    match (cell, &column.kind) {
        (Value::Null, _) => !column.is_not_null,
        (_, ColumnType::Other) => true,
        (Value::Integer(number), ColumnType::Whole { min, max }) => (min..=max).contains(&number),
        (Value::Real(bits), ColumnType::Decimal { digits, decimals }) => {
            let whole_digits = i32::from(FLOAT_DIGITS.min(*digits)) - i32::from(*decimals);
            f64::from_bits(*bits).abs() < 10_f64.powi(whole_digits)
        }
        (Value::Text(text), ColumnType::Text(length)) => text.chars().count() <= *length,
        (Value::Text(text), ColumnType::Enum(members)) => members.contains(text),
        _ => false,
    }
}

/// Two compared texts that some collation may take for equal.
fn confusable_texts(contents: &Contents, shape: &Shape, run: &Run) -> Option<DoubtKind> {
    let mut texts = Vec::new();
    for operand in &shape.facts.compared_texts {
        for content in [run.before, run.effect.content] {
            for cell in cells(contents, operand, content, run.values) {
                if let Value::Text(text) = cell {
                    texts.push((text.to_ascii_lowercase(), text));
                }
            }
        }
    }
    // If any two can be confused, so can two neighbours.
    texts.sort();
    texts.dedup();
    let pair = texts.windows(2).find(|pair| !surely_differ(&pair[0].0, &pair[1].0))?;
    Some(DoubtKind::Collation(pair[0].1.clone(), pair[1].1.clone()))
}

/// For texts in small letters. Collations ignore case, accents, width, or spaces at the end.
fn surely_differ(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|text| text.trim_end_matches(' '));
    let same = one.chars().zip(other.chars()).take_while(|(left, right)| left == right).count();
    let mut first_letters = [one, other].into_iter().filter_map(|text| text.chars().nth(same));
    one != other && first_letters.all(|letter| matches!(letter, ' '..='~' | '一'..='龥'))
}

/// Whether it's up to the server which row's values are used.
fn leaves_a_choice(query: &Query, shape: &Shape, rows: &Rows) -> bool {
    query.used_columns.iter().any(|name| match shape.choice {
        RowChoice::One => false,
        RowChoice::Open => rows.cells(name).min() != rows.cells(name).max(),
        RowChoice::Limited => true,
    })
}
