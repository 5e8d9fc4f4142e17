//! What happens in the lanes. `drawn` selects what is in view, and the other files draw it.

pub mod bars;
pub mod clocks;
pub mod drawn;
pub mod events;
pub mod harm;
mod lock_delay;
mod overlap;
pub mod requests;
pub mod water;
