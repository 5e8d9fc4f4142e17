//! Explores a text, and decides what the answer is.

use super::{
    answer::{Answer, Bound, Finding, OpenLine, Problem, Reason, Report},
    as_program::as_program,
    example::with_goal,
    find::{Found, find},
    marks::{self, each, when},
    model::{Rules, World},
    near::near,
    options::{Options, Reductions},
    relax::relax,
    scaled::scaled,
    scenario::{Scenario, Step, of_program, of_timeline},
    search::{Marks, search},
    simplest::simplest,
};
use crate::{
    program,
    run::{Run, run},
    sim::{Event, EventId, EventKind},
    store::Policy,
    timeline::{
        Parsed,
        ast::{Action, Property, StoreFault},
        parse,
    },
    verdict::{missed_goal, starved},
};
use std::ops::ControlFlow;

/// A text that is to be explored.
pub(super) struct Subject {
    pub(super) scenario: Scenario,
    /// Its own order: the timeline itself, or a program's workers one after the other.
    own: Parsed,
    run: Run,
    /// The text in plain spelling, for the steps that work on its words.
    pub(super) text: String,
}

impl Subject {
    pub(super) fn new(parsed: &Parsed) -> Option<Self> {
        if !program::is_program(parsed.text()) {
            if !parsed.is_readable() {
                return None;
            }
            let text = parsed.plain_text();
            let own = if text == parsed.text() { parsed.clone() } else { parse(&text) };
            let run = run(&own.timeline);
            return Some(Self { scenario: of_timeline(&own, &run), own, run, text });
        }
        let parsed = program::parse(parsed.text());
        let own = parse(&parsed.program()?.in_turn());
        Some(Self {
            scenario: of_program(parsed.program()?)?,
            run: run(&own.timeline),
            own,
            text: parsed.scene().plain_text(),
        })
    }

    /// The same, ready for a search with these options.
    fn for_search(parsed: &Parsed, options: Options) -> Option<Self> {
        let mut subject = Self::new(parsed)?;
        let scenario = &mut subject.scenario;
        // A timeline's client couldn't react to a missing answer.
        if !scenario.is_program {
            return Some(subject);
        }
        if options.faults > 0 {
            scenario.let_answers_get_lost();
        }
        // A retry only repeats a change if an answer gets lost.
        if options.faults > 0 || scenario.has_write_with_lost_reply() {
            scenario.give_retries_keys();
        }
        Some(subject)
    }

    fn world(&self, options: Options, reductions: Reductions) -> World<'_> {
        let options = relax(options, &self.run, &self.own.timeline);
        World::new(Rules { scenario: &self.scenario, options, reductions })
    }
}

/// Tries every order of a timeline, or of a program: only the text of `parsed` counts then. `None` if the text has
/// errors. [`crate::check`] says what they are.
///
/// `progress` is called with the number of states so far, and can stop the search.
pub fn report(
    parsed: &Parsed,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Option<Report> {
    report_with(parsed, options, Reductions::ALL, progress)
}

/// [`report`] with only these reductions.
#[doc(hidden)]
pub fn report_with(
    parsed: &Parsed,
    options: Options,
    reductions: Reductions,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Option<Report> {
    let subject = Subject::for_search(parsed, options)?;
    let report = answer(&subject, options, reductions, progress);
    if report.answer == Answer::Stopped && report.bounds.contains(&Bound::Unconfirmed) {
        let others = scaled(&subject.text, &subject.own).into_iter();
        let broken = others
            .filter_map(|text| {
                let subject = Subject::for_search(&parse(&text), options)?;
                Some(answer(&subject, options, reductions, progress))
            })
            .find(|it| it.answer == Answer::Broken);
        if let Some(mut broken) = broken {
            broken.bounds.push(Bound::Scaled);
            return Some(Report { near: None, ..broken });
        }
    }
    Some(report)
}

fn answer(
    subject: &Subject,
    options: Options,
    reductions: Reductions,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Report {
    let Subject { scenario, own, run, .. } = subject;
    let mut world = subject.world(options, reductions);
    // A timeline's clients may back off in another order, but a program says that its workers wait.
    let harmful = marks::HARM | when(scenario.is_program, marks::DEADLOCK);
    let decisive = if scenario.goals.is_empty() { harmful } else { marks::GOAL };
    // A run that was cut short has no end at which a task could be half done, or a goal missed.
    let own_marks =
        marks::of_run(own, run) & !when(run.cut, marks::GOAL | marks::of(Property::PartialEffect));
    let wanted = !(marks::LATE | marks::FOREIGN_RELEASE);
    let mut found = find(&mut world, (wanted, decisive, own_marks), progress);
    if let Some(worst) =
        found.ways.iter_mut().filter(|it| it.mark & decisive != 0).min_by_key(|it| it.mark)
        && let Some(simpler) = simplest(&mut world, worst.mark)
    {
        *worst = simpler;
    }
    let way = |mark| found.ways.iter().find(|it| it.mark == mark);
    let all = found.ways.iter().fold(own_marks & wanted, |all, it| all | it.mark) & !marks::OPEN;
    let all = all & !when(all & marks::LOCKED_OUT != 0, marks::of(Property::RightfulHolderRefused));
    let findings = |marks: Marks| -> Vec<Finding> {
        let text = |mark| way(mark).map_or_else(|| with_goal(own, run), |it| it.text.clone());
        each(all & marks).map(|mark| finding(mark, text(mark))).collect()
    };
    let needs_attention = marks::HARM | marks::DEADLOCK;
    let mut harm = findings(needs_attention & !decisive);
    if all & marks::NO_TOKEN == 0
        && starved(&own.timeline, &run.events).is_some()
        && !scenario.is_program
    {
        harm.push(Finding { problem: Problem::Starved, text: own.text().to_owned() });
    }
    let open = way(marks::OPEN).and_then(|it| world.move_of(*it.choices.last()?).step);
    let open = open.and_then(|step| open_line(scenario, &scenario.steps[step]));
    let has = |problem| harm.iter().any(|it| it.problem == problem);
    let is_tested =
        found.searched.marks & marks::LATE != 0 || !scenario.goals.is_empty() || collides(scenario);
    let complete = found.searched.complete && found.undecided & decisive == 0 && !run.cut;
    let (answer, reason) = match () {
        () if all & decisive != 0 => (Answer::Broken, None),
        () if !complete => (Answer::Stopped, None),
        () if scenario.is_program => (Answer::Safe, None),
        () if has(Problem::Deadlock) => (Answer::NothingToBreak, Some(Reason::Deadlock)),
        () if has(Problem::Starved) => (Answer::NothingToBreak, Some(Reason::Starved)),
        () if way(marks::OPEN).is_some() => (Answer::NothingToBreak, Some(Reason::Open)),
        () if loses_fence(own, run) => (Answer::NothingToBreak, Some(Reason::FenceLost)),
        () if !is_tested => (Answer::NothingToBreak, Some(Reason::NoLateWrite)),
        () => (Answer::Safe, None),
    };
    let is_safe = answer == Answer::Safe;
    let worst = each(all & decisive).next().and_then(way).filter(|_| !scenario.is_program);
    Report {
        answer,
        reason,
        broken: findings(decisive),
        harm,
        possible: findings(!(needs_attention | decisive)),
        near: worst.and_then(|it| near(&mut world, &it.choices)),
        open: open.filter(|_| reason.is_some()),
        bounds: bounds(scenario, &found, decisive),
        orders: found.searched.orders,
        states: found.searched.states,
        complete,
        options: world.rules.options,
        drops_short_pauses: options.short_pauses && !world.rules.options.short_pauses,
        unreached: if is_safe { world.coverage.unreached(scenario) } else { Vec::new() },
        accepts_no_write: is_safe && world.coverage.accepts_no_write(scenario),
        goals: own.goals().iter().map(|it| it.span.of(own.text()).to_owned()).collect(),
        is_program: scenario.is_program,
        has_expects: !scenario.is_program && !own.timeline.expects.is_empty(),
        cast: scenario.timeline.cast.clone(),
    }
}

fn finding(mark: Marks, text: String) -> Finding {
    let problem = match mark {
        marks::GOAL => {
            let parsed = parse(&text);
            let events = run(&parsed.timeline).events;
            let missed = parsed
                .goals()
                .iter()
                .position(|it| missed_goal(it, &parsed.timeline, &events).is_some());
            Problem::Goal(missed.unwrap_or_default())
        }
        marks::DEADLOCK => Problem::Deadlock,
        marks::NO_TOKEN => Problem::Starved,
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

fn bounds(scenario: &Scenario, found: &Found, decisive: Marks) -> Vec<Bound> {
    let all = [
        (Bound::ClockValues, scenario.has_clock_tokens()),
        (Bound::Gap, scenario.timeline.stores.iter().any(|it| it.gap.is_some())),
        (Bound::Lengths, found.ruled_out != 0),
        (Bound::Unconfirmed, found.unconfirmed & decisive != 0),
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
    let world = &mut subject.world(Options::default(), Reductions::ALL);
    let searched =
        search(world, (wanted, 20_000), &mut |_| ControlFlow::Continue(()), |_, marks, _| marks);
    let found = violated.filter(|it| searched.marks & marks::of(*it) != 0);
    searched.complete.then(|| found.collect()).ok_or(None)
}
