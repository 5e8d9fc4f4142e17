//! Tests that follow a text through several stages.

mod captions;
mod causes;
mod checks_and_delays;
mod figure;
mod named_controls;
mod picked_controls;
mod stories;
