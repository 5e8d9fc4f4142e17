//! A column as a server has it.

use crate::script::{
    ddl::clock_length,
    lex::{Kind, Token, after, length_of_parentheses},
};

/// Each type of whole numbers, with its bits.
const WHOLE_TYPES: [(&str, u32); 11] = [
    ("tinyint", 8),
    ("smallint", 16),
    ("int2", 16),
    ("mediumint", 24),
    ("int", 32),
    ("int4", 32),
    ("integer", 32),
    ("serial", 32),
    ("bigint", 64),
    ("int8", 64),
    ("bigserial", 64),
];

/// The ends of the names of MySQL's collations that belong to no language.
const COLLATIONS: [&str; 6] =
    ["general_ci", "unicode_ci", "unicode_520_ci", "0900_ai_ci", "uca1400_ai_ci", "bin"];

/// For a `decimal` that doesn't say. That's enough to hide the errors of floating point.
pub(crate) const DECIMALS_MAX: u8 = 9;

/// What a column can hold.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum ColumnType {
    Whole {
        min: i64,
        max: i64,
    },
    Decimal {
        digits: u8,
        decimals: u8,
    },
    /// With at most so many characters.
    Text(usize),
    Enum(Vec<String>),
    /// Dates, floats and all the rest.
    Other,
}

pub(crate) struct Column {
    /// In small letters, as all names here.
    pub(crate) name: String,
    pub(crate) kind: ColumnType,
    /// Its type, as it's written.
    pub(crate) type_name: String,
    /// We know its type and all its attributes.
    pub(crate) is_plain: bool,
    pub(crate) is_not_null: bool,
    pub(crate) is_unsigned: bool,
    /// It gets the next number if an `INSERT` gives it none.
    pub(crate) numbers_rows: bool,
    /// A server puts the current time into it.
    pub(crate) has_clock: bool,
}

impl Column {
    pub(crate) fn new(item: &[Token]) -> Option<Self> {
        let (name, rest) = item.split_first()?;
        let word = rest.first().map(|word| word.text.to_lowercase()).unwrap_or_default();
        let rest = rest.get(1..).unwrap_or_default();
        let is_varying = after(rest, "VARYING").is_some();
        let rest = &rest[usize::from(is_varying)..];
        let (size, attributes) = rest.split_at(length_of_parentheses(rest));
        let is_serial = word.ends_with("serial");
        let mut column = Self {
            name: name.name()?,
            kind: ColumnType::Other,
            type_name: size.iter().fold(word.clone(), |text, token| text + &token.written()),
            is_plain: true,
            is_not_null: is_serial,
            is_unsigned: false,
            numbers_rows: is_serial,
            has_clock: false,
        };
        column.read_attributes(attributes);
        column.kind = column.kind_of(if is_varying { "varchar" } else { &word }, size);
        // Without a size, MySQL keeps no decimals, and PostgreSQL all.
        let is_open_decimal = matches!(column.kind, ColumnType::Decimal { .. }) && size.is_empty();
        column.is_plain &= column.kind != ColumnType::Other && !is_open_decimal;
        Some(column)
    }

    fn kind_of(&self, word: &str, size: &[Token]) -> ColumnType {
        if let Some((_, bits)) = WHOLE_TYPES.into_iter().find(|(name, _)| *name == word) {
            let sign_bits = u32::from(!self.is_unsigned);
            let max = i64::try_from(u64::MAX >> (64 - bits + sign_bits)).unwrap_or(i64::MAX);
            let min = if self.is_unsigned { 0 } else { -max - 1 };
            // MySQL takes a 0 as a request for the next number.
            return ColumnType::Whole { min: if self.numbers_rows { 1 } else { min }, max };
        }
        let numbers: Vec<usize> = size.iter().filter_map(|token| token.text.parse().ok()).collect();
        match (word, &numbers[..]) {
            ("bool" | "boolean", _) => ColumnType::Whole { min: 0, max: 1 },
            ("decimal" | "numeric", []) => {
                ColumnType::Decimal { digits: u8::MAX, decimals: DECIMALS_MAX }
            }
            ("decimal" | "numeric", [digits, decimals @ ..]) => ColumnType::Decimal {
                digits: u8::try_from(*digits).unwrap_or(u8::MAX),
                decimals: decimals.first().and_then(|count| (*count).try_into().ok()).unwrap_or(0),
            },
            ("char" | "character" | "varchar", [length]) => ColumnType::Text(*length),
            ("char" | "character", []) => ColumnType::Text(1),
            ("varchar" | "text" | "mediumtext" | "longtext", []) => ColumnType::Text(usize::MAX),
            ("enum", _) => {
                let members = size.iter().filter(|token| token.kind == Kind::String);
                ColumnType::Enum(members.map(|token| token.text.clone()).collect())
            }
            _ => ColumnType::Other,
        }
    }

    fn read_attributes(&mut self, mut attributes: &[Token]) {
        while let [word, rest @ ..] = attributes {
            let next = rest.first();
            let length = match &*word.text.to_uppercase() {
                _ if clock_length(attributes) > 0 => {
                    self.has_clock = true;
                    clock_length(attributes) - 1
                }
                _ if word.kind == Kind::String => 0,
                "NOT" => {
                    self.is_not_null |= next.is_some_and(|next| next.is("NULL"));
                    0
                }
                "UNSIGNED" => {
                    self.is_unsigned = true;
                    0
                }
                "AUTO_INCREMENT" | "AUTOINCREMENT" => {
                    self.numbers_rows = true;
                    0
                }
                "COLLATE" if next.is_some_and(is_neutral) => 1,
                "CHARACTER" if rest.get(1).is_some_and(is_unicode) => 2,
                "CONSTRAINT" | "AFTER" => 1,
                "CHECK" => length_of_parentheses(rest),
                "REFERENCES" => 1 + length_of_parentheses(rest.get(1..).unwrap_or_default()),
                "COMMENT" | "DEFAULT" | "NULL" | "TRUE" | "FALSE" | "PRIMARY" | "UNIQUE"
                | "KEY" | "-" | "." => 0,
                number if number.parse::<u64>().is_ok() => 0,
                _ => {
                    self.is_plain = false;
                    0
                }
            };
            attributes = rest.get(length..).unwrap_or_default();
        }
    }
}

pub(crate) fn is_unicode(character_set: &Token) -> bool {
    character_set.text.to_lowercase().starts_with("utf8")
}

pub(crate) fn is_neutral(collation: &Token) -> bool {
    let name = collation.text.to_lowercase();
    is_unicode(collation) && name.split_once('_').is_some_and(|(_, end)| COLLATIONS.contains(&end))
}
