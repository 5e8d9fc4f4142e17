//! Installs Fencelab in each way that the README names, outside the checkout, and uses it there.

use crate::{
    release::{self, VERSION},
    run::{Failure, Outcome, cargo, clear, program, root, run},
    steps::playwright,
};
use std::{path::Path, process::Command};

/// Installs into an empty folder, and tries the result.
type Try = fn(&Path) -> Outcome;

/// The ways with a git URL get the last commit, and build their own modules.
const WAYS: [(&str, Try); 5] = [
    ("zip", |folder| {
        run(program("unzip").arg("-q").arg(release::linux_zip()).arg("-d").arg(folder))?;
        command(&folder.join("fencelab"))
    }),
    ("npm-tarball", |folder| {
        let tarball = release::folder().join(format!("fencelab-{VERSION}.tgz"));
        package(folder, &tarball.to_string_lossy())
    }),
    ("path", |folder| cargo_install(folder, &["--path", &root().join("cli").to_string_lossy()])),
    ("git", |folder| cargo_install(folder, &["--git", &git_url(), "fencelab-cli"])),
    ("npm-git", |folder| package(folder, &format!("git+{}", git_url()))),
];

/// Tries all ways.
pub fn all() -> Outcome {
    WAYS.into_iter().try_for_each(|(name, _)| only(name))
}

/// Tries one way. If it fails, its folder stays.
pub fn only(name: &str) -> Outcome {
    let Some((_, way)) = WAYS.into_iter().find(|(it, _)| *it == name) else {
        let names = WAYS.map(|(name, _)| name).join(", ");
        return Err(Failure(format!("`{name}` is no way to install; these are: {names}")));
    };
    let folder = std::env::temp_dir().join(format!("fencelab-{name}-{}", std::process::id()));
    println!("\n== installing from {name}, in {}", folder.display());
    clear(&folder)?;
    way(&folder)?;
    Ok(std::fs::remove_dir_all(folder)?)
}

fn git_url() -> String {
    format!("file://{}", root().display())
}

fn cargo_install(folder: &Path, source: &[&str]) -> Outcome {
    run(inside(folder, cargo()).args(["install", "--locked", "--root", "."]).args(source))?;
    command(&folder.join("bin/fencelab"))
}

/// Opens the course and an author's lesson in a browser.
fn command(program: &Path) -> Outcome {
    run(playwright("pages")?.arg("command.spec.ts").env("FENCELAB_CLI", program))
}

fn package(folder: &Path, source: &str) -> Outcome {
    std::fs::write(folder.join("package.json"), "{}")?;
    std::fs::copy(root().join("web/bindings/tests/installed.mjs"), folder.join("installed.mjs"))?;
    run(inside(folder, program("npm")).args(["install", "--no-audit", "--no-fund", source]))?;
    run(inside(folder, program("node")).arg("installed.mjs"))
}

fn inside(folder: &Path, mut command: Command) -> Command {
    command.current_dir(folder).env_remove("FENCELAB_BUNDLE");
    command
}
