//! Warnings about lines that parse, but probably have a mistake.

use super::{error::Diagnostic, problem::Problem};
use crate::{
    store::Policy,
    time::Ms,
    timeline::{
        ast::{Line, StoreSpec, When},
        limits::DIAGNOSTICS_MAX,
    },
};

/// Warns about a lock in a store that doesn't compare with it. It's allowed, so that an editor can try
/// other policies.
pub(super) fn unused_lock(store: &StoreSpec) -> Option<Diagnostic> {
    let keeps = store.keeps.filter(|_| store.policy.value != Policy::Holder)?;
    Some(Diagnostic::new(Problem::UnusedLock, store.line, keeps.span).into_warning())
}

/// Warns about times that go backward. They're allowed, since each line has its own time, but are
/// often a typo.
pub(super) fn out_of_order(lines: &[Line]) -> Vec<Diagnostic> {
    let mut latest: Option<Ms> = None;
    let mut warnings = Vec::new();
    for line in lines {
        let When::At(at) = line.when else { continue };
        if let Some(before) = latest.filter(|before| at.value < *before) {
            if warnings.len() == DIAGNOSTICS_MAX {
                break;
            }
            let problem = Problem::OutOfOrder { time: at.value, above: before };
            warnings.push(Diagnostic::new(problem, line.number, at.span).into_warning());
        }
        latest = latest.max(Some(at.value));
    }
    warnings
}
