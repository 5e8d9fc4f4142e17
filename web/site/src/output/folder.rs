//! The folder of a site: the old site stays until the new one is complete, and a build replaces or deletes only what an
//! earlier build wrote.

mod manifest;
#[cfg(test)]
mod tests;

use crate::{
    content::files::unreadable,
    output::staging::{Staging, keep_running},
    problem::Problem,
};
use fencelab_lesson::bilingual;
use manifest::{ANY_HASH, Manifest, hash_of};
use std::{
    fs,
    path::{Path, PathBuf},
};

/// Refuses a site that would contain its own sources, which the web server would then publish.
pub fn check_apart(lessons: &Path, out: &Path) -> Result<(), Problem> {
    if !real(lessons).starts_with(real(out)) {
        return Ok(());
    }
    let lessons = lessons.display();
    Err(Problem::new(bilingual!(
        zh: "课程（{lessons}）就在这个文件夹里：给网站换一个文件夹",
        en: "the lessons ({lessons}) are inside this folder: choose another one for the site",
    ))
    .at(out.display()))
}

/// Has `write` fill an empty folder, and moves its files to `out`. If it fails, or if somebody's own file is in the way,
/// `out` stays as it is. Waits first for any other build of `out`.
pub fn replace(
    out: &Path,
    write: impl FnOnce(&Path) -> Result<(), Problem>,
) -> Result<(), Problem> {
    // A web server may serve the folder behind a link.
    let out = &real(out);
    if out.is_file() {
        return Err(in_the_way(out));
    }
    let folder = Staging::path(out);
    let staging = Staging::lock(&folder).map_err(|error| unreadable(&folder, &error))?;
    write(&staging.new_site())?;
    install(&staging.new_site(), out)
}

fn install(from: &Path, out: &Path) -> Result<(), Problem> {
    let new = Manifest::of_folder(from)?;
    let old = Manifest::read(out, &new);
    for (name, hash) in &new.files {
        let file = out.join(name);
        if let Some(obstacle) = obstacle(out, name) {
            return Err(in_the_way(&obstacle));
        }
        // By content, too: on macOS and Windows, a lesson whose name changed only in case meets its old files.
        let is_known = |found: String| found == *hash || old.files.values().any(|it| *it == found);
        if file.exists() && !old.files.contains_key(name) && !hash_of(&file).is_some_and(is_known) {
            return Err(in_the_way(&file));
        }
    }

    let _running = keep_running();
    for (name, hash) in old.files.iter().filter(|(name, _)| !new.files.contains_key(*name)) {
        let is_ours = |found: String| found == *hash || hash == ANY_HASH;
        if obstacle(out, name).is_none() && hash_of(&out.join(name)).is_some_and(is_ours) {
            delete(out, name)?;
        }
    }
    // If this build is killed, the next one has to know its files, whether they're still old or already new.
    new.with_any_hashes().write(out, from)?;
    // The top comes last: `sw.js` and `version.txt` tell browsers that the rest is there.
    let (top, below): (Vec<_>, Vec<_>) = new.files.keys().partition(|name| !name.contains('/'));
    for name in below.into_iter().chain(top) {
        let file = out.join(name);
        fs::create_dir_all(file.parent().unwrap_or(out))
            .and_then(|()| fs::rename(from.join(name), &file))
            .map_err(|error| unreadable(&file, &error))?;
    }
    new.write(out, from)
}

/// What no build has made on the way to this file: a link, a file in place of a folder, or the reverse.
fn obstacle(out: &Path, name: &str) -> Option<PathBuf> {
    let file = out.join(name);
    if file.is_symlink() || file.is_dir() {
        return Some(file);
    }
    folders(out, name).find(|folder| folder.is_symlink() || folder.is_file())
}

/// Deletes a file, and the folders that it leaves empty.
fn delete(out: &Path, name: &str) -> Result<(), Problem> {
    let file = out.join(name);
    fs::remove_file(&file).map_err(|error| unreadable(&file, &error))?;
    // Fails at the first folder that still contains something.
    let _ = folders(out, name).try_for_each(fs::remove_dir);
    Ok(())
}

/// The folders between a file and the top of the site, the innermost first.
fn folders(out: &Path, name: &str) -> impl Iterator<Item = PathBuf> {
    name.rmatch_indices('/').map(|(end, _)| out.join(&name[..end]))
}

/// The path with all links followed, if it exists.
fn real(path: &Path) -> PathBuf {
    path.canonicalize().or_else(|_| std::path::absolute(path)).unwrap_or_else(|_| path.to_owned())
}

fn in_the_way(path: &Path) -> Problem {
    Problem::new(bilingual!(
        zh: "网站要用这个名字，而现有的内容不是之前生成的：请把它移走，或者换一个文件夹。没有改动任何文件",
        en: "this isn't from an earlier build, and the site would overwrite it: move it, or choose another folder. \
         Nothing was changed",
    ))
    .at(path.display())
}
