//! What an order remembers about the statements with `-- ends the job`, on either engine.

use super::{
    plan::{Plan, Query},
    rows::Table,
};
use crate::script::{columns::assignments, value::Value};
use std::collections::BTreeSet;

/// The cells that a statement has set in one row.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct SetCells {
    /// The place of the table.
    table: usize,
    /// Each with the place of its column. A column that no statement sets tells the row from others.
    cells: Vec<(usize, Value)>,
}

impl SetCells {
    /// For each row that `query` has written. The tables are those before and after its step.
    pub(crate) fn of(plan: &Plan, query: &Query, before: &[Table], after: &[Table]) -> Vec<Self> {
        let mut all = Vec::new();
        for (table, (before, after)) in before.iter().zip(after).enumerate() {
            let names = &after.rows.columns;
            let mut columns: Vec<_> =
                (0..names.len()).filter(|column| sets_for_good(query, &names[*column])).collect();
            if columns.is_empty() || !query.names(&after.name) {
                continue;
            }
            let key = names.iter().position(|name| !plan.queries.iter().any(|own| own.sets(name)));
            columns.extend(key);

            for row in after.rows.missing_in(&before.rows) {
                let cells = columns.iter().map(|&column| (column, row[column].clone())).collect();
                all.push(Self { table, cells });
            }
        }
        all
    }

    /// Whether a step between these two contents has changed the cells.
    pub(crate) fn are_overwritten(&self, before: &[Table], after: &[Table]) -> bool {
        self.count_rows(after) < self.count_rows(before)
    }

    fn count_rows(&self, tables: &[Table]) -> usize {
        let rows = tables[self.table].rows.rows.iter();
        rows.filter(|row| self.cells.iter().all(|(column, cell)| row[*column] == *cell)).count()
    }
}

/// A routine or a trigger may also put stock back, and other workers may go on counting that.
fn sets_for_good(query: &Query, column: &str) -> bool {
    let column = column.to_lowercase();
    let mut all = query.code.iter().flat_map(|tokens| assignments(tokens));
    all.any(|own| own.column == column && (!own.is_counter() || query.statement.names(&column)))
}

/// The jobs that were ended in one order. Workers are given by their index.
#[derive(Clone, PartialEq, Eq, Default)]
pub(crate) struct JobEnds {
    /// The workers that have ended one.
    pub(crate) enders: BTreeSet<usize>,
    /// The others that were running then. They may stop where they were.
    pub(crate) interrupted: BTreeSet<usize>,
    /// Each with the worker that has set them.
    final_cells: Vec<(usize, SetCells)>,
    /// Another worker has changed some of those cells.
    pub(crate) is_overwritten: bool,
}

impl JobEnds {
    pub(crate) fn is_empty(&self) -> bool {
        self.enders.is_empty()
    }

    /// A step of `worker` has committed, and changed the tables in this way.
    pub(crate) fn note_write(&mut self, worker: usize, before: &[Table], after: &[Table]) {
        let mut others = self.final_cells.iter().filter(|(ender, _)| *ender != worker);
        self.is_overwritten |= others.any(|(_, cells)| cells.are_overwritten(before, after));
    }

    /// That step has ended a job, by setting these cells.
    pub(crate) fn note_end(&mut self, worker: usize, cells: Vec<SetCells>, running: &[usize]) {
        self.enders.insert(worker);
        self.interrupted.extend(running);
        self.interrupted.retain(|other| !self.enders.contains(other));
        self.final_cells.extend(cells.into_iter().map(|cells| (worker, cells)));
    }
}
