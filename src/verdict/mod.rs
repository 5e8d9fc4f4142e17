//! Verdicts on a run: one for each property that people expect of a lock.

mod believe;
mod design;
mod effects;
mod expectation;
mod goals;
mod grants;
mod headline;
mod jobs;
mod lost;
mod outage;
mod outcome;
mod path;
mod reads;
mod waits;
mod watch;
mod worst;
mod writes;

pub use crate::timeline::ast::Property;
pub(crate) use design::uses_lock;
pub use expectation::Checked;
pub(crate) use goals::missed_goals;
pub(crate) use headline::Detail;
pub use headline::Headline;
pub(crate) use outage::{Outage, OutageCause};
pub use outcome::{Impact, Outcome};
pub(crate) use waits::{Starved, Stuck, Wait, deadlock, starved};
#[doc(hidden)]
pub use watch::locks_out;
pub(crate) use watch::{Forgets, Seen, Watch};
pub(crate) use worst::job_twice;

#[doc(hidden)]
pub use {
    expectation::{Actual, Expected, check_expectations},
    goals::MissedGoal,
    path::{Step, path},
    worst::loses_by_repeating,
};

use crate::{
    ids::LockId,
    sim::{Event, EventId, Moment},
    time::Ms,
    timeline::ast::Timeline,
};
use std::rc::Rc;

/// One violation of a property.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Violation {
    /// When it happened.
    pub at: Ms,
    /// The events that caused it; the last one is the violation itself.
    pub events: Vec<EventId>,
}

/// The verdict on one property.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Verdict {
    /// The property.
    pub property: Property,
    /// Every violation, in order. Empty if the property holds.
    pub violations: Vec<Violation>,
}

impl Verdict {
    /// Whether the property holds.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.violations.is_empty()
    }

    /// The first violation, if any.
    #[must_use]
    pub fn first(&self) -> Option<&Violation> {
        self.violations.first()
    }
}

/// Checks one property, one event at a time. `before` is the state just before the event.
trait Judge {
    fn see(&mut self, before: &Moment, event: &Event) -> Option<Violation>;
    /// Violations that can only be found once the run is over.
    fn at_the_end(&mut self) -> Vec<Violation> {
        Vec::new()
    }
}

/// Maps half of a lock to its whole lock, and any other lock to itself: grants of two halves count
/// as grants of one lock.
pub(crate) type Whole = Rc<[LockId]>;

fn whole(of: &Whole, lock: LockId) -> LockId {
    of.get(lock.index()).copied().unwrap_or(lock)
}

/// Checks a trace for every property, in the order of [`Property::ALL`].
#[doc(hidden)]
#[must_use]
pub fn judge(timeline: &Timeline, events: &[Event]) -> Vec<Verdict> {
    let locks = (0..).map(LockId).take(timeline.locks.len());
    let whole: Whole = locks.map(|lock| timeline.whole(lock)).collect();
    let mut judges = Property::ALL.map(|property| judge_of(property, &whole));
    let mut verdicts = Property::ALL.map(|property| Verdict { property, violations: Vec::new() });
    let mut moment = Moment::default();
    for event in events {
        for (judge, verdict) in judges.iter_mut().zip(&mut verdicts) {
            verdict.violations.extend(judge.see(&moment, event));
        }
        moment.apply(event);
    }
    for (judge, verdict) in judges.iter_mut().zip(&mut verdicts) {
        verdict.violations.extend(judge.at_the_end());
    }
    verdicts.into()
}

/// Watches for violations of this property.
fn judge_of(property: Property, whole: &Whole) -> Box<dyn Judge> {
    let whole = || whole.clone();
    match property {
        Property::AcknowledgedWriteLost => Box::new(lost::LostWrites::new(whole())),
        Property::EffectDoubled => Box::<effects::Doubled>::default(),
        Property::Oversold => Box::new(effects::Oversold),
        Property::PartialEffect => Box::<effects::Partial>::default(),
        Property::JobRanTwice => Box::new(jobs::Repeats::new(whole())),
        Property::StaleReadServed => Box::<reads::StaleReads>::default(),
        Property::TokensRegressed => Box::new(writes::Regressions::new(whole())),
        Property::NonHolderWriteAccepted => Box::new(writes::NonHolders::new(&whole())),
        Property::RightfulHolderRefused => Box::<writes::RefusedHolders>::default(),
        Property::GrantOrderBroken => Box::new(grants::GrantOrder::new(whole())),
        Property::TwoBelieveTheyHold => Box::new(believe::Believers::new(whole())),
    }
}
