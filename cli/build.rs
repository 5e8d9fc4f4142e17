//! Lists the files that pages load, for the command to contain.
//!
//! FENCELAB_BUNDLE names their folder, or is `none`. Without it, an optimised build such as `cargo install` makes them, and
//! a debug build goes without, so that editing stays quick.

use std::{
    env,
    fmt::Write,
    fs, io,
    path::{Path, PathBuf},
    process::Command,
};

/// What the bundle is made from.
const SOURCES: [&str; 12] = [
    "Cargo.lock",
    "Cargo.toml",
    "crates",
    "src",
    "web/loader",
    "web/modules",
    "web/npm",
    "web/package-lock.json",
    "web/playground",
    "web/service-worker",
    "web/styles",
    "xtask",
];

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-env-changed=FENCELAB_BUNDLE");
    println!("cargo::rerun-if-changed=build.rs");
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    let bundle = match env::var_os("FENCELAB_BUNDLE") {
        Some(folder) if folder == "none" => Err("FENCELAB_BUNDLE=none".to_owned()),
        Some(folder) => {
            println!("cargo::rerun-if-changed={}", Path::new(&folder).display());
            Ok(folder.into())
        }
        None if env::var("PROFILE").is_ok_and(|it| it == "release") => {
            make(&out).inspect_err(|why| warn(why))
        }
        None => Err("debug build".to_owned()),
    };
    let mut list = String::new();
    match bundle {
        Ok(folder) => collect(&folder, "", &mut list)?,
        Err(why) => println!("cargo::rustc-env=FENCELAB_WHY_NO_BUNDLE={}", why.replace('\n', " ")),
    }
    fs::write(out.join("bundle.rs"), format!("&[{list}]"))
}

/// Runs `cargo xtask bundle`. Returns the bundle's folder, or what went wrong.
fn make(out: &Path) -> Result<PathBuf, String> {
    for source in SOURCES {
        println!("cargo::rerun-if-changed=../{source}");
    }
    // The cargo that runs this script locks only `release`, so the rest of its folder is ours to use and to reuse.
    let release = out.ancestors().nth(3).filter(|it| it.ends_with("release"));
    let target = release.and_then(Path::parent).unwrap_or(out);
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir("..").args([
        "run",
        "--quiet",
        "--locked",
        "--package",
        "xtask",
        "--",
        "bundle",
    ]);
    // These describe the command's own build, and would be wrong for WebAssembly.
    let ours = ["CARGO_BUILD_TARGET", "CARGO_CFG_", "CARGO_ENCODED_", "RUSTC_WORKSPACE_WRAPPER"];
    for (name, _) in env::vars_os() {
        if ours.iter().any(|it| name.to_string_lossy().starts_with(it)) {
            cargo.env_remove(name);
        }
    }
    let made =
        cargo.env("CARGO_TARGET_DIR", target).output().map_err(|it| format!("cargo: {it}"))?;
    if made.status.success() {
        return Ok(target.join("web/bundle"));
    }
    // A file that isn't there counts as changed, so the next build tries again.
    println!("cargo::rerun-if-changed={}", out.join("never-made").display());
    let said = String::from_utf8_lossy(&made.stderr);
    let errors = said.lines().filter(|line| line.contains("error")).take(3);
    let last = said.rsplit_once("xtask: ").map_or("", |(_, last)| last);
    Err(errors.chain(last.lines()).collect::<Vec<_>>().join("\n"))
}

/// The other commands need no pages, and whoever installs only for them needs no Node. So the build goes on.
fn warn(why: &str) {
    let en = "`fencelab learn`, `serve` and `build` won't work, because their pages couldn't be built. \
              Mend this, and install again with --force:";
    let zh = "页面没有编译成功，fencelab learn、serve和build都不能用。请解决下面的问题，再加上--force重新安装：";
    for line in [en, zh].into_iter().chain(why.lines()) {
        println!("cargo::warning={line}");
    }
}

fn collect(folder: &Path, name: &str, list: &mut String) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = format!("{name}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            collect(&path, &format!("{name}/"), list)?;
        } else {
            // Writing to a text never fails.
            let _ = writeln!(list, "({name:?}, include_bytes!({path:?})),");
        }
    }
    Ok(())
}
