//! The tables as a server has them. SQLite forgets most of this: sizes, signs and options.

use super::column::{Column, is_neutral, is_unicode};
use crate::script::{
    ddl::{Alteration, Index, alterations, table_parts, without_constraint_name},
    lex::{Token, after, find, length_of_parentheses, split_at_commas},
    statement::Statement,
};

/// How much of an unknown option a sentence shows.
const OPTION_WORDS_MAX: usize = 6;

pub(crate) struct ForeignKey {
    pub(crate) parent: String,
    /// It's an attribute of a column. MySQL 8.4 ignores those.
    pub(crate) is_inline: bool,
}

#[derive(Default)]
pub(crate) struct TableSchema {
    pub(crate) name: String,
    pub(crate) columns: Vec<Column>,
    /// The columns of each unique key.
    pub(crate) keys: Vec<Vec<String>>,
    /// The condition of each `CHECK`, in its parentheses.
    pub(crate) checks: Vec<Vec<Token>>,
    pub(crate) foreign_keys: Vec<ForeignKey>,
    /// A foreign key points to it.
    pub(crate) is_parent: bool,
    /// A column was added with `AFTER`, so a server has them in another order.
    pub(crate) is_reordered: bool,
    /// The first option that we don't know to be harmless.
    pub(crate) unknown_option: Option<String>,
}

/// All tables, after the setup and the migration.
#[derive(Default)]
pub(crate) struct Schema {
    pub(crate) tables: Vec<TableSchema>,
}

impl Schema {
    pub(crate) fn table(&self, name: &str) -> Option<&TableSchema> {
        self.tables.iter().find(|table| table.name == name.to_lowercase())
    }

    /// Notes what a statement has done to the tables. SQLite has run it.
    pub(crate) fn apply(&mut self, statement: &Statement) {
        let written = &statement.written[..];
        if let Some((table, alterations)) = alterations(written) {
            let Some(table) = self.table_mut(table) else { return };
            for alteration in alterations {
                table.alter(alteration);
            }
        } else if let Some([[.., name], items, options]) = table_parts(written) {
            // With `IF NOT EXISTS`, it may be there.
            if self.table_mut(name).is_none() {
                self.tables.push(TableSchema::new(name, items, options));
            }
        } else if let Some([.., name]) = after(written, "DROP TABLE") {
            self.tables.retain(|table| Some(&table.name) != name.name().as_ref());
        } else if after(written, "DROP INDEX").is_some() {
            // Any key may be gone.
            for table in &mut self.tables {
                table.note_unknown(&written[..2]);
            }
        } else if after(written, "CREATE UNIQUE").is_some() {
            self.add_unique_index(written);
        }
    }

    /// Once all tables are there.
    pub(crate) fn mark_parents(&mut self) {
        let keys = self.tables.iter().flat_map(|table| &table.foreign_keys);
        let parents: Vec<_> = keys.map(|key| key.parent.clone()).collect();
        for table in &mut self.tables {
            table.is_parent = parents.contains(&table.name);
        }
    }

    fn add_unique_index(&mut self, written: &[Token]) -> Option<()> {
        let (table, rest) = written[find(written, "ON")? + 1..].split_first()?;
        let (list, rest) = rest.split_at(length_of_parentheses(rest));
        let [_, columns @ .., _] = list else { return None };
        self.table_mut(table)?.add_key(&Index {
            is_unique: true,
            is_primary: false,
            columns,
            rest,
        });
        Some(())
    }

    fn table_mut(&mut self, name: &Token) -> Option<&mut TableSchema> {
        let name = name.name()?;
        self.tables.iter_mut().find(|table| table.name == name)
    }
}

impl TableSchema {
    fn new(name: &Token, items: &[Token], options: &[Token]) -> Self {
        let mut table = Self { name: name.name().unwrap_or_default(), ..Self::default() };
        let mut indexes = Vec::new();
        for item in split_at_commas(items) {
            let constraint = without_constraint_name(item);
            if let Some(index) = Index::of_item(item) {
                indexes.push(index);
            } else if let Some(condition) = after(constraint, "CHECK") {
                table.checks.push(condition.to_vec());
            } else if after(constraint, "FOREIGN KEY").is_some() {
                table.add_foreign_key(constraint, false);
            } else {
                table.add_column(item);
            }
        }
        for index in &indexes {
            table.add_key(index);
        }
        table.check_options(options);
        table
    }

    pub(crate) fn column(&self, name: &str) -> Option<&Column> {
        self.columns.iter().find(|column| column.name == name)
    }

    pub(crate) fn is_in_key(&self, column: &str) -> bool {
        self.keys.iter().flatten().any(|name| name == column)
    }

    fn alter(&mut self, alteration: Alteration) {
        match alteration {
            Alteration::AddColumn(column) | Alteration::MakeKey(column, _) => {
                self.add_column(column)
            }
            Alteration::AddIndex(index) => self.add_key(&index),
            Alteration::AddCheck(check) => self.checks.push(check[1..].to_vec()),
            Alteration::Other([verb, .., name]) if verb.is("DROP") && self.has_column(name) => {
                self.columns.retain(|column| Some(&column.name) != name.name().as_ref());
            }
            Alteration::Other(words) => self.note_unknown(words),
        }
    }

    fn has_column(&self, name: &Token) -> bool {
        name.name().is_some_and(|name| self.column(&name).is_some())
    }

    /// Names an option by its first words.
    fn note_unknown(&mut self, words: &[Token]) {
        let mut shown: Vec<_> = words.iter().take(OPTION_WORDS_MAX).map(Token::written).collect();
        if words.len() > OPTION_WORDS_MAX {
            shown.push("…".to_owned());
        }
        self.unknown_option.get_or_insert(shown.join(" "));
    }

    fn add_key(&mut self, index: &Index) {
        if !index.is_unique {
            return;
        }
        let mut key = Vec::new();
        for part in split_at_commas(index.columns) {
            match part {
                [name, order @ ..] if order.iter().all(|word| word.is_any(&["ASC", "DESC"])) => {
                    key.extend(name.name());
                }
                _ => return self.note_unknown(part),
            }
        }
        let rest = after(index.rest, "USING BTREE").unwrap_or(index.rest);
        if !rest.is_empty() && after(rest, "COMMENT").is_none() {
            return self.note_unknown(rest);
        }
        for column in self.columns.iter_mut().filter(|column| key.contains(&column.name)) {
            column.is_not_null |= index.is_primary;
            // That's SQLite's own way to number rows.
            column.numbers_rows |=
                index.is_primary && key.len() == 1 && column.type_name == "integer";
        }
        self.keys.push(key);
    }

    fn add_foreign_key(&mut self, words: &[Token], is_inline: bool) {
        let parent = find(words, "REFERENCES").and_then(|place| words.get(place + 1)?.name());
        self.foreign_keys.extend(parent.map(|parent| ForeignKey { parent, is_inline }));
    }

    /// A column that is there already gets the new definition.
    fn add_column(&mut self, item: &[Token]) {
        let Some(column) = Column::new(item) else { return };
        match self.columns.iter_mut().find(|old| old.name == column.name) {
            Some(old) => *old = column,
            None => self.columns.push(column),
        }
        if let Some(index) = Index::of_column(item) {
            self.add_key(&index);
        }
        self.add_foreign_key(item, true);
        for (place, _) in item.iter().enumerate().filter(|(_, word)| word.is("CHECK")) {
            let rest = &item[place + 1..];
            self.checks.push(rest[..length_of_parentheses(rest)].to_vec());
        }
        self.is_reordered |= item[1..].iter().any(|word| word.is("AFTER"));
        if let Some(place) = find(item, "ON CONFLICT") {
            self.note_unknown(&item[place..]);
        }
    }

    fn check_options(&mut self, options: &[Token]) {
        let words = options.iter().filter(|word| !word.is_any(&["=", ",", "DEFAULT", "SET"]));
        let words: Vec<_> = words.cloned().collect();
        for option in words.chunks(2) {
            let is_harmless = match option {
                [name, engine] if name.is("ENGINE") => engine.is("InnoDB"),
                [name, set] if name.is_any(&["CHARSET", "CHARACTER"]) => is_unicode(set),
                [name, collation] if name.is("COLLATE") => is_neutral(collation),
                [name, _] => name.is_any(&["AUTO_INCREMENT", "COMMENT", "ROW_FORMAT"]),
                _ => false,
            };
            if !is_harmless {
                self.note_unknown(option);
            }
        }
    }
}
