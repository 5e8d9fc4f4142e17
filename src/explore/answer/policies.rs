//! Explores one scenario under every store policy.

use super::explorer::Explorer;
use crate::{
    explore::{
        findings::{Report, Subject},
        model::{ModelProperty, Rules, World},
        scenario::{Options, Scenario, Step},
        search::{Progress, Search},
    },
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
        let mut reports = Vec::new();
        for policy in Policy::ALL {
            let Some(edit) = set_policy(parsed, store, policy) else { continue };
            let text = edit.apply(parsed.text());
            let changed = parse(&text);
            let report = self.report(&changed, progress)?;
            let fits = self.fits(&Subject::new(&changed)?.scenario, store, policy, progress);
            reports.push(PolicyReport { policy, text, fits, report });
        }
        Some(reports)
    }

    /// Whether the writes to a store carry what its policy compares.
    fn fits(
        self,
        scenario: &Scenario,
        store: StoreId,
        policy: Policy,
        progress: &mut Progress,
    ) -> bool {
        if policy.keeps_token() && !scenario.has_tokens() {
            return false;
        }
        let mut writes =
            scenario.steps.iter().filter_map(Step::write).filter(|write| write.store == store);
        match policy {
            Policy::Any | Policy::Greater | Policy::GreaterOrEqual | Policy::Operation => true,
            // Writes without a version are accepted unseen.
            Policy::Version | Policy::Content => writes.all(|write| write.from_read),
            Policy::Keyed | Policy::KeyOnce => writes.all(|write| write.key.is_some()),
            Policy::Holder => !self.rejects_punctual_holder(scenario, progress),
            Policy::Absent => {
                let data = &scenario.timeline.stores[store.index()].data;
                let has_value = |row| data.iter().any(|(filled, _)| *filled == row);
                !writes.any(|write| has_value(write.row))
                    && !self.rejects_punctual_holder(scenario, progress)
            }
        }
    }

    /// Whether a store can reject the lock's holder even if no write is late, and nothing fails.
    fn rejects_punctual_holder(self, scenario: &Scenario, progress: &mut Progress) -> bool {
        let options = Options { short_pauses: true, clocks_agree: true, faults: 0, ..self.options };
        let fault_kinds = self.fault_kinds(scenario.is_program);
        let mut world =
            World::new(Rules { scenario, options, fault_kinds, reductions: self.reductions });

        let refused = ModelProperty::Verdict(Property::RightfulHolderRefused);
        let search = Search { wanted: refused.into(), states_max: options.states_max };
        search.check(&mut world, progress).violated.contains(refused)
    }
}
