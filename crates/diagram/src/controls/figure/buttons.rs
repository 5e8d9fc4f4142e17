//! The labels of a figure's buttons: what a store checks, and whether the author's solution is on.

use super::Figure;
use crate::{
    controls::switch::Setting,
    words::{self, colon, words},
};
use fencelab::wording::{self, Lang};

impl Figure {
    /// What the buttons are about, and each setting with its label.
    #[must_use]
    pub fn buttons(&self, lang: Lang) -> (String, Vec<(Setting, String)>) {
        let solution = self.fix().map(|label| (Setting::Fixed(true), label.to_owned()));
        let Some(switch) = &self.switch else {
            let Some((on, label)) = solution else { return Default::default() };
            let off = (Setting::Fixed(false), words(lang).unfixed.to_owned());
            return (label.clone(), vec![off, (on, label)]);
        };

        let original = self.original.timeline().stores[switch.store.index()].policy.value;
        // "Reject older tokens" wouldn't say why a second write that the reader has added is rejected.
        let needs_formula = self.is_retold() && self.story.has_equal_tokens(switch.store);
        let settings = switch.policies.iter().map(|&policy| {
            let label = if switch.is_toggle() && !needs_formula {
                words::policy(policy, lang)
            } else {
                wording::policy(policy, lang)
            };
            let label = if self.fix().is_some() && policy == original {
                format!("{}{}{label}", words(lang).unfixed, colon(lang))
            } else {
                label.to_owned()
            };
            (Setting::Checks(policy), label)
        });
        let store = self.original.cast().store(switch.store).to_string();
        (words::checks(&store, lang), settings.chain(solution).collect())
    }
}
