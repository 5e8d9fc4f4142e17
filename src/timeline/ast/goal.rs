//! Goals (`always Stock >= 0`), and the comparisons that they share with a program's conditions.

use crate::{
    ids::{Cast, RowId, StoreId, Value},
    timeline::words::Span,
};
use std::cmp::Ordering;

/// `always Stock >= 0`, `finally Count = 2`
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Goal {
    /// Line number, from 0.
    pub line: u32,
    /// The whole goal, without its comment.
    pub span: Span,
    /// It has to hold in every state. Otherwise, it has to hold at the end.
    pub always: bool,
    /// The store that it's about.
    pub store: StoreId,
    /// The row that it's about.
    pub row: RowId,
    /// What the row has to hold.
    pub comparison: Comparison,
}

/// `>= 0`, `= "done"`
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Comparison {
    /// With a number. An empty row and a text count as 0, as they do when a store adds.
    Number {
        /// How the value may compare: `>=` has `Greater` and `Equal`.
        allowed: &'static [Ordering],
        /// What it's compared with.
        number: i64,
    },
    /// With a text.
    Text {
        /// `=`, and not `!=`.
        equal: bool,
        /// What it's compared with.
        text: String,
    },
}

impl Comparison {
    /// Whether it's true of this value.
    #[must_use]
    pub fn holds(&self, value: Option<Value>, cast: &Cast) -> bool {
        match self {
            Self::Number { allowed, number } => {
                allowed.contains(&value.unwrap_or_default().number().cmp(number))
            }
            Self::Text { equal, text } => {
                *equal == matches!(value, Some(Value::Text(id)) if cast.text(id).raw() == text)
            }
        }
    }
}
