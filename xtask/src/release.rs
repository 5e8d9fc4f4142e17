//! `release`: builds what is published, and tries the command where nothing else is installed.

use crate::{
    bundle, docs, notices, npm,
    run::{Failure, Outcome, about, cargo, clear, program, run, target},
    setup,
    site::Site,
    trial,
    wasm::Profile,
};
use std::path::{Path, PathBuf};

/// A system that the command is built for.
struct System {
    /// What people call it.
    name: &'static str,
    /// What Rust calls it.
    target: &'static str,
}

impl System {
    /// The name of the zip with its command.
    fn zip(&self) -> String {
        format!("fencelab-{VERSION}-{}.zip", self.name)
    }
}

/// The C library is linked in. With glibc, the LGPL would oblige us to publish its source and our
/// object files. musl asks only for a notice.
const LINUX: System = System { name: "linux-x86_64", target: "x86_64-unknown-linux-musl" };
const WINDOWS: System = System { name: "windows-x86_64", target: "x86_64-pc-windows-gnu" };
/// Only a Mac can build for it, so the workflow does.
const MACOS: System = System { name: "macos-arm64", target: "aarch64-apple-darwin" };

/// What Rust calls the systems that the command is built for.
pub const TARGETS: [&str; 3] = [LINUX.target, WINDOWS.target, MACOS.target];

pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The folder with all files.
pub fn folder() -> PathBuf {
    target().join("release-files")
}

/// The zip with the command for Linux.
pub fn linux_zip() -> PathBuf {
    folder().join(LINUX.zip())
}

/// Builds the site, the npm package, the crate, and the command for Linux and Windows. Then tries them.
pub fn all() -> Outcome {
    setup::for_releases(&[LINUX.target, WINDOWS.target])?;
    notices::check()?;
    let out = folder();
    clear(&out)?;
    let site = Site::default();
    site.build()?;
    zip(&site.out, &format!("fencelab-site-{VERSION}.zip"))?;
    run(program("npm")
        .current_dir(npm::package()?)
        .args(["pack", "--silent", "--pack-destination"])
        .arg(&out))?;
    npm::check_notices()?;
    run(cargo().args(["package", "--package", "fencelab"]))?;
    let name = format!("fencelab-{VERSION}.crate");
    let made = target().join("package").join(&name);
    about(&made, std::fs::copy(&made, out.join(name)))?;
    in_an_empty_root(&command(&LINUX)?)?;
    command(&WINDOWS)?;
    trial::all()?;
    sums()
}

/// Builds the command for macOS, from the site that was built before.
pub fn macos() -> Outcome {
    about(&folder(), std::fs::create_dir_all(folder()))?;
    command(&MACOS)?;
    sums()
}

/// Builds the command with all that it needs, and packs it. Returns the program.
fn command(system: &System) -> Outcome<PathBuf> {
    let triple = system.target;
    let flags = format!("CARGO_TARGET_{}_RUSTFLAGS", triple.to_uppercase().replace('-', "_"));
    run(cargo()
        .args(["build", "--release", "--package", "fencelab-cli", "--target", triple])
        .env("FENCELAB_BUNDLE", bundle::folder(Profile::Release))
        // It runs on any Linux, whatever its C library is.
        .env(flags, "-C target-feature=+crt-static"))?;
    let program = if triple == WINDOWS.target { "fencelab.exe" } else { "fencelab" };
    let built = target().join(triple).join("release").join(program);
    let files = target().join("release-command");
    clear(&files)?;
    about(&built, std::fs::copy(&built, files.join(program)))?;
    docs::write_for_zip(&files)?;
    zip(&files, &system.zip())?;
    Ok(built)
}

/// Makes a site where there's neither Rust nor Node, nor anything else.
fn in_an_empty_root(command: &Path) -> Outcome {
    let root = target().join("empty-root");
    clear(&root)?;
    about(command, std::fs::copy(command, root.join("fencelab")))?;
    for arguments in ["new /lessons --lang en", "check /lessons", "build /lessons --output /site"] {
        run(setup::root_program("chroot")?.arg(&root).arg("/fencelab").args(arguments.split(' ')))?;
    }
    let site = root.join("site");
    let page = site.join("en/01-first/index.html");
    let text = about(&page, std::fs::read_to_string(&page))?;
    // Scripts and styles: what the page loads.
    let loaded = text.split("=\"../../assets/").skip(1).filter_map(|rest| rest.split('"').next());
    let missing: Vec<&str> =
        loaded.clone().filter(|name| !site.join("assets").join(name).is_file()).collect();
    match loaded.count() > 1 && missing.is_empty() && text.contains("<svg") {
        true => Ok(()),
        false => Err(Failure(format!("{} is not whole: {missing:?}", page.display()))),
    }
}

/// Packs the contents of a folder.
fn zip(from: &Path, name: &str) -> Outcome {
    let file = folder().join(name);
    run(program("zip").current_dir(from).args(["--quiet", "--recurse-paths"]).arg(file).arg("."))
}

/// Writes down what each file comes to.
fn sums() -> Outcome {
    let out = folder();
    run(program("sh").current_dir(&out).args(["-c", "shasum -a 256 fencelab-* > SHA256SUMS"]))?;
    println!("What is to be published is in {}", out.display());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_release_contains_glibc() {
        assert!(!TARGETS.iter().any(|target| target.contains("linux-gnu")), "{TARGETS:?}");
    }
}
