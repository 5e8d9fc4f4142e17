//! Converts data that has no ids and no offsets to plain JavaScript objects.

use crate::error::{Outcome, not_serialised};
use fencelab::store::Policy;
use serde::Serialize;

/// Objects instead of `Map`s, and `bigint` for 64-bit numbers: in the core, only tokens have 64
/// bits.
pub const PLAIN: serde_wasm_bindgen::Serializer = serde_wasm_bindgen::Serializer::new()
    .serialize_maps_as_objects(true)
    .serialize_large_number_types_as_bigints(true)
    .serialize_missing_as_null(false);

/// Converts a value for JavaScript.
pub fn plain(value: &impl Serialize) -> Outcome {
    value.serialize(&PLAIN).map_err(|error| not_serialised(&error))
}

/// A policy's name, as the core serialises it.
pub fn policy_name(policy: Policy) -> String {
    plain(&policy).ok().and_then(|name| name.as_string()).unwrap_or_default()
}
