//! Finds out whether a result is wrong only in some columns, such as generated ids, and how to leave those out.

use crate::{
    rule::{
        engine::Engine,
        rows::{ColumnName, Rows, is_same},
        varying::VARYING,
    },
    script::{file::Exercise, value::Value},
};

/// How to make a result ignore some columns.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ResultFix {
    /// Put these queries below a `-- result`.
    AddQueries(Vec<String>),
    /// Take the columns with these names out of the script's own `-- result`.
    RemoveColumns(Vec<String>),
}

/// How to leave these columns out of a wrong result. `None` if the rest is wrong, too.
pub(super) fn leave_out(
    engine: &dyn Engine,
    columns: &[ColumnName],
    result: &[Rows],
    right: &[Rows],
) -> Option<ResultFix> {
    let tables = engine.table_names(result);
    let parts = result.iter().zip(&tables);
    let places: Vec<_> =
        parts.map(|(part, table)| places_of(columns, part, table.as_deref())).collect();
    let rest = without_columns(result, &places);
    if !is_same(&rest, &without_columns(right, &places)) {
        return None;
    }

    let exercise = engine.exercise();
    if exercise.result.is_empty() {
        let parts = rest.iter().zip(tables.iter().flatten());
        let queries = parts.filter_map(|(part, table)| query(exercise, table, part));
        return Some(ResultFix::AddQueries(queries.collect()));
    }
    let mut names = Vec::new();
    for (part, places) in result.iter().zip(places) {
        names.extend(places.into_iter().map(|place| part.columns[place].clone()));
    }
    names.dedup();
    Some(ResultFix::RemoveColumns(names))
}

/// The places of these columns in a part of the result. If it has no others, they're all that it
/// cares about, so they stay.
fn places_of(columns: &[ColumnName], part: &Rows, table: Option<&str>) -> Vec<usize> {
    let is_left_out = |name: &str| {
        columns.iter().any(|own| {
            own.column.eq_ignore_ascii_case(name)
                && table.is_none_or(|table| own.table.eq_ignore_ascii_case(table))
        })
    };
    let places: Vec<_> =
        (0..part.columns.len()).filter(|place| is_left_out(&part.columns[*place])).collect();
    if places.len() < part.columns.len() { places } else { Vec::new() }
}

fn without_columns(result: &[Rows], places: &[Vec<usize>]) -> Vec<Rows> {
    let mut parts = result.to_vec();
    for (part, places) in parts.iter_mut().zip(places) {
        for place in places.iter().rev() {
            part.remove_column(*place);
        }
        part.rows.sort();
    }
    parts
}

/// Selects the columns of a part. Below `-- result`, times and random values would count, so it leaves those out too.
fn query(exercise: &Exercise, table: &str, part: &Rows) -> Option<String> {
    let varying = Value::Text(VARYING.to_owned());
    let mut columns = Vec::new();
    for (place, name) in part.columns.iter().enumerate() {
        if part.rows.iter().all(|row| row[place] != varying) {
            columns.push(as_written(exercise, name));
        }
    }
    let from = as_written(exercise, table);
    (!columns.is_empty()).then(|| format!("SELECT {} FROM {from};", columns.join(", ")))
}

/// A name with the quotes that the setup gives it.
fn as_written(exercise: &Exercise, name: &str) -> String {
    let tokens = exercise.setup.iter().flat_map(|statement| &statement.written);
    let mut spellings = tokens.filter(|token| token.name() == Some(name.to_lowercase()));
    let quoted = spellings.find(|token| !token.text.eq_ignore_ascii_case(name));
    quoted.map_or_else(|| name.to_owned(), |token| token.text.clone())
}
