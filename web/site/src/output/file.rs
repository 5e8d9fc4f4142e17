//! Writes one file, and tells versions of it apart.

use sha2::{Digest, Sha256};
use std::path::Path;

/// Number of bytes kept of each hash: enough to tell versions of a file apart.
const HASH_BYTES: usize = 8;

pub fn put(file: &Path, text: &str) -> Result<(), String> {
    write(file, text.as_bytes())
}

pub fn write(file: &Path, bytes: &[u8]) -> Result<(), String> {
    if let Some(folder) = file.parent() {
        std::fs::create_dir_all(folder).map_err(|error| at(folder, error))?;
    }
    std::fs::write(file, bytes).map_err(|error| at(file, error))
}

/// A message about a file.
pub fn at(path: &Path, message: impl std::fmt::Display) -> String {
    format!("{}: {message}", path.display())
}

/// The start of the SHA-256 of these bytes, in hex.
pub fn hash(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().take(HASH_BYTES).map(|byte| format!("{byte:02x}")).collect()
}
