//! Finds the lines that test nothing: trouble for a client that never acts, and faults that the simulator ignores.
//!
//! A fault that a design survives because of how it's built isn't among them. A claim's fix has to keep the claim's
//! faults, so a right fix has such lines: `S restart` with a durable watermark, or `L reset` without a counter.

use super::lookalikes::Lookalikes;
use crate::{
    ids::{ClientId, LockId, RowId, StoreId},
    store::{Policy, Scope},
    timeline::{
        ast::{
            Action, ClientFault, IgnoredFault, Line, LockFault, NoEffect, NoEffectKind, Statement,
            StoreFault, Timeline,
        },
        limits::DIAGNOSTICS_MAX,
        words::spell_name,
    },
    token::TokenSource,
};
use std::{cell::LazyCell, collections::BTreeSet};

/// The lines without an effect, in text order. A program's `workers` act although the timeline has no lines for them.
pub(super) fn find_no_effect(
    timeline: &Timeline,
    names: &Lookalikes,
    workers: &[ClientId],
) -> Vec<NoEffect> {
    let mut found = idle_clients(timeline, names, workers);
    found.extend(ignored_faults(timeline));
    found.sort_by_key(|no_effect| no_effect.line);
    found.truncate(DIAGNOSTICS_MAX);
    found
}

/// For each client that has trouble and never acts: its first trouble, or else the line that sets its clock.
fn idle_clients(timeline: &Timeline, names: &Lookalikes, workers: &[ClientId]) -> Vec<NoEffect> {
    let acting_lines = timeline.lines.iter().filter(|line| acts(line));
    let mut actors: BTreeSet<ClientId> =
        acting_lines.filter_map(|line| line.statement.subject()).collect();
    actors.extend(workers);
    // Until somebody acts, the story has only begun, and there's no accident to miss.
    if actors.is_empty() {
        return Vec::new();
    }

    let mut idle = Vec::new();
    for (client, spec) in (0..).map(ClientId).zip(&timeline.clients) {
        if actors.contains(&client) {
            continue;
        }
        let is_trouble =
            |line: &&Line| line.statement.subject() == Some(client) && !line.statement.waits();
        let trouble = timeline.lines.iter().find(is_trouble).map(|line| (line.number, line.span));
        let wrong_clock = names.first_mention(client).filter(|_| spec.clock != Default::default());
        if let Some((line, span)) = trouble.or(wrong_clock) {
            let name = spell_name(timeline.cast.client(client).raw());
            idle.push(NoEffect { line, span, name, kind: NoEffectKind::IdleClient });
        }
    }
    idle
}

/// Whether the line's client sends a request or does a job. `A resumes -> storage accepts` sends a write, too.
fn acts(line: &Line) -> bool {
    match &line.statement {
        Statement::Do(_, action) if !matches!(action, Action::Pause(_)) => true,
        _ => line.written_rows().next().is_some(),
    }
}

fn ignored_faults(timeline: &Timeline) -> Vec<NoEffect> {
    let mut partitioned = BTreeSet::new();
    let mut split = BTreeSet::new();
    for line in &timeline.lines {
        match line.statement {
            Statement::ClientFault(client, ClientFault::Partition { .. }) => {
                partitioned.insert(client);
            }
            Statement::LockFault(lock, LockFault::Split, _) => {
                split.insert(lock);
            }
            _ => {}
        }
    }

    // Every edit is parsed, and few texts have a fault of a store.
    let used = LazyCell::new(|| used_rows(timeline));
    let cast = &timeline.cast;
    let mut found = Vec::new();
    for line in &timeline.lines {
        let (name, ignored) = match &line.statement {
            Statement::ClientFault(client, fault) => {
                (cast.client(*client), of_client(fault, partitioned.contains(client)))
            }
            Statement::LockFault(lock, fault, _) => {
                (cast.lock(*lock), of_lock(*fault, *lock, split.contains(lock), timeline))
            }
            Statement::StoreFault(store, fault) => {
                (cast.store(*store), of_store(*fault, *store, &used, timeline))
            }
            _ => continue,
        };
        if let Some(fault) = ignored {
            let kind = NoEffectKind::IgnoredFault(fault);
            found.push(NoEffect {
                line: line.number,
                span: line.span,
                name: spell_name(name.raw()),
                kind,
            });
        }
    }
    found
}

fn of_client(fault: &ClientFault, is_partitioned: bool) -> Option<IgnoredFault> {
    match fault {
        ClientFault::Heal => (!is_partitioned).then_some(IgnoredFault::HealWithoutPartition),
        ClientFault::Crash { .. } | ClientFault::Partition { .. } | ClientFault::Clock { .. } => {
            None
        }
    }
}

fn of_lock(
    fault: LockFault,
    lock: LockId,
    is_split: bool,
    timeline: &Timeline,
) -> Option<IgnoredFault> {
    let whole = timeline.whole(lock);
    let tokens = timeline.locks[whole.index()].tokens.value;
    // A consensus log is built to survive a restart, and its minority grants nothing.
    let has_log = matches!(tokens, TokenSource::Log(_));
    match fault {
        LockFault::Restart => {
            let is_modelled = has_log || matches!(tokens, TokenSource::Sequence { .. });
            (!is_modelled).then_some(IgnoredFault::LockRestart)
        }
        LockFault::Split => {
            let is_half = |other: LockId| timeline.locks[other.index()].half_of == Some(lock);
            let is_half_in_use = timeline.lines.iter().any(|line| {
                matches!(&line.statement, Statement::Do(_, Action::Ask(ask)) if is_half(ask.lock))
            });
            let is_survived = has_log && lock == whole;
            (!is_half_in_use && !is_survived).then_some(IgnoredFault::SplitWithoutHalf)
        }
        LockFault::Heal => (!is_split).then_some(IgnoredFault::HealWithoutSplit),
        LockFault::Failover { .. }
        | LockFault::Revoke
        | LockFault::Snapshot
        | LockFault::Restore { .. }
        | LockFault::Skip { .. }
        | LockFault::Reset
        | LockFault::Clock { .. }
        | LockFault::NodeCrash { .. }
        | LockFault::NodeClock { .. } => None,
    }
}

fn of_store(
    fault: StoreFault,
    id: StoreId,
    used: &UsedRows,
    timeline: &Timeline,
) -> Option<IgnoredFault> {
    if is_unused_store(id, used, timeline) {
        return Some(IgnoredFault::UnusedStore);
    }
    if let StoreFault::Delete { row } | StoreFault::Collect { row: Some(row) } = fault
        && is_unused_row(id, row, used, timeline)
    {
        return Some(IgnoredFault::UnusedRow);
    }

    let store = &timeline.stores[id.index()];
    let forgets_watermarks = match fault {
        StoreFault::Collect { .. } => true,
        StoreFault::Restart => store.volatile,
        StoreFault::Snapshot
        | StoreFault::Restore { .. }
        | StoreFault::Delete { .. }
        | StoreFault::Slow { .. } => false,
    };
    // This store has keys in place of a watermark, so its author can only mean those.
    let has_only_keys = store.policy.value == Policy::KeyOnce;
    (forgets_watermarks && has_only_keys).then_some(IgnoredFault::ForgettingKeys)
}

/// Whether clients use other stores, but this one holds nothing, keeps no lock, and gets no request.
fn is_unused_store(store: StoreId, used: &UsedRows, timeline: &Timeline) -> bool {
    let spec = &timeline.stores[store.index()];
    let is_behind_gateway = timeline
        .stores
        .iter()
        .any(|other| other.forwards.is_some_and(|forward| forward.to == store));
    let has_purpose = !spec.data.is_empty() || spec.keeps.is_some() || is_behind_gateway;
    !has_purpose && !used.is_empty() && used.iter().all(|(target, _)| *target != store)
}

/// Whether clients use a store, but this row neither holds anything nor shares a watermark with theirs.
fn is_unused_row(store: StoreId, row: RowId, used: &UsedRows, timeline: &Timeline) -> bool {
    let spec = &timeline.stores[store.index()];
    let has_value = spec.data.iter().any(|(filled, _)| *filled == row);
    let is_used = used.contains(&(store, row)) || timeline.writes_to(store, row);
    let has_requests = used.iter().any(|(target, _)| *target == store);
    has_requests && spec.scope != Scope::Shared && !has_value && !is_used
}

/// The rows that clients write, read or raise.
type UsedRows = BTreeSet<(StoreId, RowId)>;

fn used_rows(timeline: &Timeline) -> UsedRows {
    let mut used: UsedRows = timeline.lines.iter().flat_map(Line::written_rows).collect();
    for line in &timeline.lines {
        if let Statement::Do(
            _,
            Action::Read { store, row, .. } | Action::Raise { store, row, .. },
        ) = line.statement
        {
            used.insert((store, row));
        }
    }
    used
}
