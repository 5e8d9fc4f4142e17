//! What the checker needs of SQLite, and the limits within which it runs a stranger's statements.

use crate::value::Value;

/// An SQLite database in memory. It reaches no file, and enforces [`Limit::Instructions`], [`Limit::Memory`],
/// [`Limit::Rows`] and [`Limit::Time`].
pub trait Database {
    /// Replaces the whole database with what [`Self::save`] has returned.
    ///
    /// # Errors
    /// If SQLite runs out of memory.
    fn load(&mut self, image: &[u8]) -> Result<(), Failure>;

    /// The whole database.
    ///
    /// # Errors
    /// If SQLite runs out of memory.
    fn save(&mut self) -> Result<Vec<u8>, Failure>;

    /// Compiles a statement without running it.
    ///
    /// # Errors
    /// If SQLite can't.
    fn describe(&mut self, statement: &str) -> Result<Description, Failure>;

    /// Runs a statement, with one value for each `?`.
    ///
    /// # Errors
    /// If it doesn't run to its end.
    fn run(&mut self, statement: &str, values: &[Value]) -> Result<Rows, Failure>;
}

/// What a statement does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Description {
    /// The names of the columns that it returns.
    pub columns: Vec<String>,
    /// What SQLite's authorizer was asked.
    pub accesses: Vec<Access>,
}

/// One question to the authorizer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Access {
    /// It reads this table.
    Read(String),
    /// It inserts, updates or deletes rows of this table.
    Write(String),
    /// It is or has a `SELECT`.
    Select,
    /// It calls this function.
    Function(String),
}

/// What a statement has returned, and how much it has changed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Rows {
    /// Their names.
    pub columns: Vec<String>,
    /// A value for each column.
    pub rows: Vec<Vec<Value>>,
    /// The rows that it has inserted, updated or deleted.
    pub changed: u64,
}

impl Rows {
    /// The place of the column with this name, which is in small letters.
    pub(crate) fn place_of(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.to_lowercase() == name)
    }

    /// The cells of that column, if there is one.
    pub(crate) fn cells(&self, name: &str) -> impl Iterator<Item = &Value> + use<'_> {
        let place = self.place_of(name);
        self.rows.iter().filter_map(move |row| row.get(place?))
    }

    /// About how much memory it takes.
    pub(crate) fn bytes(&self) -> usize {
        let names: usize = self.columns.iter().map(|name| size_of::<String>() + name.len()).sum();
        let cells: usize = self.rows.iter().flatten().map(Value::bytes).sum();
        size_of::<Self>() + names + self.rows.len() * size_of::<Vec<Value>>() + cells
    }

    /// The rows that the other table lacks.
    pub(crate) fn missing_in(&self, other: &Self) -> Vec<&Vec<Value>> {
        let rows = self.rows.iter().zip(self.differs_from(other));
        rows.filter(|(_, differs)| *differs).map(|(row, _)| row).collect()
    }

    /// For each row, whether the other table lacks it. A row that is there twice needs two.
    #[must_use]
    pub fn differs_from(&self, other: &Self) -> Vec<bool> {
        let count = |rows: &[Vec<Value>], row| rows.iter().filter(|each| *each == row).count();
        let rows = self.rows.iter().enumerate();
        rows.map(|(place, row)| count(&self.rows[..=place], row) > count(&other.rows, row))
            .collect()
    }

    /// For each cell, whether it's new. A row that the other table lacks is compared with the other's changed row that has the
    /// same first cell. Without one, all of it is new.
    #[must_use]
    pub fn new_cells(&self, other: &Self) -> Vec<Vec<bool>> {
        let changed = other.missing_in(self);
        let cells = |(row, differs): (&Vec<Value>, bool)| {
            let counterpart = changed.iter().find(|other| other.first() == row.first());
            let is_new = |(column, cell)| {
                differs && counterpart.and_then(|other| other.get(column)) != Some(cell)
            };
            row.iter().enumerate().map(is_new).collect()
        };
        self.rows.iter().zip(self.differs_from(other)).map(cells).collect()
    }
}

/// Whether two results have the same rows.
pub(crate) fn is_same(one: &[Rows], other: &[Rows]) -> bool {
    one.iter().map(|table| &table.rows).eq(other.iter().map(|table| &table.rows))
}

/// A table with all its rows, sorted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// Its name.
    pub name: String,
    /// What it holds.
    pub rows: Rows,
}

/// A column, with its table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ColumnName {
    /// As the database spells it.
    pub table: String,
    /// As the database spells it.
    pub column: String,
}

impl ColumnName {
    pub(crate) fn new(table: &str, column: &str) -> Self {
        Self { table: table.to_owned(), column: column.to_owned() }
    }

    pub(crate) fn all(tables: &[Table]) -> Vec<Self> {
        let mut all = Vec::new();
        for table in tables {
            all.extend(table.rows.columns.iter().map(|column| Self::new(&table.name, column)));
        }
        all
    }

    pub(crate) fn sorted_cells(&self, tables: &[Table]) -> Vec<Value> {
        let Some(table) = tables.iter().find(|table| table.name == self.table) else {
            return Vec::new();
        };
        let mut cells: Vec<_> = table.rows.cells(&self.column.to_lowercase()).cloned().collect();
        cells.sort();
        cells
    }
}

/// Why a statement didn't run to its end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// It violates a constraint. This is SQLite's message.
    Constraint(String),
    /// SQLite can't run it. This is its message.
    Error(String),
    /// It was stopped.
    Limit(Limit),
}

/// What stops a check early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// Of SQLite's virtual machine: in one statement, or in all together.
    Instructions,
    /// The size of a value, of a statement or of the database.
    Memory,
    /// The size of all that a check remembers.
    TotalMemory,
    /// How often SQLite has run a statement of the script.
    Statements,
    /// In one table or one query's result.
    Rows,
    /// Of one statement.
    Time,
    /// Of the search.
    States,
    /// Of the search on a server.
    Orders,
    /// Of one statement on a server.
    ServerTime,
    /// The connection to the server is lost.
    Connection,
    /// The same order has had different ends on a server.
    Unrepeatable,
    /// The user has stopped it.
    Interrupted,
}

impl Limit {
    /// For one statement.
    pub const STATEMENT_INSTRUCTIONS: u32 = 100_000;
    /// For one check.
    pub const ALL_INSTRUCTIONS: u32 = 2_000_000;
    /// For one statement.
    pub const STATEMENT_MILLISECONDS: u32 = 500;
    /// For one statement on a server, unless it waits for a worker.
    pub const SERVER_SECONDS: u64 = 5;
    /// In one table or one query's result.
    pub const ROWS: usize = 1_000;
    /// Of a value or a row.
    pub const VALUE_BYTES: i32 = 4_000;
    pub(crate) const DATABASE_BYTES: usize = 262_144;
    /// Of all the databases and steps that a check remembers.
    pub(crate) const ALL_BYTES: usize = 64_000_000;

    /// As in JSON.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::Instructions => "instructions",
            Self::Memory | Self::TotalMemory => "memory",
            Self::Statements => "statements",
            Self::Rows => "rows",
            Self::Time | Self::ServerTime => "time",
            Self::States | Self::Orders => "states",
            Self::Connection => "connection",
            Self::Unrepeatable => "unrepeatable",
            Self::Interrupted => "interrupted",
        }
    }
}
