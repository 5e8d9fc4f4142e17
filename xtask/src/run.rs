//! Runs other programs, and finds the project's folders.

use serde_json::Value;
use std::{
    path::{Path, PathBuf},
    process::Command,
    thread::{self, ScopedJoinHandle},
};

/// Why an xtask command failed, in words for the person who ran it.
#[derive(Debug)]
pub struct Failure(pub String);

/// The result of an xtask command.
pub type Outcome<T = ()> = Result<T, Failure>;

impl From<std::io::Error> for Failure {
    fn from(error: std::io::Error) -> Self {
        Self(error.to_string())
    }
}

/// Adds the path of the file to an error.
pub fn about<T>(path: &Path, result: std::io::Result<T>) -> Outcome<T> {
    result.map_err(|error| Failure(format!("{}: {error}", path.display())))
}

/// The root of the repository. Cargo passes the current path of this package, because a clone may
/// have moved since it was compiled.
pub fn root() -> PathBuf {
    let compiled = || env!("CARGO_MANIFEST_DIR").into();
    let here = std::env::var_os("CARGO_MANIFEST_DIR").map_or_else(compiled, PathBuf::from);
    here.parent().map_or(here.clone(), Path::to_path_buf)
}

/// The folder that cargo builds into.
pub fn target() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(directory) => root().join(directory),
        None => root().join("target"),
    }
}

/// Reads a file of JSON.
pub fn read_json(file: &Path) -> Outcome<Value> {
    serde_json::from_slice(&about(file, std::fs::read(file))?)
        .map_err(|error| Failure(format!("{}: {error}", file.display())))
}

/// Makes an empty folder.
pub fn clear(folder: &Path) -> Outcome {
    if folder.exists() {
        about(folder, std::fs::remove_dir_all(folder))?;
    }
    about(folder, std::fs::create_dir_all(folder))
}

/// A program to run at the root of the repository.
pub fn program(name: impl AsRef<std::ffi::OsStr>) -> Command {
    let mut command = Command::new(name);
    command.current_dir(root());
    command
}

/// The cargo that runs this program.
pub fn cargo() -> Command {
    let mut command = program(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.env("CARGO_TARGET_DIR", target());
    // Remove the variables that cargo set for this program. In the cargo that it runs, a changed
    // variable would trigger a rebuild.
    for (name, _) in std::env::vars_os() {
        let name = name.to_string_lossy().into_owned();
        if name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_") {
            command.env_remove(name);
        }
    }
    command
}

/// Builds a program of this workspace. With `--workspace`, dependencies get the same features for all programs, so that
/// they are compiled once.
pub fn own_program(name: &str) -> Outcome<Command> {
    run(cargo().args(["build", "--workspace", "--bin", name]))?;
    Ok(built(name))
}

/// The command that builds a program of this workspace, and the example that the `wasm` step runs.
///
/// With an example, cargo gives dependencies the features that they have in tests. Otherwise it would compile Yew and all our
/// crates a second time.
pub fn build_as_tested(name: &str) -> Command {
    let mut command = cargo();
    command.args(["build", "--workspace", "--bin", name]);
    command.args(["--example", "digests", "--example", "library_answers"]);
    command
}

/// A program of this workspace, as last built.
pub fn built(name: &str) -> Command {
    program(target().join("debug").join(name))
}

/// Npm packages that are installed together, because the same commands need them.
#[derive(Clone, Copy)]
pub enum Tools {
    /// Packages that build the site.
    Site,
    /// Packages that test the site.
    Tests,
    /// Packages that measure the site.
    Bench,
}

impl Tools {
    /// The folder with their `package.json`.
    pub fn folder(self) -> &'static str {
        match self {
            Self::Site => "web",
            Self::Tests => "web/e2e",
            Self::Bench => "web/bench",
        }
    }
}

/// A program from an npm package.
pub fn npm_program(tools: Tools, name: &str) -> Command {
    program(root().join(tools.folder()).join("node_modules/.bin").join(name))
}

/// Runs a program to its end, and shows its output.
pub fn run(command: &mut Command) -> Outcome {
    let status = command.status().map_err(|error| cannot_start(command, &error))?;
    match status.success() {
        true => Ok(()),
        false => Err(Failure(format!("{} failed ({status})", show(command)))),
    }
}

/// Runs a program, and returns its output.
pub fn output(command: &mut Command) -> Outcome<String> {
    let output = command.output().map_err(|error| cannot_start(command, &error))?;
    match output.status.success() {
        true => Ok(String::from_utf8_lossy(&output.stdout).into_owned()),
        false => {
            let said = String::from_utf8_lossy(&output.stderr);
            Err(Failure(format!("{} failed\n{said}", show(command))))
        }
    }
}

/// Whether a program can be started and succeeds. Hides its output.
pub fn works(command: &mut Command) -> bool {
    command.output().is_ok_and(|output| output.status.success())
}

/// Works on all items at the same time, and waits for all of them.
pub fn together<T: Sync>(items: &[T], work: impl Fn(&T) -> Outcome + Sync) -> Outcome {
    thread::scope(|scope| {
        let running: Vec<_> = items.iter().map(|item| scope.spawn(|| work(item))).collect();
        running.into_iter().try_for_each(joined)
    })
}

/// Waits for a thread's result.
pub fn joined(thread: ScopedJoinHandle<Outcome>) -> Outcome {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn cannot_start(command: &Command, error: &std::io::Error) -> Failure {
    Failure(format!("cannot start {}: {error}", command.get_program().to_string_lossy()))
}

/// The command line, as you would type it.
pub fn show(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy().into_owned()).collect::<Vec<_>>().join(" ")
}
