//! Asks git for the commit that is checked out.

use std::{path::Path, process::Command};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let version = env!("CARGO_PKG_VERSION");
    match git(&["rev-parse", "--short=7", "HEAD"]) {
        Some(commit) => {
            watch_head();
            println!("cargo::rustc-env=FENCELAB_VERSION={version} ({commit})");
        }
        None => println!("cargo::rustc-env=FENCELAB_VERSION={version}"),
    }
}

/// Has cargo run this script again when another commit is checked out.
fn watch_head() {
    let branch = git(&["symbolic-ref", "HEAD"]);
    // A packed branch has no file of its own, but its next commit changes the log. `reftable` replaces all of these.
    let names = ["HEAD", "logs/HEAD", "reftable"].into_iter().chain(branch.as_deref());
    for path in names.filter_map(|name| git(&["rev-parse", "--git-path", name])) {
        // Cargo takes a missing file for changed, and would compile the command in every build.
        if Path::new(&path).exists() {
            println!("cargo::rerun-if-changed={path}");
        }
    }
}

fn git(arguments: &[&str]) -> Option<String> {
    // Left to search, git could find another project's repository around a copy that has none.
    let output = Command::new("git").arg("--git-dir=../../.git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
