//! Notices when files change.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
    time::{Duration, SystemTime},
};

/// How long to wait between two calls of [`changes`]. Each call reads hundreds of files' dates, so a shorter pause
/// would keep an idle server busy.
pub const WATCH_PAUSE: Duration = Duration::from_millis(300);

/// When each file was last changed, and its length. Two saves within milliseconds can get the same time.
pub type Snapshot = BTreeMap<PathBuf, (SystemTime, u64)>;

/// The state of each file below these paths. A file that vanishes during the scan is missing, which is a
/// change as well.
#[must_use]
pub fn changes(paths: &[PathBuf]) -> Snapshot {
    let mut all = BTreeMap::new();
    for path in paths {
        collect(path, &mut all);
    }
    all
}

/// The files that are new, changed or gone between two results of [`changes`].
#[must_use]
pub fn changed<'a>(before: &'a Snapshot, now: &'a Snapshot) -> BTreeSet<&'a Path> {
    let all = before.keys().chain(now.keys());
    all.filter(|file| before.get(*file) != now.get(*file)).map(PathBuf::as_path).collect()
}

fn collect(path: &Path, all: &mut Snapshot) {
    let Ok(data) = path.metadata() else { return };
    if !data.is_dir() {
        all.extend(data.modified().map(|time| (path.to_path_buf(), (time, data.len()))));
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_save_with_the_same_time_is_a_change() {
        let file = std::env::temp_dir().join(format!("fencelab-watch-{}", std::process::id()));
        let [first, second] = ["a", "ab"].map(|text| {
            std::fs::write(&file, text).expect("written");
            let open = std::fs::File::options().write(true).open(&file).expect("opened");
            open.set_modified(SystemTime::UNIX_EPOCH).expect("dated");
            changes(std::slice::from_ref(&file))
        });
        std::fs::remove_file(&file).expect("removed");
        assert_eq!(changed(&first, &second), [file.as_path()].into());
    }

    #[test]
    fn new_and_deleted_files_are_changes() {
        let times =
            |names: [&str; 2]| names.map(|name| (name.into(), (SystemTime::UNIX_EPOCH, 0))).into();
        let (before, now) = (times(["gone", "same"]), times(["new", "same"]));
        assert_eq!(changed(&before, &now), ["gone", "new"].map(Path::new).into());
    }
}
