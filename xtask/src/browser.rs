//! Finds the Chromium or Chrome that tests and benchmarks drive, and installs one if there's none.

use crate::{
    run::{Failure, Outcome, program, works},
    setup,
};
use std::{env, path::PathBuf};

/// Names the browser for Playwright. A developer can set it, too.
pub const VARIABLE: &str = "FENCELAB_CHROMIUM";

/// Debian's browser without windows: both the package and its program. It starts fastest, and the approved screenshots
/// were taken with it.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// Debian's package with the ordinary browser.
const CHROMIUM: &str = "chromium";

/// Without this package, a browser shows Chinese text as boxes.
const FONT: &str = "fonts-noto-cjk";

const HOW_TO_INSTALL: &str = "On Ubuntu, run:
  curl -fLo chrome.deb https://dl.google.com/linux/direct/google-chrome-stable_current_amd64.deb
  sudo apt-get update && sudo apt-get install ./chrome.deb fonts-noto-cjk
On Ubuntu for Arm, run: sudo snap install chromium
On macOS, run: brew install --cask google-chrome";

/// Ordinary browsers to look for in `PATH`.
const PROGRAMS: [&str; 4] =
    ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/// macOS keeps its browsers outside `PATH`.
const MAC_APPS: [&str; 2] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];

/// The browser's program: the headless shell, if there is one.
pub fn path() -> Outcome<PathBuf> {
    find(shell_first)
}

/// An ordinary browser's program. The headless shell will do only if there's no other.
pub fn ordinary() -> Outcome<PathBuf> {
    find(shell_last)
}

fn find(candidates: fn(&[PathBuf]) -> Vec<PathBuf>) -> Outcome<PathBuf> {
    if let Some(chosen) = env::var_os(VARIABLE).map(PathBuf::from) {
        let why = format!("{VARIABLE} names {}, which doesn't start", chosen.display());
        return first_that_starts(vec![chosen]).ok_or(Failure(why));
    }
    let folders: Vec<PathBuf> =
        env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
    first_that_starts(candidates(&folders)).ok_or_else(|| {
        let why =
            format!("the tests need Chromium or Chrome. Install one, or name it in {VARIABLE}.");
        Failure(format!("{why}\n{HOW_TO_INSTALL}"))
    })
}

fn shell_first(folders: &[PathBuf]) -> Vec<PathBuf> {
    shells(folders).chain(ordinary_browsers(folders)).collect()
}

fn shell_last(folders: &[PathBuf]) -> Vec<PathBuf> {
    ordinary_browsers(folders).chain(shells(folders)).collect()
}

fn shells(folders: &[PathBuf]) -> impl Iterator<Item = PathBuf> {
    folders.iter().map(|folder| folder.join(HEADLESS_SHELL))
}

fn ordinary_browsers(folders: &[PathBuf]) -> impl Iterator<Item = PathBuf> {
    let in_folders = |name| folders.iter().map(move |folder| folder.join(name));
    PROGRAMS.into_iter().flat_map(in_folders).chain(MAC_APPS.map(PathBuf::from))
}

/// Being there isn't enough: Ubuntu's `chromium-browser` may be a script that only asks you to install a snap.
fn first_that_starts(candidates: Vec<PathBuf>) -> Option<PathBuf> {
    candidates.into_iter().find(|path| works(program(path).arg("--version")))
}

/// As [`install`], unless this machine has a browser.
pub fn install_if_missing() -> Outcome {
    if env::var_os(VARIABLE).is_none() && path().is_err() {
        install()?;
    }
    path().map(drop)
}

/// On Debian, installs its headless shell even beside another browser, since screenshots are compared in that one, and
/// its ordinary browser for the journeys. Elsewhere, says what to install if there's no browser.
pub fn install() -> Outcome {
    if setup::is_debian() {
        setup::apt(&[HEADLESS_SHELL, CHROMIUM, FONT], || true)?;
    }
    path()?;

    // A system without apt, such as macOS, brings its own Chinese font.
    setup::apt(&[FONT], || true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_headless_shell_comes_first_wherever_it_is() {
        let all = shell_first(&["/a".into(), "/b".into()]);
        let first = ["/a/chromium-headless-shell", "/b/chromium-headless-shell", "/a/chromium"];
        assert_eq!(all[..3], first.map(PathBuf::from));
    }

    #[test]
    fn the_journeys_take_the_headless_shell_only_after_every_other_browser() {
        let all = shell_last(&["/a".into()]);
        assert_eq!(all.first(), Some(&"/a/chromium".into()));
        assert_eq!(all.last(), Some(&"/a/chromium-headless-shell".into()));
    }

    #[test]
    fn a_program_that_is_missing_or_fails_is_passed_over() {
        let found = first_that_starts(["/no/chromium", "false", "true"].map(PathBuf::from).into());
        assert_eq!(found, Some("true".into()));
    }
}
