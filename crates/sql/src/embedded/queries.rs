//! The queries that judge a script, as SQLite runs them.

use super::{
    contents::{Contents, quoted},
    text::sqlite_text,
};
use crate::{
    rule::{
        engine::{Content, Engine, Found, START},
        limit::Halt,
        rows::{ColumnName, Rows},
        serial::{spare_columns, token_columns},
        varying::{VARYING, add_differing, shifted_pairs},
    },
    script::statement::Statement,
};
use rustc_hash::FxHashMap;
use std::rc::Rc;

/// Some queries, and what they've returned for each content.
#[derive(Default)]
pub(crate) struct Queries {
    /// Each with its statement, if the text has one.
    texts: Vec<(String, Option<Statement>)>,
    /// They get times, so only whether they're NULL counts.
    pub(crate) time_columns: Vec<ColumnName>,
    found: FxHashMap<Content, Found>,
}

impl Queries {
    pub(crate) fn of(statements: &[Statement]) -> Self {
        let texts =
            statements.iter().map(|own| (sqlite_text(&own.tokens), Some(own.clone()))).collect();
        Self { texts, ..Self::default() }
    }

    /// The same queries, for contents that are numbered anew.
    pub(crate) fn reset(self) -> Self {
        Self { found: FxHashMap::default(), ..self }
    }

    pub(crate) fn run(&mut self, contents: &mut Contents, content: Content) -> Result<Found, Halt> {
        if let Some(known) = self.found.get(&content) {
            return Ok(Rc::clone(known));
        }
        let found =
            self.texts.iter().map(|(text, own)| contents.query(content, text, own.as_ref()));
        let found: Found = found.collect::<Result<_, _>>().map_err(Halt::in_exercise)?;
        contents.spend(found.iter().map(Rows::bytes).sum())?;
        self.found.insert(content, Rc::clone(&found));
        Ok(found)
    }

    /// All tables, less the columns that only ever get tokens: from the engine's script, or from an
    /// answer that uses them as `fences`. An answer's token doesn't excuse a column that the script
    /// itself writes.
    pub(crate) fn of_all_tables(
        engine: &mut dyn Engine,
        fences: &[ColumnName],
    ) -> Result<Self, Halt> {
        let mut ignored = token_columns(engine)?;
        if !fences.is_empty() {
            ignored.extend(spare_columns(engine, fences)?);
        }
        let mut time_columns = Vec::new();
        for [one, other] in shifted_pairs(engine)? {
            add_differing(&mut time_columns, &engine.tables(one), &engine.tables(other));
        }
        let mut texts = Vec::new();
        for table in engine.tables(START) {
            let mut kept = Vec::new();
            for column in &table.rows.columns {
                let name = ColumnName::new(&table.name, column);
                let cell = quoted(column);
                if time_columns.contains(&name) {
                    kept.push(format!(
                        "CASE WHEN {cell} IS NOT NULL THEN '{VARYING}' END AS {cell}"
                    ));
                } else if !ignored.contains(&name) {
                    kept.push(cell);
                }
            }
            if !kept.is_empty() {
                let text = format!("SELECT {} FROM {}", kept.join(", "), quoted(&table.name));
                texts.push((text, None));
            }
        }
        Ok(Self { texts, time_columns, found: FxHashMap::default() })
    }
}
