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
    script::{file::Exercise, value::Value},
};

/// An answer is read at a glance, so it shows no more unchanged tables, rows of a table, and cells of a row.
const UNCHANGED_TABLES_MAX: usize = 3;
const ROWS_MAX: usize = 3;
const CELLS_MAX: usize = 4;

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
    /// Of all its rows.
    pub count: usize,
    /// New and changed rows come first.
    pub rows: Vec<NamedCells>,
    /// Those rows lack some cells.
    pub lacks_cells: bool,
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
    let excerpt =
        |place: usize| excerpt(exercise, tables[place].clone(), &end[place], &start[place]);
    let name = |worker: &usize| exercise.workers[*worker].name.clone();
    let rejected = serial.order.iter().filter(|worker| !serial.succeeded.contains(worker));
    Ok(Turns {
        succeeded: serial.succeeded.iter().map(name).collect(),
        rejected: rejected.map(name).collect(),
        result: places.into_iter().map(excerpt).collect(),
        has_never: !exercise.never.is_empty(),
    })
}

fn excerpt(exercise: &Exercise, table: Option<String>, end: &Rows, start: &Rows) -> Excerpt {
    let mut rows: Vec<_> = end.rows.iter().zip(end.new_cells(start)).collect();
    rows.sort_by_key(|(_, is_new)| !is_new.contains(&true));
    rows.truncate(ROWS_MAX);

    let shown = rows.iter().map(|(row, is_new)| {
        let places = shown_columns(exercise, &end.columns, row, is_new).into_iter();
        places.map(|place| (end.columns[place].clone(), row[place].clone())).collect()
    });
    Excerpt {
        table,
        count: end.rows.len(),
        rows: shown.collect(),
        lacks_cells: end.columns.len() > CELLS_MAX,
    }
}

/// The first column usually names its row. Of the others, those that have changed matter most, and of a new row's,
/// those that the script names. Defaults, times and random values rarely show a mistake.
fn shown_columns(
    exercise: &Exercise,
    columns: &[String],
    row: &[Value],
    is_new: &[bool],
) -> Vec<usize> {
    let is_named = |place: usize| {
        let name = columns[place].to_lowercase();
        exercise.script.statements.iter().any(|statement| statement.names(&name))
    };
    let blanks = [Value::Null, Value::Text(VARYING.to_owned())];

    let mut places: Vec<usize> = (0..is_new.len()).collect();
    places.sort_by_key(|&place| {
        let is_blank = blanks.contains(&row[place]);
        (place > 0 || is_blank, !is_new[place], !is_named(place), is_blank)
    });
    places.truncate(CELLS_MAX);
    places.sort_unstable();
    places
}
