//! Code that reaches us without its licence file. `xtask/licences/` has unchanged copies of those.

use super::component::{Component, read};
use crate::run::{Failure, Outcome, root};

struct Project {
    name: &'static str,
    licence: &'static str,
    source: &'static str,
    files: &'static [&'static str],
}

const EMSCRIPTEN: Project = Project {
    name: "Emscripten",
    licence: "MIT OR NCSA",
    source: "https://github.com/emscripten-core/emscripten",
    files: &["emscripten.txt"],
};

/// The C library of SQLite's module, and of the command for Linux.
const MUSL: Project =
    Project { name: "musl", licence: "MIT", source: "https://musl.libc.org", files: &["musl.txt"] };

/// Linked into the command for Windows.
const MINGW: Project = Project {
    name: "MinGW-w64 runtime",
    licence: "ZPL-2.1, MIT, BSD",
    source: "https://github.com/mingw-w64/mingw-w64",
    files: &["mingw-w64.txt", "winpthreads.txt"],
};

/// The grammars that `syntect` contains.
const SYNTAXES: Project = Project {
    name: "Sublime Text Packages",
    licence: "LicenseRef-Sublime-Packages, MIT",
    source: "https://github.com/sublimehq/Packages",
    files: &["sublime-packages.txt", "sublime-csharp.txt", "sublime-rust.txt", "sublime-yaml.txt"],
};

/// What SQLite's module is compiled with.
pub fn in_sqlite_wasm() -> Outcome<Vec<Component>> {
    [EMSCRIPTEN, MUSL].iter().map(component).collect()
}

/// What the command contains besides crates.
pub fn in_command() -> Outcome<Vec<Component>> {
    [MINGW, MUSL, SYNTAXES].iter().map(component).collect()
}

/// The licence in a crate's repository.
pub fn of_crate(name: &str) -> Outcome<String> {
    match name {
        "block2" | "objc2" | "objc2-encode" => copy("objc2.txt"),
        _ => Err(Failure(format!(
            "the crate `{name}` has no licence file: copy the one in its repository to \
             xtask/licences/, and name it in {}",
            file!()
        ))),
    }
}

fn component(project: &Project) -> Outcome<Component> {
    Ok(Component {
        name: project.name.to_owned(),
        version: None,
        licence: project.licence.to_owned(),
        source: Some(project.source.to_owned()),
        texts: project.files.iter().copied().map(copy).collect::<Outcome<_>>()?,
    })
}

fn copy(file: &str) -> Outcome<String> {
    read(&root().join("xtask/licences").join(file))
}
