//! What one event is to blame for.

use fencelab::{
    Run,
    sim::{Event, EventKind, Request},
    verdict::{Property, Violation},
};

/// The violation of this property that the event commits.
#[must_use]
pub fn violation_by<'r>(run: &'r Run, event: &Event, property: Property) -> Option<&'r Violation> {
    let verdict = run.verdicts.iter().find(|verdict| verdict.property == property)?;
    verdict.violations.iter().find(|violation| violation.events.last() == Some(&event.id))
}

/// The acknowledged write that's lost through this event, if the event is a write.
#[must_use]
pub fn overwritten_write<'r>(run: &'r Run, event: &Event) -> Option<&'r Request> {
    let EventKind::WriteAccepted { .. } = event.kind else { return None };
    let violation = violation_by(run, event, Property::AcknowledgedWriteLost)?;
    let causes = violation.events.iter().filter(|id| **id != event.id);
    causes.rev().find_map(|id| match &run.event(*id)?.kind {
        EventKind::WriteAccepted { request } => Some(request),
        _ => None,
    })
}
