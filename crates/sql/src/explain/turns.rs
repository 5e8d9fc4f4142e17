//! One run in which the workers take turns. That can be wrong too, and only the reader can tell.

use super::damage::NamedCells;
use crate::{
    rule::{
        engine::{Engine, START},
        limit::Halt,
        rows::Rows,
        serial::Serial,
        varying::VARYING,
    },
    script::value::Value,
};

/// If the workers change nothing, the answer shows this many tables.
const UNCHANGED_TABLES_MAX: usize = 3;

/// The answer is read at a glance, so it shows only this many rows of a table.
const ROWS_MAX: usize = 3;

/// A row shows all its written cells, and then others until it has this many.
const CELLS_MIN: usize = 4;

/// What comes of the workers' turns, in the order of the text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Turns {
    /// The names of the workers that get to the end.
    pub succeeded: Vec<String>,
    /// The names of the others.
    pub rejected: Vec<String>,
    /// The parts of the result that have changed or, without any, the first ones.
    pub result: Vec<Excerpt>,
    /// The script has a `-- never`.
    pub has_never: bool,
}

/// The first few rows of a table, or of a query below `-- result`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Excerpt {
    /// `None` for a query.
    pub table: Option<String>,
    /// How many rows it has in all.
    pub count: usize,
    /// How many of its rows are new or changed.
    pub written_count: usize,
    /// New and changed rows come first. If the table has too many rows, only those are shown.
    pub rows: Vec<NamedCells>,
    /// How many cells a whole row has.
    pub width: usize,
}

pub(super) fn turns(engine: &mut dyn Engine, serial: &Serial) -> Result<Turns, Halt> {
    let start = engine.result(START)?;
    let end = serial.result();
    let is_unchanged = |place: &usize| end[*place].rows == start[*place].rows;
    let mut places: Vec<usize> = (0..end.len()).collect();
    if places.iter().all(is_unchanged) {
        places.truncate(UNCHANGED_TABLES_MAX);
    } else {
        places.retain(|place| !is_unchanged(place));
    }

    let tables = engine.table_names(end);
    let exercise = engine.exercise();
    let excerpt = |place: usize| excerpt(tables[place].clone(), &end[place], &start[place]);
    let name = |worker: &usize| exercise.workers[*worker].name.clone();
    let rejected = serial.order.iter().filter(|worker| !serial.succeeded.contains(worker));
    Ok(Turns {
        succeeded: serial.succeeded.iter().map(name).collect(),
        rejected: rejected.map(name).collect(),
        result: places.into_iter().map(excerpt).collect(),
        has_never: !exercise.never.is_empty(),
    })
}

fn excerpt(table: Option<String>, end: &Rows, start: &Rows) -> Excerpt {
    let mut rows: Vec<_> = end.rows.iter().zip(end.new_cells(start)).collect();
    rows.sort_by_key(|(_, is_new)| !is_new.contains(&true));
    let written_count = rows.iter().filter(|(_, is_new)| is_new.contains(&true)).count();
    if rows.len() > ROWS_MAX && written_count > 0 {
        rows.truncate(written_count);
    }
    rows.truncate(ROWS_MAX);

    let shown = rows.iter().map(|(row, is_new)| {
        let places = shown_columns(row, is_new).into_iter();
        places.map(|place| (end.columns[place].clone(), row[place].clone())).collect()
    });
    Excerpt {
        table,
        count: end.rows.len(),
        written_count,
        rows: shown.collect(),
        width: end.columns.len(),
    }
}

/// The first column usually names its row. `NULL`s, times and random values rarely show a mistake.
fn shown_columns(row: &[Value], is_new: &[bool]) -> Vec<usize> {
    let blanks = [Value::Null, Value::Text(VARYING.to_owned())];
    let matters = |place: &usize| (*place == 0 || is_new[*place]) && !blanks.contains(&row[*place]);
    let (mut places, mut others): (Vec<usize>, Vec<usize>) = (0..row.len()).partition(matters);

    others.sort_by_key(|place| !is_new[*place]);
    others.truncate(CELLS_MIN.saturating_sub(places.len()));
    places.extend(others);
    places.sort_unstable();
    places
}
