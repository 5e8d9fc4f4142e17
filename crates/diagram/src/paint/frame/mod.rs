//! What surrounds the marks: lanes, the axis, notes, and the numbers of steps.

pub mod axis;
pub mod lanes;
pub mod notes;
pub mod step_numbers;
