//! What a script does if nothing disturbs its workers, whether or not another order breaks it.

use super::{
    check::run_serially, compile::compile, contents::Contents, database::Database, list::inspect,
    runner::Runner,
};
use crate::{
    rule::{
        engine::{Engine, START},
        rows::{Rows, Table},
        settings::Settings,
    },
    script::file::Exercise,
};
use std::cmp::Reverse;

/// One run of the workers, one after the other in the order of the text.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct InTurn {
    /// The result before the first worker. A query below `-- result` has no name.
    pub start: Vec<Table>,
    /// The result after the last worker.
    pub end: Vec<Table>,
    /// The places of the workers that get to the end.
    pub succeeded: Vec<usize>,
    /// The places of the workers that change some row.
    pub writers: Vec<usize>,
    /// Whether a query below `-- never` then finds a row.
    pub is_forbidden: bool,
}

/// Runs the workers in turn. `None` if the script can't be run. `database` has to be empty.
pub fn in_turn(database: &mut dyn Database, exercise: &Exercise) -> Option<InTurn> {
    let (schema, plan) = compile(database, exercise, None).ok()?;
    let watch = inspect(exercise, &schema, &plan, false);
    let contents = Contents::new(database, &schema, Settings::default().runs_max()).ok()?;
    let mut runner = Runner::new(exercise, &plan, contents, watch);

    // In a script that reads a clock, a worker may have to wait for a lease.
    let serials = run_serially(&mut runner, &[]).ok()?.into_iter();
    let serial = serials
        .filter(|serial| serial.order.is_sorted())
        .min_by_key(|serial| (Reverse(serial.succeeded.len()), serial.waits))?;

    let start = runner.result(START).ok()?;
    Some(InTurn {
        start: named(&runner, &start),
        end: named(&runner, serial.result()),
        is_forbidden: runner.is_forbidden(serial.content).ok()?,
        succeeded: serial.succeeded,
        writers: serial.writers,
    })
}

fn named(runner: &Runner, result: &[Rows]) -> Vec<Table> {
    let parts = runner.table_names(result).into_iter().zip(result);
    parts.map(|(name, rows)| Table { name: name.unwrap_or_default(), rows: rows.clone() }).collect()
}
