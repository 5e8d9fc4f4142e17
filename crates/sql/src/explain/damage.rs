//! Finds the first wrong row of a result.

use crate::{rule::rows::Rows, script::value::Value};

/// Cells with the names of their columns.
pub type NamedCells = Vec<(String, Value)>;

/// What is wrong with a result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Damage {
    /// The place of its query.
    pub(crate) query: usize,
    /// For [`DamageKind::Forbidden`]: the line of that query, if the reader has written it.
    pub(crate) query_line: Option<u32>,
    /// The row, as the result has it. For [`DamageKind::Missing`], as it should.
    pub row: NamedCells,
    /// What is wrong with it.
    pub kind: DamageKind,
}

/// What is wrong with a row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DamageKind {
    /// The cell at this place should have that value.
    Cell(usize, Value),
    /// It shouldn't be there.
    Extra,
    /// It should be there.
    Missing,
    /// A query below `-- never` finds it.
    Forbidden,
}

impl Damage {
    pub(crate) fn forbidden(found: &[Rows]) -> Option<Self> {
        let (query, table) = found.iter().enumerate().find(|(_, table)| !table.rows.is_empty())?;
        Some(Self {
            query,
            query_line: None,
            row: named(table, &table.rows[0]),
            kind: DamageKind::Forbidden,
        })
    }

    /// Two rows are the same row if their first cells are equal, or if each is its table's only one.
    pub(crate) fn between(result: &[Rows], right: &[Rows]) -> Option<Self> {
        let mut pairs = result.iter().zip(right).enumerate();
        let (query, (result, right)) =
            pairs.find(|(_, (result, right))| result.rows != right.rows)?;
        let missing = right.missing_in(result);
        let Some(&wrong) = result.missing_in(right).first() else {
            return Some(Self {
                query,
                query_line: None,
                row: named(right, missing.first()?),
                kind: DamageKind::Missing,
            });
        };
        let is_only_row = result.rows.len() == 1 && right.rows.len() == 1;
        let counterpart = missing.iter().find(|row| is_only_row || row.first() == wrong.first());
        let kind = counterpart.and_then(|right| {
            let place = wrong.iter().zip(*right).position(|(cell, right)| cell != right)?;
            Some(DamageKind::Cell(place, right[place].clone()))
        });
        Some(Self {
            query,
            query_line: None,
            row: named(result, wrong),
            kind: kind.unwrap_or(DamageKind::Extra),
        })
    }

    /// Those that a write to blame would name.
    pub(crate) fn column_names(&self) -> Vec<String> {
        match self.kind {
            DamageKind::Cell(place, _) => vec![self.row[place].0.clone()],
            DamageKind::Extra | DamageKind::Missing | DamageKind::Forbidden => {
                self.row.iter().rev().map(|(column, _)| column.clone()).collect()
            }
        }
    }

    /// The damaged part of what the queries find at some time. A write that changes it is to blame.
    pub(crate) fn part_of(&self, found: &[Rows]) -> Vec<Value> {
        let rows = found[self.query].rows.iter();
        match self.kind {
            DamageKind::Cell(place, _) => {
                let own = rows.filter(|row| place == 0 || row[0] == self.row[0].1);
                own.map(|row| row[place].clone()).collect()
            }
            // The order ends as soon as the query finds a row, and that row may have a time.
            DamageKind::Forbidden => vec![Value::Integer((rows.len() > 0).into())],
            DamageKind::Extra | DamageKind::Missing => {
                let own = rows.filter(|row| row.iter().eq(self.row.iter().map(|(_, cell)| cell)));
                own.flatten().cloned().collect()
            }
        }
    }
}

fn named(table: &Rows, row: &[Value]) -> NamedCells {
    table.columns.iter().cloned().zip(row.iter().cloned()).collect()
}
