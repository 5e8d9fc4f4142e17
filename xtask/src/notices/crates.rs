//! The crates that are linked into a program or a module.

use super::{
    component::{Component, apache, licence_files},
    upstream,
};
use crate::run::{Failure, Outcome, cargo, output};
use serde_json::Value;
use std::{collections::BTreeSet, ffi::OsStr, path::Path};

/// Other people's crates in these packages, on any of these targets. Macros and build scripts
/// only run while compiling, so they're left out.
pub fn linked(packages: &[impl AsRef<OsStr>], targets: &[&str]) -> Outcome<Vec<Component>> {
    // `cargo metadata` would merge the features of the whole workspace, and so list too much.
    let tree = output(
        cargo()
            .args(["tree", "--locked", "--edges=normal,no-proc-macro", "--prefix=none"])
            .args(packages)
            .args(targets.iter().map(|target| format!("--target={target}"))),
    )?;
    let mut wanted: BTreeSet<(&str, &str)> = tree.lines().filter_map(name_and_version).collect();
    let metadata = metadata(targets)?;
    let mut components = Vec::new();
    for package in metadata["packages"].as_array().into_iter().flatten() {
        let is_wanted = wanted.remove(&(field(package, "name"), field(package, "version")));
        let is_ours = package["source"].is_null();
        if is_wanted && !is_ours {
            components.push(component(package)?);
        }
    }
    if !wanted.is_empty() {
        return Err(Failure(format!("`cargo metadata` doesn't list {wanted:?}")));
    }
    Ok(components)
}

/// Reads a line of `cargo tree`, such as `serde v1.0.1 (*)`.
fn name_and_version(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(" v")?;
    Some((name, rest.split(' ').next()?))
}

fn metadata(targets: &[&str]) -> Outcome<Value> {
    let json = output(
        cargo()
            .args(["metadata", "--locked", "--all-features", "--format-version=1"])
            .args(targets.iter().map(|target| format!("--filter-platform={target}"))),
    )?;
    serde_json::from_str(&json).map_err(|error| Failure(format!("cargo metadata: {error}")))
}

fn field<'a>(package: &'a Value, name: &str) -> &'a str {
    package[name].as_str().unwrap_or_default()
}

fn component(package: &Value) -> Outcome<Component> {
    let name = field(package, "name");
    let licence = field(package, "license");
    let mut texts = licence_files(&Path::new(field(package, "manifest_path")).with_file_name(""))?;
    if texts.is_empty() {
        texts.push(text_without_files(name, licence)?);
    }
    Ok(Component {
        name: name.to_owned(),
        version: Some(field(package, "version").to_owned()),
        licence: licence.to_owned(),
        source: package["repository"].as_str().map(str::to_owned),
        texts,
    })
}

/// The licence of a crate that was published without its text.
fn text_without_files(name: &str, licence: &str) -> Outcome<String> {
    // Older crates write `MIT/Apache-2.0`.
    let choices = licence.replace('/', " OR ");
    let offers_apache =
        !choices.contains(" AND ") && choices.split(" OR ").any(|choice| choice == "Apache-2.0");
    if offers_apache { apache() } else { upstream::of_crate(name) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crate_without_a_licence_text_is_an_error() {
        for licence in ["MIT OR Apache-2.0", "MIT/Apache-2.0"] {
            let apache = text_without_files("new", licence).expect("we have that text");
            assert!(apache.contains("Apache License"));
        }
        for licence in ["MIT", "", "BSD-3-Clause AND (MIT OR Apache-2.0 OR Zlib)"] {
            let Failure(why) = text_without_files("new", licence).expect_err(licence);
            assert!(why.contains("`new` has no licence file"), "{why}");
        }
    }
}
