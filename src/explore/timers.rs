//! What takes time in an order. The model lets any timer end at any point; these are the limits that it leaves out.

use super::{
    model::{Choice, Kind, Move, Pending, World},
    pace::Pace,
    search::{Marks, Model},
};
use crate::{
    ids::{LockId, StoreId},
    lease::Deadline,
    sim::{Change, Event, EventKind, Task},
    time::Ms,
    timeline::ast::LockFault,
};

/// A write at a store: its step, and whether it's the copy.
type Delivery = (usize, bool, StoreId);

/// Something that runs for a given time. Clients are given by their index, and jobs and waits by their step.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Timer {
    Lock(LockId, Deadline),
    /// From a store's check to its write.
    Gap(Delivery),
    Forward(Delivery),
    Job(usize),
    Wait(usize),
    Renewal(usize),
    Belief(usize, LockId),
    Place(usize, LockId),
}

impl Timer {
    fn of(task: &Pending) -> Option<Self> {
        match *task {
            Task::Apply { request, line, .. } => {
                Some(Self::Gap((line, request.copy, request.store)))
            }
            Task::Arrive { request, line, .. } if request.forwarded => {
                Some(Self::Forward((line, request.copy, request.store)))
            }
            Task::EndJob { line, .. } => Some(Self::Job(line)),
            Task::RenewForJob(line) => Some(Self::Renewal(line)),
            _ => None,
        }
    }

    /// When it ends among the things of one moment. `None` if a pause or a slow store can put that off.
    fn rank(self) -> Option<Rank> {
        match self {
            Self::Lock(..) => Some(Rank::Deadline),
            Self::Gap(_) => Some(Rank::Message),
            Self::Forward(_)
            | Self::Job(_)
            | Self::Wait(_)
            | Self::Renewal(_)
            | Self::Belief(..)
            | Self::Place(..) => None,
        }
    }
}

/// The order in which the simulator does the things of one moment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Rank {
    Deadline,
    Message,
    /// A client does something that has no line of its own.
    Client,
    Line,
}

/// A move of an order, with all that its timing depends on.
#[derive(Clone)]
pub(super) struct Transition {
    pub(super) made: Move,
    pub(super) variant: usize,
    /// The state before it.
    pub(super) before: Vec<u32>,
    pub(super) after: Vec<u32>,
    pub(super) marks: Marks,
    /// What was pending, and happens now.
    pub(super) task: Option<Pending>,
    pub(super) events: Vec<Event>,
    pub(super) changed: Vec<LockId>,
    pub(super) ends: Option<Timer>,
    /// The lease ends early, because the lock service's clock is set.
    pub(super) by_clock: bool,
    pub(super) rank: Rank,
}

impl Transition {
    pub(super) fn new(world: &mut World, before: &[u32], choice: Choice) -> Option<Self> {
        let (made, mut after) = (world.move_of(choice), before.to_vec());
        let marks = world.next(&mut after, choice)?;
        let touched = world.make(before, choice)?;
        let (mut task, options) = (None, world.rules.options);
        let restarts =
            touched.events.first().is_some_and(|it| matches!(it.kind, EventKind::Restarted { .. }));
        let (ends, rank) = match made.kind {
            Kind::Step if world.actor(before, made.actor?).sleeps => {
                (Some(Timer::Wait(made.step?)), Rank::Client)
            }
            Kind::Step | Kind::Fault(_) => (None, if restarts { Rank::Client } else { Rank::Line }),
            Kind::Pending(place, _) => {
                let task = task.insert(world.actor(before, made.actor?).pending[place]);
                let is_own = matches!(
                    task,
                    Task::EndJob { .. } | Task::RenewForJob(_) | Task::GuardedWrite(..)
                );
                (Timer::of(task), if is_own { Rank::Client } else { Rank::Message })
            }
            Kind::Hear => (None, Rank::Client),
            Kind::Notice(lock) => (Some(Timer::Belief(made.actor?, lock)), Rank::Client),
            Kind::Lapse(lock) => (Some(Timer::Place(made.actor?, lock)), Rank::Deadline),
            Kind::Pass(lock, deadline) => (Some(Timer::Lock(lock, deadline)), Rank::Deadline),
        };
        let mut transition = Self {
            made,
            variant: choice.variant as usize,
            before: before.to_vec(),
            after,
            marks,
            task,
            events: touched.events,
            changed: touched.changed,
            ends,
            by_clock: false,
            rank,
        };
        if options.short_pauses && !options.clocks_agree && transition.expires().is_some() {
            transition.expire_by_clock();
        }
        Some(transition)
    }

    /// The lock whose lease ends with this move, unless it's on several nodes.
    pub(super) fn expires(&self) -> Option<LockId> {
        match self.made.kind {
            Kind::Pass(lock, Deadline::Lease { node: None, .. }) => Some(lock),
            _ => None,
        }
    }

    /// The lease ends because the lock service's clock is set, whenever that is.
    pub(super) fn expire_by_clock(&mut self) {
        self.by_clock = true;
        self.ends = None;
        self.rank = Rank::Line;
    }

    /// The moves of a way from the start.
    pub(super) fn all(world: &mut World, way: &[Choice]) -> Option<Vec<Self>> {
        let (start, mut transitions) = (world.start(), Vec::<Self>::new());
        for choice in way {
            transitions.push(Self::new(
                world,
                transitions.last().map_or(&start, |it| &it.after),
                *choice,
            )?);
        }
        Some(transitions)
    }

    pub(super) fn has(&self, is_it: impl Fn(EventKind) -> bool) -> bool {
        self.events.iter().any(|it| is_it(it.kind))
    }

    /// How long a timer of this length has run by now, in milliseconds: at least, and at most.
    pub(super) fn elapsed(&self, timer: Timer, length: Ms, pace: Pace) -> (i64, Option<i64>) {
        let (length, ends) = (i64::from(length.0), self.ends == Some(timer));
        let most = match timer {
            Timer::Job(_) | Timer::Wait(_) if pace == Pace::Steady => Some(length),
            _ => timer.rank().map(|rank| length - i64::from(!ends && self.rank > rank)),
        };
        (if ends { length } else { 0 }, most)
    }

    /// Whether a timer starts now, or starts over. A lease that comes back from a replica has started earlier.
    pub(super) fn starts(&self, timer: Timer, is_new: bool) -> bool {
        match timer {
            Timer::Lock(of, Deadline::Lease { grant: number, .. }) => self.has(|kind| match kind {
                EventKind::Granted { lock, grant, .. } | EventKind::Renewed { lock, grant, .. } => {
                    (lock, grant.number) == (of, number)
                }
                EventKind::LockFault { lock, fault: LockFault::Failover { renewing, .. } } => {
                    lock == of && renewing
                }
                _ => false,
            }),
            Timer::Belief(actor, of) => {
                let believes = |it: &Change| matches!(*it, Change::Belief { client, lock, .. } if (client.index(), lock) == (actor, of));
                let is_news = |it: &&Event| {
                    !matches!(it.kind, EventKind::ClockSet { .. } | EventKind::Minted { .. })
                };
                is_new
                    || self.events.iter().filter(is_news).any(|it| it.changes.iter().any(believes))
            }
            _ => is_new,
        }
    }
}

/// The timers that run in this state, and their lengths.
pub(super) fn timers(world: &World, state: &[u32]) -> Vec<(Timer, Ms)> {
    let (scenario, service) = (world.rules.scenario, &world.service(state).part);
    let (stores, mut all) = (&scenario.timeline.stores, Vec::new());
    for lock in scenario.locks() {
        all.extend(
            service.leases.deadlines(lock).into_iter().map(|it| (Timer::Lock(lock, it.0), it.1)),
        );
    }
    all.extend(service.queued().map(|(client, lock, _)| {
        (
            Timer::Place(client.index(), lock),
            service.leases.settings(lock).map_or(Ms::ZERO, |it| it.lease),
        )
    }));
    let length = |timer| match timer {
        Timer::Gap((.., store)) => stores[store.index()].gap.map(|it| it.value),
        Timer::Forward((.., to)) => {
            let gateways = stores.iter().zip(&scenario.forwards_after);
            gateways.filter(|it| it.0.forwards.is_some_and(|it| it.to == to)).map(|it| *it.1).min()
        }
        Timer::Job(step) => Some(scenario.steps[step].job()?.length.value),
        Timer::Wait(step) => scenario.steps[step].wait(),
        Timer::Renewal(step) => Some(scenario.steps[step].job()?.renewing?.value),
        Timer::Lock(..) | Timer::Belief(..) | Timer::Place(..) => None,
    };
    for (index, script) in scenario.scripts.iter().enumerate() {
        let actor = world.actor(state, index);
        let wait = actor.next_op(scenario).filter(|_| actor.sleeps).and_then(|op| op.statement());
        let own = actor.pending.iter().filter_map(Timer::of).chain(wait.map(Timer::Wait));
        all.extend(own.filter_map(|timer| Some((timer, length(timer)?))));
        let beliefs = actor
            .client
            .machine
            .beliefs()
            .filter(|it| it.1.holds && script.stops_with.contains(&it.0));
        all.extend(beliefs.map(|(lock, belief)| (Timer::Belief(index, lock), belief.until)));
    }
    all
}
