//! The service worker: `sw.js`, which starts with a list of the site's files.

use crate::{
    content::{
        attachment::DOWNLOADS,
        files::{self, hash},
        manual,
    },
    output::{
        bundle::{Bundle, WORKER},
        file::put,
    },
    problem::Problem,
    render::page::Site,
};
use serde_json::{Map, Value, json};
use std::path::Path;

/// Writes the service worker of an otherwise complete site.
pub fn write(out: &Path, bundle: &Bundle, site: &Site) -> Result<(), Problem> {
    let script =
        if site.live { for_live_site(bundle, site) } else { script(list(out)?, bundle, site) };
    Ok(put(&out.join(WORKER), &script)?)
}

/// Authors want to see the latest version, so browsers store nothing of a live site.
pub fn for_live_site(bundle: &Bundle, site: &Site) -> String {
    script(Map::new(), bundle, site)
}

fn script(files: Map<String, Value>, bundle: &Bundle, site: &Site) -> String {
    let list = json!({ "files": files, "langs": site.langs });
    format!("const SITE={list};\n{}", bundle.worker)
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
    // Learners would download the manual for nothing.
    let manual = format!("{}/{}", manual::LANG.as_tag(), manual::PATH);
    let is_read = |(name, _): &(String, _)| {
        !name.starts_with(&manual) && !name.split('/').any(|part| ONLINE.contains(&part))
    };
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
