//! The simulator's judges, by number. Each judges the same events in the same state only once.

use super::{
    parts::Rules,
    property::{ModelProperty, PropertySet},
};
use crate::{
    explore::{
        scenario::{FaultKind, Step},
        search::{Interned, NumberMap},
    },
    ids::{LockId, StoreId},
    lease::Grant,
    sim::Event,
    timeline::ast::{Action, Statement, StoreFault, Travel},
    verdict::{Forgets, Seen, Watch},
};

/// For each watch, the number of its state, or of the events that it minds.
pub(super) type Numbers = [u32; Watch::COUNT];

/// The number of no events, and of no grants.
pub(super) const NONE: u32 = 0;

#[derive(Default)]
pub(super) struct Judges {
    pub(super) first: Numbers,
    pub(super) watches: Interned<Watch>,
    pub(super) grants: Interned<Vec<(LockId, Grant)>>,
    events: Interned<Vec<Event>>,
    /// By watch, events and grants.
    judged: NumberMap<(u32, u32, u32), (u32, PropertySet)>,
    forgets: Forgets,
    /// The properties that somebody wants to know about.
    tracked: PropertySet,
    /// By watch: none of its properties is tracked, so it stays as it was at the start.
    rests: [bool; Watch::COUNT],
}

impl Judges {
    pub(super) fn new(rules: Rules) -> Self {
        let mut judges =
            Self { forgets: forgets(rules), tracked: PropertySet::all(), ..Self::default() };
        judges.grants.number(Vec::new());
        judges.events.number(Vec::new());
        judges.first = Watch::all(&rules.scenario.timeline).map(|it| judges.watches.number(it));
        judges
    }

    pub(super) fn track(&mut self, tracked: PropertySet) {
        if tracked == self.tracked {
            return;
        }
        self.tracked = tracked;
        self.judged.clear();
        self.rests = self.first.map(|watch| {
            let mut properties = self.watches[watch].properties().iter();
            properties.all(|property| !tracked.intersects(PropertySet::of_judge(*property)))
        });
    }

    pub(super) fn tracks(&self, property: ModelProperty) -> bool {
        self.tracked.contains(property)
    }

    /// Shares out the events of a move.
    pub(super) fn share(&mut self, events: &[Event]) -> Numbers {
        self.first.map(|watch| {
            let minded = events.iter().filter(|it| self.watches[watch].minds(it));
            let minded: Vec<_> = minded.map(|it| Event { line: None, ..it.clone() }).collect();
            if minded.is_empty() { NONE } else { self.events.number(minded) }
        })
    }

    /// Shows each watch its events. Returns the tracked properties that those violate.
    pub(super) fn judge(
        &mut self,
        watches: &mut [u32],
        events: Numbers,
        grants: u32,
    ) -> PropertySet {
        let mut all = PropertySet::EMPTY;
        for (place, (watch, events)) in watches.iter_mut().zip(events).enumerate() {
            if self.rests[place] {
                *watch = self.first[place];
            } else if events != NONE {
                let key = (*watch, events, if place == Watch::STORES { grants } else { NONE });
                let (after, violated) =
                    self.judged.get(&key).copied().unwrap_or_else(|| self.judge_anew(key));
                *watch = after;
                all |= violated;
            }
        }
        all
    }

    fn judge_anew(&mut self, key @ (watch, events, grants): (u32, u32, u32)) -> (u32, PropertySet) {
        let mut watch = self.watches[watch].clone();
        let mut violated = PropertySet::EMPTY;
        watch.see(&self.events[events], &self.grants[grants], |seen| {
            violated |= match seen {
                Seen::Violated(property) => ModelProperty::Verdict(property),
                Seen::LockedOut => ModelProperty::LockedOut,
            }
        });
        watch.forget(&self.forgets);
        watch.reset(|property| !self.tracked.intersects(PropertySet::of_judge(property)));
        let judged = (self.watches.number(watch), violated & self.tracked);
        self.judged.insert(key, judged);
        judged
    }

    pub(super) fn bytes(&self) -> usize {
        self.watches.bytes + self.events.bytes + 24 * self.judged.capacity()
    }
}

/// What can't matter to the judges under these rules.
fn forgets(rules: Rules) -> Forgets {
    if !rules.reductions.forget {
        return Forgets::default();
    }
    let scenario = rules.scenario;
    let steps = &scenario.steps[..scenario.own_steps];
    let writes = || steps.iter().filter_map(Step::write);
    let restores = |step: &Step| {
        matches!(step.statement, Statement::StoreFault(_, StoreFault::Restore { .. }))
    };
    let repeats = rules.may_add(FaultKind::Duplicate)
        || writes().any(|write| write.travel.copy.is_some())
        || steps.iter().any(|step| matches!(step.action(), Some(Action::Retry(_))));
    // A write that was made from a read has to know whether a later write only repeated what it read.
    let compares_with_read = repeats && writes().any(|write| write.from_read);
    let has_gateway = scenario.timeline.stores.iter().any(|store| store.forwards.is_some());
    let is_only_added_to = |store: &StoreId| {
        let mut own = writes().filter(|write| write.store == *store);
        !has_gateway && own.all(|write| write.adds && !write.from_read)
    };
    let stores = (0..).map(StoreId).take(scenario.timeline.stores.len());
    Forgets {
        replaced_writes: !compares_with_read && !steps.iter().any(restores),
        only_added_to: stores.filter(is_only_added_to).collect(),
        done_writes: writes_once(rules),
        grant_order: !steps.iter().any(|step| matches!(step.action(), Some(Action::Mint(_)))),
    }
}

/// Whether each write arrives once and in order, and no store forgets any.
fn writes_once(Rules { scenario, options, .. }: Rules) -> bool {
    let is_plain = |step: &Step| match (&step.statement, step.write()) {
        (
            Statement::Do(_, Action::Retry(_))
            | Statement::StoreFault(..)
            | Statement::ClientFault(..),
            _,
        ) => false,
        (_, write) => write.is_none_or(|it| {
            Travel { delay: None, ..it.travel } == Travel::default()
                && it.key.is_none()
                && it.task.is_none()
        }),
    };
    options.faults == 0
        && options.in_order
        && scenario.timeline.stores.iter().all(|it| it.forwards.is_none())
        && scenario.steps[..scenario.own_steps].iter().all(is_plain)
}
