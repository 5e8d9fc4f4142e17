//! Checks a script on the user's own PostgreSQL, MySQL or MariaDB, with a database and an `account`
//! of its own (`scratch`). `search` picks the orders, `order` runs one with a `client` for each
//! worker, and `runner` lets the workers take turns, which says what's right.

mod account;
mod client;
mod clocks;
mod comparison;
mod connection;
mod context;
mod definitions;
mod ending;
mod foreign;
mod gate;
mod guard;
mod isolation;
mod lock_timeout;
mod named_locks;
mod order;
mod recorder;
mod replace;
mod runner;
mod scratch;
mod script;
mod search;
mod session;
mod settings;
mod setup;
mod tables;
mod text;
mod vendor;

pub use connection::{Connection, Connector, ServerError, Setting};
pub use settings::{Exposure, Notice, Progress, ServerSettings};

use crate::{
    explain::{
        doubt::DoubtKind,
        example::Example,
        report::{Races, Report, ServerRun},
    },
    rule::{
        deadlines::{Probe, probe},
        limit::Halt,
    },
    script::{
        file::{Exercise, Lock},
        mistake::{Mistake, Problem},
    },
};
use account::accounts;
use client::Client;
use context::Context;
use fencelab::explore::Answer;
use isolation::isolation_levels;
use runner::ServerRunner;
use scratch::{ScratchDatabase, Sessions};
use search::Search;
use std::{collections::BTreeMap, mem::take, sync::Arc};
use tables::Tables;
use vendor::{Lookup, vendor};

/// Why a check has no report.
#[derive(Clone, Debug)]
pub enum NoReport {
    /// The text has one, or the server can't run it.
    Mistake(Mistake),
    /// The check couldn't begin.
    Server(ServerError),
    /// The server can't confine the script, so none of it has run.
    Unconfined(Exposure),
}

impl From<ServerError> for NoReport {
    fn from(error: ServerError) -> Self {
        Self::Server(error)
    }
}

/// What came of a check.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// [`Answer::Safe`] means that the script has held in the orders that were tried.
    pub report: Result<Report, NoReport>,
    /// If the check's database or account couldn't be dropped: the statements that do it.
    pub left_behind: Option<String>,
}

/// Tries the orders of a file's workers on a server. [`Exercise::read_in`] reads its dialect.
pub fn check(
    connector: &Arc<dyn Connector>,
    exercise: &Exercise,
    settings: &ServerSettings,
    tell: &mut dyn FnMut(Notice),
) -> Outcome {
    let first = check_reading(connector, exercise, settings, tell);
    let Ok(mut report) = first.report.clone() else { return first };
    let Some(marked) = report.marked_reading(exercise) else { return first };

    // The first reading has told all that there is to say about the server.
    let show_progress = &mut |notice| {
        if matches!(notice, Notice::Progress(_)) {
            tell(notice);
        }
    };
    let second = check_reading(connector, &marked, settings, show_progress);
    let left_behind: Vec<_> = first.left_behind.into_iter().chain(second.left_behind).collect();
    let left_behind = (!left_behind.is_empty()).then(|| left_behind.join(" "));
    match second.report {
        Ok(marked) => report.note_marked_reading(marked),
        // A script that needs the lock service's `:token` has no such reading.
        Err(NoReport::Mistake(mistake)) if mistake.problem == Problem::TokenWithoutService => {}
        Err(why) => return Outcome { report: Err(why), left_behind },
    }
    Outcome { report: Ok(report), left_behind }
}

/// Checks the file as its comments have it, in a database of its own.
fn check_reading(
    connector: &Arc<dyn Connector>,
    exercise: &Exercise,
    settings: &ServerSettings,
    tell: &mut dyn FnMut(Notice),
) -> Outcome {
    let mut database = ScratchDatabase::new(connector, &settings.is_interrupted);
    let report = check_in(&mut database, connector, exercise, settings, tell);
    Outcome { report, left_behind: database.remove() }
}

fn check_in(
    database: &mut ScratchDatabase,
    connector: &Arc<dyn Connector>,
    exercise: &Exercise,
    settings: &ServerSettings,
    tell: &mut dyn FnMut(Notice),
) -> Result<Report, NoReport> {
    let vendor = vendor(connector.dialect());
    Mistake::any(script::mistakes(exercise, connector.dialect())).map_err(NoReport::Mistake)?;
    Mistake::any(named_locks::mistakes(exercise, connector.dialect()))
        .map_err(NoReport::Mistake)?;
    let administrator = database.administrator()?;
    if accounts(connector.dialect()).has_partial_revokes(&administrator)? {
        tell(Notice::PartialRevokes);
    }
    let databases = vendor.reachable_databases(&administrator)?;
    Mistake::any(foreign::mistakes(exercise, &databases)).map_err(NoReport::Mistake)?;
    let second = administrator.ask_texts(vendor.current_second())?.concat();
    let lock_names = vendor.lock_names(&administrator)?;
    let context =
        Context::new(exercise, connector.dialect(), lock_names, second.parse().unwrap_or_default());
    let context = context.map_err(NoReport::Mistake)?;
    let server = ServerRun {
        name: vendor.name(&administrator)?,
        isolation_levels: isolation_levels(
            exercise,
            connector.dialect(),
            &vendor.isolation(&administrator)?,
        ),
        pauses: settings.pauses,
        clock_line: context.real_clock.as_ref().map(|doubt| doubt.line),
        deadlock: None,
        races: None,
        several_rows_line: None,
        untried_timeout_line: None,
        refusals: BTreeMap::new(),
        last_refusal: None,
    };
    // A missing right shows now, and not in the first order in which somebody waits.
    vendor.waits(&administrator, &[], Lookup::CommonWaits)?;
    database.create(&administrator)?;
    drop(administrator);
    let sessions = database.open_sessions(exercise)?;
    if let Some(exposure) = &sessions.exposure {
        if !settings.runs_unconfined {
            return Err(NoReport::Unconfined(exposure.clone()));
        }
        tell(Notice::Exposure(exposure.clone()));
    }
    let show = &mut |progress| tell(Notice::Progress(progress));
    let mut report = Report { server: Some(server), ..Report::new(exercise, settings.assumptions) };
    match try_orders(&mut report, sessions, &context, settings, show) {
        Ok(()) => Ok(report),
        Err(Halt::Limit(limit, line)) => Ok(Report { limit: Some((limit, line)), ..report }),
        Err(Halt::Mistake(mistake)) => Err(NoReport::Mistake(mistake)),
    }
}

fn try_orders(
    report: &mut Report,
    sessions: Sessions,
    context: &Context,
    settings: &ServerSettings,
    show: &mut dyn FnMut(Progress),
) -> Result<(), Halt> {
    setup::set_up(&sessions, context)?;
    let tables = Tables::new(sessions.tables, sessions.administrator, context)?;
    if let Some(doubt) = tables.hidden_rows() {
        report.answer = Answer::NothingToBreak;
        report.doubt = Some(doubt);
        return Ok(());
    }
    let clients = sessions
        .workers
        .into_iter()
        .enumerate()
        .map(|(worker, session)| Client::new(session, context, worker));
    let clients: Vec<_> = clients.collect::<Result<_, _>>()?;
    let isolation = context.vendor.isolation(&clients[0].session)?;
    let mut search = Search::new(ServerRunner::new(context, tables, clients)?, settings)?;
    report.note_time(&search.runner, settings.pauses);
    let probe = probe(&mut search.runner)?;
    report.note_deadlines(&probe.deadlines);
    let found = find_example(report, &mut search, &probe, show);
    report.states = search.orders;
    report.varying_columns.clone_from(&search.runner.comparison.varying);
    if let Some(server) = &mut report.server {
        server.isolation_levels =
            isolation_levels(context.exercise, context.translator.dialect, &isolation);
        let clients = search.runner.clients.iter();
        server.several_rows_line = clients.filter_map(|client| client.several_rows_line).min();
        let is_tried = |line: &u32| {
            search.runner.clients.iter().any(|client| client.timeout_lines.contains(line))
        };
        server.untried_timeout_line =
            lock_timeout::lines_with_timeouts(context.exercise).find(|line| !is_tried(line));
        server.refusals = take(&mut search.runner.refusals);
        server.last_refusal = search.runner.last_refusal.take();
        server.deadlock = search.deadlock.clone().filter(|_| matches!(found, Ok(None)));
        server.races = (search.races > 0)
            .then(|| Races { lines: context.lines_to_race.clone(), count: search.races });
    }
    decide(report, &mut search, &probe, found?)?;

    if let Some(mut example) = report.example.take_if(|example| example.has_right_rows) {
        search.judge.ignores_reports = true;
        // The verdict stands, even if this second search reaches a limit.
        example.only_reports_differ =
            matches!(find_example(report, &mut search, &probe, show), Ok(None));
        report.example = Some(example);
    }
    Ok(())
}

/// Tries the orders with each length of a long pause, and then the races.
fn find_example(
    report: &Report,
    search: &mut Search,
    probe: &Probe,
    show: &mut dyn FnMut(Progress),
) -> Result<Option<Example>, Halt> {
    let mut clocks = probe.clocks.iter().copied();
    // Without a clock, there are no lengths, and the orders run once.
    let first = clocks.next();
    for clock in [first].into_iter().chain(clocks.map(Some)) {
        if let Some(example) = search.run(clock, show)? {
            return Ok(Some(example));
        }
    }
    // Under a lock service, workers overlap only if a pause outlasts its lease.
    let may_overlap = report.lock != Lock::Service || !report.settings.short_pauses;
    match search.runner.context.lines_to_race.first() {
        Some(&line) if may_overlap => search.race(line),
        _ => Ok(None),
    }
}

/// `found` is the order or the race that has gone wrong.
fn decide(
    report: &mut Report,
    search: &mut Search,
    probe: &Probe,
    found: Option<Example>,
) -> Result<(), Halt> {
    let Search { runner, judge, most_successes, deadlock, .. } = search;
    let nobody_succeeds =
        (*most_successes == 0).then(|| DoubtKind::NobodySucceeds.at(runner.rejecting_lines.last()));
    let unreleased_line = runner.clients.iter().filter_map(|client| client.unreleased_line).min();
    let never_released = unreleased_line.map(|line| DoubtKind::NeverReleased.at(line));
    if let Some(example) = found {
        report.answer = Answer::Broken;
        report.needs_long_pause =
            example.has_overlap && report.lock == Lock::Service || example.has_long_pause();
        report.example = Some(example);
    } else if deadlock.is_some() && report.settings.denies_deadlock {
        report.answer = Answer::Broken;
    } else if let Some(doubt) =
        runner.context.real_clock.clone().or(nobody_succeeds).or(never_released)
    {
        report.answer = Answer::NothingToBreak;
        report.doubt = Some(doubt);
    } else {
        let changing_lines = take(&mut runner.changing_lines);
        report.note_unexercised(runner, judge, *most_successes, &changing_lines, false)?;
        report.rejecting_lines.add(&runner.rejecting_lines, runner.plan);
        report.answer = Answer::Safe;
    }
    report.note_own_script(runner, judge, probe)
}
