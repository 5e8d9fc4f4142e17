//! The names of release 8885458, so that its programs keep working. The core adds those of expectations.

use fencelab::verdict::{Impact, Outcome};
use serde::Serialize;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &'static str = include_str!("../types/compat.d.ts");

/// A property that writes and checks may still have. No policy reads it.
pub const OWNER: &str = "owner";

/// Deprecated fields of a run.
#[derive(Serialize)]
pub struct RunFields {
    /// The same as `passed`.
    pub met: bool,
}

/// Deprecated fields of an outcome.
#[derive(Serialize)]
pub struct OutcomeFields {
    harm: bool,
}

impl From<Outcome> for OutcomeFields {
    fn from(outcome: Outcome) -> Self {
        Self { harm: outcome.impact() == Impact::Harm }
    }
}
