//! Rust's standard library, which is in every module and program. The toolchain has its notices.

use super::component::{Component, apache, read};
use crate::{
    run::{Failure, Outcome, output, program},
    setup::WASM,
    stamp::sorted,
};
use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

/// The library, and the crates that it's built with.
pub fn standard_library() -> Outcome<Vec<Component>> {
    let sysroot = PathBuf::from(output(program("rustc").args(["--print", "sysroot"]))?.trim());
    let docs = sysroot.join("share/doc/rust");
    let file = docs.join("COPYRIGHT-library.html");
    let html = read(&file)?;
    let mut sections = html.split("<h3>📦 ");
    let own = own_code(sections.next().unwrap_or_default(), &docs)?;

    // The page also has build tools, and crates for systems that we don't build for. The others
    // come compiled with the one target that everybody has.
    let compiled = sorted(&sysroot.join("lib/rustlib").join(WASM).join("lib"))?;
    let mut components: Vec<Component> = sections.filter_map(dependency).collect();
    components.retain(|component| is_among(&component.name, &compiled));
    if components.is_empty() {
        return Err(Failure(format!("{} has a new layout", file.display())));
    }
    components.push(own);
    Ok(components)
}

fn own_code(html: &str, docs: &Path) -> Outcome<Component> {
    let holders: BTreeSet<String> = between(html, "<b>Copyright:</b>", "</p>")
        .map(|name| format!("Copyright {name}"))
        .collect();
    let mut texts = vec![Vec::from_iter(holders).join("\n"), apache()?];
    let expressions: BTreeSet<String> = between(html, "<b>License:</b>", "</p>").collect();
    let mut names: BTreeSet<&str> =
        expressions.iter().flat_map(|expression| expression.split([' ', '(', ')'])).collect();
    names.retain(|word| !["", "AND", "OR", "WITH"].contains(word));
    for name in &names {
        texts.push(read(&docs.join(format!("licenses/{name}.txt")))?);
    }
    Ok(Component {
        name: "Rust standard library".to_owned(),
        version: None,
        licence: Vec::from_iter(names).join(", "),
        source: Some("https://github.com/rust-lang/rust".to_owned()),
        texts,
    })
}

/// Reads a section that starts like `dlmalloc-0.2.11</h3>`.
fn dependency(section: &str) -> Option<Component> {
    let (heading, html) = section.split_once("</h3>")?;
    let (name, version) = heading.rsplit_once('-')?;
    Some(Component {
        name: name.to_owned(),
        version: Some(version.to_owned()),
        licence: between(html, "<b>License:</b>", "</p>").next()?,
        source: None,
        texts: between(html, "<pre>", "</pre>").collect(),
    })
}

fn is_among(name: &str, libraries: &[PathBuf]) -> bool {
    let start = format!("lib{}-", name.replace('-', "_"));
    let mut files = libraries.iter().filter_map(|path| path.file_name());
    files.any(|file| file.to_string_lossy().starts_with(&start))
}

/// The text between each `start` and the next `end`.
fn between<'a>(html: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = String> {
    let parts = html.split(start).skip(1).filter_map(move |rest| rest.split_once(end));
    parts.map(|(inner, _)| unescape(inner.trim_start_matches(' ').trim_end()))
}

fn unescape(html: &str) -> String {
    let mut text = html.to_owned();
    for character in ['"', '\'', '<', '>', '&'] {
        text = text.replace(&format!("&#{};", u32::from(character)), &character.to_string());
    }
    text
}
