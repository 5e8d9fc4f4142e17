//! Copies a readme and everything that its links lead to, for the command's zip and the npm package.

use crate::run::{Failure, Outcome, about, clear, root};
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

/// The zip's README, whose links start at the root of the repository.
const ZIP_README: &str = include_str!("release/readme.md");

const PACKAGE_README: &str = "web/npm/package/README.md";

pub fn write_for_zip(out: &Path) -> Outcome {
    write(out, "README.md", ZIP_README)
}

/// Writes the package's readme, and the pages that it links to into `manual/`.
pub fn write_for_package(package: &Path) -> Outcome {
    let source = root().join(PACKAGE_README);
    let readme = about(&source, fs::read_to_string(&source))?;
    let manual = package.join("manual");
    clear(&manual)?;
    write(&manual, PACKAGE_README, &readme)?;
    put(&package.join("README.md"), readme.replace("](../../../", "](manual/").as_bytes())
}

/// Writes a readme and each linked file into a folder, at their paths in the repository. A link to a folder of source code
/// becomes plain text.
fn write(out: &Path, path: &str, readme: &str) -> Outcome {
    let root = about(&root(), root().canonicalize())?;
    let mut pages = vec![(PathBuf::from(path), readme.to_owned())];
    let mut seen = BTreeSet::from([PathBuf::from(path)]);
    while let Some((page, original)) = pages.pop() {
        let mut text = original.clone();
        for link in relative_links(&original) {
            let source = root.join(&page).with_file_name(link.path);
            let dead = || Failure(format!("{}: {} leads nowhere", page.display(), link.markup));
            let source = source.canonicalize().map_err(|_| dead())?;
            let name = source.strip_prefix(&root).map_err(|_| dead())?.to_owned();
            if source.is_dir() {
                text = text.replace(link.markup, link.label);
                continue;
            }
            if !seen.insert(name.clone()) {
                continue;
            }
            if is_markdown(&name) {
                pages.push((name, about(&source, fs::read_to_string(&source))?));
            } else {
                put(&out.join(name), &about(&source, fs::read(&source))?)?;
            }
        }
        put(&out.join(page), text.as_bytes())?;
    }
    Ok(())
}

fn is_markdown(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "md")
}

fn put(file: &Path, content: &[u8]) -> Outcome {
    if let Some(folder) = file.parent() {
        about(folder, fs::create_dir_all(folder))?;
    }
    about(file, fs::write(file, content))
}

/// A link or a picture in Markdown.
struct Link<'a> {
    /// All of `[label](path#anchor)`.
    markup: &'a str,
    label: &'a str,
    path: &'a str,
}

/// The links to other files. Those in code are only examples.
fn relative_links(markdown: &str) -> Vec<Link<'_>> {
    let outside_blocks = markdown.split("\n```").step_by(2);
    let paragraphs = outside_blocks.flat_map(|prose| prose.split("\n\n"));
    paragraphs
        .flat_map(|text| text.match_indices("](").filter_map(|(at, _)| relative_link(text, at)))
        .collect()
}

/// The link whose `](` is at this offset.
fn relative_link(paragraph: &str, middle: usize) -> Option<Link<'_>> {
    let start = paragraph[..middle].rfind('[')?;
    let end = middle + paragraph[middle..].find(')')?;
    let path = paragraph[middle + 2..end].split('#').next()?;
    // Inline code may show a fence, which opens nothing.
    let backticks = paragraph[..start].replace("```", "").matches('`').count();
    let is_code = backticks % 2 == 1;
    if is_code || path.is_empty() || path.contains(':') {
        return None;
    }
    Some(Link { markup: &paragraph[start..=end], label: &paragraph[start + 1..middle], path })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::target;

    #[test]
    fn links_are_found_in_prose_only() {
        let text = "[`a`](a.md#top) `[b](b.md)` [c](https://c) [d](#d)\n```md\n[e](e.md)\n```\n![f\nf](../f.png)";
        let paths: Vec<_> = relative_links(text).iter().map(|link| link.path).collect();
        assert_eq!(paths, ["a.md", "../f.png"]);
    }

    #[test]
    fn no_link_in_the_zip_is_dead() {
        let out = target().join("tmp/zip-docs");
        clear(&out).expect("the folder can be made");
        write_for_zip(&out).expect("the docs can be written");
        let mut links = 0;
        let mut paths = vec![out.clone()];
        while let Some(path) = paths.pop() {
            if path.is_dir() {
                let entries = fs::read_dir(&path).expect("it can be listed");
                paths.extend(entries.map(|entry| entry.expect("it can be read").path()));
            } else if is_markdown(&path) {
                for link in relative_links(&fs::read_to_string(&path).expect("it is text")) {
                    let is_there = path.with_file_name(link.path).is_file();
                    assert!(is_there, "{}: {} leads nowhere", path.display(), link.markup);
                    links += 1;
                }
            }
        }
        assert!(links > 50, "{links} links: are they still found?");
        let licences = ["LICENSE-MIT", "LICENSE-APACHE", "cli/notices.txt"];
        for name in ["README.md", "docs/authoring.md"].into_iter().chain(licences) {
            assert!(out.join(name).is_file(), "{name} is missing");
        }
    }
}
