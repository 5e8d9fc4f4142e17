//! What happens in the lanes. Each file draws one kind of mark.

pub mod bars;
pub mod drawn;
pub mod events;
pub mod harm;
pub mod requests;
pub mod water;
