//! The names of the first release (0.1.0, commit 8885458), so that its programs keep working.
//! docs/upgrading.md lists what couldn't be kept.
//!
//! Rust ignores `#[deprecated]` on a `pub use`, so these are type aliases and functions that forward.

#![allow(missing_docs, reason = "each note names the documented item")]
#![allow(deprecated, reason = "old functions take old types")]

mod forward;
pub mod sim;
pub mod timeline;

use crate::{
    Run, edit,
    ids::{Cast, ClientId, LockId, RowId, StoreId},
    sim::{Event, Moment, Place},
    store::Policy,
    time::{Ms, MsError},
    timeline::{Diagnostic, Parsed, ast},
    verdict::{Checked, Impact, Outcome, Property, Verdict},
    wording::{self, Lang},
};
use forward::{functions, types};

/// Deprecated: use [`edit::compare`].
pub mod differ {
    use super::*;
    types! { Difference = edit::compare::Difference; }
    functions! {
        differ(one: (&Run, &Cast), other: (&Run, &Cast)) -> Option<Difference> = edit::compare::compare;
    }
}

/// Deprecated: use [`edit::flip`].
pub mod flip {
    use super::*;
    types! { Flip = edit::flip::Flip; }
    functions! { flips(parsed: &Parsed, run: &Run, handle: &handle::Handle) -> Vec<Flip> = edit::flip::flips; }
}

/// Deprecated: use [`edit::drag`].
pub mod handle {
    use super::*;
    types! {
        Handle = edit::drag::Handle;
        HandleKind = edit::drag::HandleKind;
    }
    functions! { handles(timeline: &ast::Timeline, run: &Run) -> Vec<Handle> = edit::drag::handles; }
}

/// Deprecated: use [`edit::suggestion`].
pub mod offer {
    use super::*;
    #[deprecated(note = "use `edit::suggestion::SUGGESTIONS_MAX`")]
    pub const OFFERS_MAX: usize = edit::suggestion::SUGGESTIONS_MAX;
    types! {
        Offer = edit::suggestion::Suggestion;
        OfferKind = edit::suggestion::SuggestionKind;
    }
    functions! {
        offers(parsed: &Parsed, run: &Run, place: Place, at: Ms) -> Vec<Offer> = edit::suggestion::suggestions;
    }
}

/// Deprecated: use [`edit::options`].
pub mod setting {
    use super::*;
    types! {
        Choice = edit::options::Choice;
        Setting = edit::options::OptionGroup;
        SettingKind = edit::options::OptionKind;
        Way = edit::options::Way;
    }
    functions! { settings(parsed: &Parsed) -> Vec<Setting> = edit::options::options; }
}

/// Deprecated: use [`wording`].
pub mod say {
    use super::*;
    pub use wording::limit;
    types! { Lang = wording::Lang; }
    functions! {
        client_state(client: ClientId, moment: &Moment, cast: &Cast, lang: Lang) -> String = wording::client_state;
        event(event: &Event, cast: &Cast, lang: Lang) -> String = wording::event;
        expectation(checked: &Checked, cast: &Cast, lang: Lang) -> String = wording::expectation;
        judged(verdict: &Verdict, lang: Lang) -> &'static str = wording::judged;
        lock_state(lock: LockId, moment: &Moment, cast: &Cast, lang: Lang) -> String = wording::lock_state;
        offer(offer: &offer::Offer, cast: &Cast, lang: Lang) -> String = wording::suggestion;
        outcome(outcome: Outcome, cast: &Cast, lang: Lang) -> String = wording::outcome;
        outcome_in_short(outcome: Outcome, lang: Lang) -> &'static str = wording::outcome_in_short;
        place(place: Place, cast: &Cast, lang: Lang) -> String = wording::place;
        policy(policy: Policy, lang: Lang) -> &'static str = wording::policy;
        property(property: Property, lang: Lang) -> &'static str = wording::property;
        row_state(row: (StoreId, RowId), spec: &ast::StoreSpec, moment: &Moment, cast: &Cast, lang: Lang) -> String
            = wording::row_state;
        setting(kind: setting::SettingKind, lang: Lang) -> &'static str = wording::option;
        verdict(verdict: &Verdict, run: &Run, cast: &Cast, lang: Lang) -> String = wording::verdict;
        way(way: setting::Way, lang: Lang) -> &'static str = wording::way;
    }

    pub mod diagnostic {
        use super::{Diagnostic, Lang, functions};
        functions! {
            fix_label(diagnostic: &Diagnostic, lang: Lang) -> Option<String> = Diagnostic::fix_label;
            help(diagnostic: &Diagnostic, lang: Lang) -> String = Diagnostic::help;
            message(diagnostic: &Diagnostic, lang: Lang) -> String = Diagnostic::message;
        }
    }
}

impl Run {
    #[deprecated(note = "use `all_passed`")]
    pub fn all_met(&self) -> bool {
        self.all_passed()
    }
}

impl Outcome {
    #[deprecated(note = "compare `impact()` with `Impact::Harm`")]
    pub fn is_harm(self) -> bool {
        self.impact() == Impact::Harm
    }
}

impl Ms {
    functions! { parse(text: &str) -> Result<Self, MsError> = str::parse; }
}

impl Lang {
    #[deprecated(note = "use `str::parse`")]
    pub fn from_tag(tag: &str) -> Option<Self> {
        tag.parse().ok()
    }
}

/// Also writes `passed` as `met`, and `actual` as `instead`.
#[cfg(feature = "serde")]
impl serde::Serialize for Checked {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        use serde::ser::SerializeStruct;
        let Self { line, span, expected: _, passed, actual, event } = self;
        let mut fields = serializer.serialize_struct("Checked", 7)?;
        fields.serialize_field("line", line)?;
        fields.serialize_field("span", span)?;
        fields.serialize_field("passed", passed)?;
        fields.serialize_field("actual", actual)?;
        fields.serialize_field("event", event)?;
        fields.serialize_field("met", passed)?;
        fields.serialize_field("instead", actual)?;
        fields.end()
    }
}
