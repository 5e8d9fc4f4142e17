//! The list of files that a build wrote, kept in the site for the next build.

mod worker_list;

use crate::{
    content::files::{self, hash},
    problem::Problem,
};
use serde::{Deserialize, Serialize};
use std::{
    collections::BTreeMap,
    fs,
    path::{Component, Path},
};

const FILE: &str = ".fencelab-files.json";

/// Stands for the hash of a file that a build is about to replace.
pub const ANY_HASH: &str = "*";

/// The files of a site.
#[derive(Default, Serialize, Deserialize)]
pub struct Manifest {
    /// The hash of each file, by its path below the site.
    pub files: BTreeMap<String, String>,
}

impl Manifest {
    /// Lists everything in a folder.
    pub fn of_folder(folder: &Path) -> Result<Self, Problem> {
        let files = files::all(folder)?.into_iter().map(|(name, bytes)| (name, hash(&bytes)));
        Ok(Self { files: files.collect() })
    }

    /// What earlier builds wrote to `site`. `new` is what this one writes.
    pub fn read(site: &Path, new: &Self) -> Self {
        let saved = fs::read(site.join(FILE)).ok().and_then(|it| serde_json::from_slice(&it).ok());
        let mut found = saved.or_else(|| worker_list::read(site, new)).unwrap_or_default();
        // The list may have come with somebody else's folder.
        found.files.retain(|name, _| {
            Path::new(name).components().all(|part| matches!(part, Component::Normal(_)))
        });
        found
    }

    /// The same files, each with [`ANY_HASH`].
    pub fn with_any_hashes(&self) -> Self {
        Self { files: self.files.keys().map(|name| (name.clone(), ANY_HASH.to_owned())).collect() }
    }

    /// Saves the list in `site`. It's written in `staging` and then moved, so that it's never half there.
    pub fn write(&self, site: &Path, staging: &Path) -> Result<(), Problem> {
        let file = site.join(FILE);
        let new = staging.join(FILE);
        fs::create_dir_all(site)
            .and_then(|()| fs::write(&new, serde_json::to_vec_pretty(self)?))
            .and_then(|()| fs::rename(&new, &file))
            .map_err(|error| files::unreadable(&file, &error))
    }
}

/// The hash of a file, if it can be read.
pub fn hash_of(file: &Path) -> Option<String> {
    fs::read(file).ok().map(|bytes| hash(&bytes))
}
