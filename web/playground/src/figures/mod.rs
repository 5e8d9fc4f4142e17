//! The properties of the two kinds of figures. A quiz hands them to its page too, for the pictures that follow answers.

mod connections;
mod timeline;

pub use connections::ConnectionsData;
pub use timeline::{FigureProps, StepRequest};
