//! Gives each transition of a path the earliest time at which the simulator would do the same, in the same order.

use super::{
    constraints::{Constraints, Times},
    path::{Path, TransitionId},
    timer_bounds::bound_timers,
    timing::Timing,
};
use crate::{
    explore::{
        model::Kind,
        scenario::Step,
        timed::{Pace, Rank, Transition, is_anybody_due, is_due},
    },
    ids::ClientId,
    sim::{EventKind, Task},
    time::Ms,
};
use std::cmp::Ordering;

/// A path with its times.
pub(super) struct Schedule<'p> {
    pub(super) path: Path<'p>,
    pub(super) timing: Timing,
    pub(super) times: Times,
}

impl<'p> Schedule<'p> {
    /// `None` if no times fit the path, for example because a job would have to outlast a lease that is longer.
    pub(super) fn new(path: Path<'p>, timing: Timing) -> Option<Self> {
        let mut constraints = Constraints::new(path.ids().map(|id| earliest_time(path, id)));
        keep_order(path, timing, &mut constraints);
        if timing.pace == Pace::Brief {
            keep_pauses_brief(path, &mut constraints);
        }
        bound_timers(path, timing, &mut constraints);
        bound_replica_lags(path, timing, &mut constraints);
        keep_order_of_clock_tokens(path, &mut constraints);

        Some(Self { path, timing, times: constraints.solve()? })
    }
}

/// Where clocks make tokens, the model has already chosen a time. Elsewhere, its time stays at zero.
fn earliest_time(path: Path, id: TransitionId) -> Ms {
    // The model's time includes the whole lease, which a jump of the lock's clock skips.
    if path[id].expires_by_clock_jump {
        return Ms::ZERO;
    }
    path.world.service(&path[id].after).time
}

/// Each transition comes after the one before it.
fn keep_order(path: Path, timing: Timing, constraints: &mut Constraints) {
    for id in path.ids().skip(1) {
        let distance = distance_to_previous(path, id, timing.spacing);
        constraints.at_least(id.previous(), id, distance.0.into());

        // At a steady pace nobody is paused, so time can't pass while a client could go on.
        if timing.pace == Pace::Steady && is_anybody_due(path.world, &path[id].before) {
            constraints.at_most(id.previous(), id, distance.max(timing.spacing).0.into());
        }
    }
}

/// The least time between a transition and the one before it.
fn distance_to_previous(path: Path, id: TransitionId, spacing: Ms) -> Ms {
    let previous = &path[id.previous()];
    let transition = &path[id];

    // A message that nothing overtakes needs no `delay`.
    if previous.made.step == transition.made.step && delivers_message(transition) {
        return Ms::ZERO;
    }

    let tie_breaker = if can_share_millisecond(path, id) { Ms::ZERO } else { Ms(1) };
    match (previous.rank, transition.rank) {
        // A deadline has no line that would need room. Its timer decides when it comes.
        (_, Rank::Deadline) => tie_breaker,
        // A rival may take the lock at the very moment at which it expires.
        (Rank::Deadline, Rank::Line) if is_by_rival(path, id) => Ms::ZERO,
        _ => tie_breaker.max(spacing),
    }
}

/// Whether the transition is the arrival of a request or an answer. A client's duplicate always takes longer.
fn delivers_message(transition: &Transition) -> bool {
    match transition.task {
        Some(Task::Arrive { request, .. }) => !request.copy || request.forwarded,
        Some(Task::Ask(request)) => !request.copy,
        Some(Task::Apply { .. } | Task::Answer { .. }) => true,
        _ => false,
    }
}

/// Whether a transition is made by somebody other than the client whose deadline has just passed.
fn is_by_rival(path: Path, id: TransitionId) -> bool {
    let affected = path[id.previous()].events.first().and_then(|event| event.kind.client());
    affected.map(ClientId::index) != path[id].made.actor
}

/// Whether the simulator would keep a transition behind the previous one if both had the same time.
fn can_share_millisecond(path: Path, id: TransitionId) -> bool {
    let previous = &path[id.previous()];

    // A `check` becomes an `expect` line, which sees everything that happens in its millisecond.
    let is_wait = path.step(id.previous()).and_then(Step::wait).is_some();
    if previous.made.kind == Kind::Step && previous.events.is_empty() && !is_wait {
        return false;
    }

    match previous.rank.cmp(&path[id].rank) {
        Ordering::Less => true,
        // Lines run in the order of the text. Two messages, or two clients, might be taken in either order.
        Ordering::Equal => matches!(previous.rank, Rank::Deadline | Rank::Line),
        Ordering::Greater => false,
    }
}

/// Between two of its transitions, no client loses as much time as the shortest lease lasts.
fn keep_pauses_brief(path: Path, constraints: &mut Constraints) {
    let scenario = path.scenario();
    let Some(lease) = scenario.locks().map(|lock| scenario.lease(lock)).min() else { return };

    for id in path.ids() {
        let Some(actor) = path[id].made.actor else { continue };
        let Some(busy) = busy_time(path, id, actor) else { continue };
        let next = path.find_from(id.next(), |later| later.made.actor == Some(actor));
        let max = i64::from(busy.0) + i64::from(lease.0) - 1;
        constraints.at_most(id, next.min(path.last()), max);
    }
}

/// How long an actor needs until its next transition if it isn't paused. `None` if it waits for somebody else.
fn busy_time(path: Path, id: TransitionId, actor: usize) -> Option<Ms> {
    let transition = &path[id];
    let begins_wait = path.world.actor(&transition.after, actor).sleeps;
    let begins_job = transition.has(|kind| matches!(kind, EventKind::JobStarted { .. }));

    match path.step(id) {
        Some(step) if begins_wait || begins_job => step.length(),
        _ => is_due(path.world, &transition.after, actor).then_some(Ms::ZERO),
    }
}

/// A failover loses what happened within its lag, and nothing before that.
fn bound_replica_lags(path: Path, timing: Timing, constraints: &mut Constraints) {
    for failover in path.ids() {
        let Some((lock, lag)) = path.step(failover).and_then(Step::failover) else { continue };
        let first_lost = path.first_lost(failover, lock);
        let mut replicated = TransitionId::FIRST.up_to(first_lost);
        let last_kept = replicated.rfind(|id| path[*id].changed.contains(&lock));

        if timing.keeps_lag && lag > Ms::ZERO {
            constraints.at_most(first_lost, failover, i64::from(lag.0) - 1);
            if let Some(last_kept) = last_kept {
                constraints.at_least(last_kept, failover, lag.0.into());
            }
        } else if let Some(last_kept) = last_kept
            && first_lost < failover
        {
            // The example gets a lag of its own, which has to end between these two.
            constraints.at_least(last_kept, first_lost, timing.spacing.0.max(1).into());
        }
    }
}

/// A token that a client has read from its clock.
struct ClockToken {
    read_by: TransitionId,
    shown: Ms,
    /// How far that clock was ahead of the true time, in milliseconds.
    lead: i64,
}

/// Tokens from clocks compare in the timeline as they do in the model.
fn keep_order_of_clock_tokens(path: Path, constraints: &mut Constraints) {
    let mut tokens: Vec<ClockToken> = Vec::new();
    for id in path.ids() {
        let Some(token) = new_clock_token(path, id, tokens.len()) else { continue };

        for earlier in &tokens {
            // At this distance, both clocks show the same.
            let tie = earlier.lead - token.lead;
            match token.shown.cmp(&earlier.shown) {
                Ordering::Less => constraints.at_most(earlier.read_by, id, tie - 1),
                Ordering::Greater => constraints.at_least(earlier.read_by, id, tie + 1),
                Ordering::Equal => {
                    // A clock that is behind shows 0 for a while, so any shorter distance gives a tie, too.
                    if token.shown != Ms::ZERO {
                        constraints.at_least(earlier.read_by, id, tie);
                    }
                    constraints.at_most(earlier.read_by, id, tie);
                }
            }
        }
        tokens.push(token);
    }
}

/// The token that a transition reads from a clock, if it adds one to those that were read before.
fn new_clock_token(path: Path, id: TransitionId, read_before: usize) -> Option<ClockToken> {
    let service = path.world.service(&path[id].after);
    let shown = *service.shown.get(read_before)?;
    let clock = path.actor_before(id, path.client(id)?).client.machine.clock;

    // A clock never shows less than 0, so at 0 only its offset tells how far behind it is.
    let lead = if shown == Ms::ZERO {
        clock.offset_ms.into()
    } else {
        i64::from(shown.0) - i64::from(service.time.0)
    };
    Some(ClockToken { read_by: id, shown, lead })
}
