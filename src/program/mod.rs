//! Programs: what each worker does, whatever answers it gets. A timeline is one run of a program.

mod code;

pub use code::{Condition, Instruction, Program, Reply, Worker};
