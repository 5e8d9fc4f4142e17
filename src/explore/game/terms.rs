//! What a game is about, and what it assumes.

use super::action::Fault;
use crate::{
    explore::{
        model::ModelProperty,
        scenario::{FaultKinds, Options},
    },
    timeline::ast::Property,
};

/// What the player tries to break.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Stake {
    /// The program's goals.
    Goals,
    /// A property of the verdicts.
    Property(Property),
    /// Nobody releases a lock that another worker holds.
    ForeignRelease,
}

impl Stake {
    /// `goals`, `foreign-release`, or the name of a verdict.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "goals" => Some(Self::Goals),
            "foreign-release" => Some(Self::ForeignRelease),
            _ => name.parse().ok().map(Self::Property),
        }
    }

    pub(super) fn property(self) -> ModelProperty {
        match self {
            Self::Goals => ModelProperty::GoalMissed,
            Self::Property(property) => ModelProperty::Verdict(property),
            Self::ForeignRelease => ModelProperty::ForeignRelease,
        }
    }
}

/// The terms of a game.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Terms {
    /// What counts as broken.
    pub stake: Stake,
    /// As [`crate::explore::Options::short_pauses`].
    pub short_pauses: bool,
    /// One of these may happen, once.
    pub faults: Vec<Fault>,
}

impl Terms {
    /// These terms.
    #[must_use]
    pub fn new(stake: Stake, short_pauses: bool, faults: Vec<Fault>) -> Self {
        Self { stake, short_pauses, faults }
    }

    pub(crate) fn options(&self) -> Options {
        let faults = (!self.faults.is_empty()).into();
        Options { short_pauses: self.short_pauses, faults, ..Options::default() }
    }

    pub(crate) fn fault_kinds(&self) -> FaultKinds {
        self.faults.iter().map(|fault| fault.mishap().kind()).collect()
    }
}
