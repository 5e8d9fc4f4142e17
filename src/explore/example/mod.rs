//! Turns an order into a timeline. It only counts as an example if the simulator, run on that text, agrees.

mod lines;
mod pauses;
mod times;

use super::{
    marks,
    model::{Choice, World},
    pace::Pace,
    print::{row, value},
    search::Marks,
    transition::Transition,
};
use crate::{
    program::Reply,
    run::{Run, run},
    sim::{Event, EventKind},
    time::Ms,
    timeline::{
        Parsed,
        ast::{Action, Statement, Timeline},
        parse, spell_name,
    },
    verdict::MissedGoal,
};
use lines::{Writer, holder};
use times::{Order, Timing};

/// How far apart moves are, in milliseconds, if there's room.
const UNITS: [u32; 7] = [1_000, 500, 200, 100, 10, 1, 0];

/// A lease that is at least this long may not fit into the day that a timeline has.
const LONG_LEASE: Ms = Ms(3_600_000);

/// An order as a timeline.
#[derive(Clone)]
pub(super) struct Example {
    pub(super) text: String,
    /// The time of each move.
    pub(super) times: Vec<Ms>,
    /// The time of its last move.
    pub(super) last: Ms,
    pub(super) pace: Pace,
    /// It sets a lock's clock forward, where waiting for the lease would take too long.
    pub(super) skips_time: bool,
}

/// The order as a timeline whose run has marks that `is_right` accepts: at the strictest pace that fits, up to `slowest`.
pub(super) fn example(
    world: &mut World,
    way: &[Choice],
    slowest: Pace,
    is_right: impl Fn(Marks) -> bool,
) -> Option<Example> {
    let transitions = Transition::all(world, way)?;
    let skipping = with_skipped_time(world, &transitions);
    slowest.and_stricter(world).find_map(|pace| {
        let waiting = confirmed(&Order { world, transitions: &transitions }, pace, &is_right);
        if waiting.as_ref().is_some_and(|example| example.last < Ms::MAX) {
            return waiting;
        }
        let skipping = skipping
            .as_ref()
            .and_then(|transitions| confirmed(&Order { world, transitions }, pace, &is_right));
        let skipping = skipping.filter(|example| example.last < Ms::MAX);
        // The end of the day would cut a program's jobs short.
        let squeezed = waiting.filter(|_| !world.rules.scenario.is_program);
        skipping.map(|example| Example { skips_time: true, ..example }).or(squeezed)
    })
}

/// Whether the moves of this order can be given times at this pace.
pub(super) fn has_times(world: &mut World, way: &[Choice], pace: Pace) -> bool {
    let Some(transitions) = Transition::all(world, way) else { return false };
    let order = Order { world, transitions: &transitions };
    timings(&order, pace).into_iter().any(|timing| order.times(timing).is_some())
}

/// The same moves, but long leases end because the lock's clock is set. `None` if there are none.
fn with_skipped_time(world: &World, transitions: &[Transition]) -> Option<Vec<Transition>> {
    let scenario = world.rules.scenario;
    let is_long = |transition: &Transition| {
        let Some(lock) = transition.expires().filter(|_| !transition.by_clock) else {
            return false;
        };
        // If a job uses the lease up, that's the story.
        let is_used_up =
            holder(world, transition, lock).is_some_and(|actor| actor.overruns(scenario, lock));
        scenario.lease(lock) >= LONG_LEASE && !is_used_up
    };
    let mut transitions = transitions.iter().any(is_long).then(|| transitions.to_vec())?;
    transitions
        .iter_mut()
        .filter(|transition| is_long(transition))
        .for_each(Transition::expire_by_clock);
    Some(transitions)
}

/// The first timing of this order with which the simulator agrees.
fn confirmed(order: &Order, pace: Pace, is_right: &impl Fn(Marks) -> bool) -> Option<Example> {
    let has_pauses = !order.world.rules.options.lasts();
    for timing in timings(order, pace) {
        let timed = |unit| {
            let timing = Timing { unit: Ms(unit), ..timing };
            let mut times = order.times(timing)?;
            times.push(times.last().copied().unwrap_or_default().plus(Ms(1_000)));
            Some(Writer { order, times, timing })
        };
        let Some(tightest) = timed(0) else { continue };
        for writer in UNITS.into_iter().find_map(timed).into_iter().chain([tightest]) {
            for always_paused in [false].into_iter().chain(has_pauses.then_some(true)) {
                let parsed = parse(&writer.text(always_paused));
                let run = run(&parsed.timeline);
                if parsed.is_readable()
                    && run.unmet_expectations().next().is_none()
                    && is_right(marks::of_run(&parsed, &run))
                    && follows(order, &parsed, &run)
                {
                    let last = writer.times[order.transitions.len().saturating_sub(1)];
                    return Some(Example {
                        text: with_goal(&parsed, &run),
                        times: writer.times[..order.transitions.len()].to_vec(),
                        last,
                        pace,
                        skips_time: false,
                    });
                }
            }
        }
    }
    None
}

/// The timings to try. The text's own gap and lag come first, but they may not fit this order.
fn timings(Order { world, transitions }: &Order, pace: Pace) -> Vec<Timing> {
    let scenario = world.rules.scenario;
    let mut gaps = vec![None];
    let checks = |transition: &Transition| {
        transition.has(|kind| matches!(kind, EventKind::WriteChecked { .. }))
    };
    if transitions.iter().any(checks) && !world.rules.options.lasts() {
        let leases = scenario.locks().filter(|lock| !scenario.never_expires(*lock));
        let lease = leases.map(|lock| scenario.lease(lock).0).max().unwrap_or_default();
        for count in 0..3 {
            gaps.extend([1_000, 5_000].map(|more| Some(Ms(lease * count).plus(Ms(more)))));
        }
    }
    let mut steps = transitions.iter().filter_map(|transition| transition.made.step);
    let fails_over = steps.any(|step| scenario.steps[step].failover().is_some());
    let lags: &[bool] = if fails_over { &[true, false] } else { &[true] };
    let with_gap =
        |gap| lags.iter().map(move |&keeps_lag| Timing { unit: Ms::ZERO, gap, keeps_lag, pace });
    gaps.into_iter().flat_map(with_gap).collect()
}

/// Whether each worker gets the answers that it got in the order. With others, it would have done something else.
fn follows(order: &Order, parsed: &Parsed, run: &Run) -> bool {
    let scenario = order.world.rules.scenario;
    let answers = |timeline: &Timeline, events: &mut dyn Iterator<Item = &Event>, name: &str| {
        let is_own =
            |it: &&Event| it.kind.client().is_some_and(|it| timeline.cast.client(it).raw() == name);
        let is_job = |line| {
            timeline.lines.iter().any(|it| {
                Some(it.number) == line && matches!(it.statement, Statement::Do(_, Action::Work(_)))
            })
        };
        let answer = |it: &Event| {
            let read = if let EventKind::ReadServed { value, .. } = it.kind { value } else { None };
            Some((
                Reply::of(it.kind).filter(|_| !is_job(it.line))?,
                read.map(|it| timeline.cast.value(it)),
            ))
        };
        events.filter(is_own).filter_map(answer).collect::<Vec<_>>()
    };
    !scenario.is_program
        || scenario.timeline.cast.clients.iter().all(|name| {
            let meant = answers(
                &scenario.timeline,
                &mut order.transitions.iter().flat_map(|it| &it.events),
                name,
            );
            answers(&parsed.timeline, &mut run.events.iter(), name).starts_with(&meant)
        })
}

/// The text, with an expectation for the value that violates a goal.
pub(super) fn with_goal(parsed: &Parsed, run: &Run) -> String {
    let timeline = &parsed.timeline;
    let Some(&MissedGoal { ref goal, value: held, at, .. }) = run.missed_goals.first() else {
        return parsed.text().to_owned();
    };
    let has_it = |at| run.moment(at).row(goal.store, goal.row).value == held;
    let at = match (has_it(Ms::MAX), has_it(at)) {
        (true, _) => String::new(),
        (false, true) => format!(" at {at}"),
        (false, false) => return parsed.text().to_owned(),
    };
    let value =
        held.map_or("empty".to_owned(), |held| format!("= {}", value(held, &timeline.cast)));
    let store = spell_name(timeline.cast.store(goal.store).raw());
    format!(
        "{}\nexpect {store}{} {value}{at}\n",
        parsed.text().trim_end(),
        row(goal.row, &timeline.cast)
    )
}
