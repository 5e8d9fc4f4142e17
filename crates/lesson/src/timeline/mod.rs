//! What lessons ask about a timeline's text and its run.

pub mod case;
pub mod denied;
pub mod expect;
pub mod fact;
pub mod lines;
pub mod names;
pub mod setting;
