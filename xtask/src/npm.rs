//! Puts the npm package together from what wasm-bindgen has made and the hand-written files.

use crate::{
    docs, element, notices,
    run::{Failure, Outcome, Tools, about, npm_program, output, program, root, run, target},
    stamp::sorted,
    wasm::{self, MACHINES, Profile, WHOLE},
};
use std::path::{Path, PathBuf};

/// The one file of the package that has a dependency, so it's bundled instead of copied.
const INFLATE: &str = "inflate.js";
/// The npm package that it imports.
pub const DEPENDENCY: &str = "fflate";
/// The npm packages in `fencelab/test`. No other entry has them, and neither does the site.
pub const TEST_DEPENDENCIES: [&str; 4] =
    ["@sinonjs/commons", "@sinonjs/fake-timers", "pure-rand", "type-detect"];

const LIBRARY: &str = "web/npm/library/library.ts";

const TEST: &str = "web/npm/pauses/test.ts";

const MARKDOWN_IT: &str = "web/npm/plugins/markdown-it.ts";

const NOTICES: &str = "NOTICES.txt";

/// The folder of the package, or of a variant of it.
fn folder(name: &str, profile: Profile) -> PathBuf {
    let parent = match profile {
        Profile::Dev => profile.folder(),
        Profile::Release => target(),
    };
    parent.join("npm").join(name)
}

/// The folder of the package.
pub fn package_folder(profile: Profile) -> PathBuf {
    folder("fencelab", profile)
}

/// The package's element for a script tag, as last built.
pub fn element_script(profile: Profile) -> PathBuf {
    package_folder(profile).join("script/element.js")
}

/// Builds the optimised package. Returns its folder.
pub fn package() -> Outcome<PathBuf> {
    build(Profile::Release)
}

/// Builds the package, and beside it the variant whose module also draws. Returns the package's folder.
pub fn build(profile: Profile) -> Outcome<PathBuf> {
    let (package, drawing) = (package_folder(profile), folder("fencelab-that-draws", profile));
    let variants = [("package", package.clone()), ("draw", drawing.clone())];
    wasm::build_for_package(&[&[(MACHINES, package.clone())], &variants[..]].concat(), profile)?;
    for (_, folder) in &variants {
        complete(folder)?;
        inline(folder, &package)?;
    }
    bundle(&package, &drawing)?;
    add_test(&package, &drawing)?;
    add_elements(&package, profile)?;
    add_markdown(&package, &drawing, profile)?;
    docs::write_for_package(&package)?;
    Ok(package)
}

/// Adds the hand-written files and the types to a folder that has a module and its JavaScript.
fn complete(package: &Path) -> Outcome {
    let mut written = sorted(&root().join("web/npm/package"))?;
    written.extend(["LICENSE-MIT", "LICENSE-APACHE"].map(|name| root().join(name)));
    for file in &written {
        if let Some(name) = file.file_name().filter(|name| *name != INFLATE) {
            about(file, std::fs::copy(file, package.join(name)))?;
        }
    }
    esbuild(Path::new(LIBRARY), &package.join("library.js"), &["--format=esm"])?;
    let notices = root().join(notices::PACKAGE);
    about(&notices, std::fs::copy(&notices, package.join(NOTICES)))?;
    write(&package.join("index.d.ts"), &types(package)?)
}

/// Fails unless npm would put the notices into the tarball of the package as last built.
pub fn check_notices() -> Outcome {
    let mut pack = program("npm");
    pack.current_dir(package_folder(Profile::Release)).args(["pack", "--dry-run", "--json"]);
    if output(&mut pack)?.contains(&format!("\"{NOTICES}\"")) {
        return Ok(());
    }
    Err(Failure(format!("the npm tarball has no {NOTICES}: see `files` in its package.json")))
}

/// The types that wasm-bindgen has made, without those for loading the module, which need a browser's.
fn types(package: &Path) -> Outcome<String> {
    let made = package.join("fencelab.d.ts");
    let text = about(&made, std::fs::read_to_string(&made))?;
    let Some((api, _)) = text.split_once("export type InitInput") else {
        return Err(Failure(format!("{}: where do the types of `init` begin?", made.display())));
    };
    // wasm-bindgen indents by the braces at the ends of lines, and so drifts to the right in the generated types.
    let api: Vec<&str> = api.lines().map(str::trim_start).collect();
    let api = api.join("\n");
    // Objects have a `[Symbol.dispose]`, which TypeScript knows only with this library.
    Ok(format!("/// <reference lib=\"esnext.disposable\" />\n{api}"))
}

/// Adds both modules as text, and what unpacks them, for the entries that bring them along. All variants share the
/// machines' module, which is in the folder `with_machines`.
fn inline(package: &Path, with_machines: &Path) -> Outcome {
    for (name, folder) in [(WHOLE, package), (MACHINES, with_machines)] {
        let module = folder.join(format!("{name}_bg.wasm"));
        let text = package.join(format!("{name}-module.js"));
        run(program("node").arg("xtask/inline.mjs").args([module, text]))?;
    }
    if package != with_machines {
        let script = format!("{MACHINES}.js");
        about(package, std::fs::copy(with_machines.join(&script), package.join(&script)))?;
    }
    let inflate = root().join("web/npm/package").join(INFLATE);
    esbuild(&inflate, &package.join(INFLATE), &["--format=esm"])?;
    let licence = root().join(Tools::Site.folder()).join("node_modules/fflate/LICENSE");
    about(&licence, std::fs::copy(&licence, package.join("LICENSE-fflate"))).map(drop)
}

/// Adds the entry that draws, whose module is in the folder `drawing`, and both entries for `require` and
/// script tags.
fn bundle(package: &Path, drawing: &Path) -> Outcome {
    esbuild(&drawing.join("draw.js"), &package.join("draw.js"), &["--format=esm"])?;
    let scripts = package.join("script");
    about(&scripts, std::fs::create_dir_all(&scripts))?;
    let for_require = "--footer:js=if (typeof module === \"object\") module.exports = fencelab;";
    for (from, entry) in [(package, "index"), (drawing, "draw")] {
        let (script, types) = (format!("{entry}.js"), format!("{entry}.d.ts"));
        let options = ["--format=iife", "--global-name=fencelab", for_require];
        esbuild(&from.join(&script), &scripts.join(&script), &options)?;
        let types = (package.join(&types), scripts.join(&types));
        about(&types.0, std::fs::copy(&types.0, &types.1))?;
    }
    // Without this, Node would take them for ES modules.
    write(&scripts.join("package.json"), "{ \"type\": \"commonjs\" }\n")
}

/// Adds `fencelab/test`, with the module of the folder `drawing`.
fn add_test(package: &Path, drawing: &Path) -> Outcome {
    let module = format!("--alias:fencelab-draw={}", drawing.display());
    let options = [&module, "--format=cjs", "--platform=node"];
    esbuild(Path::new(TEST), &package.join("script/test.js"), &options)?;
    let types = package.join("test.d.ts");
    about(&types, std::fs::copy(&types, package.join("script/test.d.ts"))).map(drop)
}

/// Adds `fencelab/element` and `fencelab/quiz`, for `import` and for `require` and script tags.
fn add_elements(package: &Path, profile: Profile) -> Outcome {
    let quiz_exports = [
        "--global-name=fencelabQuiz",
        "--footer:js=if (typeof module === \"object\") module.exports = fencelabQuiz;",
    ];
    let outfile = |file: String| format!("--outfile={}", package.join(file).display());

    element::build(profile)?;
    for (script, exports) in [(element::TIMELINE, &[][..]), (element::QUIZ, &quiz_exports)] {
        let name = script.name;
        run(script.bundler(profile).arg("--format=esm").arg(outfile(format!("{name}.js"))))?;
        run(script
            .bundler(profile)
            .arg("--format=iife")
            .args(exports)
            .arg(outfile(format!("script/{name}.js"))))?;
        let types = package.join(format!("{name}.d.ts"));
        about(&types, std::fs::copy(&types, package.join(format!("script/{name}.d.ts"))))?;
    }
    Ok(())
}

/// Adds the plugins for markdown-it and remark, with the module of the folder `drawing`, and the quiz's.
fn add_markdown(package: &Path, drawing: &Path, profile: Profile) -> Outcome {
    let module = format!("--alias:fencelab-draw={}", drawing.display());
    let quiz = element::QUIZ.alias(profile);
    // Both import the modules from `markdown.js`.
    run(crate::bundle::esbuild(MARKDOWN_IT)
        .args(["web/npm/plugins/remark.ts", &module, &quiz])
        .args(["--format=esm", "--splitting", "--chunk-names=markdown"])
        .arg(format!("--outdir={}", package.display())))?;
    // `md.use(require(…))` needs the function itself.
    let for_require = "--footer:js=module.exports = module.exports.default;";
    let script = package.join("script/markdown-it.js");
    esbuild(Path::new(MARKDOWN_IT), &script, &[&module, &quiz, "--format=cjs", for_require])
}

fn esbuild(entry: &Path, out: &Path, options: &[&str]) -> Outcome {
    run(npm_program(Tools::Site, "esbuild")
        .arg(entry)
        .arg(format!("--outfile={}", out.display()))
        .args(["--bundle", "--target=es2022", "--log-level=warning"])
        .args(options))
}

fn write(file: &Path, text: &str) -> Outcome {
    about(file, std::fs::write(file, text))
}
