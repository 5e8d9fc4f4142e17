//! What can happen next in a scenario. The simulator runs each move, and its judges watch.
//!
//! `parts` is what a state consists of, `moves` lists what is possible, and `world` is what the search sees. `making` makes a
//! move, with `statements`, `messages` and `deadlines` for the kinds of move. `property` is what a move can violate.

mod clocks;
mod coverage;
mod deadlines;
mod futile;
mod judges;
mod making;
mod messages;
mod moves;
mod notes;
mod parts;
mod property;
mod replicas;
mod statements;
mod world;

pub(super) use coverage::Coverage;
pub(super) use moves::{Kind, Mishap, Move};
pub(super) use parts::{Actor, Pending, Rules};
pub(super) use property::ModelProperty;
pub(crate) use property::PropertySet;
pub(super) use world::{Choice, World};
