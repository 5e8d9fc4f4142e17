//! Notices when files change.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    time::SystemTime,
};

/// When each file below these paths was last changed. A file that vanishes during the scan is missing, which is a
/// change as well.
#[must_use]
pub fn changes(paths: &[PathBuf]) -> BTreeMap<PathBuf, SystemTime> {
    let mut all = BTreeMap::new();
    for path in paths {
        collect(path, &mut all);
    }
    all
}

fn collect(path: &Path, all: &mut BTreeMap<PathBuf, SystemTime>) {
    let Ok(data) = path.metadata() else { return };
    if !data.is_dir() {
        all.extend(data.modified().map(|time| (path.to_path_buf(), time)));
        return;
    }
    for entry in std::fs::read_dir(path).into_iter().flatten().flatten() {
        let (name, inner) = (entry.file_name(), entry.path());
        // A linked folder may contain itself, and a hidden one is no source (`.git`).
        let is_linked = entry.file_type().is_ok_and(|kind| kind.is_symlink()) && inner.is_dir();
        if !is_linked && !name.to_string_lossy().starts_with('.') {
            collect(&inner, all);
        }
    }
}
