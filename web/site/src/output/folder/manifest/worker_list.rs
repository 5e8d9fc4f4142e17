//! Reads the list of files in a site's `sw.js`. Sites of release b0b87db have only that list, and no manifest.

use super::{Manifest, hash_of};
use crate::content::files;
use std::{collections::BTreeMap, fs, path::Path};

/// What a build wrote to `site`. The list has everything except `sw.js` itself, embeds and packages.
pub fn read(site: &Path, new: &Manifest) -> Option<Manifest> {
    let worker = fs::read_to_string(site.join("sw.js")).ok()?;
    let list = worker.lines().next()?.strip_prefix("const SITE=")?.strip_suffix(';')?;
    let listed: Manifest = serde_json::from_str(list).ok()?;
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
    Some(Manifest { files })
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
