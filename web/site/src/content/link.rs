//! Addresses in prose: what kind each is, and the page that it leads to.

use percent_encoding::percent_decode_str;

/// Where a link leads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// `https://…` or `http://…`.
    Web,
    Mail,
    /// A file on the author's computer: `C:\…`, `file:…`.
    Computer,
    /// Anything else with a scheme. A browser would run some, such as `javascript:`.
    Other,
    /// A page, a heading or a file, from this page on.
    Relative,
}

pub fn target(link: &str) -> Target {
    let start = link.split(['/', '?', '#']).next().unwrap_or_default();
    match start.split_once(':').map(|it| it.0.to_ascii_lowercase()).as_deref() {
        Some("https" | "http") => Target::Web,
        Some("mailto") => Target::Mail,
        Some(scheme) if scheme == "file" || scheme.len() == 1 => Target::Computer,
        Some(_) => Target::Other,
        None => Target::Relative,
    }
}

/// Whether a page may have this as a link.
pub fn is_link(link: &str) -> bool {
    matches!(target(link), Target::Web | Target::Mail | Target::Relative)
}

/// The path of a relative link as it's written in a folder, and its anchor.
pub fn split(link: &str) -> (String, String) {
    let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
    let path = path.split('?').next().unwrap_or_default();
    let [path, anchor] = [path, anchor].map(|it| percent_decode_str(it).decode_utf8_lossy());
    (path.replace('\\', "/"), anchor.into_owned())
}

/// The page that a relative link leads to from the page `from`. Both are paths below the root of a language.
pub fn page(link: &str, from: &str) -> Option<String> {
    let (path, _) = split(link);
    if path.starts_with('/') {
        return None;
    }
    let mut folders: Vec<&str> = from.split_terminator('/').collect();
    for name in path.split_terminator('/') {
        match name {
            ".." => drop(folders.pop()?),
            "." => {}
            name => folders.push(name),
        }
    }
    Some(folders.iter().map(|name| format!("{name}/")).collect())
}

/// A link to a page as the site needs it. In their editor, authors link to `../02-next/en.md` or `../02-next`.
/// `None` if it's a link to a file.
pub fn to_page(link: &str) -> Option<String> {
    let (path, rest) = link.split_at(link.find(['#', '?']).unwrap_or(link.len()));
    let path = path.replace('\\', "/");
    let (folder, name) = path.split_at(path.rfind('/').map_or(0, |at| at + 1));
    match &*name.to_lowercase() {
        "" => Some(format!("{folder}{rest}")),
        "en.md" | "zh.md" | "index.html" => {
            Some(format!("{}{rest}", if folder.is_empty() { "./" } else { folder }))
        }
        _ if name.trim_start_matches('.').contains('.') => None,
        _ => Some(format!("{path}/{rest}")),
    }
}
