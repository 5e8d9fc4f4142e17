//! Installs missing tools, and says what it installs. If nothing is missing, it's silent and quick.

use crate::{
    browser,
    run::{
        Failure, Outcome, Tools, about, build_as_tested, cargo, joined, output, program, root, run,
        show, target, works,
    },
    stamp::Stamp,
};
use std::{env, path::PathBuf, process::Command, thread};

/// The compilation target for browsers.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The program that writes a module's JavaScript.
pub const BINDGEN: &str = "fencelab-bindgen";

/// The packages for the tests in WebKit, which needs a display.
const WEBKIT: [&str; 2] = ["webkit2gtk-driver", "xvfb"];

/// Both the package and its program.
const FIREFOX: &str = "firefox-esr";

const NO_FIREFOX: &str = "the step `engines` needs the program firefox-esr. On Ubuntu, run:
  sudo add-apt-repository ppa:mozillateam/ppa
  sudo apt-get install firefox-esr";

/// Installs what building the site needs.
pub fn for_the_site() -> Outcome {
    let mut build_tool = cargo();
    build_tool.args(["build", "--package", BINDGEN]);
    for_the_site_with(build_tool)
}

/// As [`for_the_site`], when the Rust tests follow. [`BINDGEN`] is then built with the tests' features, so that the
/// dependencies that they share are compiled only once.
pub fn for_the_site_and_rust_tests() -> Outcome {
    for_the_site_with(build_as_tested(BINDGEN))
}

fn for_the_site_with(build_tool: Command) -> Outcome {
    node()?;
    rust_target(WASM)?;
    // npm mostly waits for the network.
    thread::scope(|scope| {
        let installing = scope.spawn(|| npm(Tools::Site));
        bindgen(build_tool)?;
        joined(installing)
    })
}

/// Whether this is a run of continuous integration. Its services set `CI=true`.
pub fn is_ci() -> bool {
    env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&value.to_lowercase().as_str()))
}

/// Whether apt has Debian's own packages here. Ubuntu's lack Chromium and Firefox, which it ships as snaps.
pub fn is_debian() -> bool {
    std::fs::read_to_string("/etc/os-release").is_ok_and(|release| names_debian(&release))
}

fn names_debian(os_release: &str) -> bool {
    let id = os_release.lines().find_map(|line| line.strip_prefix("ID="));
    id.is_some_and(|id| id.trim_matches('"') == "debian")
}

fn bindgen(mut build: Command) -> Outcome {
    // Even with nothing to do, cargo would wait for the builds of other test steps.
    let stamp = Stamp::new(BINDGEN, &[&root().join("Cargo.lock")])?;
    if stamp.is_fresh(&[&target().join("debug").join(BINDGEN)]) {
        return Ok(());
    }
    run(&mut build)?;
    stamp.set()
}

fn node() -> Outcome {
    let node = output(program("node").arg("--version"))
        .map_err(|_| Failure("Node is missing: install Node 26 or newer, with npm".to_owned()))?;
    let major = node.trim().trim_start_matches('v').split('.').next().and_then(|n| n.parse().ok());
    if major.is_none_or(|major: u32| major < 26) {
        return Err(Failure(format!("Node 26 or newer is needed; this is {}", node.trim())));
    }
    Ok(())
}

/// Packages that a release needs: C compilers for Windows and for musl, and what packs files.
const RELEASE: [&str; 4] = ["gcc-mingw-w64-x86-64", "musl-tools", "unzip", "zip"];

/// Installs what a release needs as well. `targets` are Rust's names of its systems.
pub fn for_releases(targets: &[&str]) -> Outcome {
    for_tests()?;
    targets.iter().copied().try_for_each(rust_target)?;
    let compilers = ["x86_64-w64-mingw32-gcc", "musl-gcc"];
    apt(&RELEASE, || compilers.iter().all(|name| works(program(name).arg("--version"))))
}

/// Installs what a plain `cargo xtask test` needs.
pub fn for_quick_tests() -> Outcome {
    node()?;
    // apt and npm mostly wait for the network.
    thread::scope(|scope| {
        let installing = scope.spawn(|| {
            browser::install_if_missing()?;
            npm(Tools::Tests)
        });
        for_the_site_and_rust_tests()?;
        joined(installing)
    })
}

/// Installs what all steps need, except for servers and other engines.
pub fn for_tests() -> Outcome {
    for_the_site()?;
    npm(Tools::Tests)?;
    browser::install()
}

/// Installs Firefox and WebKit.
pub fn engines() -> Outcome {
    if !is_debian() && !is_in_path(FIREFOX) {
        return Err(Failure(NO_FIREFOX.to_owned()));
    }
    if is_debian() {
        apt(&[FIREFOX], || is_in_path(FIREFOX))?;
    }
    apt(&WEBKIT, || is_in_path("WebKitWebDriver"))
}

fn is_in_path(name: &str) -> bool {
    works(program("sh").args(["-c", "command -v \"$0\"", name]))
}

/// Installs what the benchmarks need as well.
pub fn for_measuring() -> Outcome {
    for_the_site()?;
    npm(Tools::Bench)?;
    browser::install()
}

fn rust_target(name: &str) -> Outcome {
    let installed = output(program("rustc").args(["--print", "sysroot"]))?;
    let library = PathBuf::from(installed.trim()).join("lib/rustlib").join(name);
    if library.exists() {
        return Ok(());
    }
    if !works(program("rustup").arg("--version")) {
        let why = format!("Rust's {name} target is missing, and so is rustup, which would add it");
        return Err(Failure(format!("{why}: install Rust from https://rustup.rs")));
    }
    install(&format!("Rust's {name} target"), program("rustup").args(["target", "add", name]))
}

/// Installs a set of npm packages, unless it's there.
pub fn npm(tools: Tools) -> Outcome {
    let folder = root().join(tools.folder());
    // A copy of the lock file next to the packages shows what they were installed from.
    let lock = folder.join("package-lock.json");
    let installed = folder.join("node_modules/.installed-from");
    let lock = about(&lock, std::fs::read(&lock))?;
    if std::fs::read(&installed).is_ok_and(|from| from == lock) {
        return Ok(());
    }
    let mut npm = program("npm");
    npm.current_dir(&folder)
        .args(["ci", "--include=dev", "--no-audit", "--no-fund"])
        .env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    install(&format!("the npm packages of {}", tools.folder()), &mut npm)?;
    about(&installed, std::fs::write(&installed, lock))
}

/// Installs Debian packages. On other systems, only checks that their programs are there.
pub fn apt(packages: &[&str], has_programs: impl Fn() -> bool) -> Outcome {
    let missing: Vec<&str> =
        packages.iter().copied().filter(|package| !is_installed(package)).collect();
    if missing.is_empty() {
        return Ok(());
    }
    let list = missing.join(" ");
    if !works(program("apt-get").arg("--version")) {
        return match has_programs() {
            true => Ok(()),
            false => Err(Failure(format!(
                "the tests need what these Debian packages contain: {list}; install it and try again"
            ))),
        };
    }
    let by_hand =
        format!("apt-get update && sudo apt-get install -y --no-install-recommends {list}");
    let Some(root) = as_root() else {
        return Err(Failure(format!("these packages are missing: {list}\nrun: sudo {by_hand}")));
    };
    install("apt's list of packages", root("apt-get").arg("update"))?;
    let mut command = root("apt-get");
    // Otherwise apt would replace a developer's MySQL with MariaDB.
    command.args(["install", "-y", "--no-install-recommends", "--no-remove"]).args(missing);
    install(&list, &mut command)
}

fn is_installed(package: &str) -> bool {
    let query = ["--show", "--showformat=${db:Status-Status}", package];
    output(program("dpkg-query").args(query)).is_ok_and(|status| status == "installed")
}

/// How to run a program as root, if that works without a password.
fn as_root() -> Option<fn(&str) -> Command> {
    let is_root = output(program("id").arg("-u")).is_ok_and(|id| id.trim() == "0");
    if is_root {
        return Some(|name| {
            let mut command = program(name);
            command.env("DEBIAN_FRONTEND", "noninteractive");
            command
        });
    }
    works(program("sudo").args(["-n", "true"])).then_some(|name| {
        let mut command = program("sudo");
        command.args(["-n", "DEBIAN_FRONTEND=noninteractive", name]);
        command
    })
}

/// A program that only root can run.
pub fn root_program(name: &str) -> Outcome<Command> {
    let root =
        as_root().ok_or_else(|| Failure(format!("{name} needs root: run this with sudo")))?;
    Ok(root(name))
}

/// Runs a command that installs something. If it fails, explains how to do it by hand.
pub fn install(what: &str, command: &mut Command) -> Outcome {
    println!("Installing {what}: {}", show(command));
    run(command).map_err(|Failure(why)| {
        Failure(format!("{why}\nCould not install {what}. To do it by hand: {}", show(command)))
    })
}

/// Installs this version of the command `cargo NAME`.
pub fn cargo_tool(name: &str, version: &str) -> Outcome {
    if output(cargo().args([name, "--version"])).is_ok_and(|it| it.trim().ends_with(version)) {
        return Ok(());
    }
    let mut command = cargo();
    command
        .args(["install", &format!("cargo-{name}"), "--locked", "--version", version])
        // A separate target folder, so that a failed install can continue where it stopped.
        .env("CARGO_TARGET_DIR", target().join("tools"));
    install(&format!("cargo-{name} {version} (some minutes)"), &mut command)
}

#[cfg(test)]
mod tests {
    use super::names_debian;

    #[test]
    fn ubuntu_is_only_like_debian() {
        assert!(names_debian("VERSION_ID=\"12\"\nID=debian\n"));
        assert!(!names_debian("VERSION_ID=\"24.04\"\nID=ubuntu\nID_LIKE=debian\n"));
    }
}
