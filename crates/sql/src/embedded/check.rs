//! Checks a script against an exercise, and decides what the answer is.

use super::{
    compile::compile,
    contents::Contents,
    crossed_locks::crossed_locks,
    database::Database,
    list::inspect,
    model::{Trouble, Violation, Workers, Wrong},
    queries::Queries,
    replay::replay,
    runner::Runner,
};
use crate::{
    explain::{
        doubt::{Doubt, DoubtKind},
        example::{Example, example},
        report::Report,
    },
    rule::{
        deadlines::{Probe, probe},
        engine::{Engine, START},
        judge::{Judge, Rule},
        limit::{Halt, Limit},
        recovery::{Precedent, Recovery, precedents, recovery},
        rows::{ColumnName, Table},
        serial::{Serial, serials, token_columns},
        settings::Settings,
        varying::{shifted_pairs, varying_result},
    },
    script::{
        file::{Exercise, Lock, Script},
        mistake::{Mistake, Problem},
    },
};
use fencelab::explore::{Answer, search::Search};
use std::{borrow::Cow, mem::take, ops::ControlFlow, time::Duration};

/// In one order, before the retries.
const LONG_PAUSES: u8 = 2;

/// Tries every order of the exercise's workers, also with its further data. They run `answer` or,
/// without one, the exercise's own script. `database` has to be empty.
///
/// # Errors
/// If SQLite can't run a statement, or we don't let it.
pub fn check(
    database: &mut dyn Database,
    exercise: &Exercise,
    answer: Option<&Script>,
    settings: Settings,
) -> Result<Report, Mistake> {
    let exercise =
        &*if answer.is_some() { exercise.for_answers() } else { Cow::Borrowed(exercise) };
    let answer = answer.map(|answer| answer.with_idle_workers(exercise));
    let mut report = Report::new(exercise, settings);
    match check_all_data(&mut report, database, exercise, answer.as_deref()) {
        Ok(()) => Ok(report),
        Err(Halt::Limit(limit, line)) => Ok(Report {
            answer: Answer::Stopped,
            limit: Some((limit, line)),
            doubt: None,
            ..report
        }),
        Err(Halt::Mistake(mut mistake)) => {
            mistake.is_in_exercise &= answer.is_some();
            Err(mistake)
        }
    }
}

/// The tables as the setup leaves them. `None` if that can't be run. `database` has to be empty.
pub fn starting_tables(database: &mut dyn Database, exercise: &Exercise) -> Option<Vec<Table>> {
    let (schema, _) = compile(database, exercise, None).ok()?;
    let contents = Contents::new(database, &schema, Settings::default().runs_max()).ok()?;
    Some(contents.tables(START))
}

fn check_all_data(
    report: &mut Report,
    database: &mut dyn Database,
    exercise: &Exercise,
    answer: Option<&Script>,
) -> Result<(), Halt> {
    let empty = database.save()?;
    let runs_max = report.settings.runs_max();
    let mut longer_pause = None;
    for (place, data) in [exercise].into_iter().chain(&exercise.further).enumerate() {
        let mut right = None;
        if let Some(answer) = answer {
            database.load(&empty)?;
            let fences = fences_of(answer, database, data, runs_max)?;
            database.load(&empty)?;
            right =
                Some(what_is_right(database, data, &fences, runs_max).map_err(Halt::in_exercise)?);
        }
        database.load(&empty)?;
        let (schema, plan) = compile(database, data, answer)?;
        let watch = inspect(data, &schema, &plan, answer.is_none());
        let mut runner =
            Runner::new(data, &plan, Contents::new(database, &schema, runs_max)?, watch);
        let (serials, precedents) = match right {
            Some(Right { serials, result, precedents }) => {
                runner.result = result;
                (serials, precedents)
            }
            None => (run_serially(&mut runner, &[])?, Vec::new()),
        };
        report.note_time(&runner, LONG_PAUSES);
        report.varying_columns.clone_from(&runner.result.time_columns);
        let mut judge = Judge::new(&runner, serials);
        judge.allows_polling = answer.is_none();
        let mut model = Workers::new(runner, judge);
        let probe = probe(&mut model.runner)?;
        report.note_deadlines(&probe.deadlines);
        check_data(report, &mut model, &probe, place.checked_sub(1), answer.is_some())?;
        // An answer can't change its exercise's comments or clock.
        if answer.is_none() && place == 0 {
            model.runner.contents.allow_runs(runs_max);
            report.note_own_script(&mut model.runner, &model.judge, &probe)?;
            if let Some(example) = report.example.as_mut().filter(|example| example.has_right_rows)
            {
                example.only_reports_differ =
                    always_has_right_rows(&mut model, &probe, report.settings);
            }
        }
        if report.example.is_some() {
            report.answer = Answer::Broken;
            report.doubt = None;
            return Ok(());
        }
        // The search goes on with the further data, since an example tells a reader more.
        if report.stuck.is_none() {
            let needed = check_takeover(report, &mut model.runner, &probe, &precedents)?;
            longer_pause = longer_pause.max(needed);
        }
    }
    if report.stuck.is_some() {
        report.answer = Answer::Broken;
        report.doubt = None;
        return Ok(());
    }
    // The answer's lease outlasts `-- longest pause`, so no order has put it to the test yet.
    if let Some(pause) = longer_pause {
        database.load(&empty)?;
        *report = Report::new(exercise, report.settings);
        return check_all_data(report, database, &exercise.with_longest_pause(pause), answer);
    }
    report.answer = if report.doubt.is_some() { Answer::NothingToBreak } else { Answer::Safe };

    if let Some(marked) = report.marked_reading(exercise) {
        database.load(&empty)?;
        match check(database, &marked, None, report.settings) {
            Ok(marked) => report.note_marked_reading(marked),
            // A script that needs the lock service's `:token` has no such reading.
            Err(mistake) if mistake.problem == Problem::TokenWithoutService => {}
            Err(mistake) => return Err(mistake.into()),
        }
    }
    Ok(())
}

/// Notes if an answer rules out the exercise's takeovers. Returns the pause that its own takeovers
/// need, if that's longer than the exercise allows.
fn check_takeover(
    report: &mut Report,
    runner: &mut Runner,
    probe: &Probe,
    precedents: &[Precedent],
) -> Result<Option<Duration>, Halt> {
    runner.contents.allow_runs(report.settings.runs_max());
    match recovery(runner, probe, precedents)? {
        Recovery::Done { needs_pause } => Ok(needs_pause),
        Recovery::Stuck(stuck) => {
            // A server that computes something else may get on, but not with a deadline that overflows its column.
            match &runner.watch.doubts.difference {
                Some(other) if !matches!(other.kind, DoubtKind::Misfit { .. }) => {
                    report.doubt.get_or_insert_with(|| other.clone());
                }
                _ => report.stuck = Some(stuck),
            }
            Ok(None)
        }
    }
}

/// Adds what one set of data shows. `further_data` is its place, unless it's the exercise's own.
fn check_data(
    report: &mut Report,
    model: &mut Workers,
    probe: &Probe,
    further_data: Option<usize>,
    is_answer: bool,
) -> Result<(), Halt> {
    let Some(mut violation) = find_violation(report, model, probe, is_answer)? else {
        report.doubt = report.doubt.take().or_else(|| doubt(model, report.settings));
        report.untried_deadlock_line = model.runner.watch.doubts.deadlock_line;
        let accepted = model.runner.watch.doubts.accepted.take();
        report.accepted_doubt = report.accepted_doubt.take().or(accepted);
        report.rejecting_lines.add(&model.runner.rejecting_lines, model.runner.plan);
        if further_data.is_none() {
            let changing_lines = take(&mut model.runner.changing_lines);
            report.note_unexercised(
                &mut model.runner,
                &model.judge,
                model.most_successes,
                &changing_lines,
                is_answer,
            )?;
            let may_overlap = report.lock != Lock::Service || !report.settings.short_pauses;
            if may_overlap && report.doubt.is_none() && report.untried_deadlock_line.is_some() {
                // The verdict stands, even if these further runs reach a limit.
                report.crossed_locks = crossed_locks(&mut model.runner).unwrap_or_default();
            }
        }
        return Ok(());
    };
    // If SQLite has computed what a server wouldn't, that order proves nothing.
    if let Some(difference) = &model.runner.watch.doubts.difference {
        report.doubt.get_or_insert_with(|| difference.clone());
    } else {
        model.shorten_waits(&mut violation.way)?;
        let trace = replay(model, &violation.way)?;
        let example = example(&mut model.runner, &mut model.judge, trace, violation.rule)?;
        report.needs_long_pause =
            model.trouble.overlaps && report.lock == Lock::Service || example.has_long_pause();
        report.example = Some(Example { further_data, ..example });
    }
    Ok(())
}

/// The exercise's own script in every order. It also gives the runner the queries for the result.
/// `fences` are the columns in which an answer stores its tokens.
pub(super) fn run_serially(
    runner: &mut Runner,
    fences: &[ColumnName],
) -> Result<Vec<Serial>, Halt> {
    let given = &runner.exercise.result;
    runner.result =
        if given.is_empty() { Queries::of_all_tables(runner, fences)? } else { Queries::of(given) };
    if !given.is_empty() {
        for [one, other] in shifted_pairs(runner)? {
            let [one, other] = [runner.result(one)?, runner.result(other)?];
            varying_result(runner.exercise, &one, &other).map_or(Ok(()), Err)?;
        }
    }
    if runner.clock.is_none() {
        return serials(runner);
    }
    let mut all = Vec::new();
    for clock in probe(runner)?.clocks {
        runner.clock = Some(clock);
        all.extend(serials(runner)?);
    }
    Ok(all)
}

/// The columns in which an answer stores nothing but tokens. They only matter without `-- result`.
fn fences_of(
    answer: &Script,
    database: &mut dyn Database,
    exercise: &Exercise,
    runs_max: usize,
) -> Result<Vec<ColumnName>, Halt> {
    if !exercise.result.is_empty() || !exercise.has_lock_service() {
        return Ok(Vec::new());
    }
    let (schema, plan) = compile(database, exercise, Some(answer))?;
    let watch = inspect(exercise, &schema, &plan, false);
    let contents = Contents::new(database, &schema, runs_max)?;
    token_columns(&mut Runner::new(exercise, &plan, contents, watch))
}

/// What the exercise's own script does, and an answer has to do, too.
struct Right {
    serials: Vec<Serial>,
    result: Queries,
    precedents: Vec<Precedent>,
}

/// Runs the exercise's own script for an answer, which gets tables of its own.
fn what_is_right(
    database: &mut dyn Database,
    exercise: &Exercise,
    fences: &[ColumnName],
    runs_max: usize,
) -> Result<Right, Halt> {
    let (schema, plan) = compile(database, exercise, None)?;
    let watch = inspect(exercise, &schema, &plan, true);
    let mut runner =
        Runner::new(exercise, &plan, Contents::new(database, &schema, runs_max)?, watch);
    let serials = run_serially(&mut runner, fences)?;
    runner.contents.allow_runs(runs_max);
    let probe = probe(&mut runner)?;
    let precedents = precedents(&mut runner, &probe)?;
    Ok(Right { serials, result: runner.result.reset(), precedents })
}

/// Searches again, for wrong rows alone. False also if that search reaches a limit.
fn always_has_right_rows(model: &mut Workers, probe: &Probe, settings: Settings) -> bool {
    model.judge.ignores_reports = true;
    model.violated = None;
    let mut report = Report::new(model.runner.exercise, settings);
    matches!(find_violation(&mut report, model, probe, false), Ok(None))
}

/// Looks for the gentlest way to violate the rule.
fn find_violation(
    report: &mut Report,
    model: &mut Workers,
    probe: &Probe,
    is_answer: bool,
) -> Result<Option<Violation>, Halt> {
    if model.runner.is_forbidden(START)? {
        return Ok(Some(Violation { way: Vec::new(), rule: Rule::Never }));
    }
    if is_answer && let Some(violation) = model.wrong_in_turn()? {
        return Ok(Some(violation));
    }
    if model.runner.clock.is_none() {
        return search_all(report, model);
    }
    for &clock in &probe.clocks {
        model.set_clock(clock);
        model.runner.contents.allow_runs(report.settings.runs_max());
        if let Some(violation) = search_all(report, model)? {
            return Ok(Some(violation));
        }
    }
    Ok(None)
}

fn search_all(report: &mut Report, model: &mut Workers) -> Result<Option<Violation>, Halt> {
    let earlier_states = report.states;
    for trouble in troubles(report.settings, report.lock, model.runner.clock().is_some()) {
        model.trouble = trouble;
        let mut violation = None;
        let go_on = &mut |_| ControlFlow::Continue(());
        let search = Search { wanted: Wrong.into(), states_max: report.settings.states_max };
        let searched = search.run(model, go_on, |model, wrong, way| {
            violation = model.violated.map(|rule| Violation { way: way.to_vec(), rule });
            wrong
        });
        report.states = earlier_states.saturating_add(searched.states);
        if violation.is_some() {
            return Ok(violation);
        }
        if let Some(halt) = model.halt.take() {
            return Err(halt);
        }
        if !searched.complete {
            return Err(Halt::Limit(Limit::States, None));
        }
    }
    Ok(None)
}

/// What to try, the gentlest first. The last one has all that the settings allow.
fn troubles(settings: Settings, lock: Lock, has_clock: bool) -> Vec<Trouble> {
    let Settings { short_pauses, faults, crashes, lost_answers, .. } = settings;
    let in_turn = Trouble { crashes, lost_answers, ..Trouble::default() };
    // Under a lock service, workers overlap only if a pause outlasts its lease.
    let overlapping = Trouble { overlaps: !short_pauses || lock != Lock::Service, ..in_turn };
    let mut kinds = vec![in_turn, overlapping];
    if has_clock {
        for long_pauses in 1..=LONG_PAUSES {
            kinds.push(Trouble { long_pauses, pauses_running: !short_pauses, ..overlapping });
        }
    }
    let mut all = Vec::new();
    for kind in kinds {
        for faults in [0, faults] {
            let trouble = Trouble { faults, ..kind };
            if !all.contains(&trouble) {
                all.push(trouble);
            }
        }
    }
    all
}

/// Why a script that no order breaks isn't safe.
fn doubt(model: &Workers, settings: Settings) -> Option<Doubt> {
    let doubts = &model.runner.watch.doubts;
    if model.most_successes == 0 && doubts.difference.is_none() {
        return Some(DoubtKind::NobodySucceeds.at(model.runner.rejecting_lines.last()));
    }
    let deadlock_line = doubts.deadlock_line.filter(|_| settings.denies_deadlock);
    doubts.unlisted.clone().or(deadlock_line.map(|line| DoubtKind::DeadlockUntried.at(line)))
}
