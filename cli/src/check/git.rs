//! Asks git which files it tracks. The rules in `.gitignore` don't apply to those.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    process::Command,
};

/// A hook of git's has these set, for its own repository and working directory.
const HOOK_VARIABLES: [&str; 3] = ["GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE"];

/// The tracked files below a folder, each with the folder's path in front. Outside a repository, there are none.
///
/// # Errors
/// What git or the system says, if git can't tell.
pub fn tracked_files(folder: &Path) -> Result<BTreeSet<PathBuf>, String> {
    if !has_index(folder) {
        return Ok(BTreeSet::new());
    }

    let mut git = Command::new("git");
    // A repository's settings can name any program as its monitor.
    git.args(["-c", "core.fsmonitor=false", "ls-files", "-z"]).current_dir(folder);
    for variable in HOOK_VARIABLES {
        git.env_remove(variable);
    }
    let output = git.output().map_err(|error| error.to_string())?;
    if !output.status.success() {
        let said = String::from_utf8_lossy(&output.stderr);
        return Err(said.lines().next().unwrap_or_default().to_owned());
    }

    let names = String::from_utf8_lossy(&output.stdout);
    Ok(names.split_terminator('\0').map(|name| folder.join(name)).collect())
}

/// Whether a folder is in a repository to which a file was ever added.
fn has_index(folder: &Path) -> bool {
    let folder = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    let git = folder.ancestors().map(|above| above.join(".git")).find(|git| git.exists());
    // In a submodule or a linked work tree, it's a file that leads to the index.
    git.is_some_and(|git| git.is_file() || git.join("index").exists())
}
