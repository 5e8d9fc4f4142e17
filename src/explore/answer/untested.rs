//! Finds out why nothing goes wrong in a timeline, if that isn't because its design is safe.

use super::{as_program::as_program, explorer::Explorer};
use crate::{
    explore::{
        example::Discovery,
        findings::{OpenLine, Reason, Subject, goals_test_something},
        model::{ModelProperty, PropertySet, World},
        scenario::{Scenario, Step},
    },
    ids::LockId,
    sim::{Event, EventKind},
    store::Policy,
    timeline::ast::{Action, Property, StoreFault},
};

/// `violated` is everything that the search has come across. `None` if the timeline does put its design to the test.
pub(super) fn why_untested(
    subject: &Subject,
    explorer: Explorer,
    violated: PropertySet,
) -> Option<Reason> {
    if loses_fence(subject) {
        return Some(Reason::FenceLost);
    }
    if let Some(slip) = &subject.slip {
        return Some(slip.reason());
    }

    let scenario = &subject.scenario;
    // The prover of a claim asks `Report::risks` what was tested.
    let is_tested = explorer.is_for_claim()
        || violated.contains(ModelProperty::LateWrite)
        || goals_test_something(scenario, &subject.run, explorer.options.faults > 0)
        || collides(scenario);
    (!is_tested).then_some(Reason::NoLateWrite)
}

/// The line at the end of a path that violates [`ModelProperty::Open`].
pub(super) fn open_line(world: &World, open: &Discovery) -> Option<OpenLine> {
    let scenario = world.rules.scenario;
    let step = &scenario.steps[world.move_of(*open.path.last()?).step?];
    Some(OpenLine {
        line: step.line,
        client: step.statement.subject()?,
        reads: matches!(step.action(), Some(Action::Read { .. })),
        program: as_program(scenario),
    })
}

/// Whether, in the timeline's own run, a store forgets what it checks against, and tokens go backward.
fn loses_fence(Subject { own, run, .. }: &Subject) -> bool {
    let forgets = |event: &Event| match event.kind {
        EventKind::StoreFault { fault: StoreFault::Snapshot | StoreFault::Slow { .. }, .. } => {
            false
        }
        EventKind::StoreFault { store, .. } => {
            own.timeline.stores[store.index()].policy.value != Policy::Any
        }
        _ => false,
    };
    let regressed = ModelProperty::Verdict(Property::TokensRegressed);
    PropertySet::violated_by_run(own, run).contains(regressed) && run.events.iter().any(forgets)
}

/// Whether two clients do jobs, or write one row without a lock that both ask for.
fn collides(scenario: &Scenario) -> bool {
    let steps = &scenario.steps;
    let mut requests = Vec::new();
    for step in steps {
        if let Some(lock) = step.acquires()
            && !requests.contains(&(step.statement.subject(), lock))
        {
            requests.push((step.statement.subject(), lock));
        }
    }

    // The lock under which a step writes, if its client ever asks for that lock.
    let guard = |step: &Step| -> Option<LockId> {
        let lock = step.write()?.lock;
        requests.contains(&(step.statement.subject(), lock)).then_some(lock)
    };
    let meet = |one: &Step, other: &Step| match (one.write(), other.write()) {
        (Some(first), Some(second)) => {
            let is_same_row = first.store == second.store && first.row == second.row;
            let shares_lock = guard(one).is_some() && guard(one) == guard(other);
            is_same_row && !shares_lock
        }
        _ => one.job().is_some() && other.job().is_some(),
    };
    steps.iter().any(|one| {
        let mut rivals =
            steps.iter().filter(|other| other.statement.subject() != one.statement.subject());
        rivals.any(|other| meet(one, other))
    })
}
