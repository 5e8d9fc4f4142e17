//! Compiles a Rust crate to a WebAssembly module and its JavaScript.

use crate::{
    run::{Failure, Outcome, Tools, about, cargo, npm_program, run, target},
    setup::WASM,
    shorten::shorten,
    stamp::Stamp,
};
use std::{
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

/// A crate that is compiled to a WebAssembly module.
pub struct Module {
    /// The package.
    pub package: &'static str,
    /// The features to build it with.
    pub features: &'static [&'static str],
    /// The name of its output files.
    pub name: &'static str,
    /// Cargo's profile for it: `web` makes small modules, `fast` makes fast ones.
    pub profile: &'static str,
}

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
    Module { package: "fencelab-playground", features, name: "playground", profile: "web" }
}

/// Turns a drawing into a file.
pub const PICTURE: Module =
    Module { package: "fencelab-picture", features: &["page"], name: "picture", profile: "web" };

/// The JavaScript bindings of the core.
pub const BINDINGS: Module =
    Module { package: "fencelab-bindings", features: &[], name: "fencelab", profile: "fast" };

/// The same, with pictures.
pub const BINDINGS_THAT_DRAW: Module =
    Module { package: "fencelab-bindings", features: &["draw"], name: "fencelab", profile: "fast" };

/// The bindings with an export that panics, for the tests.
pub const BINDINGS_THAT_PANIC: Module = Module {
    package: "fencelab-bindings",
    features: &["panic-test"],
    name: "fencelab",
    profile: "fast",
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

/// Builds modules, each into its own folder: NAME.js, NAME.d.ts, NAME_bg.wasm. Cargo knows what is
/// up to date; the steps after it run only if its output has changed.
pub fn build(modules: &[(Module, PathBuf)], profile: Profile) -> Outcome {
    if profile == Profile::Dev {
        run(cargo().arg("build").args(ALL))?;
    }
    // Linking a module and optimising one each keep a single core busy, so they overlap.
    thread::scope(|scope| {
        let mut finishing = Vec::new();
        for (module, out) in modules {
            if profile == Profile::Release {
                run(cargo()
                    .args([
                        "build",
                        "--profile",
                        module.profile,
                        "--target",
                        WASM,
                        "-p",
                        module.package,
                    ])
                    .args(["--no-default-features", "--features", &module.features.join(",")]))?;
            }
            // The next build may overwrite cargo's output, so this step can't wait.
            let Some(stamp) = bind(module, profile, out)? else { continue };
            finishing.push(scope.spawn(move || {
                if profile == Profile::Release {
                    println!("Optimising {} {}", module.package, module.features.join(","));
                    let (wasm, glue) = files(module, out);
                    shorten(&wasm, &glue)?;
                    optimise(&wasm, module.profile == "fast")?;
                }
                stamp.set()
            }));
        }
        let panicked = |_| Failure("optimising a module has panicked".to_owned());
        finishing.into_iter().try_for_each(|it| it.join().map_err(panicked)?)
    })
}

/// A module's WebAssembly and its JavaScript.
fn files(module: &Module, out: &Path) -> (PathBuf, PathBuf) {
    (out.join(format!("{}_bg.wasm", module.name)), out.join(format!("{}.js", module.name)))
}

/// Turns cargo's output into what browsers load. Returns the stamp to set when the module is finished, or `None` if it
/// is up to date.
fn bind(module: &Module, profile: Profile, out: &Path) -> Outcome<Option<Stamp>> {
    let folder = match profile {
        Profile::Dev => "debug",
        Profile::Release => module.profile,
    };
    let file = format!("{}.wasm", module.package.replace('-', "_"));
    let raw = target().join(WASM).join(folder).join(file);
    let (wasm, glue) = files(module, out);
    let step = format!("{}-{folder}", out.file_name().unwrap_or_default().to_string_lossy());
    let stamp = Stamp::new(&step, &[&raw])?;
    if stamp.is_fresh(&[&wasm, &glue]) {
        return Ok(None);
    }
    bindgen(&raw, out, module)?;
    Ok(Some(stamp))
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
fn optimise(wasm: &Path, for_speed: bool) -> Outcome {
    let smaller = wasm.with_extension("opt");
    // Rust puts the stack below the data, so nothing is ever stored in the first kilobyte. And
    // memory is all zeros when a module starts.
    let knows = ["--low-memory-unused", "--zero-filled-memory"];
    // A large function that's called once stays a function of its own. Inlined, its code is shorter, but
    // it uses other locals than similar code elsewhere, and the module compresses 5 % worse.
    let inlines = "--one-caller-inline-max-function-size=30";
    let passes: &[&str] =
        if for_speed { &["-O3"] } else { &["--flatten", "--rereloop", "-Oz", "-Oz"] };
    run(npm_program(Tools::Site, "wasm-opt")
        .args(passes)
        .args(knows)
        .arg(inlines)
        .args(["--strip-producers", "--strip-target-features"])
        .arg(wasm)
        .arg("-o")
        .arg(&smaller))?;
    about(wasm, std::fs::rename(&smaller, wasm))
}
