//! Runs statements on the tables. Each content that they ever have gets a number, and a step runs once for each content and
//! values.

use crate::{
    database::{Database, Description, Failure, Limit, Rows, Table},
    doubt::RowWatch,
    file::{Script, Worker},
    mistake::{Mistake, Problem},
    plan::{Plan, Query, check_accesses},
    statement::{Role, Statement},
    value::{Value, Values},
};
use std::{collections::BTreeMap, rc::Rc};

/// Why a check ends without a verdict.
#[derive(Clone, Debug)]
pub(crate) enum Halt {
    Mistake(Mistake),
    /// With the line of the statement that reached it.
    Limit(Limit, Option<u32>),
}

impl From<Mistake> for Halt {
    fn from(mistake: Mistake) -> Self {
        Self::Mistake(mistake)
    }
}

impl Halt {
    /// For a statement of the text, or for one of our own.
    fn of(failure: Failure, statement: Option<&Statement>) -> Self {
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

    /// The same, about a line of the exercise.
    pub(crate) fn in_exercise(self) -> Self {
        match self {
            Self::Mistake(mut mistake) => {
                mistake.is_in_exercise = true;
                mistake.into()
            }
            Self::Limit(limit, _) => Self::Limit(limit, None),
        }
    }
}

/// The number of a content.
pub(crate) type Content = u32;

/// What came of one step.
pub(crate) struct Stepped {
    /// If it was rejected: as it was before.
    pub(crate) content: Content,
    /// What the worker knows afterwards. `None` if it was rejected.
    pub(crate) values: Option<Values>,
    /// Each statement that ran, with its values, and its rows or the constraint that it violated.
    pub(crate) ran: Vec<(Values, Result<Rows, String>)>,
}

/// The tables of one script, and every content that they've had.
pub(crate) struct Contents<'d> {
    database: &'d mut dyn Database,
    pub(crate) tables: Vec<String>,
    roundings: Vec<String>,
    /// By the sorted rows of each table.
    numbers: BTreeMap<Vec<Rows>, Content>,
    images: Vec<Vec<u8>>,
    bytes: usize,
    /// What the database holds, unless that has no number.
    loaded: Option<Content>,
    stepped: BTreeMap<(usize, Content, Values), Rc<Stepped>>,
    pub(crate) watch: RowWatch,
    /// The last line on which a worker has been rejected.
    pub(crate) last_rejected_line: u32,
}

/// The content after the setup and the migration.
pub(crate) const START: Content = 0;

/// A name as SQL.
pub(crate) fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// Runs statements that have no values, and can't be rejected.
pub(crate) fn run_once(database: &mut dyn Database, statements: &[Statement]) -> Result<(), Halt> {
    for statement in statements {
        no_values(statement)?;
        if statement.role == Role::Rows {
            describe(database, statement)?;
        }
        database
            .run(&statement.for_sqlite(), &[])
            .map_err(|failure| Halt::of(failure, Some(statement)))?;
    }
    Ok(())
}

/// The database's image, unless that's too large.
pub(crate) fn save(database: &mut dyn Database) -> Result<Vec<u8>, Failure> {
    let image = database.save()?;
    if image.len() > Limit::DATABASE_BYTES { Err(Failure::Limit(Limit::Memory)) } else { Ok(image) }
}

pub(crate) fn no_values(statement: &Statement) -> Result<(), Mistake> {
    let first = statement.values().next();
    first.map_or(Ok(()), |value| {
        Err(Problem::UnknownValue(value.text.clone(), Vec::new()).at(value.line))
    })
}

fn describe(database: &mut dyn Database, statement: &Statement) -> Result<Description, Halt> {
    let tables = tables(database)?;
    let description = database.describe(&statement.for_sqlite());
    let description = description.map_err(|failure| Halt::of(failure, Some(statement)))?;
    check_accesses(statement, &description, &tables)?;
    Ok(description)
}

/// Among them is the one in which SQLite counts for `AUTOINCREMENT`.
fn tables(database: &mut dyn Database) -> Result<Vec<String>, Halt> {
    let names = database
        .run("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY rowid", &[])?
        .rows;
    let name = |value| if let Value::Text(name) = value { Some(name) } else { None };
    Ok(names.into_iter().flatten().filter_map(name).collect())
}

impl From<Failure> for Halt {
    fn from(failure: Failure) -> Self {
        Self::of(failure, None)
    }
}

impl<'d> Contents<'d> {
    /// Migrates the image of the setup.
    pub(crate) fn new(
        database: &'d mut dyn Database,
        (setup, image): (&[Statement], &[u8]),
        script: &Script,
    ) -> Result<Self, Halt> {
        database.load(image)?;
        run_once(database, &script.migration)?;
        let mut contents = Self {
            tables: tables(database)?,
            database,
            roundings: setup
                .iter()
                .chain(&script.migration)
                .flat_map(|statement| statement.roundings.clone())
                .collect(),
            numbers: BTreeMap::new(),
            images: Vec::new(),
            bytes: 0,
            loaded: None,
            stepped: BTreeMap::new(),
            watch: RowWatch::default(),
            last_rejected_line: 1,
        };
        contents.round()?;
        contents.number()?;
        Ok(contents)
    }

    pub(crate) fn describe(&mut self, statement: &Statement) -> Result<Description, Halt> {
        describe(self.database, statement)
    }

    pub(crate) fn plan<'s>(
        &mut self,
        script: &'s Script,
        workers: &[Worker],
    ) -> Result<Plan<'s>, Halt> {
        let mut described = Vec::new();
        for statement in &script.statements {
            let description = (statement.role == Role::Rows).then(|| self.describe(statement));
            described.push((statement, description.transpose()?));
        }
        Ok(Plan::new(&described, workers)?)
    }

    /// The sorted rows that a query returns for this content. `statement` is where it stands in the text.
    pub(crate) fn query(
        &mut self,
        content: Content,
        query: &str,
        statement: Option<&Statement>,
    ) -> Result<Rows, Halt> {
        self.load(content)?;
        let mut rows =
            self.database.run(query, &[]).map_err(|failure| Halt::of(failure, statement))?;
        rows.rows.sort();
        Ok(rows)
    }

    /// The user's tables with this content.
    pub(crate) fn rows(&self, content: Content) -> Vec<Table> {
        let all = self.numbers.iter().filter(|(_, number)| **number == content);
        let named = self.tables.iter().zip(all.flat_map(|(rows, _)| rows));
        named
            .filter(|(name, _)| !name.starts_with("sqlite_"))
            .map(|(name, rows)| Table { name: name.clone(), rows: rows.clone() })
            .collect()
    }

    /// The content after one statement of a step, as its own transaction sees it.
    pub(crate) fn after(
        &mut self,
        query: &Query,
        content: Content,
        values: &Values,
    ) -> Result<Content, Halt> {
        Ok(self.run(std::slice::from_ref(query), content, values.clone())?.content)
    }

    fn load(&mut self, content: Content) -> Result<(), Failure> {
        if self.loaded != Some(content) {
            self.database.load(&self.images[content as usize])?;
            self.loaded = Some(content);
        }
        Ok(())
    }

    /// Rounds each `decimal`. One that was renamed or dropped is left out.
    fn round(&mut self) -> Result<(), Failure> {
        for rounding in &self.roundings {
            if let Err(limit @ Failure::Limit(_)) = self.database.run(rounding, &[]) {
                return Err(limit);
            }
        }
        Ok(())
    }

    /// The number of what the database holds now.
    fn number(&mut self) -> Result<Content, Halt> {
        let mut all = Vec::new();
        for table in &self.tables {
            let mut rows = self.database.run(&format!("SELECT * FROM {}", quoted(table)), &[])?;
            rows.rows.sort();
            all.push(rows);
        }
        if let Some(known) = self.numbers.get(&all) {
            return Ok(*known);
        }
        let image = save(self.database)?;
        let cells: usize = all.iter().map(|table| table.rows.len() * table.columns.len()).sum();
        self.spend(2 * image.len() + cells * size_of::<Value>())?;
        let content = Content::try_from(self.images.len()).unwrap_or(Content::MAX);
        self.images.push(image);
        self.numbers.insert(all, content);
        self.loaded = Some(content);
        Ok(content)
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Failure> {
        self.bytes += bytes;
        if self.bytes > Limit::ALL_BYTES { Err(Failure::Limit(Limit::Memory)) } else { Ok(()) }
    }

    /// Runs a step of the plan with a worker's values.
    pub(crate) fn step(
        &mut self,
        plan: &Plan,
        step: usize,
        content: Content,
        values: &Values,
    ) -> Result<Rc<Stepped>, Halt> {
        let needed = plan.values_from(step);
        let mut values = values.clone();
        values.retain(|name, _| needed.contains(&**name));
        let key = (step, content, values);
        if let Some(known) = self.stepped.get(&key) {
            return Ok(Rc::clone(known));
        }
        let stepped = Rc::new(self.run(&plan.steps[step], content, key.2.clone())?);
        self.stepped.insert(key, Rc::clone(&stepped));
        Ok(stepped)
    }

    fn run(
        &mut self,
        queries: &[Query],
        content: Content,
        mut values: Values,
    ) -> Result<Stepped, Halt> {
        self.load(content)?;
        let writes = queries.iter().any(|query| query.writes);
        if writes {
            // To roll back, the content is loaded again.
            self.loaded = None;
        }
        let mut ran = Vec::new();
        for query in queries {
            let bound: Vec<_> = query
                .statement
                .values()
                .filter_map(|value| values.get(&value.text).cloned())
                .collect();
            let outcome = match self.database.run(&query.text, &bound) {
                Ok(rows) => Ok(rows),
                Err(Failure::Constraint(message)) => Err(message),
                Err(failure) => return Err(Halt::of(failure, Some(query.statement))),
            };
            let before = values.clone();
            let accepted = outcome.as_ref().ok().filter(|rows| query.count(rows) > 0);
            let is_rejected = accepted.is_none();
            if let Some(rows) = accepted {
                self.spend(rows.rows.iter().flatten().chain(before.values()).map(bytes_of).sum())?;
                self.watch.note(query, bound, rows);
                values.extend(learned(query, rows));
            }
            ran.push((before, outcome));
            if is_rejected {
                self.last_rejected_line = self.last_rejected_line.max(query.statement.line());
                return Ok(Stepped { content, values: None, ran });
            }
            if query.writes {
                self.round()?;
            }
        }
        let content = if writes { self.number()? } else { content };
        Ok(Stepped { content, values: Some(values), ran })
    }
}

/// The columns of the first returned row become values.
fn learned(query: &Query, rows: &Rows) -> Values {
    let names = rows.columns.iter().map(|name| name.to_lowercase());
    let cells = rows.rows.first().into_iter().flatten().cloned();
    names.zip(cells).filter(|(name, _)| query.used_columns.contains(name)).collect()
}

fn bytes_of(value: &Value) -> usize {
    let own = match value {
        Value::Text(text) => text.len(),
        Value::Blob(bytes) => bytes.len(),
        Value::Null | Value::Integer(_) | Value::Real(_) => 0,
    };
    size_of::<Value>() + own
}
