//! The files that pages load: scripts, modules and styles, as `cargo xtask build` bundles them.

use crate::{
    content::files,
    problem::Problem,
    render::page::{Assets, RELOAD},
};
use std::{borrow::Cow, collections::BTreeMap, path::Path, sync::OnceLock};

/// All files by their path below the site, and what each of them is for.
pub struct Bundle {
    pub(crate) assets: Assets,
    /// The service worker, without its list of files.
    pub(crate) worker: String,
    files: BTreeMap<String, Cow<'static, [u8]>>,
    /// The assets of each [`Part`], compressed once for all SCORM packages.
    pub(crate) zipped: [OnceLock<Result<Vec<u8>, String>>; 2],
}

/// Which lessons need an asset.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    Common,
    /// Those with a challenge.
    Sql,
}

/// The list of the others.
const LIST: &str = "assets.json";

/// The service worker's program.
pub const WORKER: &str = "sw.js";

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
        Ok(Self { assets, worker, files, zipped: Default::default() })
    }

    /// Reads the bundle in a folder.
    ///
    /// # Errors
    /// When a file can't be read, and as [`Self::new`].
    pub fn read(folder: &Path) -> Result<Self, Problem> {
        let files = files::all(folder)?.into_iter().map(|(name, bytes)| (name, bytes.into()));
        Self::new(files.collect()).map_err(|why| why.at(folder.display()))
    }

    /// The files that a site gets. Only a `live` site reloads.
    pub(crate) fn files(&self, live: bool) -> impl Iterator<Item = (&str, &[u8])> {
        let all = self.files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_ref()));
        all.filter(move |(name, _)| live || *name != RELOAD)
    }

    /// The scripts, modules and styles that a lesson may load, in one of two parts.
    pub(crate) fn page_files(&self, part: Part) -> impl Iterator<Item = (&str, &[u8])> {
        let part_of =
            |name: &str| if name.starts_with("assets/sql") { Part::Sql } else { Part::Common };
        self.files(false)
            .filter(move |(name, _)| name.starts_with("assets/") && part_of(name) == part)
    }
}
