//! Turns a table's definition, as MySQL or PostgreSQL prints it, into one that means the same to SQLite.

use crate::lex::{Kind, Token, tokens};

/// What may follow the columns in MySQL. It's dropped, so a table's collation doesn't reach its columns.
const TABLE_OPTIONS: [&str; 8] = [
    "AUTO_INCREMENT",
    "CHARACTER",
    "CHARSET",
    "COLLATE",
    "COMMENT",
    "DEFAULT",
    "ENGINE",
    "ROW_FORMAT",
];

const STATEMENTS: [&str; 9] =
    ["ALTER", "CREATE", "DELETE", "DROP", "INSERT", "REPLACE", "SELECT", "UPDATE", "WITH"];

/// For a `decimal` that doesn't say. That's enough to hide the errors of floating point.
const DECIMALS_MAX: &str = "9";

/// A `CREATE` or an `ALTER` for SQLite.
#[derive(Default)]
pub(crate) struct Definition {
    pub(crate) tokens: Vec<Token>,
    /// SQLite has no `decimal`. Each of these statements rounds such a column, as a server does whenever it's written.
    pub(crate) roundings: Vec<String>,
}

impl Definition {
    /// What it doesn't know stays as it is.
    pub(crate) fn of(written: &[Token]) -> Self {
        let mut definition = Self::default();
        match written {
            [alter, _, table, add, rest @ ..] if alter.is("ALTER") && add.is("ADD") => {
                let skipped = usize::from(rest.first().is_some_and(|word| word.is("COLUMN")));
                definition.tokens.extend_from_slice(&written[..4 + skipped]);
                definition.add_item(table, &rest[skipped..], written);
            }
            [create, table, ..] if create.is("CREATE") && table.is("TABLE") => {
                definition.add_table(written)
            }
            _ => definition.tokens.extend_from_slice(written),
        }
        definition
    }

    fn add_table(&mut self, written: &[Token]) {
        let open = written.iter().position(|token| token.is_any(&["(", "AS"])).unwrap_or(0);
        let length = length_of_parentheses(&written[open..]);
        if length == 0 {
            self.tokens.extend_from_slice(written);
            return;
        }
        let close = open + length - 1;
        self.tokens.extend_from_slice(&written[..=open]);
        let mut depth = 0;
        let items = written[open + 1..close].split(|token| {
            depth += i32::from(token.is("(")) - i32::from(token.is(")"));
            depth == 0 && token.is(",")
        });
        for (place, item) in items.filter(|item| !is_plain_index(item)).enumerate() {
            if place > 0 {
                self.add_text(",", &written[open]);
            }
            self.add_item(&written[open - 1], item, written);
        }
        self.tokens.push(written[close].clone());
        let rest = &written[close + 1..];
        // Without a semicolon, the next statement follows the options. SQLite has to see that.
        let is_option = |word: &&Token| rest[0].is_any(&TABLE_OPTIONS) && !word.is_any(&STATEMENTS);
        self.tokens.extend(rest.iter().skip_while(is_option).cloned());
    }

    /// Adds a column or a constraint. `all` is the whole statement.
    fn add_item(&mut self, table: &Token, item: &[Token], all: &[Token]) {
        let [name, kind, rest @ ..] = item else {
            self.tokens.extend_from_slice(item);
            return;
        };
        self.tokens.push(name.clone());
        let (size, after_size) = rest.split_at(length_of_parentheses(rest));
        let counts = kind.is_any(&["SERIAL", "BIGSERIAL"])
            || rest.iter().any(|word| word.is("AUTO_INCREMENT"));
        let is_row_number = counts && is_primary_key(item, all);
        let mut attributes = after_size;
        if name.is("UNIQUE") && kind.is_any(&["KEY", "INDEX"]) {
            attributes = &rest[rest.iter().position(|token| token.is("(")).unwrap_or(0)..];
        } else if is_row_number {
            self.add_text("INTEGER", kind);
        } else if kind.is("ENUM") {
            self.add_text("TEXT", kind);
        } else if kind.is_any(&["DECIMAL", "NUMERIC"]) {
            self.add_text("REAL", kind);
            let decimals = match size {
                [] => DECIMALS_MAX,
                [_, _, _, decimals, _] if decimals.text.parse::<u8>().is_ok() => &decimals.text,
                _ => "0",
            };
            let (table, column) = (table.written(), name.written());
            self.roundings
                .push(format!("UPDATE {table} SET {column} = round({column}, {decimals})"));
        } else {
            self.tokens.push(kind.clone());
            attributes = rest;
        }
        self.add_attributes(attributes, is_row_number);
        if rest.iter().any(|word| word.is("UNSIGNED")) {
            self.add_text(&format!("CHECK ({} >= 0)", name.written()), kind);
        }
    }

    fn add_attributes(&mut self, mut attributes: &[Token], is_row_number: bool) {
        loop {
            attributes = match attributes {
                [] => return,
                [word, rest @ ..]
                    if word.is_any(&["UNSIGNED", "ZEROFILL"])
                        || is_row_number && word.is("AUTO_INCREMENT") =>
                {
                    rest
                }
                [word, text, rest @ ..] if word.is("COMMENT") && text.kind == Kind::String => rest,
                [word, kind, rest @ ..] if word.is("USING") && kind.is("BTREE") => rest,
                [word, set, _, rest @ ..] if word.is("CHARACTER") && set.is("SET") => rest,
                [word, name] if word.is("AFTER") && name.name().is_some() => &[],
                [word, name, rest @ ..] if word.is("COLLATE") && name.text.contains('_') => {
                    self.add_text(
                        if name.text.ends_with("_ci") { "COLLATE NOCASE" } else { "" },
                        word,
                    );
                    rest
                }
                [other, rest @ ..] => {
                    self.tokens.push(other.clone());
                    rest
                }
            };
        }
    }

    /// Adds words of our own, on the line of `beside`.
    fn add_text(&mut self, text: &str, beside: &Token) {
        self.tokens.extend(tokens(&format!(" {text}"), beside.line).unwrap_or_default());
    }
}

/// How many tokens the parentheses at the start have, with both ends. 0 if there are none, or they're never closed.
fn length_of_parentheses(tokens: &[Token]) -> usize {
    let mut depth = 0;
    let close = tokens.iter().position(|token| {
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
        depth <= 0
    });
    close.filter(|close| *close > 0).map_or(0, |close| close + 1)
}

/// `KEY by_name (name)`, but not the column `key varchar(40)`.
fn is_plain_index(item: &[Token]) -> bool {
    let inside = item.iter().take(4).skip_while(|token| !token.is("(")).nth(1);
    let starts_with_digit =
        |token: &Token| token.text.starts_with(|letter: char| letter.is_ascii_digit());
    item.first().is_some_and(|word| word.is_any(&["KEY", "INDEX"]))
        && inside.is_some_and(|token| !starts_with_digit(token))
}

/// Whether this column alone is the primary key.
fn is_primary_key(column: &[Token], all: &[Token]) -> bool {
    let names_it = |words: &[Token]| {
        words[0].is("PRIMARY") && words[3].name() == column[0].name() && words[4].is(")")
    };
    column.iter().any(|word| word.is("PRIMARY")) || all.windows(5).any(names_it)
}
