//! The values in rows and in statements.

use std::{collections::BTreeMap, fmt};

/// A value as SQLite has it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Value {
    /// `NULL`
    Null,
    /// A whole number.
    Integer(i64),
    /// The bits of an `f64`, so that values can be compared and sorted.
    Real(u64),
    /// A text.
    Text(String),
    /// Bytes.
    Blob(Vec<u8>),
}

/// What a worker knows, by name in small letters.
pub type Values = BTreeMap<String, Value>;

/// The name of the value that is the worker's fencing token.
pub(crate) const TOKEN: &str = "token";

/// The name of the value that is the time on our clock, in whole seconds.
pub(crate) const NOW: &str = "now";

/// As an SQL literal.
impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => formatter.write_str("NULL"),
            Self::Integer(number) => write!(formatter, "{number}"),
            Self::Real(bits) => write!(formatter, "{:?}", f64::from_bits(*bits)),
            Self::Text(text) => write!(formatter, "'{}'", text.replace('\'', "''")),
            Self::Blob(bytes) => {
                formatter.write_str("X'")?;
                bytes.iter().try_for_each(|byte| write!(formatter, "{byte:02X}"))?;
                formatter.write_str("'")
            }
        }
    }
}

impl Value {
    /// As a literal that can follow any sign. Two minus signs would start a comment.
    pub(crate) fn as_operand(&self) -> String {
        let literal = self.to_string();
        if literal.starts_with('-') { format!("({literal})") } else { literal }
    }

    /// About how much memory it takes.
    pub(crate) fn bytes(&self) -> usize {
        let own = match self {
            Self::Text(text) => text.len(),
            Self::Blob(bytes) => bytes.len(),
            Self::Null | Self::Integer(_) | Self::Real(_) => 0,
        };
        size_of::<Self>() + own
    }
}
