//! A piece of software in something that we hand out, and how its licence files are found.

use crate::{
    run::{Outcome, about, root},
    stamp::sorted,
};
use std::{fs, path::Path};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Component {
    pub name: String,
    pub version: Option<String>,
    /// As its authors state it: usually an SPDX expression.
    pub licence: String,
    /// The address of its source code.
    pub source: Option<String>,
    /// Its licences and copyright notices, word for word.
    pub texts: Vec<String>,
}

/// Reads a text. Its line ends don't depend on who has packed it.
pub fn read(file: &Path) -> Outcome<String> {
    Ok(about(file, fs::read_to_string(file))?.replace("\r\n", "\n"))
}

/// The Apache licence names no holder, so one copy serves all who offer it.
pub fn apache() -> Outcome<String> {
    read(&root().join("LICENSE-APACHE"))
}

/// The licence files in a package's folder, at any depth: code that it bundles has its own.
pub fn licence_files(folder: &Path) -> Outcome<Vec<String>> {
    let mut texts = Vec::new();
    for path in sorted(folder)? {
        if path.is_dir() {
            texts.extend(licence_files(&path)?);
        } else if is_licence_file(&path) {
            texts.push(read(&path)?);
        }
    }
    Ok(texts)
}

fn is_licence_file(file: &Path) -> bool {
    const STARTS: [&str; 6] = ["license", "licence", "unlicense", "copying", "copyright", "notice"];
    const CODE: [&str; 5] = [".rs", ".c", ".h", ".js", ".ts"];
    let name = file.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let is_code = CODE.iter().any(|extension| name.ends_with(extension));
    !is_code && STARTS.iter().any(|start| name.starts_with(start))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn licence_files_are_told_from_code() {
        for name in ["LICENSE.md", "license-apache-2.0", "oniguruma/COPYING", "NOTICE"] {
            assert!(is_licence_file(Path::new(name)), "{name}");
        }
        for name in ["src/copying.rs", "licenses/README.md"] {
            assert!(!is_licence_file(Path::new(name)), "{name}");
        }
    }
}
