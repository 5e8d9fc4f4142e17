//! Rows and tables, as either engine returns them.

use crate::script::value::Value;

/// What a statement has returned, and how much it has changed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Rows {
    /// Their names.
    pub columns: Vec<String>,
    /// A value for each column.
    pub rows: Vec<Vec<Value>>,
    /// The rows that it has inserted, updated or deleted.
    pub changed: u64,
    /// From a server, for each column: the type to cast its values to when they're sent back.
    /// `None` if a plain literal means the same.
    pub casts: Vec<Option<String>>,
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

    pub(crate) fn remove_column(&mut self, place: usize) {
        self.columns.remove(place);
        for row in &mut self.rows {
            row.remove(place);
        }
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

/// Whether `later` still has each row that was written between `start` and `written`.
pub(crate) fn keeps_writes<T: AsRef<Rows>>(start: &[T], written: &[T], later: &[T]) -> bool {
    start.iter().zip(written).zip(later).all(|((start, written), later)| {
        let new_rows = written.as_ref().missing_in(start.as_ref());
        new_rows.iter().all(|row| later.as_ref().rows.contains(row))
    })
}

impl AsRef<Rows> for Rows {
    fn as_ref(&self) -> &Rows {
        self
    }
}

impl AsRef<Rows> for Table {
    fn as_ref(&self) -> &Rows {
        &self.rows
    }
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
