//! Runs statements on the tables. Each content that they ever have gets a number.

use super::{
    column::ColumnType,
    database::{Database, Failure},
    schema::Schema,
};
use crate::{
    rule::{
        clock::{Clock, now_at},
        engine::{Content, Effect},
        limit::{Halt, Limit},
        plan::{Access, Query},
        rows::{Rows, Table},
    },
    script::{
        mistake::{Mistake, Problem},
        statement::Statement,
        value::Value,
    },
};
use std::{collections::HashMap, rc::Rc, time::Duration};

/// Our clock starts on 15 January 2027, since each check has to be repeatable.
pub(crate) const FIRST_SECOND: u64 = 1_800_000_000;

/// A run on an image of this size counts twice against [`Limit::Statements`].
const BYTES_PER_RUN: usize = 4_096;

impl From<Failure> for Halt {
    fn from(failure: Failure) -> Self {
        Self::of(failure, None)
    }
}

impl Halt {
    /// For a statement of the text, or for one of our own.
    pub(crate) fn of(failure: Failure, statement: Option<&Statement>) -> Self {
        match (failure, statement) {
            (Failure::Limit(limit), _) => Self::Limit(limit, statement.map(Statement::line)),
            (Failure::Constraint(message) | Failure::Error(message), Some(statement)) => {
                Mistake::of_sqlite(&message, statement).into()
            }
            (Failure::Constraint(message) | Failure::Error(message), None) => {
                Problem::Other(message).at(1).into()
            }
        }
    }
}

/// SQLite has no `decimal`, so we round such a column after each write, as a server does.
struct Rounding {
    find_tie: String,
    round: String,
}

/// The tables of one script, and every content that they've had.
pub(crate) struct Contents<'d> {
    database: &'d mut dyn Database,
    pub(crate) table_names: Vec<String>,
    roundings: Vec<Rounding>,
    /// For each content: the sorted rows of each table. Contents share the tables that are alike.
    rows: Vec<Vec<Rc<Rows>>>,
    images: Vec<Rc<[u8]>>,
    /// For each content: the time since the setup.
    elapsed: Vec<Duration>,
    numbers: HashMap<(Vec<Rc<Rows>>, Duration), Content>,
    /// What the database holds, unless that has no number.
    loaded: Option<Content>,
    bytes: usize,
    runs_left: usize,
}

/// A name as SQL.
pub(crate) fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// Among them is the one in which SQLite counts for `AUTOINCREMENT`.
pub(crate) fn table_names(database: &mut dyn Database) -> Result<Vec<String>, Halt> {
    let query = "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY rowid";
    let mut names = Vec::new();
    for cell in database.run(query, &[])?.rows.into_iter().flatten() {
        if let Value::Text(name) = cell {
            names.push(name);
        }
    }
    Ok(names)
}

/// The values of a statement that no worker runs. It can use only `:now`.
pub(crate) fn times_for(statement: &Statement, elapsed: Duration) -> Vec<Value> {
    vec![now_at(Clock::start_in(FIRST_SECOND) + elapsed); statement.values().count()]
}

fn roundings(schema: &Schema) -> Vec<Rounding> {
    let mut all = Vec::new();
    for table in &schema.tables {
        for column in &table.columns {
            let ColumnType::Decimal { decimals, .. } = column.kind else { continue };
            let table = quoted(&table.name);
            let cell = quoted(&column.name);
            let rounded = format!("round({cell}, {decimals})");
            let is_tie = format!("abs({cell} - {rounded}) * 1e{decimals} > 0.4999");
            all.push(Rounding {
                find_tie: format!("SELECT 1 FROM {table} WHERE {is_tie} LIMIT 1"),
                round: format!("UPDATE {table} SET {cell} = {rounded}"),
            });
        }
    }
    all
}

impl<'d> Contents<'d> {
    /// What the database holds now is [`START`].
    pub(crate) fn new(
        database: &'d mut dyn Database,
        schema: &Schema,
        runs_max: usize,
    ) -> Result<Self, Halt> {
        let mut contents = Self {
            table_names: table_names(database)?,
            database,
            roundings: roundings(schema),
            rows: Vec::new(),
            images: Vec::new(),
            elapsed: Vec::new(),
            numbers: HashMap::new(),
            loaded: None,
            bytes: 0,
            runs_left: runs_max,
        };
        contents.round()?;
        let tables = 0..contents.table_names.len();
        let rows = tables.map(|table| contents.read_table(table)).collect::<Result<_, _>>()?;
        contents.number(rows, Duration::ZERO)?;
        Ok(contents)
    }

    /// Each length of a long pause is a search of its own, with its own limit on statements.
    pub(crate) fn allow_runs(&mut self, runs_max: usize) {
        self.runs_left = runs_max;
    }

    pub(crate) fn elapsed(&self, content: Content) -> Duration {
        self.elapsed[content as usize]
    }

    /// The same rows, that long after the setup.
    pub(crate) fn at_time(&mut self, content: Content, elapsed: Duration) -> Result<Content, Halt> {
        let key = (self.rows[content as usize].clone(), elapsed);
        if let Some(&known) = self.numbers.get(&key) {
            return Ok(known);
        }
        self.spend(2 * size_of_val(&key.0[..]) + size_of_val(&key))?;
        Ok(self.add(key, Rc::clone(&self.images[content as usize])))
    }

    /// The sorted rows that a query returns. `statement` is where it stands in the text.
    pub(crate) fn query(
        &mut self,
        content: Content,
        query: &str,
        statement: Option<&Statement>,
    ) -> Result<Rows, Halt> {
        self.load(content)?;
        let values = statement.map_or(Vec::new(), |own| times_for(own, self.elapsed(content)));
        let mut rows =
            self.database.run(query, &values).map_err(|failure| Halt::of(failure, statement))?;
        rows.rows.sort();
        Ok(rows)
    }

    /// The rows of the table with this name, which is in small letters.
    pub(crate) fn table(&self, content: Content, name: &str) -> Option<&Rows> {
        let place = self.table_names.iter().position(|own| own.to_lowercase() == name)?;
        Some(&self.rows[content as usize][place])
    }

    /// The user's tables with this content.
    pub(crate) fn tables(&self, content: Content) -> Vec<Table> {
        let named = self.table_names.iter().zip(&self.rows[content as usize]);
        named
            .filter(|(name, _)| !name.starts_with("sqlite_"))
            .map(|(name, rows)| Table { name: name.clone(), rows: Rows::clone(rows) })
            .collect()
    }

    /// Runs `text`, which is this query or another spelling of it.
    pub(crate) fn run(
        &mut self,
        query: &Query,
        text: &str,
        content: Content,
        values: &[Value],
    ) -> Result<Effect, Halt> {
        self.load(content)?;
        let outcome = match self.database.run(text, values) {
            Ok(rows) => Ok(rows),
            Err(Failure::Constraint(message)) => Err(message),
            Err(failure) => return Err(Halt::of(failure, Some(query.statement))),
        };
        let mut effect = Effect { content, outcome, rounding_tie: false };
        match &effect.outcome {
            Ok(rows) if rows.changed == 0 => {}
            Ok(_) => {
                self.loaded = None;
                effect.rounding_tie = self.round()?;
                effect.content = self.number_after(query, content)?;
            }
            // With `OR FAIL`, some rows stay changed.
            Err(_) => self.loaded = None,
        }
        Ok(effect)
    }

    /// Counts memory against [`Limit::ALL_BYTES`].
    pub(crate) fn spend(&mut self, bytes: usize) -> Result<(), Halt> {
        self.bytes += bytes;
        if self.bytes > Limit::ALL_BYTES {
            return Err(Halt::Limit(Limit::TotalMemory, None));
        }
        Ok(())
    }

    /// Prepares for a run, and counts it.
    fn load(&mut self, content: Content) -> Result<(), Halt> {
        let image = &self.images[content as usize];
        let runs_left = self.runs_left.checked_sub(1 + image.len() / BYTES_PER_RUN);
        self.runs_left = runs_left.ok_or(Halt::Limit(Limit::Statements, None))?;
        if self.loaded != Some(content) {
            self.database.load(image)?;
            self.loaded = Some(content);
        }
        Ok(())
    }

    /// Rounds each `decimal`, and returns whether there was a tie. A renamed one is left out.
    fn round(&mut self) -> Result<bool, Failure> {
        let mut has_tie = false;
        for Rounding { find_tie, round } in &self.roundings {
            has_tie |= self.database.run(find_tie, &[]).is_ok_and(|found| !found.rows.is_empty());
            if let Err(limit @ Failure::Limit(_)) = self.database.run(round, &[]) {
                return Err(limit);
            }
        }
        Ok(has_tie)
    }

    fn read_table(&mut self, table: usize) -> Result<Rc<Rows>, Halt> {
        let query = format!("SELECT * FROM {}", quoted(&self.table_names[table]));
        let mut rows = self.database.run(&query, &[])?;
        rows.rows.sort();
        Ok(Rc::new(rows))
    }

    /// The number of what the database holds, now that this query has changed `before`.
    fn number_after(&mut self, query: &Query, before: Content) -> Result<Content, Halt> {
        let mut rows = self.rows[before as usize].clone();
        for (table, rows) in rows.iter_mut().enumerate() {
            let name = &self.table_names[table];
            let is_written = query.description.accesses.contains(&Access::Write(name.clone()));
            if is_written || name.starts_with("sqlite_") {
                *rows = self.read_table(table)?;
            }
        }
        self.number(rows, self.elapsed(before))
    }

    /// The number of what the database holds now, which is these rows.
    fn number(&mut self, rows: Vec<Rc<Rows>>, elapsed: Duration) -> Result<Content, Halt> {
        let key = (rows, elapsed);
        if let Some(&known) = self.numbers.get(&key) {
            self.loaded = Some(known);
            return Ok(known);
        }
        let image = self.database.save()?;
        if image.len() > Limit::DATABASE_BYTES {
            return Err(Halt::Limit(Limit::Memory, None));
        }
        let new_tables = key.0.iter().filter(|table| Rc::strong_count(table) == 1);
        self.spend(image.len() + new_tables.map(|table| table.bytes()).sum::<usize>())?;
        let content = self.add(key, image.into());
        self.loaded = Some(content);
        Ok(content)
    }

    fn add(&mut self, (rows, elapsed): (Vec<Rc<Rows>>, Duration), image: Rc<[u8]>) -> Content {
        let content = Content::try_from(self.images.len()).unwrap_or(Content::MAX);
        self.images.push(image);
        self.rows.push(rows.clone());
        self.elapsed.push(elapsed);
        self.numbers.insert((rows, elapsed), content);
        content
    }
}
