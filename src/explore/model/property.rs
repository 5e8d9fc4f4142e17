//! The properties that the model checks.

use crate::{
    explore::search::{EnumSet, Member},
    lease::Denied,
    run::Run,
    sim::{Event, EventKind},
    time::Ms,
    timeline::{
        Parsed,
        ast::{Harm, Property, Timeline},
    },
    verdict::{Starved, deadlock, locks_out, starved},
};
use std::ops::BitOr;

/// A safety property of the model. Like a verdict's [`Property`], each is named after its violation. The worst come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum ModelProperty {
    /// The simulator's judge of this property finds a violation.
    Verdict(Property),
    /// A store's check locks out the holder. That's the harmful case of [`Property::RightfulHolderRefused`].
    LockedOut,
    /// A client can never get its lock, because there's no token left.
    NoToken,
    GoalMissed,
    /// Each of several clients waits for a lock that the next one holds.
    Deadlock,
    /// A write reaches its store after another client was granted the lock. That shows that a fence was put to the test.
    LateWrite,
    /// A client gets an answer for which the timeline has no lines.
    Open,
    /// A client releases a lock that another one holds.
    ForeignRelease,
    /// A client waits for ever for a lock that never expires.
    Stuck,
}

pub(crate) type PropertySet = EnumSet<ModelProperty>;

impl Member for ModelProperty {
    fn all() -> impl Iterator<Item = Self> {
        let own = [
            Self::LockedOut,
            Self::NoToken,
            Self::GoalMissed,
            Self::Deadlock,
            Self::LateWrite,
            Self::Open,
            Self::ForeignRelease,
            Self::Stuck,
        ];
        Property::ALL.into_iter().map(Self::Verdict).chain(own)
    }

    fn index(self) -> u32 {
        match self {
            Self::LockedOut => 0,
            Self::NoToken => 1,
            Self::GoalMissed => 2,
            Self::Deadlock => 3,
            Self::LateWrite => 4,
            Self::Open => 5,
            Self::ForeignRelease => 6,
            Self::Stuck => 7,
            Self::Verdict(property) => 8 + property as u32,
        }
    }
}

impl PropertySet {
    /// The ways in which the model can do one kind of harm.
    pub(crate) fn of_harm(harm: Harm) -> Self {
        let verdict = |property| ModelProperty::Verdict(property).into();
        match harm {
            Harm::AcknowledgedWriteLost => verdict(Property::AcknowledgedWriteLost),
            Harm::EffectDoubled => verdict(Property::EffectDoubled),
            Harm::Oversold => verdict(Property::Oversold),
            Harm::PartialEffect => verdict(Property::PartialEffect),
            Harm::JobRanTwice => verdict(Property::JobRanTwice),
            Harm::StaleReadServed => verdict(Property::StaleReadServed),
            Harm::RightfulHolderRefused => ModelProperty::LockedOut.into(),
            Harm::Deadlock => ModelProperty::Deadlock.into(),
            Harm::Starved => Self::from(ModelProperty::NoToken) | ModelProperty::Stuck,
        }
    }

    /// Everything that somebody would have to repair.
    pub(crate) fn harm() -> Self {
        Harm::ALL.into_iter().map(Self::of_harm).fold(Self::EMPTY, BitOr::bitor)
    }

    /// The harm in which clients wait in vain. Only a program says that they wait. A timeline's clients may back off.
    pub(crate) fn waiting() -> Self {
        Self::of_harm(Harm::Deadlock) | Self::of_harm(Harm::Starved)
    }

    /// The harm that a text's `allow` lines accept.
    pub(crate) fn allowed_by(timeline: &Timeline) -> Self {
        let allowed = timeline.allowed.iter().map(|allowance| Self::of_harm(allowance.harm));
        allowed.fold(Self::EMPTY, BitOr::bitor)
    }

    /// What makes a single run of a text go wrong: a missed goal, or harm that the text doesn't allow.
    pub(crate) fn wrong_in_run(timeline: &Timeline) -> Self {
        (Self::harm() - Self::waiting() - Self::allowed_by(timeline)) | ModelProperty::GoalMissed
    }

    /// All that the judge of this verdict can find.
    pub(crate) fn of_judge(property: Property) -> Self {
        let mut properties = Self::from(ModelProperty::Verdict(property));
        if property == Property::RightfulHolderRefused {
            properties |= ModelProperty::LockedOut;
        }
        properties
    }

    /// What an event violates by itself, without a judge.
    pub(crate) fn violated_by_event(event: &Event) -> Self {
        match event.kind {
            EventKind::Released { client, holder, .. } if client != holder => {
                ModelProperty::ForeignRelease.into()
            }
            kind if kind.denied() == Some(Denied::NoTokenLeft) => ModelProperty::NoToken.into(),
            _ => Self::EMPTY,
        }
    }

    /// What the simulator finds in one run of a timeline.
    pub(crate) fn violated_by_run(parsed: &Parsed, run: &Run) -> Self {
        let timeline = &parsed.timeline;
        let failed = run.verdicts.iter().filter(|verdict| !verdict.holds());
        let mut violated: Self =
            failed.map(|verdict| ModelProperty::Verdict(verdict.property)).collect();
        for event in &run.events {
            violated |= Self::violated_by_event(event);
        }

        if locks_out(&run.events) {
            violated |= ModelProperty::LockedOut;
        }
        if !run.missed_goals.is_empty() {
            violated |= ModelProperty::GoalMissed;
        }
        if deadlock(timeline, &run.events).is_some() {
            violated |= ModelProperty::Deadlock;
        }
        let is_for_ever =
            |starved: Starved| timeline.locks[starved.wait.lock.index()].lease.value == Ms::FOREVER;
        if starved(timeline, &run.events).is_some_and(is_for_ever) {
            violated |= ModelProperty::Stuck;
        }
        violated
    }
}
