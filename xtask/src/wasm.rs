//! Compiles a Rust crate to a WebAssembly module and its JavaScript.

use crate::{
    run::{Failure, Outcome, Tools, about, cargo, joined, npm_program, run, target, together},
    setup::WASM,
    shorten::shorten,
    stamp::Stamp,
};
use std::{
    fs,
    path::{Path, PathBuf},
    thread,
};
use wasm_bindgen_cli_support::Bindgen;

/// How the modules are built.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    /// Builds fast, for development.
    Dev,
    /// Builds the smallest modules, for readers.
    Release,
}

impl Profile {
    /// Where the parts of a site are built.
    pub fn folder(self) -> PathBuf {
        target().join(match self {
            Self::Dev => "web-dev",
            Self::Release => "web",
        })
    }
}

/// A crate that is compiled to a WebAssembly module.
pub struct Module {
    /// The package.
    pub package: &'static str,
    /// The features to build it with.
    pub features: &'static [&'static str],
    /// The name of its output files.
    pub name: &'static str,
    /// Cargo's profile for it.
    pub profile: &'static str,
}

/// Cargo's profiles for small modules and for fast ones.
const SMALL: &str = "web";
const FAST: &str = "fast";

/// The languages of the site.
pub const LANGS: [&str; 2] = ["zh", "en"];

/// The parts of the playground: a reader loads the workbench and the levels only when they're needed.
pub const PARTS: [&str; 3] = ["figure", "workbench", "level"];

/// A part of the playground in one language. A dev build has all parts and languages in one module.
pub fn playground(part: &str, lang: &str) -> Module {
    let features: &[&str] = match (part, lang) {
        ("figure", "zh") => &["csr", "figure", "zh"],
        ("figure", _) => &["csr", "figure", "en"],
        ("level", "zh") => &["csr", "level", "zh"],
        ("level", _) => &["csr", "level", "en"],
        (_, "zh") => &["csr", "workbench", "zh"],
        _ => &["csr", "workbench", "en"],
    };
    Module { package: "fencelab-playground", features, name: "playground", profile: SMALL }
}

/// Turns a drawing into a file.
pub const PICTURE: Module =
    Module { package: "fencelab-picture", features: &["page"], name: "picture", profile: SMALL };

/// The JavaScript bindings of the core.
pub const BINDINGS: Module =
    Module { package: "fencelab-bindings", features: &[], name: "fencelab", profile: FAST };

/// The same, with pictures.
pub const BINDINGS_THAT_DRAW: Module =
    Module { package: "fencelab-bindings", features: &["draw"], name: "fencelab", profile: FAST };

/// The bindings with an export that panics, for the tests.
pub const BINDINGS_THAT_PANIC: Module = Module {
    package: "fencelab-bindings",
    features: &["panic-test"],
    name: "fencelab",
    profile: FAST,
};

/// Cargo arguments that build all modules at once. Tests, lints and dev builds use them, so that
/// shared dependencies are compiled only once.
pub const ALL: [&str; 10] = [
    "--target",
    WASM,
    "-p",
    "fencelab-bindings",
    "-p",
    "fencelab-picture",
    "-p",
    "fencelab-playground",
    "--features",
    "fencelab-picture/page,fencelab-playground/csr",
];

/// Builds modules, each into its own folder: NAME.js, NAME.d.ts, NAME_bg.wasm.
pub fn build(modules: &[(Module, PathBuf)], profile: Profile) -> Outcome {
    if profile == Profile::Dev {
        run(cargo().arg("build").args(ALL))?;
        return together(modules, |(module, out)| bind_for_development(module, out));
    }
    // Linking keeps one core busy, and cargo lets only one build at a time use a profile.
    together(&[SMALL, FAST], |profile| {
        let of_profile = modules.iter().filter(|(module, _)| module.profile == *profile);
        thread::scope(|scope| {
            let mut finishing = Vec::new();
            for (module, out) in of_profile {
                let Some(stamp) = link(module, out)? else { continue };
                finishing.push(scope.spawn(move || finish(module, out).and_then(|()| stamp.set())));
            }
            finishing.into_iter().try_for_each(joined)
        })
    })
}

fn bind_for_development(module: &Module, out: &Path) -> Outcome {
    let raw = compiled(module, "debug");
    let stamp = Stamp::new(&step(out, "debug"), &[&raw])?;
    let (wasm, glue) = files(module, out);
    if stamp.is_fresh(&[&wasm, &glue]) {
        return Ok(());
    }
    bindgen(&raw, out, module)?;
    stamp.set()
}

/// Compiles a module for readers. Returns the stamp to set when it's finished, or `None` if it is up to date.
///
/// Cargo keeps one module for all features of a package, and would compile each again. So we keep each module's list of
/// sources.
fn link(module: &Module, out: &Path) -> Outcome<Option<Stamp>> {
    let step = step(out, module.profile);
    let (wasm, glue) = files(module, out);
    let list = target().join("xtask").join(format!("{step}.d"));
    if list.exists() && Stamp::of_sources(&step, &list)?.is_fresh(&[&wasm, &glue]) {
        return Ok(None);
    }
    // Only as a `cdylib` alone: cargo turns link-time optimisation off for a crate that's also an `rlib`.
    run(cargo()
        .args(["rustc", "--lib", "--crate-type", "cdylib", "--package", module.package])
        .args(["--profile", module.profile, "--target", WASM])
        .args(["--no-default-features", "--features", &module.features.join(",")]))?;
    let raw = compiled(module, module.profile);
    about(&list, fs::create_dir_all(target().join("xtask")))?;
    about(&list, fs::copy(raw.with_extension("d"), &list))?;
    let stamp = Stamp::of_sources(&step, &list)?;
    stamp.clear()?;
    // The next build overwrites cargo's output, so this can't wait.
    bindgen(&raw, out, module)?;
    Ok(Some(stamp))
}

fn finish(module: &Module, out: &Path) -> Outcome {
    println!("Optimising {} {}", module.package, module.features.join(","));
    let (wasm, glue) = files(module, out);
    shorten(&wasm, &glue)?;
    optimise(&wasm, module)
}

/// The name of a module's stamp.
fn step(out: &Path, profile: &str) -> String {
    format!("{}-{profile}", out.file_name().unwrap_or_default().to_string_lossy())
}

/// Cargo's output, in this folder of a profile.
fn compiled(module: &Module, folder: &str) -> PathBuf {
    target().join(WASM).join(folder).join(format!("{}.wasm", module.package.replace('-', "_")))
}

/// A module's WebAssembly and its JavaScript.
fn files(module: &Module, out: &Path) -> (PathBuf, PathBuf) {
    (out.join(format!("{}_bg.wasm", module.name)), out.join(format!("{}.js", module.name)))
}

/// Writes the JavaScript of a module. This library has the same version as `wasm-bindgen` in
/// Cargo.lock.
fn bindgen(raw: &Path, out: &Path, module: &Module) -> Outcome {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(raw).out_name(module.name).omit_default_module_path(true).typescript(true);
    let made = bindgen.web(true).and_then(|bindgen| bindgen.generate(out));
    made.map_err(|error| Failure(format!("{}: {error:#}", raw.display())))
}

/// Runs `wasm-opt` from npm's binaryen: Debian's is too old and breaks wasm-bindgen's output.
fn optimise(wasm: &Path, module: &Module) -> Outcome {
    let smaller = wasm.with_extension("opt");
    // Rust puts the stack below the data, so nothing is ever stored in the first kilobyte. And
    // memory is all zeros when a module starts.
    let knows = ["--low-memory-unused", "--zero-filled-memory"];
    // A large function that's called once stays a function of its own. Inlined, its code is shorter, but
    // it uses other locals than similar code elsewhere, and the module compresses 5 % worse.
    let inlines = "--one-caller-inline-max-function-size=30";
    let passes: &[&str] = match module.profile {
        FAST => &["-O3"],
        // This saves another 2 % and takes more than twice as long: worth it for what every reader waits for.
        _ if module.features.contains(&"figure") => &["--flatten", "--rereloop", "-Oz", "-Oz"],
        _ => &["-Oz"],
    };
    run(npm_program(Tools::Site, "wasm-opt")
        .args(passes)
        .args(knows)
        .arg(inlines)
        .args(["--strip-producers", "--strip-target-features"])
        .arg(wasm)
        .arg("-o")
        .arg(&smaller))?;
    about(wasm, fs::rename(&smaller, wasm))
}
