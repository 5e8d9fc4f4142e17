//! The list of files that a build wrote, kept in the site for the next build.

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
        let mut found = saved.or_else(|| Self::from_service_worker(site, new)).unwrap_or_default();
        // The list may have come with somebody else's folder.
        found.files.retain(|name, _| {
            Path::new(name).components().all(|part| matches!(part, Component::Normal(_)))
        });
        found
    }

    /// Saves the list in `site`.
    pub fn write(&self, site: &Path) -> Result<(), Problem> {
        let file = site.join(FILE);
        // If it's a link, writing would change another file.
        let _ = fs::remove_file(&file);
        fs::create_dir_all(site)
            .and_then(|()| fs::write(&file, serde_json::to_vec_pretty(self)?))
            .map_err(|error| files::unreadable(&file, &error))
    }

    /// Sites of release b0b87db have no manifest, but `sw.js` lists everything except itself, embeds and packages.
    fn from_service_worker(site: &Path, new: &Self) -> Option<Self> {
        let worker = fs::read_to_string(site.join("sw.js")).ok()?;
        let list = worker.lines().next()?.strip_prefix("const SITE=")?.strip_suffix(';')?;
        let listed: Self = serde_json::from_str(list).ok()?;
        let mut unlisted = vec!["sw.js".to_owned()];
        // A live site lists nothing.
        if listed.files.is_empty() {
            unlisted.extend(new.files.keys().cloned());
        }
        let mut files = BTreeMap::new();
        for (mut name, hash) in listed.files {
            if name.is_empty() || name.ends_with('/') {
                unlisted.extend(made_with_page(site, &name));
                name += "index.html";
            }
            files.insert(name, hash);
        }
        let hashed = |name: String| hash_of(&site.join(&name)).map(|hash| (name, hash));
        files.extend(unlisted.into_iter().filter_map(hashed));
        Some(Self { files })
    }
}

/// The embeds that come with a language's front page (`en/`), or the package of a lesson (`en/01-first/`).
fn made_with_page(site: &Path, page: &str) -> Vec<String> {
    match page.split_terminator('/').collect::<Vec<_>>()[..] {
        [lang] => {
            let all = files::all(&site.join(lang).join("embed")).unwrap_or_default();
            let is_embed = |(name, bytes): &(String, Vec<u8>)| {
                name.ends_with("index.html")
                    && String::from_utf8_lossy(bytes).contains(" data-alone")
            };
            all.into_iter()
                .filter(is_embed)
                .map(|(name, _)| format!("{lang}/embed/{name}"))
                .collect()
        }
        [lang, lesson] => vec![format!("{lang}/scorm/{lesson}.zip")],
        _ => Vec::new(),
    }
}

/// The hash of a file, if it can be read.
pub fn hash_of(file: &Path) -> Option<String> {
    fs::read(file).ok().map(|bytes| hash(&bytes))
}
