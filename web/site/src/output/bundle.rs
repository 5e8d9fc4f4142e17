//! The files that pages load: scripts, modules and styles, as `cargo xtask build` bundles them.

use crate::{
    content::files,
    output::file::write,
    problem::Problem,
    render::page::{Assets, RELOAD},
};
use std::{borrow::Cow, collections::BTreeMap, path::Path};

/// All files by their path below the site, and what each of them is for.
pub struct Bundle {
    pub(crate) assets: Assets,
    /// The service worker, without its list of files.
    pub(crate) worker: String,
    files: BTreeMap<String, Cow<'static, [u8]>>,
}

/// The list of the others.
const LIST: &str = "assets.json";

/// The service worker's program.
const WORKER: &str = "sw.js";

impl Bundle {
    /// A bundle of these files.
    ///
    /// # Errors
    /// When the service worker or the list of assets is missing or damaged.
    pub fn new(mut files: BTreeMap<String, Cow<'static, [u8]>>) -> Result<Self, Problem> {
        let mut take = |name: &str| files.remove(name).unwrap_or_default();
        let (list, worker) = (take(LIST), take(WORKER));
        let damaged =
            |file: &str, why: String| Problem::from(format!("{why}: build it again")).at(file);
        let assets =
            serde_json::from_slice(&list).map_err(|error| damaged(LIST, error.to_string()))?;
        let worker = String::from_utf8(worker.into_owned())
            .map_err(|error| damaged(WORKER, error.to_string()))?;
        Ok(Self { assets, worker, files })
    }

    /// Reads the bundle in a folder.
    ///
    /// # Errors
    /// When a file can't be read, and as [`Self::new`].
    pub fn read(folder: &Path) -> Result<Self, Problem> {
        let files = files::all(folder)?.into_iter().map(|(name, bytes)| (name, bytes.into()));
        Self::new(files.collect()).map_err(|why| why.at(folder.display()))
    }

    /// Copies the files to a site. Only a `live` site reloads.
    pub(crate) fn write(&self, site: &Path, live: bool) -> Result<(), String> {
        let mut wanted = self.files.iter().filter(|(name, _)| live || *name != RELOAD);
        wanted.try_for_each(|(name, bytes)| write(&site.join(name), bytes))
    }
}
