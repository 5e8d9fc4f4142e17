//! Turns an order into a timeline. It only counts as an example if the simulator, run on that text, agrees.

mod lines;
mod pauses;
mod times;

use super::{
    marks,
    model::{Choice, World},
    print::Printer,
    search::Marks,
    timers::Beat,
};
use crate::{
    program::Reply,
    run::{Run, run},
    sim::{Event, EventKind},
    time::Ms,
    timeline::{
        Parsed,
        ast::{Action, Statement, Timeline},
        parse,
    },
    verdict::missed_goal,
};
use lines::Writer;
use times::{Order, Timing};

/// How far apart moves are, in milliseconds, if there's room.
const UNITS: [u32; 7] = [1_000, 500, 200, 100, 10, 1, 0];

/// The order as a timeline whose run has marks that `is_right` accepts.
pub(super) fn example(
    world: &mut World,
    way: &[Choice],
    is_right: impl Fn(Marks) -> bool,
) -> Option<String> {
    timed_example(world, way, is_right).map(|(text, _)| text)
}

/// The same, with the time of its last move.
pub(super) fn timed_example(
    world: &mut World,
    way: &[Choice],
    is_right: impl Fn(Marks) -> bool,
) -> Option<(String, Ms)> {
    let beats = Beat::all(world, way)?;
    let order = Order { world, beats: &beats };
    let (scenario, options) = (world.rules.scenario, world.rules.options);
    let fails_over = beats
        .iter()
        .any(|it| it.made.step.is_some_and(|it| scenario.steps[it].failover().is_some()));
    let checks =
        beats.iter().any(|it| it.has(|kind| matches!(kind, EventKind::WriteChecked { .. })));
    // The text's own gap may not fit this order.
    let lease = scenario.locks().map(|it| scenario.lease(it).0).max().unwrap_or_default();
    let gaps = (0..3)
        .flat_map(|leases| [1_000, 5_000].map(|more| Some(Ms(lease * leases).plus(Ms(more)))));
    for gap in [None].into_iter().chain(gaps.filter(|_| checks && !options.lasts())) {
        for keeps_lag in [true, false].into_iter().filter(|it| *it || fails_over) {
            let timed = |unit| {
                let timing = Timing { unit: Ms(unit), gap, keeps_lag };
                let mut times = order.times(timing)?;
                times.push(times.last().copied().unwrap_or_default().plus(Ms(1_000)));
                Some(Writer { order: &order, times, timing })
            };
            let Some(tightest) = timed(0) else { continue };
            for writer in UNITS.into_iter().find_map(timed).into_iter().chain([tightest]) {
                for always_paused in
                    [false, true].into_iter().filter(|it| !(*it && options.lasts()))
                {
                    let parsed = parse(&writer.text(always_paused));
                    let run = run(&parsed.timeline);
                    if parsed.is_readable()
                        && run.all_passed()
                        && is_right(marks::of_run(&parsed, &run))
                        && follows(&order, &parsed, &run)
                    {
                        let last = writer.times[beats.len().saturating_sub(1)];
                        return Some((with_goal(&parsed, &run), last));
                    }
                }
            }
        }
    }
    None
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
                &mut order.beats.iter().flat_map(|it| &it.events),
                name,
            );
            answers(&parsed.timeline, &mut run.events.iter(), name).starts_with(&meant)
        })
}

/// The text, with an expectation for the value that violates a goal.
pub(super) fn with_goal(parsed: &Parsed, run: &Run) -> String {
    let (timeline, printer) = (&parsed.timeline, Printer(&parsed.timeline));
    let missed =
        parsed.goals().iter().find_map(|it| Some((it, missed_goal(it, timeline, &run.events)?)));
    let Some((goal, (at, value))) = missed else { return parsed.text().to_owned() };
    let has_it = |at| run.moment(at).row(goal.store, goal.row).value == value;
    let at = match (has_it(Ms::MAX), has_it(at)) {
        (true, _) => String::new(),
        (false, true) => format!(" at {at}"),
        (false, false) => return parsed.text().to_owned(),
    };
    let value = value.map_or("empty".to_owned(), |it| ["= ", &printer.value(it)].concat());
    let store = timeline.cast.store(goal.store).raw();
    format!("{}\nexpect {store}{} {value}{at}\n", parsed.text().trim_end(), printer.row(goal.row))
}
