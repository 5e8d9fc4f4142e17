//! Explores a text, and decides what the answer is.

use super::{
    answer::{Answer, Bound, Finding, ForeignRelease, OpenLine, Problem, Reason, Report},
    as_program::as_program,
    example::with_goal,
    fault_kind::FaultKind,
    find::{Found, find},
    game::Stake,
    gentlest::{Gentlest, gentlest},
    marks::{self, each, when},
    model::World,
    options::{Explorer, Options},
    relax::harms_by_being_slow,
    risk::risks,
    scaled::scaled,
    scenario::{Scenario, Step},
    search::{Marks, search},
    subject::Subject,
    timed_coverage::narrow_coverage,
};
use crate::{
    ids::LockId,
    run::{Run, run},
    sim::{Event, EventId, EventKind},
    store::Policy,
    time::Ms,
    timeline::Slip,
    timeline::{
        Parsed,
        ast::{Action, Property, StoreFault},
        parse,
    },
    verdict::starved,
};
use std::ops::ControlFlow;

/// Tries every order of a timeline, or of a program: only the text of `parsed` counts then. `None` if the text has
/// errors. [`crate::check`] says what they are.
///
/// `progress` is called with the number of states so far, and can stop the search.
pub fn report(
    parsed: &Parsed,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Option<Report> {
    Explorer::new(options).report(parsed, progress)
}

impl Explorer {
    /// As [`report`].
    pub fn report(
        self,
        parsed: &Parsed,
        progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
    ) -> Option<Report> {
        let subject = Subject::for_search(parsed, self)?;
        let report = answer(&subject, self, progress);
        if report.answer == Answer::Stopped && report.bounds.contains(&Bound::Unconfirmed) {
            for (text, factor) in scaled(&subject.text, &subject.own) {
                let Some(subject) = Subject::for_search(&parse(&text), self) else { continue };
                let mut other = answer(&subject, self, progress);
                if other.answer == Answer::Broken {
                    other.bounds.push(Bound::Scaled);
                    let broken = other.broken.iter_mut().chain(&mut other.worst);
                    for finding in broken.chain(&mut other.harm).chain(&mut other.possible) {
                        finding.text.insert_str(0, &format!("# all times {factor}\n"));
                    }
                    return Some(Report { near: None, ..other });
                }
            }
        }
        Some(report)
    }
}

fn answer(
    subject: &Subject,
    explorer: Explorer,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Report {
    let Subject { scenario, own, run, .. } = subject;
    let mut world = subject.world(explorer);
    let decisive = decisive_marks(scenario, explorer.stake);
    // A run that was cut short has no end at which a task could be half done, or a goal missed. And one run doesn't
    // show whether a client that was denied would go on waiting.
    let unsure = marks::STUCK | when(run.cut, marks::GOAL | marks::of(Property::PartialEffect));
    // At the end of a timeline's day, every lease and every job ends at once. A program has no such limit.
    let is_squeezed = scenario.is_program && run.end == Ms::MAX;
    let own_marks = when(!is_squeezed, marks::of_run(own, run) & !unsure);
    let wanted = !(marks::LATE | marks::FOREIGN_RELEASE) | decisive;
    let found = find(&mut world, (wanted, decisive, own_marks), progress);
    let shown = found.ways.iter().fold(own_marks & wanted, |all, way| all | way.mark);
    let mut first = Gentlest::default();
    // Under gentler assumptions, an order that is hard to time may be easy to find.
    if (shown | found.undecided) & decisive != 0 {
        let progress = &mut |states: u32| progress(states.saturating_add(found.searched.states));
        first = gentlest(&mut world, &found.ways, decisive, progress);
    }
    let first_mark = first.way.as_ref().map_or(0, |way| way.mark);
    let all = (shown | first_mark) & !marks::OPEN;
    let all = all & !when(all & marks::LOCKED_OUT != 0, marks::of(Property::RightfulHolderRefused));
    let way = |mark| first.way.iter().chain(&found.ways).find(|way| way.mark == mark);
    let example = |mark| way(mark)?.example.as_ref();
    let findings = |marks: Marks| -> Vec<Finding> {
        let text =
            |mark| example(mark).map_or_else(|| with_goal(own, run), |shown| shown.text.clone());
        let marks = each(marks & all & first_mark).chain(each(marks & all & !first_mark));
        marks.map(|mark| finding(mark, text(mark))).collect()
    };
    let needs_attention = marks::HARM | marks::WAITING;
    // A timeline in which a client starves is its own best example. Another order may lack the fault that is to blame.
    let starves = !scenario.is_program
        && all & marks::NO_TOKEN == 0
        && starved(&own.timeline, &run.events).is_some();
    let mut harm = findings(needs_attention & !decisive & !when(starves, marks::STUCK));
    if starves {
        harm.push(Finding { problem: Problem::Starved, text: own.text().to_owned() });
    }
    let open = way(marks::OPEN).and_then(|it| world.move_of(*it.choices.last()?).step);
    let open = open.and_then(|step| open_line(scenario, &scenario.steps[step]));
    let has = |problem| harm.iter().any(|it| it.problem == problem);
    let is_tested = explorer.stake.is_some()
        || found.searched.marks & marks::LATE != 0
        || !scenario.timeline.goals.is_empty()
        || collides(scenario);
    let complete =
        found.searched.complete && found.undecided & decisive & !first_mark == 0 && !run.cut;
    let slip = subject.slip.as_ref().map(Slip::reason);
    let (answer, reason) = match () {
        () if all & decisive != 0 => (Answer::Broken, None),
        () if !complete => (Answer::Stopped, None),
        () if scenario.is_program && slip.is_none() => (Answer::Safe, None),
        () if scenario.is_program => (Answer::NothingToBreak, slip),
        () if has(Problem::Deadlock) => (Answer::NothingToBreak, Some(Reason::Deadlock)),
        () if has(Problem::Starved) => (Answer::NothingToBreak, Some(Reason::Starved)),
        () if way(marks::OPEN).is_some() => (Answer::NothingToBreak, Some(Reason::Open)),
        () if loses_fence(own, run) => (Answer::NothingToBreak, Some(Reason::FenceLost)),
        () if slip.is_some() => (Answer::NothingToBreak, slip),
        () if !is_tested => (Answer::NothingToBreak, Some(Reason::NoLateWrite)),
        () => (Answer::Safe, None),
    };
    let is_safe = answer == Answer::Safe;
    if is_safe {
        let progress = &mut |states: u32| progress(states.saturating_add(found.searched.states));
        narrow_coverage(&mut world, progress);
    }
    let skips_time = each(all).filter_map(example).any(|shown| shown.skips_time);
    let unlisted = when(answer != Answer::Stopped, found.undecided & needs_attention & !all);
    let unconfirmed = found.unconfirmed & decisive & !first_mark | unlisted;
    let is_own_harm_slow = own_marks & decisive == 0 || harms_by_being_slow(run);
    let shows_failure = answer == Answer::Broken || reason == Some(Reason::Starved);
    Report {
        answer,
        reason,
        broken: findings(decisive),
        worst: each(all & decisive).next().and_then(|mark| findings(mark).pop()),
        harm,
        possible: findings(!(needs_attention | decisive)),
        near: first.near.clone(),
        open: open.filter(|_| reason.is_some()),
        bounds: bounds(scenario, &found, unconfirmed, skips_time),
        orders: found.searched.orders,
        states: found.searched.states,
        complete,
        options: world.rules.options,
        fault_kinds: world.rules.fault_kinds.iter().collect(),
        needs_long_pause: answer == Answer::Broken && first.needs_long_pause && is_own_harm_slow,
        drops_short_pauses: explorer.options.short_pauses && !world.rules.options.short_pauses,
        unreached: if is_safe { world.coverage.unreached(scenario) } else { Vec::new() },
        accepts_no_write: is_safe && world.coverage.accepts_no_write(scenario),
        goals: own.timeline.goals.iter().map(|it| it.span.of(own.text()).to_owned()).collect(),
        is_program: scenario.is_program,
        has_expects: !scenario.is_program && !own.timeline.expects.is_empty(),
        cast: scenario.timeline.cast.clone(),
        risks: explorer.stake.map(|_| risks(&world, run)).unwrap_or_default(),
        slip: subject.slip.clone().filter(|_| reason == slip),
        ignored_denial: first.ignored_denial,
        foreign_release: foreign_release(run, found.searched.marks),
        stuck_after_crash: if shows_failure { Vec::new() } else { stuck_after_crash(&world) },
    }
}

/// What makes a text broken: its goals and a claim's stake or, without either, any harm.
fn decisive_marks(scenario: &Scenario, stake: Option<Stake>) -> Marks {
    let denied = match stake {
        None | Some(Stake::Goals) => 0,
        Some(stake @ Stake::Property(Property::RightfulHolderRefused)) => {
            stake.mark() | marks::LOCKED_OUT
        }
        Some(stake) => stake.mark(),
    };
    match denied | when(!scenario.timeline.goals.is_empty(), marks::GOAL) {
        0 => marks::HARM | when(scenario.is_program, marks::WAITING),
        named => named,
    }
}

/// `searched` is all that the search has come across.
fn foreign_release(run: &Run, searched: Marks) -> Option<ForeignRelease> {
    let own = run.events.iter().find_map(|event| match event.kind {
        EventKind::Released { client, holder, .. } if client != holder => {
            Some(ForeignRelease::InOwnRun { client, holder })
        }
        _ => None,
    });
    own.or((searched & marks::FOREIGN_RELEASE != 0).then_some(ForeignRelease::InOtherOrder))
}

/// If crashes are tried: the locks that somebody takes, and that never expire. Clients that give up when they're denied
/// don't wait for such a lock, so the search finds no harm.
fn stuck_after_crash(world: &World) -> Vec<LockId> {
    if !world.rules.may_add(FaultKind::Crash) {
        return Vec::new();
    }
    let scenario = world.rules.scenario;
    let is_taken = |lock| scenario.steps.iter().any(|step| step.acquires() == Some(lock));
    scenario.locks().filter(|lock| scenario.never_expires(*lock) && is_taken(*lock)).collect()
}

fn finding(mark: Marks, text: String) -> Finding {
    let problem = match mark {
        marks::GOAL => {
            let timeline = parse(&text).timeline;
            let first = run(&timeline).missed_goals.into_iter().next();
            let missed =
                first.and_then(|first| timeline.goals.iter().position(|goal| *goal == first.goal));
            Problem::Goal(missed.unwrap_or_default())
        }
        marks::DEADLOCK => Problem::Deadlock,
        marks::FOREIGN_RELEASE => Problem::ForeignRelease,
        marks::NO_TOKEN | marks::STUCK => Problem::Starved,
        marks::LOCKED_OUT => Problem::Property(Property::RightfulHolderRefused),
        _ => Problem::Property(Property::ALL[mark.ilog2() as usize]),
    };
    Finding { problem, text }
}

fn open_line(scenario: &Scenario, step: &Step) -> Option<OpenLine> {
    Some(OpenLine {
        line: step.line,
        client: step.statement.subject()?,
        reads: matches!(step.action(), Some(Action::Read { .. })),
        program: as_program(scenario),
    })
}

/// Whether, in this run, a store forgets what it checks against, and tokens go backward.
fn loses_fence(own: &Parsed, run: &Run) -> bool {
    let forgets = |event: &Event| match event.kind {
        EventKind::StoreFault { fault: StoreFault::Snapshot | StoreFault::Slow { .. }, .. } => {
            false
        }
        EventKind::StoreFault { store, .. } => {
            own.timeline.stores[store.index()].policy.value != Policy::Any
        }
        _ => false,
    };
    marks::of_run(own, run) & marks::of(Property::TokensRegressed) != 0
        && run.events.iter().any(forgets)
}

/// Whether two clients do jobs, or write one row without a lock that both ask for.
fn collides(scenario: &Scenario) -> bool {
    let steps = &scenario.steps;
    let mut asked = Vec::new();
    for it in steps.iter().filter_map(|it| Some((it.statement.subject(), it.acquires()?))) {
        if !asked.contains(&it) {
            asked.push(it);
        }
    }
    let guard = |step: &Step| {
        Some(step.write()?.lock).filter(|it| asked.contains(&(step.statement.subject(), *it)))
    };
    let meet = |one: &Step, other: &Step| match (one.write(), other.write()) {
        (Some(first), Some(second)) => {
            (first.store, first.row) == (second.store, second.row)
                && (guard(one).is_none() || guard(one) != guard(other))
        }
        _ => one.job().is_some() && other.job().is_some(),
    };
    steps.iter().any(|one| {
        steps.iter().any(|it| it.statement.subject() != one.statement.subject() && meet(one, it))
    })
}

/// `unconfirmed` is what may be possible and would be listed, but has no example.
fn bounds(scenario: &Scenario, found: &Found, unconfirmed: Marks, skips_time: bool) -> Vec<Bound> {
    let all = [
        (Bound::ClockValues, scenario.has_clock_tokens()),
        (Bound::Gap, scenario.timeline.stores.iter().any(|it| it.gap.is_some())),
        (Bound::Lengths, found.ruled_out != 0),
        (Bound::Unconfirmed, unconfirmed != 0),
        (Bound::SkippedTime, skips_time),
    ];
    all.into_iter().filter(|it| it.1).map(|it| it.0).collect()
}

/// Of the properties that this run violates, those that the search comes across by itself, the worst first. For tests:
/// [`report`] would take the others from the timeline's own run.
///
/// # Errors
/// `None` if the search has neither found them all nor ended after 20,000 states.
#[doc(hidden)]
pub fn own_order(parsed: &Parsed, run: &Run) -> Result<Vec<Property>, Option<EventId>> {
    let subject = Subject::new(parsed).ok_or(None)?;
    let violated = run.verdicts.iter().filter(|it| !it.holds()).map(|it| it.property);
    let wanted = violated.clone().fold(0, |all, it| all | marks::of(it));
    let world = &mut subject.world(Explorer::new(Options::default()));
    let searched =
        search(world, (wanted, 20_000), &mut |_| ControlFlow::Continue(()), |_, marks, _| marks);
    let found = violated.filter(|it| searched.marks & marks::of(*it) != 0);
    searched.complete.then(|| found.collect()).ok_or(None)
}
