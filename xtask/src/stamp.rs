//! Remembers the inputs of a step, so that it runs again only if they have changed.

use crate::run::{Outcome, about, root, target};
use std::{
    collections::BTreeSet,
    hash::{DefaultHasher, Hash, Hasher},
    path::{Path, PathBuf},
};

/// A step and its inputs.
pub struct Stamp {
    file: PathBuf,
    now: String,
}

impl Stamp {
    /// The stamp of a step with these input files and folders. A change of this program or of
    /// `xtask/bindgen` counts, too.
    pub fn new(step: &str, inputs: &[&Path]) -> Outcome<Self> {
        let mut hasher = DefaultHasher::new();
        let own = std::env::current_exe()?;
        let bindgen = root().join("xtask/bindgen");
        for input in inputs.iter().copied().chain([own.as_path(), bindgen.as_path()]) {
            hash(input, &mut hasher)?;
        }
        let file = target().join("xtask").join(format!("{step}.stamp"));
        Ok(Self { file, now: format!("{:016x}", hasher.finish()) })
    }

    /// The stamp of a step that compiles the files in one of cargo's `.d` lists.
    pub fn of_sources(step: &str, list: &Path) -> Outcome<Self> {
        let inputs = with_settings(&about(list, std::fs::read_to_string(list))?, &root());
        Self::new(step, &inputs.iter().map(PathBuf::as_path).collect::<Vec<_>>())
    }

    /// Whether the step was last done with the same inputs, and its outputs still exist.
    pub fn is_fresh(&self, made: &[&Path]) -> bool {
        let same = std::fs::read_to_string(&self.file).is_ok_and(|last| last == self.now);
        same && made.iter().all(|path| path.exists())
    }

    /// Marks the step as not done, since its outputs are about to change.
    pub fn clear(&self) -> Outcome {
        if self.file.exists() {
            about(&self.file, std::fs::remove_file(&self.file))
        } else {
            Ok(())
        }
    }

    /// Marks the step as done.
    pub fn set(&self) -> Outcome {
        if let Some(folder) = self.file.parent() {
            about(folder, std::fs::create_dir_all(folder))?;
        }
        about(&self.file, std::fs::write(&self.file, &self.now))
    }
}

/// The sources in a `.d` list, and the files that say how they're compiled.
fn with_settings(list: &str, root: &Path) -> BTreeSet<PathBuf> {
    let sources = list.split_once(": ").map_or("", |(_, sources)| sources.trim_end());
    // A space that's part of a name has a backslash before it.
    let sources = sources.replace("\\ ", "\0");
    let settings = ["Cargo.lock", "rust-toolchain.toml", ".cargo/config.toml"];
    let mut all = BTreeSet::from(settings.map(|name| root.join(name)));
    for source in sources.split(' ').map(|name| PathBuf::from(name.replace('\0', " "))) {
        let folders = source.ancestors().skip(1).take_while(|folder| folder.starts_with(root));
        all.extend(folders.map(|folder| folder.join("Cargo.toml")));
        all.insert(source);
    }
    all
}

fn hash(path: &Path, hasher: &mut DefaultHasher) -> Outcome {
    path.hash(hasher);
    if path.is_dir() {
        for inner in sorted(path)? {
            hash(&inner, hasher)?;
        }
    } else if path.exists() {
        about(path, std::fs::read(path))?.hash(hasher);
    }
    Ok(())
}

/// The files and folders in a folder, sorted.
pub fn sorted(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let entries = about(folder, std::fs::read_dir(folder))?;
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    Ok(paths)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_module_depends_on_its_sources_and_their_manifests() {
        let list = "/my\\ code/target/a.wasm: /my\\ code/src/lib.rs /my\\ code/web/a/b.css\n";
        let all = with_settings(list, Path::new("/my code"));
        for name in ["src/lib.rs", "web/a/b.css", "web/a/Cargo.toml", "Cargo.toml", "Cargo.lock"] {
            assert!(all.contains(&Path::new("/my code").join(name)), "{name} in {all:?}");
        }
        assert!(all.iter().all(|it| it.starts_with("/my code") && !it.ends_with("a.wasm")));
    }
}
