//! What can happen next in a scenario. The simulator runs each move, and its judges watch.
//!
//! Each file uses only those before it: `parts`, `replicas`, `clocks`, `moves`, `coverage`, `notes`, `effect`, `judges`, `world`.

mod clocks;
mod coverage;
mod effect;
mod judges;
mod moves;
mod notes;
mod parts;
mod replicas;
mod world;

pub(super) use moves::{Kind, Mishap, Move};
pub(super) use parts::{Pending, Rules};
pub(super) use world::{Choice, World};
