//! The simulator's judges, by number. Each judges the same events in the same state only once.

use super::parts::Rules;
use crate::{
    explore::{
        intern::{Interned, NumberMap},
        marks,
        scenario::Step,
        search::Marks,
    },
    ids::LockId,
    lease::Grant,
    sim::Event,
    timeline::ast::{Action, Statement, Travel},
    verdict::{Seen, Watch},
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
    judged: NumberMap<(u32, u32, u32), (u32, Marks)>,
    forgets_replaced: bool,
    forgets_grants: bool,
}

impl Judges {
    pub(super) fn new(rules: Rules) -> Self {
        let mints =
            rules.scenario.steps.iter().any(|it| matches!(it.action(), Some(Action::Mint(_))));
        let mut judges = Self {
            forgets_replaced: rules.reductions.forget && writes_once(rules),
            forgets_grants: rules.reductions.forget && !mints,
            ..Self::default()
        };
        judges.grants.number(Vec::new());
        judges.events.number(Vec::new());
        judges.first = Watch::all(&rules.scenario.timeline).map(|it| judges.watches.number(it));
        judges
    }

    /// Shares out the events of a move.
    pub(super) fn share(&mut self, events: &[Event]) -> Numbers {
        self.first.map(|watch| {
            let minded = events.iter().filter(|it| self.watches[watch].minds(it));
            let minded: Vec<_> = minded.map(|it| Event { line: None, ..it.clone() }).collect();
            if minded.is_empty() { NONE } else { self.events.number(minded) }
        })
    }

    /// Shows each watch its events.
    pub(super) fn judge(&mut self, watches: &mut [u32], events: Numbers, grants: u32) -> Marks {
        let mut all = 0;
        for (place, (watch, events)) in watches.iter_mut().zip(events).enumerate() {
            if events != NONE {
                let key = (*watch, events, if place == Watch::STORES { grants } else { NONE });
                let (after, marks) =
                    self.judged.get(&key).copied().unwrap_or_else(|| self.judge_anew(key));
                (*watch, all) = (after, all | marks);
            }
        }
        all
    }

    fn judge_anew(&mut self, key @ (watch, events, grants): (u32, u32, u32)) -> (u32, Marks) {
        let (mut watch, mut all) = (self.watches[watch].clone(), 0);
        watch.see(&self.events[events], &self.grants[grants], |seen| {
            all |= match seen {
                Seen::Violated(property) => marks::of(property),
                Seen::LockedOut => marks::LOCKED_OUT,
            }
        });
        if self.forgets_replaced {
            watch.forget_replaced();
        }
        if self.forgets_grants {
            watch.forget_grants();
        }
        let judged = (self.watches.number(watch), all);
        self.judged.insert(key, judged);
        judged
    }

    pub(super) fn bytes(&self) -> usize {
        self.watches.bytes + self.events.bytes + 24 * self.judged.capacity()
    }
}

/// Whether each write arrives once and in order, and no store forgets any: what it replaces never comes back.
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
