//! What the list needs to know about an expression.

use crate::{embedded::schema::TableSchema, explain::doubt::DoubtKind, script::value::Value};
use std::ops::Range;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Type {
    Null,
    /// Also the truth of a condition.
    Whole,
    Unsigned,
    /// Below 0, MySQL fails. So it may only be stored where SQLite fails, too.
    UnsignedDifference,
    Decimal,
    /// SQLite has computed it with floats, and hasn't rounded it yet.
    ComputedDecimal,
    Text,
    /// The script has the server generate it.
    GeneratedId,
    /// From this column, which gets the current time.
    Clock(String),
    /// From this column or value.
    Other(String),
}

impl Type {
    pub(super) fn of(value: &Value) -> Self {
        match value {
            Value::Null => Self::Null,
            Value::Integer(_) => Self::Whole,
            Value::Real(_) => Self::Decimal,
            Value::Text(_) => Self::Text,
            Value::Blob(_) => Self::Other(value.to_string()),
        }
    }

    /// The type that holds values of both. `None` for a text and a number.
    pub(super) fn common(&self, other: &Self) -> Option<Self> {
        let [low, high] = if self.rank() <= other.rank() { [self, other] } else { [other, self] };
        let is_mixed = *high == Self::Text && ![Self::Null, Self::Text].contains(low);
        (!is_mixed).then(|| high.clone())
    }

    fn rank(&self) -> u8 {
        match self {
            Self::Null => 0,
            Self::Whole => 1,
            Self::Unsigned => 2,
            Self::Decimal => 3,
            Self::ComputedDecimal => 4,
            Self::Text => 5,
            Self::UnsignedDifference => 6,
            Self::GeneratedId => 7,
            Self::Other(_) => 8,
            Self::Clock(_) => 9,
        }
    }

    pub(super) fn is_decimal(&self) -> bool {
        matches!(self, Self::Decimal | Self::ComputedDecimal)
    }
}

/// Where a part of a value comes from.
#[derive(Clone)]
pub(super) enum Operand {
    Column {
        table: String,
        column: String,
    },
    /// By its place among the values that the statement uses.
    Value(usize),
    Literal(Value),
}

/// `id = :id`: every row that meets a condition has this value in this column.
#[derive(Clone)]
pub(super) struct Pin {
    pub(super) column: String,
    /// Two texts are equal only if the values are.
    pub(super) value: String,
    /// The places of the value's tokens.
    pub(super) span: Range<usize>,
}

/// Two statements can pin a column alike, at different places.
impl PartialEq for Pin {
    fn eq(&self, other: &Self) -> bool {
        self.column == other.column && self.value == other.value
    }
}

/// Whether these pins leave at most one row.
pub(super) fn names_one_row(table: &TableSchema, pins: &[Pin]) -> bool {
    table.keys.iter().any(|key| key.iter().all(|column| is_pinned(pins, column)))
}

pub(super) fn is_pinned(pins: &[Pin], column: &str) -> bool {
    pins.iter().any(|pin| pin.column == column)
}

#[derive(Clone)]
pub(super) struct Term {
    pub(super) kind: Type,
    /// The places of its tokens.
    pub(super) span: Range<usize>,
    /// What its value can come from.
    pub(super) operands: Vec<Operand>,
    pub(super) has_product: bool,
    /// If it's a sum or a difference: its parts, none of which is one.
    pub(super) addends: Vec<Term>,
    /// The columns that it uses outside of aggregates.
    pub(super) columns: Vec<String>,
    /// It's a column and nothing else.
    pub(super) is_column: bool,
    pub(super) pins: Vec<Pin>,
}

impl Term {
    pub(super) fn new(kind: Type, span: Range<usize>) -> Self {
        Self {
            kind,
            span,
            operands: Vec::new(),
            has_product: false,
            addends: Vec::new(),
            columns: Vec::new(),
            is_column: false,
            pins: Vec::new(),
        }
    }

    /// Its addends or, if it isn't a sum, itself.
    pub(super) fn as_addends(&self) -> &[Self] {
        if self.addends.is_empty() { std::slice::from_ref(self) } else { &self.addends }
    }

    /// The column that it is, if it's nothing else.
    pub(super) fn column(&self) -> Option<&String> {
        self.columns.first().filter(|_| self.is_column)
    }
}

/// What a statement's expressions come to.
#[derive(Default)]
pub(super) struct Facts {
    /// What is off the list, in the order in which it's written.
    pub(super) unlisted: Vec<DoubtKind>,
    /// What a server computes differently, whatever the rows.
    pub(super) differences: Vec<DoubtKind>,
    /// Sums and products of whole numbers. They mustn't overflow.
    pub(super) calculations: Vec<Term>,
    /// The columns that get a generated id.
    pub(super) id_copies: Vec<String>,
    /// The texts that are compared.
    pub(super) compared_texts: Vec<Operand>,
    /// The spans of the computed decimals that are compared.
    pub(super) compared_decimals: Vec<Range<usize>>,
}

impl Facts {
    pub(super) fn doubt(&mut self, kind: DoubtKind) {
        self.unlisted.push(kind);
    }

    /// Notes that something is computed from a term, or depends on it.
    pub(super) fn use_term(&mut self, term: &Term) {
        match &term.kind {
            Type::UnsignedDifference => self.doubt(DoubtKind::Overflow),
            Type::GeneratedId => self.doubt(DoubtKind::GeneratedId),
            Type::Other(name) => self.doubt(DoubtKind::ColumnType(name.clone())),
            Type::Clock(name) => self.differences.push(DoubtKind::Clock(name.clone())),
            Type::Null
            | Type::Whole
            | Type::Unsigned
            | Type::Decimal
            | Type::ComputedDecimal
            | Type::Text => {}
        }
    }

    /// The type that holds each of these terms.
    pub(super) fn common_type(&mut self, terms: &[Term]) -> Type {
        let mut common = Type::Null;
        for term in terms {
            match common.common(&term.kind) {
                Some(kind) => common = kind,
                None => self.doubt(DoubtKind::MixedTypes),
            }
        }
        common
    }

    /// Notes that these terms are tested for equality.
    pub(super) fn compare(&mut self, terms: &[Term]) {
        self.common_type(terms);
        for term in terms {
            self.use_term(term);
            if term.kind == Type::Text {
                self.compared_texts.extend_from_slice(&term.operands);
            } else if term.kind == Type::ComputedDecimal {
                self.doubt(DoubtKind::Decimal);
                self.compared_decimals.push(term.span.clone());
            }
        }
    }

    /// Notes that it matters which of these terms is greater.
    pub(super) fn order(&mut self, terms: &[Term]) {
        self.compare(terms);
        if self.common_type(terms) == Type::Text {
            self.doubt(DoubtKind::TextOrder);
        }
    }

    /// Notes that a term is used as true or false.
    pub(super) fn test(&mut self, term: &Term) {
        self.compare(&[term.clone(), Term::new(Type::Whole, 0..0)]);
    }
}
