//! The hidden folder beside a site, in which a build writes the new one. Its lock makes builds of one site take turns.

use same_file::Handle;
use std::{
    fs::{self, File},
    io::{self, ErrorKind},
    path::{Path, PathBuf},
    sync::{PoisonError, RwLock, RwLockReadGuard},
};

const LOCK_FILE: &str = "lock";
const NEW_SITE: &str = "site";

/// The staging folders that this process has locked.
static LOCKED: RwLock<Vec<PathBuf>> = RwLock::new(Vec::new());

/// A locked staging folder, which is deleted when this is dropped.
pub struct Staging {
    folder: PathBuf,
    /// The system releases the lock even if the process is killed.
    _lock: Handle,
}

impl Staging {
    /// Where the staging folder of this site is. It's beside the site, so that nothing unfinished gets published.
    pub fn path(site: &Path) -> PathBuf {
        let name = site.file_name().unwrap_or_default().to_string_lossy();
        site.with_file_name(format!(".fencelab-{name}"))
    }

    /// Waits until no other build has the folder, and deletes what a killed one has left in it.
    pub fn lock(folder: &Path) -> io::Result<Self> {
        let lock = wait_for_lock(folder)?;
        LOCKED.write().unwrap_or_else(PoisonError::into_inner).push(folder.to_owned());
        let staging = Self { folder: folder.to_owned(), _lock: lock };

        match fs::remove_dir_all(staging.new_site()) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
            _ => Ok(staging),
        }
    }

    /// Where the new site is written.
    pub fn new_site(&self) -> PathBuf {
        self.folder.join(NEW_SITE)
    }
}

impl Drop for Staging {
    fn drop(&mut self) {
        let mut locked = LOCKED.write().unwrap_or_else(PoisonError::into_inner);
        locked.retain(|folder| *folder != self.folder);
        delete(&self.folder);
    }
}

fn wait_for_lock(folder: &Path) -> io::Result<Handle> {
    let path = folder.join(LOCK_FILE);
    // A link may have come with somebody else's lessons, and lead to files that aren't ours to delete.
    if folder.is_symlink() || path.is_symlink() {
        return Err(ErrorKind::AlreadyExists.into());
    }

    // A build deletes its folder before it releases the lock. Whoever meets it at that moment starts again.
    loop {
        let created = {
            let _running = keep_running();
            fs::create_dir_all(folder)?;
            File::create(&path)
        };
        let file = match created {
            Err(error) if error.kind() == ErrorKind::NotFound && !folder.exists() => continue,
            created => created?,
        };
        file.lock()?;
        let lock = Handle::from_file(file)?;
        if Handle::from_path(&path).is_ok_and(|current| current == lock) {
            return Ok(lock);
        }
    }
}

/// The lock file goes last but one, since the next build may start as soon as that is gone. The next build also deletes
/// what can't be deleted now.
fn delete(folder: &Path) {
    let _ = fs::remove_dir_all(folder.join(NEW_SITE));
    let _ = fs::remove_file(folder.join(LOCK_FILE));
    let _ = fs::remove_dir(folder);
}

/// Has [`stop_builds`] wait until the guard is dropped. A thread mustn't have two guards at once.
pub fn keep_running() -> RwLockReadGuard<'static, Vec<PathBuf>> {
    LOCKED.read().unwrap_or_else(PoisonError::into_inner)
}

/// Blocks this process's builds for good, and deletes their unfinished sites. One that is moving its site into place
/// finishes that first. Call it at Ctrl+C, right before the process exits.
pub fn stop_builds() {
    let locked = LOCKED.write().unwrap_or_else(PoisonError::into_inner);
    for folder in locked.iter() {
        delete(folder);
    }
    std::mem::forget(locked);
}
