//! Writes one file.

use crate::output::staging::keep_running;
use std::path::Path;

pub fn put(file: &Path, text: &str) -> Result<(), String> {
    write(file, text.as_bytes())
}

pub fn write(file: &Path, bytes: &[u8]) -> Result<(), String> {
    let _running = keep_running();
    if let Some(folder) = file.parent() {
        std::fs::create_dir_all(folder).map_err(|error| at(folder, error))?;
    }
    std::fs::write(file, bytes).map_err(|error| at(file, error))
}

/// A message about a file.
pub fn at(path: &Path, message: impl std::fmt::Display) -> String {
    format!("{}: {message}", path.display())
}
