//! What the check of a fix needs to know about an SQL script: its promise, and what its workers do in turns.

use fencelab_quiz::proof::turns::{Turns, Workers};
use fencelab_sql::{Exercise, Sqlite, Statement, Table, Values};
use std::collections::BTreeMap;

/// Whether two scripts are judged by the same `-- result` and `-- never`. One that can't be read gets its own error.
pub fn has_same_queries(one: &str, other: &str) -> bool {
    let texts = |queries: &[Statement]| -> Vec<String> {
        queries.iter().map(|query| query.with_values(&Values::new()).to_lowercase()).collect()
    };
    let (Ok(one), Ok(other)) = (Exercise::parse(one), Exercise::parse(other)) else { return true };
    texts(&one.result) == texts(&other.result) && texts(&one.never) == texts(&other.never)
}

/// The workers of a script.
pub struct ScriptWorkers(pub Exercise);

impl Workers for ScriptWorkers {
    fn names(&self) -> Vec<String> {
        self.0.workers.iter().map(|worker| worker.name.clone()).collect()
    }

    fn run(&self, names: &[String]) -> Option<Turns> {
        let mut script = self.0.clone();
        script.workers.retain(|worker| names.contains(&worker.name));

        let run = fencelab_sql::in_turn(&mut Sqlite::new().ok()?, &script)?;
        let name = |place: usize| script.workers[place].name.clone();
        let rejected = (0..script.workers.len()).filter(|place| !run.succeeded.contains(place));
        Some(Turns {
            keeps_promise: !run.is_forbidden,
            writers: run.writers.iter().copied().map(name).collect(),
            rejected: rejected.map(name).collect(),
            start: columns(&run.start),
            end: columns(&run.end),
            jobs: BTreeMap::new(),
        })
    }
}

/// The cells of each column, by its name.
fn columns(tables: &[Table]) -> BTreeMap<String, String> {
    let mut columns = BTreeMap::<String, Vec<String>>::new();
    for Table { name, rows } in tables {
        for (place, column) in rows.columns.iter().enumerate() {
            let name = if name.is_empty() { column.clone() } else { format!("{name}.{column}") };
            columns
                .entry(name)
                .or_default()
                .extend(rows.rows.iter().map(|row| row[place].to_string()));
        }
    }
    columns.into_iter().map(|(name, cells)| (name, cells.join(", "))).collect()
}
