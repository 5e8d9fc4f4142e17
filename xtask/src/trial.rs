//! Installs Fencelab in each way that the README names, outside the checkout, and uses it there.

use crate::{
    browser, npm,
    release::{self, VERSION},
    run::{Failure, Outcome, cargo, clear, output, program, root, run, show},
    steps::web::playwright,
};
use std::{path::Path, process::Command};

/// Installs into an empty folder, and tries the result.
type Try = fn(&Path) -> Outcome;

/// The ways with a git URL get the last commit, and build their own modules.
const WAYS: [(&str, Try); 6] = [
    ("zip", |folder| {
        run(program("unzip").arg("-q").arg(release::linux_zip()).arg("-d").arg(folder))?;
        command(&folder.join("fencelab"))
    }),
    ("npm-tarball", |folder| {
        let tarball = release::folder().join(format!("fencelab-{VERSION}.tgz"));
        package(folder, &[&tarball.to_string_lossy()])
    }),
    ("frameworks", |_| {
        npm::package()?;
        run(program("node")
            .args(["--test", "web/npm/tests/frameworks.slow.mjs"])
            .env(browser::VARIABLE, browser::path()?))
    }),
    ("path", |folder| {
        let cli = root().join("cli");
        let source = ["--path", &cli.to_string_lossy(), "--force"];
        without_node(folder, &source)?;
        cargo_install(folder, &source)
    }),
    // In the checkout's target folder, cargo would take the program that `path` has built.
    ("git", |folder| {
        cargo_install(folder, &["--git", &git_url(), "fencelab-cli", "--target-dir", "target"])
    }),
    ("npm-git", |folder| package(folder, &["--allow-git=root", &format!("git+{}", git_url())])),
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
    run(&mut installer(folder, source))?;
    command(&folder.join("bin/fencelab"))
}

fn installer(folder: &Path, source: &[&str]) -> Command {
    let mut install = inside(folder, cargo());
    install.args(["install", "--locked", "--root", "."]).args(source);
    install
}

/// Without Node, the command has to install all the same. Both cargo and `learn` have to say what's missing.
fn without_node(folder: &Path, source: &[&str]) -> Outcome {
    // Otherwise cargo would keep the pages of an earlier build.
    run(cargo().args(["clean", "--release", "--package", "fencelab-cli"]))?;
    // Node may share its folder with the linker, so it's hidden behind one that fails.
    run(inside(folder, program("ln")).args(["-s", "/bin/false", "node"]))?;
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap_or_default());
    let mut install = installer(folder, source);
    install.env("PATH", path);
    let mut learn = program(folder.join("bin/fencelab"));
    learn.args(["learn", "--port", "0"]);
    for (mut command, status) in [(install, 0), (learn, 2)] {
        let output = command.output()?;
        let said = String::from_utf8_lossy(&output.stderr);
        if output.status.code() != Some(status) || !said.contains("Node is missing") {
            let what = format!("{} should name Node, and exit with {status}", show(&command));
            return Err(Failure(format!("{what} ({})\n{said}", output.status)));
        }
    }
    Ok(())
}

/// Checks that `--version` names the commit that is checked out.
fn names_the_commit(command: &Path) -> Outcome {
    let commit = output(program("git").args(["rev-parse", "HEAD"]))?;
    let version = output(program(command).arg("--version"))?;
    // A longer history may need more than seven digits.
    let expected = format!("fencelab {VERSION} ({commit:.7}");
    if !version.starts_with(&expected) {
        return Err(Failure(format!("--version should start with `{expected}`: {version}")));
    }
    Ok(())
}

/// Opens the course and an author's lesson in a browser.
fn command(program: &Path) -> Outcome {
    names_the_commit(program)?;
    run(playwright("pages")?.arg("command.spec.ts").env("FENCELAB_CLI", program))
}

fn package(folder: &Path, source: &[&str]) -> Outcome {
    std::fs::write(folder.join("package.json"), "{}")?;
    std::fs::copy(root().join("web/npm/tests/installed.mjs"), folder.join("installed.mjs"))?;
    run(inside(folder, program("npm")).args(["install", "--no-audit", "--no-fund"]).args(source))?;
    run(inside(folder, program("node")).arg("installed.mjs"))
}

fn inside(folder: &Path, mut command: Command) -> Command {
    command.current_dir(folder).env_remove("FENCELAB_BUNDLE");
    command
}
