//! Writes a path as a timeline, and has the simulator confirm it.
//!
//! The model allows more than real time does, and a schedule can be written down in several ways. So nothing counts as an
//! example until a run of its text shows the same.

use super::{
    lines::timeline_text,
    path::{Path, TransitionId},
    pauses::Pausing,
    schedule::Schedule,
    timing::{Timing, timings},
};
use crate::{
    explore::{
        model::{Choice, PropertySet, World},
        timed::{Pace, Transition},
    },
    program::Reply,
    run::{Run, run},
    sim::{Event, EventKind},
    time::Ms,
    timeline::{
        ast::{Action, Statement, Timeline},
        parse,
    },
};

/// How far apart transitions may be, the easiest to read first.
const SPACINGS: [Ms; 6] = [Ms(1_000), Ms(500), Ms(200), Ms(100), Ms(10), Ms(1)];

/// A lease that is at least this long may not fit into the day that a timeline has.
const LONG_LEASE: Ms = Ms(3_600_000);

/// A path as a timeline.
#[derive(Clone)]
pub(crate) struct Example {
    pub(crate) text: String,
    /// The time of each transition.
    pub(super) times: Vec<Ms>,
    pub(crate) pace: Pace,
    /// The timeline sets a lock's clock forward, where waiting for the lease would take too long.
    pub(crate) skips_time: bool,
}

impl Example {
    /// The time of the last transition.
    pub(crate) fn last_time(&self) -> Ms {
        self.times.last().copied().unwrap_or_default()
    }

    fn fits_into_day(&self) -> bool {
        self.last_time() < Ms::MAX
    }
}

/// The path as a timeline, at the first of the world's paces that fits it, up to `slowest`. `is_right` gets the properties that the
/// timeline's run violates, and says whether that's what the example is meant to show.
pub(crate) fn confirmed_example(
    world: &mut World,
    choices: &[Choice],
    slowest: Pace,
    is_right: impl Fn(PropertySet) -> bool,
) -> Option<Example> {
    let transitions = Transition::all(world, choices)?;
    let path = Path { world, transitions: &transitions };
    slowest.and_stricter(world).find_map(|pace| within_day(path, pace, &is_right))
}

/// Whether any times fit the path at this pace. That's much quicker to find out than whether it makes an example.
pub(super) fn has_schedule(world: &mut World, choices: &[Choice], pace: Pace) -> bool {
    let Some(transitions) = Transition::all(world, choices) else { return false };
    let path = Path { world, transitions: &transitions };
    timings(path, pace).into_iter().any(|timing| Schedule::new(path, timing).is_some())
}

/// A timeline ends after a day. If the path takes longer, its long leases end by a jump of the lock's clock.
fn within_day(path: Path, pace: Pace, is_right: &impl Fn(PropertySet) -> bool) -> Option<Example> {
    let plain = first_confirmed(path, pace, is_right);
    if plain.as_ref().is_some_and(Example::fits_into_day) {
        return plain;
    }

    if let Some(transitions) = with_skipped_time(path)
        && let Some(example) =
            first_confirmed(Path { transitions: &transitions, ..path }, pace, is_right)
        && example.fits_into_day()
    {
        return Some(Example { skips_time: true, ..example });
    }

    // A timeline may run into the end of the day, as its author's own can. But that would cut a program's jobs short.
    if path.scenario().is_program { None } else { plain }
}

/// The same transitions, but long leases end because the lock's clock is set. `None` if no long lease ends.
fn with_skipped_time(path: Path) -> Option<Vec<Transition>> {
    let skipped: Vec<TransitionId> = path.ids().filter(|id| is_long_wait(path, *id)).collect();
    if skipped.is_empty() {
        return None;
    }
    let mut transitions = path.transitions.to_vec();
    for id in skipped {
        transitions[id.index()].expire_by_clock();
    }
    Some(transitions)
}

/// Whether the transition is the expiry of a long lease, for which everybody only waits.
fn is_long_wait(path: Path, id: TransitionId) -> bool {
    let scenario = path.scenario();
    let Some(lock) = path[id].expires().filter(|_| !path[id].expires_by_clock_jump) else {
        return false;
    };
    // If a job uses the lease up, that's the story, and it can't be skipped.
    let is_used_up =
        path.holder_before(id, lock).is_some_and(|holder| holder.overruns(scenario, lock));
    scenario.lease(lock) >= LONG_LEASE && !is_used_up
}

/// Writes the path in one way after another, the most natural first, until the simulator agrees.
fn first_confirmed(
    path: Path,
    pace: Pace,
    is_right: &impl Fn(PropertySet) -> bool,
) -> Option<Example> {
    let pausings: &[Pausing] = if path.world.rules.options.leases_outlast_pauses() {
        &[Pausing::WhereNeeded]
    } else {
        &[Pausing::WhereNeeded, Pausing::WheneverIdle]
    };

    for schedule in timings(path, pace).into_iter().flat_map(|timing| schedules(path, timing)) {
        for pausing in pausings {
            let parsed = parse(&timeline_text(&schedule, *pausing));
            let run = run(&parsed.timeline);
            let is_confirmed = parsed.is_readable()
                && run.unmet_expectations().next().is_none()
                && is_right(PropertySet::violated_by_run(&parsed, &run))
                && has_same_answers(path, &parsed.timeline, &run);
            if is_confirmed {
                let text = parsed.text().to_owned();
                let times = schedule.times.of_transitions().to_vec();
                return Some(Example { text, times, pace, skips_time: false });
            }
        }
    }
    None
}

/// The schedule with the widest spacing that fits, and then the one without any. Spacing makes a timeline easier to read,
/// but also gives a client time to notice that its lease is over.
fn schedules(path: Path, timing: Timing) -> Vec<Schedule> {
    let with_spacing = |spacing| Schedule::new(path, Timing { spacing, ..timing });
    let Some(tightest) = with_spacing(Ms::ZERO) else { return Vec::new() };
    let widest = SPACINGS.into_iter().find_map(with_spacing);
    widest.into_iter().chain([tightest]).collect()
}

/// Whether each worker of a program gets the answers in the run that it got in the path. After another answer, it would
/// have done something else, so the timeline wouldn't be a run of the program.
fn has_same_answers(path: Path, timeline: &Timeline, run: &Run) -> bool {
    let scenario = path.scenario();
    if !scenario.is_program {
        return true;
    }
    scenario.timeline.cast.clients.iter().all(|worker| {
        let events = path.transitions.iter().flat_map(|transition| &transition.events);
        let in_path = answers(worker, &scenario.timeline, events);
        // The run goes on after the path, until every message has arrived.
        answers(worker, timeline, run.events.iter()).starts_with(&in_path)
    })
}

/// Each answer that a worker gets, with the value if it's a read. Two timelines number their clients and values
/// differently, so both go by their names.
fn answers<'e>(
    worker: &str,
    timeline: &Timeline,
    events: impl Iterator<Item = &'e Event>,
) -> Vec<(Reply, Option<String>)> {
    let cast = &timeline.cast;
    let mut answers = Vec::new();
    for event in events {
        let is_own = event.kind.client().is_some_and(|client| cast.client(client).raw() == worker);
        // A worker doesn't hear the answers to its watchdog.
        if is_own
            && let Some(reply) = Reply::of(event.kind)
            && !belongs_to_job(event, timeline)
        {
            let read = match event.kind {
                EventKind::ReadServed { value, .. } => value,
                _ => None,
            };
            answers.push((reply, read.map(|value| cast.value(value))));
        }
    }
    answers
}

fn belongs_to_job(event: &Event, timeline: &Timeline) -> bool {
    let mut own = timeline.lines.iter().filter(|line| Some(line.number) == event.line);
    own.any(|line| matches!(line.statement, Statement::Do(_, Action::Work(_))))
}
