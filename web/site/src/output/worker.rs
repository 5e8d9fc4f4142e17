//! The service worker: `sw.js`, which starts with a list of the site's files.

use crate::{
    content::{
        attachment::DOWNLOADS,
        files::{self, hash},
    },
    output::{bundle::Bundle, file::put},
    problem::Problem,
    render::page::Site,
};
use fencelab::wording::Lang;
use serde_json::{Map, Value, json};
use std::{collections::BTreeMap, path::Path};

/// Writes the service worker of an otherwise complete site.
pub fn write(out: &Path, bundle: &Bundle, site: &Site) -> Result<(), Problem> {
    // Authors want to see the latest version, so browsers store nothing of a live site.
    let files = if site.live { Map::new() } else { list(out)? };
    let kept = |lang: &Lang| {
        let tag = lang.as_tag();
        (tag.to_owned(), json!(site.assets.kept.get(tag)))
    };
    let assets: Map<String, Value> = site.langs.iter().map(kept).collect();
    let later = |lang: &Lang| {
        let tag = lang.as_tag();
        let has = |lists: &BTreeMap<String, Vec<String>>, path: &String| {
            lists.get(tag).is_some_and(|it| it.contains(path))
        };
        let is_later = |path: &&String| {
            is_of_level(path, tag) || has(&site.assets.level, path) && !has(&site.assets.kept, path)
        };
        (tag.to_owned(), json!(files.keys().filter(is_later).collect::<Vec<_>>()))
    };
    let later: Map<String, Value> = site.langs.iter().map(later).collect();
    let list = json!({ "files": files, "assets": assets, "later": later });
    Ok(put(&out.join("sw.js"), &format!("const SITE={list};\n{}", bundle.worker))?)
}

/// Whether this is a level's page or its data, in this language. They're of no use without their module, which is too large to store in advance.
fn is_of_level(path: &str, tag: &str) -> bool {
    match path.split('/').collect::<Vec<_>>()[..] {
        [lang, "levels", _, _] => lang == tag,
        [lang, .., name] => lang == tag && name.starts_with("level-") && name.ends_with(".json"),
        _ => false,
    }
}

/// Folders and files that no page shows: they're downloads, or for other sites, link previews and crawlers.
const ONLINE: [&str; 6] = [DOWNLOADS, "embed", "scorm", "card.png", "sitemap.xml", "robots.txt"];

/// The start of each file's hash. A page is listed by the name of its folder, as in links.
fn list(site: &Path) -> Result<Map<String, Value>, Problem> {
    let named = |(name, bytes): (String, Vec<u8>)| {
        let is_page = name == "index.html" || name.ends_with("/index.html");
        let name = if is_page { name.trim_end_matches("index.html").to_owned() } else { name };
        (name, hash(&bytes).into())
    };
    let is_read = |(name, _): &(String, _)| !name.split('/').any(|part| ONLINE.contains(&part));
    Ok(files::all(site)?.into_iter().filter(is_read).map(named).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_goes_by_its_folder_and_every_file_by_its_content() {
        let site = std::env::temp_dir().join(format!("fencelab-worker-{}", std::process::id()));
        std::fs::create_dir_all(site.join("en/lab")).expect("a temporary folder");
        for (file, text) in [("index.html", "abc"), ("en/lab/index.html", ""), ("en/lab/a", "abc")]
        {
            std::fs::write(site.join(file), text).expect("written");
        }
        let files = list(&site);
        std::fs::remove_dir_all(&site).expect("removed");
        // The first bytes of what FIPS 180-2 gives for "abc", and for nothing.
        let (abc, nothing) = ("ba7816bf8f01cfea", "e3b0c44298fc1c14");
        let wanted = json!({ "": abc, "en/lab/": nothing, "en/lab/a": abc });
        assert_eq!(files.map(Value::Object), Ok(wanted));
    }
}
