//! Warns where a text runs, but probably doesn't tell the story that its author had in mind.

use super::code::{Condition, Instruction, Program};
use crate::{
    edit::{drag::handles, track::Track},
    ids::{ClientId, LockId, StoreId},
    run::{Run, without_expectations},
    sim::{Event, EventKind},
    store::Policy,
    time::Ms,
    timeline::{
        Drag, Parsed,
        ast::{
            Action, AskKind, IgnoredFault, Line, LockFault, NoEffect, NoEffectKind, Span,
            Statement, Timeline, Write,
        },
        grammar::{Code, Diagnostic, Mistake, Problem},
        words::{Word, unquoted},
    },
    token::TokenSource,
    verdict::Impact,
};
use std::collections::{HashMap, HashSet};

/// The warnings about a timeline without errors: those for which [`Diagnostic::is_pitfall`] is true.
#[must_use]
pub fn timeline_pitfalls(parsed: &Parsed) -> Vec<Diagnostic> {
    let writes = writes(&parsed.timeline);
    let mut sums = sums_after_reads(&writes);
    if !sums.is_empty() && !hides_harm(&parsed.timeline, &sums) {
        sums.clear();
    }
    let of_writes = about_writes(parsed, &writes, &sums).or_else(|| blind_write(parsed, &writes));
    let others = [
        harmless_failover(parsed),
        needless_revoke(parsed),
        idle_watchdog(parsed),
        pointless_drag(parsed),
    ];
    let others = others.into_iter().flatten().chain(unwritten_goals(parsed));
    of_writes.into_iter().chain(others).chain(lines_without_effect(parsed)).collect()
}

/// The warnings about clients that never act, and about faults that the simulator ignores.
pub(super) fn lines_without_effect(parsed: &Parsed) -> Vec<Diagnostic> {
    let timeline = &parsed.timeline;
    let is_about_name =
        |warning: &&Diagnostic| matches!(warning.code(), Code::MisspeltName | Code::NameTaken);
    let name_warnings = parsed.diagnostics.iter().filter(is_about_name);
    let misspelt: Vec<&str> =
        name_warnings.map(|warning| unquoted(warning.span.of(parsed.text()))).collect();

    let mut warnings = Vec::new();
    for found in &timeline.no_effect {
        // The warning about its name says more, and has a fix.
        if misspelt.contains(&unquoted(&found.name)) {
            continue;
        }
        let name = found.name.as_str().into();
        let problem = match found.kind {
            NoEffectKind::IdleClient => Problem::IdleClient { name },
            NoEffectKind::IgnoredFault(fault) => Problem::IgnoredFault { fault, name },
        };
        let warning = Diagnostic::new(problem, found.line, found.span).into_warning();
        warnings.push(warning.meaning(restart_that_forgets(found, timeline).as_deref()));
    }
    warnings
}

/// The line to write in place of an ignored `L restart`. After a snapshot, `restore` wouldn't forget everything.
fn restart_that_forgets(found: &NoEffect, timeline: &Timeline) -> Option<String> {
    if found.kind != NoEffectKind::IgnoredFault(IgnoredFault::LockRestart) {
        return None;
    }
    let is_snapshot =
        |line: &Line| matches!(line.statement, Statement::LockFault(_, LockFault::Snapshot, _));
    (!timeline.lines.iter().any(is_snapshot)).then(|| format!("{} restore", found.name))
}

/// The warnings about goals that nothing could change, such as one with a typo in its row.
pub(super) fn unwritten_goals(parsed: &Parsed) -> impl Iterator<Item = Diagnostic> {
    parsed.timeline.unwritten_goals().map(|goal| {
        let at = Word { text: goal.span.of(parsed.text()), span: goal.span, line: goal.line };
        Diagnostic::of_mistake(Mistake::UnwrittenGoal, at).into_warning()
    })
}

/// The first write of a value after a read, in a story without a lock that would lose an update if it used that read.
fn blind_write(parsed: &Parsed, writes: &[WriteLine]) -> Option<Diagnostic> {
    let mut blind = writes.to_vec();
    blind.retain(|own| own.follows_read && !own.write.adds && !own.write.from_read);
    let line = blind.first()?.line;
    if !parsed.timeline.locks.is_empty() || !hides_harm(&parsed.timeline, &blind) {
        return None;
    }
    let word = Word { text: line.span.of(parsed.text()), span: line.span, line: line.number };
    Some(with_from_read(
        Diagnostic::of_mistake(Mistake::BlindWrite, word).into_warning(),
        parsed,
        &blind,
    ))
}

/// The first `revoke` of a lock whose author has left out the lease, which has expired by then.
fn needless_revoke(parsed: &Parsed) -> Option<Diagnostic> {
    let timeline = &parsed.timeline;
    let is_revoke = |line: &Line| {
        matches!(line.statement, Statement::LockFault(lock, LockFault::Revoke, _)
            if timeline.locks[lock.index()].lease.span == Span::default())
    };
    if !timeline.lines.iter().any(is_revoke) {
        return None;
    }
    let run = without_expectations(timeline);
    let with_event: HashSet<u32> = run.events.iter().filter_map(|event| event.line).collect();
    let mut events = run.events.iter();
    let expiry = events.find(|event| matches!(event.kind, EventKind::LeaseExpired { .. }))?;
    let mut starts = timeline.lines.iter().zip(&run.starts);
    let (line, _) = starts.find(|(line, start)| {
        is_revoke(line) && expiry.at <= **start && !with_event.contains(&line.number)
    })?;
    let at = Word { text: "", span: line.span, line: line.number };
    Some(Diagnostic::of_mistake(Mistake::RevokeFreesNothing, at).into_warning())
}

/// The first job whose watchdog is due and sends nothing, because its client doesn't even think that it has the lock.
fn idle_watchdog(parsed: &Parsed) -> Option<Diagnostic> {
    let timeline = &parsed.timeline;
    let mut watched = timeline
        .lines
        .iter()
        .filter_map(|line| match line.statement {
            Statement::Do(client, Action::Work(job)) if job.renewing?.value < job.length.value => {
                Some((line, client, job.lock?))
            }
            _ => None,
        })
        .peekable();
    watched.peek()?;

    let run = without_expectations(timeline);
    let (line, client, _) = watched.find(|(line, client, lock)| {
        let mut events = run.events.iter().filter(|event| event.line == Some(line.number));
        let start =
            events.next().filter(|event| matches!(event.kind, EventKind::JobStarted { .. }));
        let renews = |event: &Event| {
            matches!(event.kind, EventKind::Renewed { .. } | EventKind::RenewDenied { .. })
        };
        start.is_some_and(|start| !wants_lock(timeline, &run, *client, *lock, start.at))
            && !events.any(renews)
    })?;
    let name = timeline.cast.client(client).to_string();
    let at = Word { text: &name, span: line.span, line: line.number };
    Some(Diagnostic::of_mistake(Mistake::WatchdogNeverRenews, at).into_warning())
}

/// Whether a client has asked for a lock by this time, and not released it since.
fn wants_lock(timeline: &Timeline, run: &Run, client: ClientId, lock: LockId, at: Ms) -> bool {
    let earlier = timeline.lines.iter().zip(&run.starts).filter(|(_, start)| **start <= at);
    let requests = earlier.filter_map(|(line, start)| match line.statement {
        Statement::Do(own, Action::Ask(ask))
            if own == client && timeline.whole(ask.lock) == timeline.whole(lock) =>
        {
            Some((start, ask.kind))
        }
        _ => None,
    });
    let changes = [AskKind::Acquire, AskKind::Release, AskKind::ReleaseUnchecked];
    let last = requests.filter(|(_, kind)| changes.contains(kind)).max_by_key(|(start, _)| *start);
    last.is_some_and(|(_, kind)| kind == AskKind::Acquire)
}

/// A `drag` behind a time that no reader would learn anything from.
fn pointless_drag(parsed: &Parsed) -> Option<Diagnostic> {
    let Some(Drag::Time(span)) = parsed.figure().drag else { return None };
    let run = without_expectations(&parsed.timeline);
    let handle = handles(&parsed.timeline, &run).into_iter().find(|handle| handle.span == span);
    let has_lesson =
        handle.is_some_and(|handle| Track::of(parsed, &run, &handle).is_worth_dragging());
    let at = Word { text: span.of(parsed.text()), span, line: parsed.line_of(span.start) };
    (!has_lesson).then(|| Diagnostic::of_mistake(Mistake::DragChangesNothing, at).into_warning())
}

/// The warning about a program.
pub(super) fn of_program(program: &Program) -> Option<Diagnostic> {
    let writes = writes(&program.statements.timeline);
    let mut sums = sums_after_reads(&writes);
    // Such a worker reads in order to decide, as in `if value > 0: write -1`.
    let decides = |instruction: &Instruction| {
        matches!(instruction, Instruction::Unless(Condition::Value(_) | Condition::Empty, _))
    };
    sums.retain(|sum| {
        let mut workers = program.workers.iter();
        !workers.any(|worker| worker.client == sum.client && worker.code.iter().any(decides))
    });
    about_writes(&program.statements, &writes, &sums)
}

/// A line that writes.
#[derive(Clone, Copy)]
struct WriteLine<'t> {
    line: &'t Line,
    client: ClientId,
    write: &'t Write,
    /// Its client has read that row on a line above.
    follows_read: bool,
}

fn writes(timeline: &Timeline) -> Vec<WriteLine<'_>> {
    let mut read_rows = HashSet::new();
    let mut writes = Vec::new();
    for line in &timeline.lines {
        let Statement::Do(client, action) = &line.statement else { continue };
        let write = match action {
            Action::Read { store, row, .. } => {
                read_rows.insert((*client, *store, *row));
                continue;
            }
            Action::Write(write) => write,
            Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => &guarded.write,
            _ => continue,
        };
        let follows_read = read_rows.contains(&(*client, write.store, write.row));
        writes.push(WriteLine { line, client: *client, write, follows_read });
    }
    writes
}

/// The writes such as `+1` that come after a read, and leave the sum to the store.
fn sums_after_reads<'t>(writes: &[WriteLine<'t>]) -> Vec<WriteLine<'t>> {
    let is_atomic_sum = |write: &Write| write.adds && !write.from_read && write.min.is_none();
    writes.iter().copied().filter(|own| own.follows_read && is_atomic_sum(own.write)).collect()
}

/// Whether the run does no harm, but would if these writes were `from read`. A story that reads
/// a stock and then oversells it is right as it is.
fn hides_harm(timeline: &Timeline, writes: &[WriteLine]) -> bool {
    let numbers: HashSet<u32> = writes.iter().map(|own| own.line.number).collect();
    let mut computed = timeline.clone();
    for line in computed.lines.iter_mut().filter(|line| numbers.contains(&line.number)) {
        match &mut line.statement {
            Statement::Do(_, Action::Write(write)) => write.from_read = true,
            Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) => {
                guarded.write.from_read = true;
            }
            _ => {}
        }
    }
    let does_harm = |timeline| without_expectations(timeline).outcome.impact() == Impact::Harm;
    !does_harm(timeline) && does_harm(&computed)
}

/// At most one warning, since each has the same fix.
fn about_writes(parsed: &Parsed, writes: &[WriteLine], sums: &[WriteLine]) -> Option<Diagnostic> {
    let mut stores = (0..).map(StoreId).zip(&parsed.timeline.stores);
    let unchecked = stores.find_map(|(store, spec)| {
        let own = || writes.iter().copied().filter(move |own| own.write.store == store);
        let compares_reads = matches!(spec.policy.value, Policy::Version | Policy::Content);
        let first = own().next().filter(|_| compares_reads)?;
        if own().any(|own| own.write.from_read) {
            return None;
        }
        let after_reads: Vec<_> = own().filter(|own| own.follows_read).collect();
        let at = after_reads.first().unwrap_or(&first).line;
        let name = parsed.timeline.cast.store(store).to_string();
        let word = Word { text: &name, span: at.span, line: at.number };
        let warning = Diagnostic::of_mistake(Mistake::NoVersionSent, word).into_warning();
        Some(with_from_read(warning, parsed, &after_reads))
    });
    let atomic = || {
        let line = sums.first()?.line;
        let word = Word { text: line.span.of(parsed.text()), span: line.span, line: line.number };
        Some(with_from_read(
            Diagnostic::of_mistake(Mistake::ReadNotUsed, word).into_warning(),
            parsed,
            sums,
        ))
    };
    unchecked.or_else(atomic)
}

/// Adds one fix, which ends each of these writes with `from read`.
fn with_from_read(warning: Diagnostic, parsed: &Parsed, writes: &[WriteLine]) -> Diagnostic {
    let mut ends: Vec<u32> = writes.iter().map(|own| own.line.span.end).collect();
    // Workers that share a block share its lines.
    ends.sort_unstable();
    ends.dedup();
    let (Some(&start), Some(&end)) = (ends.first(), ends.last()) else { return warning };
    let mut text = " from read".to_owned();
    for pair in ends.windows(2) {
        text += Span { start: pair[0], end: pair[1] }.of(parsed.text());
        text += " from read";
    }
    warning.with_fix(Span { start, end }, &text)
}

/// The warning about the first failover after which the lock is as it was before.
fn harmless_failover(parsed: &Parsed) -> Option<Diagnostic> {
    let (event, lock, age) = first_harmless_failover(&parsed.timeline)?;
    let line = parsed.timeline.lines.iter().find(|line| Some(line.number) == event.line)?;
    let enough = Ms((age.0 / 1_000 + 1) * 1_000);
    let word = Word { text: &enough.to_string(), span: line.span, line: line.number };
    let warning = Diagnostic::of_mistake(Mistake::FailoverLosesNothing, word).into_warning();
    let meant = format!("{} failover losing {enough}", parsed.timeline.cast.lock(lock));
    Some(warning.meaning((enough <= Ms::MAX).then_some(&meant)))
}

/// That failover, its lock, and how long before it the lock last changed.
fn first_harmless_failover(timeline: &Timeline) -> Option<(Event, LockId, Ms)> {
    let is_failover = |line: &Line| {
        matches!(line.statement, Statement::LockFault(_, LockFault::Failover { .. }, _))
    };
    if !timeline.lines.iter().any(is_failover) {
        return None;
    }
    let mut last_changes: HashMap<LockId, Ms> = HashMap::new();
    for event in without_expectations(timeline).events {
        match event.kind {
            EventKind::LockFault { lock, fault: LockFault::Failover { losing, renewing } } => {
                let age = last_changes.get(&lock).map(|change| event.at.minus(*change));
                // A consensus log is meant to lose nothing.
                let has_log =
                    matches!(timeline.locks[lock.index()].tokens.value, TokenSource::Log(_));
                let is_meant = renewing || (has_log && losing == Ms::ZERO);
                if let Some(age) = age.filter(|age| losing <= *age && !is_meant) {
                    return Some((event, lock, age));
                }
            }
            EventKind::LockFault { fault: LockFault::Snapshot, .. } => {}
            EventKind::LockFault { lock, .. }
            | EventKind::Granted { lock, .. }
            | EventKind::Renewed { lock, .. }
            | EventKind::Released { lock, .. }
            | EventKind::Minted { lock, .. } => {
                last_changes.insert(lock, event.at);
            }
            _ => {}
        }
    }
    None
}
