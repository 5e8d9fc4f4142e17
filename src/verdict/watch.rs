//! Judges as part of a state: two runs with equal watches are judged alike from then on.

use super::{
    Judge, Whole,
    believe::Believers,
    effects::{Doubled, Oversold, Partial},
    grants::GrantOrder,
    jobs::Repeats,
    lost::LostWrites,
    reads::StaleReads,
    writes::{NonHolders, RefusedHolders, Regressions},
};
use crate::{
    ids::{LockId, StoreId},
    lease::Grant,
    sim::{Change, Event, EventKind, Moment},
    timeline::ast::{Property, Timeline},
};

/// A violation that a watch has seen.
#[derive(Clone, Copy)]
pub(crate) enum Seen {
    Violated(Property),
    /// The kind of [`Property::RightfulHolderRefused`] that is harm.
    LockedOut,
}

/// What judges may forget, because nothing that could still happen makes it matter.
#[derive(Default)]
pub(crate) struct Forgets {
    /// The writes that no row shows any more.
    pub(crate) replaced_writes: bool,
    /// With `replaced_writes`: all writes to these stores, in which nothing is ever overwritten.
    pub(crate) only_added_to: Vec<StoreId>,
    /// What counts only if a write arrives twice, or after a later one of its client.
    pub(crate) done_writes: bool,
    /// What counts only if a token is minted after those of later grants.
    pub(crate) grant_order: bool,
}

/// The properties of the watch over the stores.
const OF_STORES: [Property; 8] = [
    Property::AcknowledgedWriteLost,
    Property::EffectDoubled,
    Property::Oversold,
    Property::PartialEffect,
    Property::StaleReadServed,
    Property::TokensRegressed,
    Property::NonHolderWriteAccepted,
    Property::RightfulHolderRefused,
];

/// The judges that look at one kind of event.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Watch(Judges);

#[derive(Clone, PartialEq, Eq, Hash)]
enum Judges {
    Stores(Box<StoreJudges>),
    Grants(GrantOrder),
    Beliefs(Believers),
    Jobs(Repeats),
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct StoreJudges {
    /// Only the rows.
    moment: Moment,
    lost: LostWrites,
    doubled: Doubled,
    partial: Partial,
    stale: StaleReads,
    regressions: Regressions,
    refused: RefusedHolders,
    non_holders: NonHolders,
}

impl Watch {
    /// How many watches there are.
    pub(crate) const COUNT: usize = 4;

    /// The place of the watch over the stores: the only one that looks at the grants, or at the end of a run.
    pub(crate) const STORES: usize = 0;

    /// The watches at the start of a run. Together, they judge every property.
    pub(crate) fn all(timeline: &Timeline) -> [Self; Self::COUNT] {
        let locks = (0..).map(LockId).take(timeline.locks.len());
        let whole: Whole = locks.map(|lock| timeline.whole(lock)).collect();
        let stores = StoreJudges {
            moment: Moment::default(),
            lost: LostWrites::new(whole.clone()),
            doubled: Doubled::default(),
            partial: Partial::default(),
            stale: StaleReads::default(),
            regressions: Regressions::new(whole.clone()),
            refused: RefusedHolders::default(),
            non_holders: NonHolders::new(&whole),
        };
        [
            Judges::Stores(Box::new(stores)),
            Judges::Grants(GrantOrder::new(whole.clone())),
            Judges::Beliefs(Believers::new(whole.clone())),
            Judges::Jobs(Repeats::new(whole)),
        ]
        .map(Self)
    }

    /// Whether this event can matter to it.
    pub(crate) fn minds(&self, event: &Event) -> bool {
        use EventKind as Is;
        match (&self.0, event.kind) {
            (Judges::Stores(_), Is::WriteSent { request, .. }) => request.task.is_some(),
            (Judges::Stores(_), Is::ReadServed { cached, token, .. }) => cached || token.is_some(),
            (Judges::Stores(_) | Judges::Jobs(_), Is::Crashed { .. })
            | (
                Judges::Stores(_),
                Is::StoreFault { .. } | Is::StepLost { .. } | Is::WriteSkipped { .. },
            )
            | (
                Judges::Grants(_),
                Is::Granted { .. } | Is::ToldWrongly { .. } | Is::Minted { .. },
            )
            | (Judges::Jobs(_), Is::JobStarted { .. } | Is::JobEnded { .. }) => true,
            (Judges::Stores(_), kind) => kind.request().is_some() || kind.row().is_some(),
            (Judges::Beliefs(_), _) => {
                let mut changes = event.changes.iter();
                changes.any(|it| matches!(it, Change::Belief { .. } | Change::Forgot { .. }))
            }
            (Judges::Grants(_) | Judges::Jobs(_), _) => false,
        }
    }

    /// Judges events that happen while these grants are valid.
    pub(crate) fn see(
        &mut self,
        events: &[Event],
        grants: &[(LockId, Grant)],
        mut found: impl FnMut(Seen),
    ) {
        let (property, judge): (_, &mut dyn Judge) = match &mut self.0 {
            Judges::Stores(judges) => {
                judges.moment.keep_rows_with(grants);
                events.iter().for_each(|event| judges.see(event, &mut found));
                return judges.moment.keep_rows_with(&[]);
            }
            Judges::Grants(judge) => (Property::GrantOrderBroken, judge),
            Judges::Beliefs(judge) => (Property::TwoBelieveTheyHold, judge),
            Judges::Jobs(judge) => (Property::JobRanTwice, judge),
        };
        for event in events {
            if judge.see(&Moment::default(), event).is_some() {
                found(Seen::Violated(property));
            }
        }
    }

    /// Forgets what can't matter.
    pub(crate) fn forget(&mut self, forgets: &Forgets) {
        match &mut self.0 {
            Judges::Stores(judges) => {
                if forgets.replaced_writes {
                    judges.lost.forget_replaced(&judges.moment, &forgets.only_added_to);
                }
                if forgets.done_writes {
                    judges.lost.forget_answers();
                    judges.doubled.forget();
                    judges.refused.forget();
                }
            }
            Judges::Grants(judge) if forgets.grant_order => judge.forget_order(),
            Judges::Grants(_) | Judges::Beliefs(_) | Judges::Jobs(_) => {}
        }
    }

    /// The properties that it judges.
    pub(crate) fn properties(&self) -> &'static [Property] {
        match self.0 {
            Judges::Stores(_) => &OF_STORES,
            Judges::Grants(_) => &[Property::GrantOrderBroken],
            Judges::Beliefs(_) => &[Property::TwoBelieveTheyHold],
            Judges::Jobs(_) => &[Property::JobRanTwice],
        }
    }

    /// Of the judges that share a watch, those whose verdict isn't wanted forget everything.
    pub(crate) fn reset(&mut self, is_unwanted: impl Fn(Property) -> bool) {
        let Judges::Stores(judges) = &mut self.0 else { return };
        for property in OF_STORES.into_iter().filter(|property| is_unwanted(*property)) {
            match property {
                Property::AcknowledgedWriteLost => judges.lost.reset(),
                Property::EffectDoubled => judges.doubled = Doubled::default(),
                Property::PartialEffect => judges.partial = Partial::default(),
                Property::TokensRegressed => judges.regressions.reset(),
                Property::RightfulHolderRefused => judges.refused.forget(),
                // The others remember nothing.
                _ => {}
            }
        }
    }

    /// Whether a task would be half done if the run ended here.
    pub(crate) fn is_half_done(&self) -> bool {
        matches!(&self.0, Judges::Stores(it) if !it.partial.clone().at_the_end().is_empty())
    }
}

impl StoreJudges {
    fn see(&mut self, event: &Event, found: &mut impl FnMut(Seen)) {
        if self.refused.see(&self.moment, event).is_some() {
            found(Seen::Violated(Property::RightfulHolderRefused));
            if self.refused.locks_out(event) {
                found(Seen::LockedOut);
            }
        }
        let judges: [(Property, &mut dyn Judge); 7] = [
            (Property::AcknowledgedWriteLost, &mut self.lost),
            (Property::EffectDoubled, &mut self.doubled),
            (Property::Oversold, &mut Oversold),
            (Property::PartialEffect, &mut self.partial),
            (Property::StaleReadServed, &mut self.stale),
            (Property::TokensRegressed, &mut self.regressions),
            (Property::NonHolderWriteAccepted, &mut self.non_holders),
        ];
        for (property, judge) in judges {
            if judge.see(&self.moment, event).is_some() {
                found(Seen::Violated(property));
            }
        }
        self.stale.forget();
        self.moment.apply(event);
    }
}

/// Whether a store locks out a lock holder in this run. A conflict with a version or a unique key doesn't.
#[must_use]
pub fn locks_out(events: &[Event]) -> bool {
    let (mut judge, mut moment) = (RefusedHolders::default(), Moment::default());
    events.iter().any(|event| {
        let is_refused = judge.see(&moment, event).is_some();
        moment.apply(event);
        is_refused && judge.locks_out(event)
    })
}
