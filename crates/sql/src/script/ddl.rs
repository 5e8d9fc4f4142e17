//! Finds the parts of a `CREATE TABLE` or an `ALTER TABLE`.

use super::lex::{Token, after, length_of_parentheses, split_at_commas};

const CLOCKS: [&str; 5] =
    ["CURRENT_TIMESTAMP", "CURRENT_DATE", "LOCALTIMESTAMP", "NOW", "CLOCK_TIMESTAMP"];

/// A key, or an index that only speeds up.
pub(crate) struct Index<'t> {
    pub(crate) is_unique: bool,
    pub(crate) is_primary: bool,
    /// With their commas.
    pub(crate) columns: &'t [Token],
    /// What follows them.
    pub(crate) rest: &'t [Token],
}

impl<'t> Index<'t> {
    /// `UNIQUE KEY once (customer)` or `KEY (name)`, but not the column `key varchar(40)`.
    pub(crate) fn of_item(item: &'t [Token]) -> Option<Self> {
        let item = without_constraint_name(item);
        let kind =
            item.first().filter(|word| word.is_any(&["UNIQUE", "PRIMARY", "KEY", "INDEX"]))?;
        let open = item.iter().take(4).position(|token| token.is("("))?;
        let (list, rest) = item[open..].split_at(length_of_parentheses(&item[open..]));
        let [_, columns @ .., _] = list else { return None };
        if columns.first()?.text.starts_with(|letter: char| letter.is_ascii_digit()) {
            return None;
        }
        let is_primary = kind.is("PRIMARY");
        Some(Self { is_unique: is_primary || kind.is("UNIQUE"), is_primary, columns, rest })
    }

    /// The key of a column that has `UNIQUE` or `PRIMARY KEY`.
    pub(crate) fn of_column(column: &'t [Token]) -> Option<Self> {
        let is_primary = column.iter().any(|word| word.is("PRIMARY"));
        let is_unique = is_primary || column.iter().any(|word| word.is("UNIQUE"));
        is_unique.then(|| Self { is_unique, is_primary, columns: &column[..1], rest: &[] })
    }
}

/// One of the things that an `ALTER TABLE` does.
pub(crate) enum Alteration<'t> {
    /// From its name on.
    AddColumn(&'t [Token]),
    AddIndex(Index<'t>),
    /// From `CHECK` on.
    AddCheck(&'t [Token]),
    /// MySQL's `MODIFY`, with the column's new definition, which makes it a key.
    MakeKey(&'t [Token], Index<'t>),
    Other(&'t [Token]),
}

/// The table of an `ALTER TABLE`, and what happens to it.
pub(crate) fn alterations(written: &[Token]) -> Option<(&Token, Vec<Alteration<'_>>)> {
    let (table, actions) = after(written, "ALTER TABLE")?.split_first()?;
    Some((table, split_at_commas(actions).map(alteration).collect()))
}

fn alteration(words: &[Token]) -> Alteration<'_> {
    let Some((verb, rest)) = words.split_first() else { return Alteration::Other(words) };
    let column = after(rest, "COLUMN").unwrap_or(rest);
    let modified = match column {
        _ if verb.is("MODIFY") => Some(column),
        [old, new, ..] if verb.is("CHANGE") && old.name() == new.name() => Some(&column[1..]),
        _ => None,
    };
    if let Some(column) = modified
        && let Some(index) = Index::of_column(column)
    {
        return Alteration::MakeKey(column, index);
    }
    let constraint = without_constraint_name(rest);
    if !verb.is("ADD") || column.is_empty() {
        Alteration::Other(words)
    } else if let Some(index) = Index::of_item(rest) {
        Alteration::AddIndex(index)
    } else if after(constraint, "CHECK").is_some() {
        Alteration::AddCheck(constraint)
    } else if rest[0].is_any(&["CONSTRAINT", "FOREIGN", "UNIQUE", "PRIMARY"]) {
        Alteration::Other(words)
    } else {
        Alteration::AddColumn(column)
    }
}

/// MySQL allows `CONSTRAINT` without a name, too.
pub(crate) fn without_constraint_name(item: &[Token]) -> &[Token] {
    match after(item, "CONSTRAINT") {
        Some([name, rest @ ..]) if !name.is_any(&["UNIQUE", "PRIMARY", "CHECK", "FOREIGN"]) => rest,
        Some(rest) => rest,
        None => item,
    }
}

/// Of a `CREATE TABLE`: the words up to its name, its columns and constraints, and its options.
pub(crate) fn table_parts(written: &[Token]) -> Option<[&[Token]; 3]> {
    after(written, "CREATE TABLE")?;
    let (head, rest) = written.split_at(written.iter().position(|word| word.is_any(&["(", "AS"]))?);
    let (list, options) = rest.split_at(length_of_parentheses(rest));
    let [_, items @ .., _] = list else { return None };
    Some([head, items, options])
}

/// How many tokens at the start ask for the current time, as `CURRENT_TIMESTAMP(3)` and `(now())` do.
pub(crate) fn clock_length(tokens: &[Token]) -> usize {
    match tokens {
        [word, rest @ ..] if word.is_any(&CLOCKS) => 1 + length_of_parentheses(rest),
        [open, word, ..] if open.is("(") && word.is_any(&CLOCKS) => length_of_parentheses(tokens),
        _ => 0,
    }
}
