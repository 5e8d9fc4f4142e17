//! Explores one scenario under every store policy.

use super::{
    answer::Report,
    marks,
    model::{Rules, World},
    options::{Explorer, Options},
    search::search,
    subject::Subject,
};
use crate::{
    ids::StoreId,
    store::Policy,
    timeline::{Parsed, ast::Property, parse, set_policy},
};
use std::ops::ControlFlow;

/// A policy, and what came of exploring the scenario under it.
#[non_exhaustive]
pub struct PolicyReport {
    /// What the store compares.
    pub policy: Policy,
    /// The reader's text with this policy.
    pub text: String,
    /// The writes carry what it compares: a token, an idempotency key, or a version that was read.
    pub fits: bool,
    /// What can happen.
    pub report: Report,
}

/// Explores the scenario under every policy of this store. `None` if it's a program with errors.
pub fn policy_reports(
    parsed: &Parsed,
    store: StoreId,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Option<Vec<PolicyReport>> {
    Explorer::new(options).policy_reports(parsed, store, progress)
}

impl Explorer {
    /// As [`policy_reports`].
    pub fn policy_reports(
        self,
        parsed: &Parsed,
        store: StoreId,
        progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
    ) -> Option<Vec<PolicyReport>> {
        let edits = Policy::ALL.into_iter().filter_map(|policy| {
            Some((policy, set_policy(parsed, store, policy)?.apply(parsed.text())))
        });
        let all = edits.map(|(policy, text)| {
            let changed = parse(&text);
            let (report, scenario) =
                (self.report(&changed, progress)?, &Subject::new(&changed)?.scenario);
            let mut writes =
                scenario.steps.iter().filter_map(|it| it.write()).filter(|it| it.store == store);
            let fits = match policy {
                _ if policy.keeps_token() && !scenario.has_tokens() => false,
                Policy::Any | Policy::Greater | Policy::GreaterOrEqual | Policy::Operation => true,
                // Writes without a version are accepted unseen.
                Policy::Version | Policy::Content => writes.all(|it| it.from_read),
                Policy::Keyed | Policy::KeyOnce => writes.all(|it| it.key.is_some()),
                Policy::Absent
                    if scenario.timeline.stores[store.index()]
                        .data
                        .iter()
                        .any(|row| writes.clone().any(|it| it.row == row.0)) =>
                {
                    false
                }
                // Otherwise it rejects the holder even if no write is late.
                Policy::Holder | Policy::Absent => {
                    let options = Options {
                        short_pauses: true,
                        clocks_agree: true,
                        faults: 0,
                        ..self.options
                    };
                    let fault_kinds = self.fault_kinds(scenario.is_program);
                    let calm = &mut World::new(Rules {
                        scenario,
                        options,
                        fault_kinds,
                        reductions: self.reductions,
                    });
                    let refused = marks::of(Property::RightfulHolderRefused);
                    search(calm, (refused, options.states_max), progress, |_, it, _| it).marks
                        & refused
                        == 0
                }
            };
            Some(PolicyReport { policy, text, fits, report })
        });
        all.collect()
    }
}
