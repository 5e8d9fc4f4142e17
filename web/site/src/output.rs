//! Writes the site: pages, packages, and the files that they load.

pub mod bundle;
pub mod catalog;
pub mod file;
pub mod folder;
pub mod preview;
pub mod scorm;
pub mod staging;
pub mod worker;
pub mod write;
