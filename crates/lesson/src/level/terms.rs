//! Reads what is at stake in a level or a claim, and what it assumes.

use crate::text::Words;
use fencelab::{
    explore::game::{Fault, Stake, Terms},
    say,
    timeline::ast::Property,
    wording::Lang,
};

/// What is wrong with a level, and what to do about it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The names that lead to it: `longer-lease/python`.
    pub path: String,
    /// In both languages.
    pub message: Words,
}

impl Mistake {
    pub(super) fn new(path: &str, say: impl Fn(Lang) -> String) -> Self {
        Self { path: path.to_owned(), message: Words::of(say) }
    }
}

/// Reads the `property`, `short_pauses` and `faults` of a level or a claim.
///
/// # Errors
/// When one of the names is unknown.
pub fn terms(
    property: Option<&str>,
    short_pauses: bool,
    faults: &[String],
) -> Result<Terms, Mistake> {
    let unknown = |path, name: &str, known: String| {
        Mistake::new(path, |lang| {
            say!(lang,
                zh: "没有“{name}”，可用的是{known}",
                en: "there is no `{name}`; there are {known}")
        })
    };
    let stake = property.map_or(Ok(Stake::Goals), |name| {
        let verdicts = Property::ALL.map(Property::as_text).join(", ");
        Stake::named(name)
            .ok_or_else(|| unknown("property", name, format!("foreign-release, {verdicts}")))
    })?;
    let fault = |name: &String| {
        name.parse().map_err(|_| unknown("faults", name, Fault::ALL.map(Fault::as_text).join(", ")))
    };
    Ok(Terms::new(stake, short_pauses, faults.iter().map(fault).collect::<Result<_, _>>()?))
}
