//! Finds out whether a result is wrong only in its generated ids, and how to leave those out.

use crate::{
    rule::{
        engine::Engine,
        rows::{ColumnName, Rows, is_same},
        varying::VARYING,
    },
    script::{file::Exercise, value::Value},
};

/// How to make a result ignore the generated ids.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum IdFix {
    /// Put these queries below a `-- result`.
    AddQueries(Vec<String>),
    /// Take the columns with these names out of the script's own `-- result`.
    RemoveColumns(Vec<String>),
}

/// For a wrong result. `None` if more than its ids is wrong.
pub(super) fn id_fix(engine: &dyn Engine, result: &[Rows], right: &[Rows]) -> Option<IdFix> {
    let tables = engine.table_names(result);
    let generated = engine.generated_columns();
    let parts = result.iter().zip(&tables);
    let ids: Vec<_> =
        parts.map(|(part, table)| id_of(&generated, part, table.as_deref())).collect();
    let rest = without_columns(result, &ids);
    if !is_same(&rest, &without_columns(right, &ids)) {
        return None;
    }

    let exercise = engine.exercise();
    if exercise.result.is_empty() {
        let parts = rest.iter().zip(tables.iter().flatten());
        let queries = parts.filter_map(|(part, table)| query(exercise, table, part));
        return Some(IdFix::AddQueries(queries.collect()));
    }
    let parts = result.iter().zip(ids);
    let mut names: Vec<_> =
        parts.filter_map(|(part, id)| Some(part.columns[id?].clone())).collect();
    names.dedup();
    Some(IdFix::RemoveColumns(names))
}

/// The place of the generated id in a part of the result. Alone, an id is all that the result cares about.
fn id_of(generated: &[ColumnName], part: &Rows, table: Option<&str>) -> Option<usize> {
    let is_in_table =
        |id: &&ColumnName| table.is_none_or(|table| id.table.eq_ignore_ascii_case(table));
    let mut ids = generated.iter().filter(is_in_table);
    let place = ids.find_map(|id| part.place_of(&id.column.to_lowercase()));
    place.filter(|_| part.columns.len() > 1)
}

fn without_columns(result: &[Rows], places: &[Option<usize>]) -> Vec<Rows> {
    let mut parts = result.to_vec();
    for (part, place) in parts.iter_mut().zip(places) {
        if let Some(place) = place {
            part.remove_column(*place);
            part.rows.sort();
        }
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
