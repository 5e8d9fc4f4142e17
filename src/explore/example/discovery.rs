//! A path that violates a property.

use super::confirm::Example;
use crate::explore::model::{Choice, ModelProperty};

/// A violated property, with the path that shows it.
#[derive(Clone)]
pub(crate) struct Discovery {
    pub(crate) property: ModelProperty,
    pub(crate) path: Vec<Choice>,
    /// The path as a timeline. Only [`ModelProperty::Open`] has none, because no run could show what a text leaves open.
    pub(crate) example: Option<Example>,
}
