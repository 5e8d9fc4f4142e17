//! A move of the model as a transition of a timed automaton: what it requires of each timer's clock (its guard), and
//! which clocks it resets.

use super::{
    pace::Pace,
    timers::{RunningTimer, Timer, is_running},
};
use crate::{
    explore::{
        model::{Choice, Kind, Move, Pending, PropertySet, World},
        search::Model,
    },
    ids::LockId,
    lease::Deadline,
    sim::{Change, Event, EventKind, Task},
    time::Ms,
    timeline::ast::LockFault,
};

/// A transition's priority: of the things that are due in the same millisecond, the simulator does the lowest rank first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Rank {
    Deadline,
    Message,
    /// A client does something that has no line of its own.
    Client,
    Line,
}

/// The values that one clock may have when a transition is taken: `min <= clock <= max`, in milliseconds.
///
/// The guard includes the invariant of the state that the transition leaves, such as "a lease that is still valid is no
/// older than its length". Clocks only grow while time passes, so an upper bound that holds at the end has held throughout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Guard {
    pub(crate) min: i64,
    pub(crate) max: Option<i64>,
}

/// A move from one state to the next, with everything that its timing depends on.
#[derive(Clone)]
pub(crate) struct Transition {
    pub(crate) made: Move,
    /// Which variant of the move was chosen: what a replica lacks, or what a clock shows.
    pub(crate) variant: usize,
    pub(crate) before: Vec<u32>,
    pub(crate) after: Vec<u32>,
    pub(crate) violated: PropertySet,
    /// The task that was pending, and happens now.
    pub(crate) task: Option<Pending>,
    pub(crate) events: Vec<Event>,
    /// The locks whose replicas have something new to learn.
    pub(crate) changed: Vec<LockId>,
    /// The timer whose end triggers this transition.
    pub(crate) ends: Option<Timer>,
    /// The lease ends early, because the lock service's clock is set.
    pub(crate) expires_by_clock_jump: bool,
    pub(crate) rank: Rank,
}

impl Transition {
    /// Makes a move in the untimed model. `None` if the move isn't possible there.
    pub(crate) fn new(world: &mut World, before: &[u32], choice: Choice) -> Option<Self> {
        let made = world.move_of(choice);
        let mut after = before.to_vec();
        let violated = world.next_state(&mut after, choice)?;
        // `next_state` doesn't return the move's events, so the move is made once more.
        let touched = world.make(before, choice)?;
        let trigger = Trigger::of(world, before, made, &touched.events)?;

        let mut transition = Self {
            made,
            variant: choice.variant as usize,
            before: before.to_vec(),
            after,
            violated,
            task: trigger.task,
            events: touched.events,
            changed: touched.changed,
            ends: trigger.timer,
            expires_by_clock_jump: false,
            rank: trigger.rank,
        };

        // No pause may outlast the lease, so a jump of the clock has to account for its end.
        if world.rules.options.lets_clocks_jump() && transition.expires().is_some() {
            transition.expire_by_clock();
        }
        Some(transition)
    }

    /// The transitions that these choices make, from the initial state. `None` if one of them isn't possible.
    pub(crate) fn all(world: &mut World, path: &[Choice]) -> Option<Vec<Self>> {
        let start = world.init_state();
        let mut transitions: Vec<Self> = Vec::new();
        for choice in path {
            let before = transitions.last().map_or(&start, |previous| &previous.after);
            let transition = Self::new(world, before, *choice)?;
            transitions.push(transition);
        }
        Some(transitions)
    }

    /// The lock whose lease ends with this transition, unless the lock is on several nodes.
    pub(crate) fn expires(&self) -> Option<LockId> {
        match self.made.kind {
            Kind::Pass(lock, Deadline::Lease { node: None, .. }) => Some(lock),
            _ => None,
        }
    }

    /// Makes the lease end because a line sets the lock service's clock, which needn't wait for the lease's timer.
    pub(crate) fn expire_by_clock(&mut self) {
        self.expires_by_clock_jump = true;
        self.ends = None;
        self.rank = Rank::Line;
    }

    /// Whether one of the transition's events is of such a kind.
    pub(crate) fn has(&self, is_wanted: impl Fn(EventKind) -> bool) -> bool {
        self.events.iter().any(|event| is_wanted(event.kind))
    }

    /// How long a timer of this length may have run when the transition is taken.
    pub(crate) fn guard(&self, timer: Timer, length: Ms, pace: Pace) -> Guard {
        let length = i64::from(length.0);
        let min = if self.ends == Some(timer) { length } else { 0 };

        let max = match timer {
            Timer::Lock(..) => Some(self.latest_time(timer, length, Rank::Deadline)),
            Timer::Gap(_) => Some(self.latest_time(timer, length, Rank::Message)),
            Timer::Job(_) | Timer::Wait(_) if pace == Pace::Steady => Some(length),
            // A pause or a slow store can put off the end of these for any length of time.
            Timer::Forward(_)
            | Timer::Job(_)
            | Timer::Wait(_)
            | Timer::Renewal(_)
            | Timer::Belief(..)
            | Timer::Place(..) => None,
        };
        Guard { min, max }
    }

    /// The upper bound for a timer that ends punctually, with the rank `end_rank`.
    fn latest_time(&self, timer: Timer, length: i64, end_rank: Rank) -> i64 {
        // In the timer's last millisecond, its end would come first. So the bound is strict: `clock < length`.
        let is_strict = self.ends != Some(timer) && self.rank > end_rank;
        if is_strict { length - 1 } else { length }
    }

    /// Whether the transition resets this timer's clock: the timer starts, or starts over.
    pub(crate) fn resets(&self, timer: Timer, running_before: &[RunningTimer]) -> bool {
        match timer {
            // A lease that comes back from a replica wasn't running, but has started earlier. So only events count.
            Timer::Lock(lock, Deadline::Lease { grant, .. }) => self.starts_lease(lock, grant),
            Timer::Belief(actor, lock) => {
                !is_running(timer, running_before) || self.refreshes_belief(actor, lock)
            }
            _ => !is_running(timer, running_before),
        }
    }

    /// Whether the lease of this grant is granted or renewed.
    fn starts_lease(&self, leased: LockId, grant_number: u32) -> bool {
        self.has(|kind| match kind {
            EventKind::Granted { lock, grant, .. } | EventKind::Renewed { lock, grant, .. } => {
                lock == leased && grant.number == grant_number
            }
            EventKind::LockFault { lock, fault: LockFault::Failover { renewing, .. } } => {
                lock == leased && renewing
            }
            _ => false,
        })
    }

    /// Whether the client learns something new about how long its lease lasts.
    fn refreshes_belief(&self, actor: usize, leased: LockId) -> bool {
        self.events
            .iter()
            // These events change a belief, but bring no news of the lease.
            .filter(|event| {
                !matches!(event.kind, EventKind::ClockSet { .. } | EventKind::Minted { .. })
            })
            .flat_map(|event| &event.changes)
            .any(|change| match *change {
                Change::Belief { client, lock, .. } => client.index() == actor && lock == leased,
                _ => false,
            })
    }
}

/// What sets off a move, and so decides when the move can happen.
struct Trigger {
    task: Option<Pending>,
    /// The timer that has to end first.
    timer: Option<Timer>,
    rank: Rank,
}

impl Trigger {
    fn of(world: &World, before: &[u32], made: Move, events: &[Event]) -> Option<Self> {
        let trigger = match made.kind {
            Kind::Step if world.actor(before, made.actor?).sleeps => {
                Self::timeout(Timer::Wait(made.step?), Rank::Client)
            }
            // A client's restart has no line: it's the end of the downtime that the crash's line gives.
            Kind::Step | Kind::Fault(_) if begins_with_restart(events) => {
                Self::untimed(Rank::Client)
            }
            Kind::Step | Kind::Fault(_) => Self::untimed(Rank::Line),
            Kind::Pending(place, _) => Self::task(world.actor(before, made.actor?).pending[place]),
            Kind::Hear => Self::untimed(Rank::Client),
            Kind::Notice(lock) => Self::timeout(Timer::Belief(made.actor?, lock), Rank::Client),
            Kind::Lapse(lock) => Self::timeout(Timer::Place(made.actor?, lock), Rank::Deadline),
            Kind::Pass(lock, deadline) => {
                Self::timeout(Timer::Lock(lock, deadline), Rank::Deadline)
            }
        };
        Some(trigger)
    }

    fn untimed(rank: Rank) -> Self {
        Self { task: None, timer: None, rank }
    }

    fn timeout(timer: Timer, rank: Rank) -> Self {
        Self { task: None, timer: Some(timer), rank }
    }

    fn task(task: Pending) -> Self {
        let rank = match task {
            Task::EndJob { .. } | Task::RenewForJob(_) | Task::GuardedWrite(..) => Rank::Client,
            _ => Rank::Message,
        };
        Self { task: Some(task), timer: Timer::of_task(&task), rank }
    }
}

fn begins_with_restart(events: &[Event]) -> bool {
    events.first().is_some_and(|event| matches!(event.kind, EventKind::Restarted { .. }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        explore::{
            model::Rules,
            scenario::{FaultKinds, Options, Reductions, of_program},
        },
        program::parse,
    };

    const LENGTH: Ms = Ms(10_000);
    const JOB: Timer = Timer::Job(1);

    /// A worker's `acquire`, and the expiry of the lease that it gets.
    fn grant_and_expiry() -> [Transition; 2] {
        let parsed = parse("lock L  lease 10s\nworker A:\n  acquire\n  work 4s\n  release\n");
        let scenario = of_program(parsed.program().expect("the text has no errors"));
        let mut world = World::new(Rules {
            scenario: &scenario,
            options: Options::default(),
            fault_kinds: FaultKinds::EMPTY,
            reductions: Reductions::ALL,
        });

        let start = world.init_state();
        let grant = possible(&mut world, &start).remove(0);
        let mut next = possible(&mut world, &grant.after).into_iter();
        let expiry = next.find(|transition| transition.expires().is_some());
        [grant, expiry.expect("a lease can expire at any point")]
    }

    fn possible(world: &mut World, state: &[u32]) -> Vec<Transition> {
        let mut choices = Vec::new();
        world.actions(state, &mut choices);
        choices.into_iter().filter_map(|choice| Transition::new(world, state, choice)).collect()
    }

    #[test]
    fn a_lease_expires_exactly_at_its_length_and_before_a_line_of_that_millisecond() {
        let [line, expiry] = grant_and_expiry();
        let lease = expiry.ends.expect("an expiry ends a timer");

        assert_eq!(
            expiry.guard(lease, LENGTH, Pace::Any),
            Guard { min: 10_000, max: Some(10_000) }
        );
        assert_eq!(line.guard(lease, LENGTH, Pace::Any), Guard { min: 0, max: Some(9_999) });
    }

    #[test]
    fn a_job_has_an_upper_bound_only_if_nobody_is_paused() {
        let [_, expiry] = grant_and_expiry();

        assert_eq!(expiry.guard(JOB, LENGTH, Pace::Steady).max, Some(10_000));
        assert_eq!(expiry.guard(JOB, LENGTH, Pace::Any).max, None);
    }

    #[test]
    fn a_lease_is_reset_by_its_grant_and_a_job_by_being_new() {
        let [grant, expiry] = grant_and_expiry();
        let lease = expiry.ends.expect("an expiry ends a timer");

        assert!(grant.resets(lease, &[]));
        assert!(!expiry.resets(lease, &[]));
        assert!(expiry.resets(JOB, &[]));
        assert!(!expiry.resets(JOB, &[RunningTimer { timer: JOB, length: LENGTH }]));
    }
}
