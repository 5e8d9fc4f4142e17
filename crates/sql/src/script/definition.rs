//! Turns a table's definition, as MySQL or PostgreSQL prints it, into one that means the same to
//! SQLite.

use super::{
    ddl::{Alteration, Index, alterations, clock_length, table_parts},
    lex::{Kind, Token, after, length_of_parentheses, own_tokens, split_at_commas},
};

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

/// In place of the clock, so that each order can be repeated.
const FIXED_TIME: &str = "'2000-01-01 00:00:00'";

/// What it doesn't know stays as it is. Semicolons separate the statements that an `ALTER` becomes.
pub(crate) fn for_sqlite(written: &[Token]) -> Vec<Token> {
    let mut definition = Definition { tokens: Vec::new(), written };
    if let Some((table, alterations)) = alterations(written) {
        for alteration in alterations {
            definition.add_alteration(table, alteration);
        }
    } else if let Some(parts) = table_parts(written) {
        definition.add_table(parts);
    } else {
        return written.to_vec();
    }
    definition.tokens
}

struct Definition<'w> {
    tokens: Vec<Token>,
    /// The whole statement.
    written: &'w [Token],
}

impl Definition<'_> {
    fn add_table(&mut self, [head, items, options]: [&[Token]; 3]) {
        self.tokens.extend_from_slice(head);
        self.add_text("(", &head[0]);
        for (place, item) in split_at_commas(items).filter(|item| !is_plain_index(item)).enumerate()
        {
            if place > 0 {
                self.add_text(",", &head[0]);
            }
            self.add_item(item);
        }
        self.add_text(")", items.last().unwrap_or(&head[0]));
        // Without a semicolon, the next statement follows the options. SQLite has to see that.
        let has_options = options.first().is_some_and(|word| word.is_any(&TABLE_OPTIONS));
        let rest = options.iter().skip_while(|word| has_options && !word.is_any(&STATEMENTS));
        self.tokens.extend(rest.cloned());
    }

    fn add_alteration(&mut self, table: &Token, alteration: Alteration) {
        match alteration {
            Alteration::AddIndex(index) => self.add_index(table, &index),
            Alteration::AddCheck(check) => {
                self.start_alter(table);
                self.add_text("ADD", table);
                self.tokens.extend_from_slice(check);
            }
            Alteration::AddColumn(column) => {
                self.start_alter(table);
                self.add_text("ADD", table);
                // SQLite adds no column that is a key.
                let key_words = ["UNIQUE", "PRIMARY", "KEY"];
                let attributes = column[1..].iter().filter(|word| !word.is_any(&key_words));
                let plain: Vec<_> = column[..1].iter().chain(attributes).cloned().collect();
                self.add_item(&plain);
                if let Some(index) = Index::of_column(column) {
                    self.add_index(table, &index);
                }
            }
            Alteration::MakeKey(_, index) => self.add_index(table, &index),
            Alteration::Other(words) => {
                self.start_alter(table);
                self.tokens.extend_from_slice(words);
            }
        }
    }

    fn start_statement(&mut self, words: &str, beside: &Token) {
        if !self.tokens.is_empty() {
            self.add_text(";", beside);
        }
        self.add_text(words, beside);
    }

    fn start_alter(&mut self, table: &Token) {
        self.start_statement("ALTER TABLE", table);
        self.tokens.push(table.clone());
    }

    fn add_index(&mut self, table: &Token, index: &Index) {
        let kind = if index.is_unique { "UNIQUE INDEX" } else { "INDEX" };
        // On MySQL, an index can have the name of a table or of another table's index.
        let names: Vec<_> =
            [table].into_iter().chain(index.columns).flat_map(Token::name).collect();
        let name = format!("\"{kind} {}\"", names.join(" ").replace('"', ""));
        self.start_statement(&format!("CREATE {kind} IF NOT EXISTS {name} ON"), table);
        self.tokens.push(table.clone());
        self.add_text("(", table);
        self.tokens.extend_from_slice(index.columns);
        self.add_text(")", table);
        self.add_attributes(index.rest, false);
    }

    /// Adds a column or a constraint.
    fn add_item(&mut self, item: &[Token]) {
        let [name, kind, rest @ ..] = item else {
            self.tokens.extend_from_slice(item);
            return;
        };
        self.tokens.push(Token { has_space_before: true, ..name.clone() });
        let counts = kind.is_any(&["SERIAL", "BIGSERIAL"])
            || rest.iter().any(|word| word.is("AUTO_INCREMENT"));
        let is_row_number = counts && is_primary_key(item, self.written);
        let mut attributes = &rest[length_of_parentheses(rest)..];
        if name.is("UNIQUE") && kind.is_any(&["KEY", "INDEX"]) {
            attributes = &rest[rest.iter().position(|token| token.is("(")).unwrap_or(0)..];
        } else if is_row_number {
            self.add_text("INTEGER", kind);
        } else if kind.is("ENUM") {
            self.add_text("TEXT", kind);
        } else if kind.is_any(&["DECIMAL", "NUMERIC"]) {
            self.add_text("REAL", kind);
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
                [word, rest @ ..] if word.is("DEFAULT") && clock_length(rest) > 0 => {
                    self.add_text(&format!("DEFAULT {FIXED_TIME}"), word);
                    &rest[clock_length(rest)..]
                }
                [_, _, rest @ ..]
                    if after(attributes, "ON UPDATE").is_some() && clock_length(rest) > 0 =>
                {
                    &rest[clock_length(rest)..]
                }
                [word, key, rest @ ..] if word.is("UNIQUE") && key.is("KEY") => {
                    self.tokens.push(word.clone());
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

    fn add_text(&mut self, text: &str, beside: &Token) {
        self.tokens.extend(own_tokens(text, beside));
    }
}

fn is_plain_index(item: &[Token]) -> bool {
    Index::of_item(item).is_some_and(|index| !index.is_unique)
}

/// Whether this column alone is the primary key.
fn is_primary_key(column: &[Token], all: &[Token]) -> bool {
    let names_it = |words: &[Token]| {
        words[0].is("PRIMARY") && words[3].name() == column[0].name() && words[4].is(")")
    };
    column.iter().any(|word| word.is("PRIMARY")) || all.windows(5).any(names_it)
}
