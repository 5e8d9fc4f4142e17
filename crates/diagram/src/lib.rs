//! The picture of a run, without a browser or a UI framework.
//!
//! A run flows one way: [`story`] says what it means for a reader, [`controls`] what the reader can change, [`layout`]
//! where things go, and [`paint`] turns that into shapes. A page shows those shapes, and [`svg`] writes them to a file.

pub mod controls;
pub mod layout;
pub mod paint;
pub mod story;
pub mod svg;
#[cfg(test)]
mod tests;
pub mod words;
