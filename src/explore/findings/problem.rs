//! What can go wrong, and the orders that show it.

use crate::timeline::ast::{Harm, Property};

/// The order that works and differs least from an example.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Near {
    /// The order, as a timeline.
    pub text: String,
    /// The step that differs, without its times.
    pub step: String,
    /// It happens earlier than in the example. Otherwise, it happens later.
    pub is_earlier: bool,
}

/// Something that can go wrong.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Problem {
    /// A property is violated.
    Property(Property),
    /// The goal at this place among the text's goals is violated.
    Goal(usize),
    /// Each of several clients waits for a lock that the next one holds, until a lease expires.
    Deadlock,
    /// A client never gets the lock.
    Starved,
    /// A client releases a lock that another one holds. Only the proof of a claim about that has this problem.
    #[doc(hidden)]
    ForeignRelease,
}

impl Problem {
    /// As in JSON: the name of the property, `goal`, `deadlock` or `starved`.
    #[must_use]
    pub fn as_text(self) -> &'static str {
        match self {
            Self::Property(property) => property.as_text(),
            Self::Goal(_) => "goal",
            Self::Deadlock => "deadlock",
            Self::Starved => "starved",
            Self::ForeignRelease => "foreign-release",
        }
    }
}

impl From<Harm> for Problem {
    fn from(harm: Harm) -> Self {
        match harm {
            Harm::AcknowledgedWriteLost => Self::Property(Property::AcknowledgedWriteLost),
            Harm::EffectDoubled => Self::Property(Property::EffectDoubled),
            Harm::Oversold => Self::Property(Property::Oversold),
            Harm::PartialEffect => Self::Property(Property::PartialEffect),
            Harm::JobRanTwice => Self::Property(Property::JobRanTwice),
            Harm::StaleReadServed => Self::Property(Property::StaleReadServed),
            Harm::RightfulHolderRefused => Self::Property(Property::RightfulHolderRefused),
            Harm::Deadlock => Self::Deadlock,
            Harm::Starved => Self::Starved,
        }
    }
}

/// A problem, and an order that has it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// What goes wrong.
    pub problem: Problem,
    /// The order, as a timeline. The simulator has run it, and found that problem.
    pub text: String,
}
