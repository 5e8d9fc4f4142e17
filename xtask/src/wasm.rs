//! Compiles Rust crates to WebAssembly modules and their JavaScript.

use crate::{
    run::{
        Failure, Outcome, Tools, about, built, cargo, joined, npm_program, run, target, together,
    },
    setup::{BINDGEN, WASM},
    stamp::Stamp,
};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

/// Cargo's argument for all that `serve` compiles, and for the WebAssembly tests.
pub const UNOPTIMISED: &str = "--config=xtask/serve.toml";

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

    /// What cargo calls the folder with its output.
    fn cargo_folder(self) -> &'static str {
        match self {
            Self::Dev => "debug",
            Self::Release => "web",
        }
    }
}

/// The site's modules: each is the crate `fencelab-NAME`, in `web/modules/NAME`.
pub const OF_SITE: [&str; 3] = ["figure", "lab", "sql-checker"];

/// The modules of the npm package's elements, named in the same way.
pub const ELEMENT: &str = "element";
pub const QUIZ: &str = "quiz";

/// Cargo's arguments for those two.
pub const ELEMENT_PACKAGES: [&str; 2] =
    ["--package=fencelab-module-element", "--package=fencelab-module-quiz"];

/// Cargo's arguments for the site's modules.
pub fn packages() -> [String; 3] {
    OF_SITE.map(|name| format!("--package=fencelab-module-{name}"))
}

/// Cargo's arguments for the tests that run in a browser. Their crates' other tests run natively.
pub const TESTED: [&str; 12] = [
    "--target",
    WASM,
    "-p",
    "fencelab-bindings",
    "-p",
    "fencelab-playground",
    "--features",
    "fencelab-playground/csr",
    "--test=machines",
    "--test=mounted",
    "--test=targets",
    "--test=web",
];

/// Builds the site's modules, each into its own folder: NAME.js, NAME.d.ts, NAME_bg.wasm.
pub fn build_for_site(profile: Profile) -> Outcome {
    compile_for_site(profile)?;
    finish_for_site(profile)
}

/// The first half of [`build_for_site`]. Only this half needs cargo.
pub fn compile_for_site(profile: Profile) -> Outcome {
    let mut command = wasm_cargo("build", profile);
    command.args(packages());
    // The start page of `serve` shows the element.
    if profile == Profile::Dev {
        command.arg("--package=fencelab-module-element");
    }
    run(&mut command)
}

/// The second half, which writes what pages load.
pub fn finish_for_site(profile: Profile) -> Outcome {
    together(&OF_SITE, |name| finish(name, profile))
}

/// Compiles the elements' modules, for [`finish`].
pub fn compile_elements(profile: Profile) -> Outcome {
    run(wasm_cargo("build", profile).args(ELEMENT_PACKAGES))
}

fn wasm_cargo(subcommand: &str, profile: Profile) -> Command {
    let mut command = cargo();
    command.args([subcommand, "--target", WASM]);
    match profile {
        Profile::Dev => command.arg(UNOPTIMISED),
        Profile::Release => command.arg("--profile=web"),
    };
    command
}

/// Turns cargo's output into a module that a page can load, unless it's as before.
pub fn finish(name: &str, profile: Profile) -> Outcome {
    let cargo_folder = profile.cargo_folder();
    let raw = target()
        .join(WASM)
        .join(cargo_folder)
        .join(format!("fencelab_module_{}.wasm", name.replace('-', "_")));
    let module = Module { folder: profile.folder().join(name), name };
    let stamp = Stamp::new(&format!("{name}-{cargo_folder}"), &[&raw])?;
    if stamp.is_fresh(&[&module.wasm()]) {
        return Ok(());
    }
    stamp.clear()?;
    module.bind(&raw)?;
    if ["figure", ELEMENT, QUIZ].contains(&name) {
        module.rename_yew_properties()?;
    }
    if profile == Profile::Release {
        module.optimise("-Oz")?;
    }
    stamp.set()
}

/// The feature of the bindings that has only the three machines, and the name of that module.
pub const MACHINES: &str = "machines";

/// The name of the bindings' module with any other feature.
pub const WHOLE: &str = "fencelab";

/// Builds the npm package's module with each of these features, into the folder beside it.
pub fn build_for_package(variants: &[(&str, PathBuf)], profile: Profile) -> Outcome {
    thread::scope(|scope| {
        let mut optimising = Vec::new();
        for (feature, folder) in variants {
            let name = if *feature == MACHINES { MACHINES } else { WHOLE };
            let module = Module { folder: folder.clone(), name };
            let Some(stamp) = link_bindings(feature, &module, profile)? else { continue };
            optimising.push(scope.spawn(move || {
                if profile == Profile::Release {
                    module.optimise("-O3")?;
                }
                stamp.set()
            }));
        }
        optimising.into_iter().try_for_each(joined)
    })
}

/// Compiles the bindings. Returns the stamp to set when the module is finished, or `None` if it is up to date.
///
/// Cargo keeps one module for all features of a package, and would compile each again. So we keep each module's list of
/// sources.
fn link_bindings(feature: &str, module: &Module, profile: Profile) -> Outcome<Option<Stamp>> {
    let step = format!("bindings-{feature}-{}", profile.cargo_folder());
    let list = target().join("xtask").join(format!("{step}.d"));
    if list.exists() && Stamp::of_sources(&step, &list)?.is_fresh(&[&module.wasm()]) {
        return Ok(None);
    }
    let mut command = wasm_cargo("rustc", profile);
    command.args(["--lib", "--crate-type", "cdylib", "--package", "fencelab-bindings"]);
    command.args(["--no-default-features", "--features", feature]);
    if profile == Profile::Dev && feature != MACHINES {
        // With its functions' names, such a module is over the 8 MiB that Chromium compiles synchronously.
        command.args(["--", "-Cstrip=symbols"]);
        // wasm-bindgen reads this section.
        command.arg("-Clink-arg=--keep-section=target_features");
    }
    run(&mut command)?;
    let raw = target().join(WASM).join(profile.cargo_folder()).join("fencelab_bindings.wasm");
    about(&list, fs::create_dir_all(target().join("xtask")))?;
    about(&list, fs::copy(raw.with_extension("d"), &list))?;
    let stamp = Stamp::of_sources(&step, &list)?;
    stamp.clear()?;
    // The next build overwrites cargo's output, so this can't wait.
    module.bind(&raw)?;
    Ok(Some(stamp))
}

/// wasm-bindgen's script needs these two as it loads, and Jest's jsdom hides them. A bundler would try to resolve an `import`.
const TEXT_CODECS: &str = r#"const { TextDecoder, TextEncoder } = globalThis.TextDecoder ? globalThis : globalThis.process?.getBuiltinModule("node:util") ?? {};"#;

/// The files of a module.
struct Module<'a> {
    folder: PathBuf,
    name: &'a str,
}

impl Module<'_> {
    fn wasm(&self) -> PathBuf {
        self.folder.join(format!("{}_bg.wasm", self.name))
    }

    fn script(&self) -> PathBuf {
        self.folder.join(format!("{}.js", self.name))
    }

    /// Writes the module and its JavaScript.
    fn bind(&self, raw: &Path) -> Outcome {
        run(built(BINDGEN).arg(raw).arg(&self.folder).arg(self.name))?;
        let script = self.script();
        let text = about(&script, fs::read_to_string(&script))?;
        about(&script, fs::write(&script, format!("{TEXT_CODECS}\n{text}")))
    }

    /// Yew finds an event's listener by numbers that it stores on the elements, and each module counts from zero. Under
    /// the same property names, a click in a figure could call the listener of the question around it.
    fn rename_yew_properties(&self) -> Outcome {
        let script = self.script();
        let text = about(&script, fs::read_to_string(&script))?;
        let renamed = text.replace("arg0.__yew_", &format!("arg0.__{}_", self.name));
        if renamed == text || renamed.contains(".__yew_") {
            return Err(Failure(format!("{}: Yew's properties have changed", script.display())));
        }
        about(&script, fs::write(&script, renamed))
    }

    /// Runs `wasm-opt` from npm's binaryen: Debian's is too old and breaks wasm-bindgen's output.
    fn optimise(&self, level: &str) -> Outcome {
        let wasm = self.wasm();
        println!("Optimising {}", wasm.display());
        let smaller = wasm.with_extension("opt");
        // Rust puts the stack below the data, so nothing is ever stored in the first kilobyte. And
        // memory is all zeros when a module starts.
        let knows = ["--low-memory-unused", "--zero-filled-memory"];
        // A large function that's called once stays a function of its own. Inlined, its code is shorter, but
        // it uses other locals than similar code elsewhere, and the module compresses 5 % worse.
        let inlines = "--one-caller-inline-max-function-size=30";
        // Copies of a generic function end up side by side, where they compress better.
        let order = "--reorder-functions-by-name";
        run(npm_program(Tools::Site, "wasm-opt")
            .args([level, inlines, order, "--strip-producers", "--strip-target-features"])
            .args(knows)
            .arg(&wasm)
            .arg("-o")
            .arg(&smaller))?;
        about(&wasm, fs::rename(&smaller, &wasm))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{run::root, stamp::sorted};

    #[test]
    fn no_browser_test_is_left_out() {
        let mut found = Vec::new();
        for folder in ["web/playground/tests", "web/npm/tests"] {
            for file in sorted(&root().join(folder)).expect("it's there") {
                let text = fs::read_to_string(&file).unwrap_or_default();
                if text.contains("#[wasm_bindgen_test") {
                    let name = file.file_stem().expect("it has a name");
                    found.push(format!("--test={}", name.display()));
                }
            }
        }
        let listed: Vec<_> =
            TESTED.into_iter().filter(|word| word.starts_with("--test=")).collect();
        assert_eq!(found, listed);
    }
}
