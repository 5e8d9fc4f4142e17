//! What counts of the tables, if the text has no `-- result`.

use crate::{
    rule::{
        rows::{ColumnName, Rows, Table},
        varying::VARYING,
    },
    script::value::Value,
};

#[derive(Default)]
pub(super) struct Comparison {
    /// They only ever get tokens, and don't count.
    pub(super) tokens: Vec<ColumnName>,
    /// They differ between equal runs, so only whether they're NULL counts.
    pub(super) varying: Vec<ColumnName>,
    /// A rolled-back insert leaves a gap in them, so only the order of new ids counts.
    pub(super) ids: Vec<ColumnName>,
}

impl Comparison {
    /// `start` are the tables after the setup.
    pub(super) fn result(&self, tables: Vec<Table>, start: &[Table]) -> Vec<Rows> {
        let mut result = Vec::new();
        for Table { name, mut rows } in tables {
            for place in (0..rows.columns.len()).rev() {
                let column = ColumnName::new(&name, &rows.columns[place]);
                if self.tokens.contains(&column) {
                    rows.remove_column(place);
                } else if self.varying.contains(&column) {
                    blur(&mut rows, place);
                } else if self.ids.contains(&column) {
                    close_gaps(&mut rows, place, &column.sorted_cells(start));
                }
            }
            rows.rows.sort();
            if !rows.columns.is_empty() {
                result.push(rows);
            }
        }
        result
    }
}

fn blur(rows: &mut Rows, place: usize) {
    for row in rows.rows.iter_mut().filter(|row| row[place] != Value::Null) {
        row[place] = Value::Text(VARYING.to_owned());
    }
}

/// Numbers the rows that are new, from the highest id of the setup on.
fn close_gaps(rows: &mut Rows, place: usize, old_ids: &[Value]) {
    let highest = if let Some(Value::Integer(id)) = old_ids.last() { *id } else { 0 };
    let mut new_ids: Vec<_> = rows.rows.iter_mut().map(|row| &mut row[place]).collect();
    new_ids.retain(|id| **id > Value::Integer(highest));
    new_ids.sort();
    for (id, rank) in new_ids.into_iter().zip(1..) {
        *id = Value::Integer(highest.saturating_add(rank));
    }
}
