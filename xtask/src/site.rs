//! Builds the site: modules, bundles and pages, in a folder that any static host can serve.

use crate::{
    npm,
    run::{
        Failure, Outcome, Tools, about, built, clear, npm_program, own_program, root, run, target,
    },
    source,
    wasm::{self, Module, Profile},
};
use serde_json::Value;
use std::path::{Path, PathBuf};

/// The program that writes the pages.
const WRITER: &str = "fencelab-site";

/// Part of the path of each file of the npm package.
const NPM_PACKAGE: &str = "npm/fencelab/";

/// A site to build.
pub struct Site {
    /// The output folder.
    pub out: PathBuf,
    /// Where it will be hosted: `/folder/` or `https://host/folder/`.
    pub base: String,
    /// The address of its source code, if that isn't git's remote.
    pub source: Option<String>,
    pub profile: Profile,
}

impl Default for Site {
    /// The site that the tests use.
    fn default() -> Self {
        let (out, base) = (target().join("site"), "/".to_owned());
        Self { out, base, source: None, profile: Profile::Release }
    }
}

impl Site {
    /// Builds the site. The old one stays until the new one is complete.
    pub fn build(&self) -> Outcome {
        self.compile()?;
        self.assemble()
    }

    /// Runs cargo: builds the modules, and the program that writes the pages.
    pub fn compile(&self) -> Outcome {
        wasm::build(&modules(self.profile), self.profile)?;
        own_program(WRITER)?;
        Ok(())
    }

    /// Builds the rest from what was last compiled: bundles and pages.
    pub fn assemble(&self) -> Outcome {
        bundle(self.profile)?;
        let mut command = built(WRITER);
        command
            .arg("--out")
            .arg(std::path::absolute(&self.out)?)
            .arg("--lessons")
            .arg(root().join("lessons"))
            .arg("--bundle")
            .arg(bundled(self.profile))
            .args(["--base", &self.base]);
        if self.profile == Profile::Dev {
            command.arg("--live");
        }
        if let Some(source) = self.source.clone().or_else(source::of_remote) {
            command.args(["--source", &source]);
        }
        run(&mut command)
    }
}

/// The site's modules, each with its folder.
fn modules(profile: Profile) -> Vec<(Module, PathBuf)> {
    // A dev build has one module for all parts of the playground.
    let count = if profile == Profile::Dev { 1 } else { usize::MAX };
    let playgrounds = playgrounds()
        .take(count)
        .map(|(part, lang)| (wasm::playground(part, lang), playground(profile, part, lang)));
    let others = [
        (wasm::PICTURE, made(profile, "picture")),
        (wasm::BINDINGS, npm::folder(profile, "fencelab")),
    ];
    playgrounds.chain(others).collect()
}

/// Builds all that pages load, without the pages: the `fencelab` command contains it.
pub fn bundle_for_readers() -> Outcome {
    wasm::build(&modules(Profile::Release), Profile::Release)?;
    bundle(Profile::Release)
}

/// Builds the modules of the site and of the npm package, for the steps that will need them.
pub fn all_modules() -> Outcome {
    let mut all = modules(Profile::Release);
    all.extend([npm::module_that_draws(), npm::module_that_panics()]);
    wasm::build(&all, Profile::Release)
}

/// Where a part of the site is built.
fn made(profile: Profile, name: &str) -> PathBuf {
    profile.folder().join(name)
}

/// Each part of the playground in each language.
fn playgrounds() -> impl Iterator<Item = (&'static str, &'static str)> {
    wasm::PARTS.into_iter().flat_map(|part| wasm::LANGS.map(|lang| (part, lang)))
}

/// The folder of a module of the playground.
fn playground(profile: Profile, part: &str, lang: &str) -> PathBuf {
    match profile {
        Profile::Dev => made(profile, "playground"),
        Profile::Release => made(profile, &format!("{part}-{lang}")),
    }
}

/// The folder with all files that pages load, and the list of them.
pub fn bundled(profile: Profile) -> PathBuf {
    made(profile, "bundle")
}

/// Bundles scripts and styles, each named after its content, and writes a list of them.
fn bundle(profile: Profile) -> Outcome {
    let package = npm::folder(profile, "fencelab");
    npm::complete(&package)?;
    let (out, meta) = (bundled(profile), made(profile, "bundle.json"));
    clear(&out)?;
    let mut esbuild = npm_program(Tools::Site, "esbuild");
    esbuild
        .args(["web/loader/main.ts", "web/styles/site.css"])
        .args(["--bundle", "--minify", "--format=esm", "--target=es2022", "--charset=utf8"])
        .args(["--splitting", "--log-level=warning", "--loader:.wasm=file"])
        .args(["--entry-names=[name]-[hash]", "--chunk-names=[name]-[hash]"])
        .args(["--asset-names=[name]-[hash]"])
        .args(playgrounds().map(|(part, lang)| {
            let folder = playground(profile, part, lang);
            format!("--alias:fencelab-{part}-{lang}={}", folder.display())
        }))
        .arg(format!("--alias:fencelab-picture={}", made(profile, "picture").display()))
        .arg(format!("--alias:fencelab={}", package.display()))
        .arg(format!("--outdir={}", out.join("assets").display()))
        .arg(format!("--metafile={}", meta.display()));
    run(&mut esbuild)?;
    // These have names that stay the same: other sites load the last one.
    script("web/worker/sw.ts", "iife", &out.join("sw.js"))?;
    script("web/loader/reload.ts", "esm", &out.join("reload.js"))?;
    script("web/loader/embed.ts", "iife", &out.join("embed.js"))?;
    let made: Value = serde_json::from_slice(&about(&meta, std::fs::read(&meta))?)
        .map_err(|error| Failure(format!("{}: {error}", meta.display())))?;
    // In a dev build, all parts of the playground are one.
    if profile == Profile::Release
        && let [script, other, ..] = &reached(&made, |_| false)[..]
    {
        let more =
            format!("{script} needs {other}, and nothing can be dragged until it has arrived");
        return Err(Failure(format!("{more}: import single names instead of `* as`")));
    }
    let list = serde_json::json!({
        "script": made_from(&made, |output| output["entryPoint"] == "web/loader/main.ts")?,
        "style": made_from(&made, |output| output["entryPoint"] == "web/styles/site.css")?,
        "figure": { "zh": needed(&made, "figure", "zh"), "en": needed(&made, "figure", "en") },
        "workbench": { "zh": needed(&made, "workbench", "zh"), "en": needed(&made, "workbench", "en") },
        "level": { "zh": needed(&made, "level", "zh"), "en": needed(&made, "level", "en") },
        "kept": { "zh": kept(&made, "zh"), "en": kept(&made, "en") },
        "packaged": { "zh": packaged(&made, "zh"), "en": packaged(&made, "en") },
        "later": {
            "explorer": with_sources(&made, &["web/loader/explore", NPM_PACKAGE]),
            "picture": with_sources(&made, &["web/loader/export.ts", "web/picture/"]),
        },
    });
    let file = list_of_assets(profile);
    about(&file, std::fs::write(&file, list.to_string()))
}

/// Bundles a script that stands alone.
fn script(source: &str, format: &str, out: &Path) -> Outcome {
    run(npm_program(Tools::Site, "esbuild")
        .args([source, "--bundle", "--minify", "--target=es2022", "--log-level=warning"])
        .arg(format!("--format={format}"))
        .arg(format!("--outfile={}", out.display())))
}

/// The list of bundled files: what every page loads, and what its figures and the workbench need.
pub fn list_of_assets(profile: Profile) -> PathBuf {
    bundled(profile).join("assets.json")
}

/// The files that a part of the playground needs: the entry, its static imports, and the module in this
/// language. Links, exports and the shelf are loaded later.
fn needed(made: &Value, part: &str, lang: &str) -> Vec<String> {
    with_sources(made, &[&format!("web/{part}-{lang}/"), &format!("web/loader/{part}.ts")])
}

/// The entry, its static imports, and what is loaded later from one of these paths.
fn with_sources(made: &Value, paths: &[&str]) -> Vec<String> {
    reached(made, |source| paths.iter().any(|path| source.contains(path)))
}

/// The files that browsers store in advance for reading offline. The npm package, which explores and
/// exports JSON, and the levels are too large for that: they're stored when they're first used.
fn kept(made: &Value, lang: &str) -> Vec<String> {
    of_language(made, lang, |source| {
        !source.contains(NPM_PACKAGE) && !source.contains("web/level-")
    })
}

/// All files that a page may load: a SCORM package has no site to get the rest from.
fn packaged(made: &Value, lang: &str) -> Vec<String> {
    of_language(made, lang, |_| true)
}

/// The style sheet and the files whose source `is_wanted`, without those of the other language.
fn of_language(made: &Value, lang: &str, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
    let others = playgrounds().filter(|(_, other)| *other != lang);
    let others: Vec<String> = others.map(|(part, other)| format!("web/{part}-{other}/")).collect();
    let is_for_others = |source: &str| others.iter().any(|other| source.contains(other));
    let mut all = reached(made, |source| !is_for_others(source) && is_wanted(source));
    all.extend(made_from(made, |output| output["entryPoint"] == "web/styles/site.css").ok());
    all
}

/// The entry, its static imports, and those of the files and scripts loaded later whose source
/// `is_wanted`.
fn reached(made: &Value, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
    let outputs = &made["outputs"];
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let source = |output: &Value| match output["entryPoint"].as_str() {
        Some(entry) => entry.to_owned(),
        None => output["inputs"]
            .as_object()
            .and_then(|it| it.keys().next().cloned())
            .unwrap_or_default(),
    };
    let entries = outputs.as_object().into_iter().flatten();
    let mut found: Vec<String> = entries
        .filter(|(_, output)| output["entryPoint"] == "web/loader/main.ts")
        .map(|(path, _)| path.clone())
        .collect();
    let mut next = 0;
    while let Some(path) = found.get(next) {
        next += 1;
        for import in outputs[path]["imports"].as_array().into_iter().flatten() {
            let (path, kind) = (text(&import["path"]), text(&import["kind"]));
            let is_wanted = kind == "import-statement" || is_wanted(&source(&outputs[&path]));
            if is_wanted && !found.contains(&path) {
                found.push(path);
            }
        }
    }
    found.iter().filter_map(|path| in_assets(path)).collect()
}

/// The path of an output, below the site.
fn in_assets(path: &str) -> Option<String> {
    Some(format!("assets/{}", Path::new(path).file_name()?.to_string_lossy()))
}

/// The path, below the site, of the first output that matches.
fn made_from(made: &Value, fits: impl Fn(&Value) -> bool) -> Outcome<String> {
    let outputs = made["outputs"].as_object().into_iter().flatten();
    let found = outputs.into_iter().find(|(_, output)| fits(output));
    let name = found.and_then(|(path, _)| in_assets(path));
    name.ok_or_else(|| Failure("esbuild did not make what it was asked for".to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_loaded_on_demand_is_not_needed_first_but_kept() {
        let made = serde_json::json!({ "outputs": {
            "a/main-1.js": { "entryPoint": "web/loader/main.ts", "imports": [
                { "path": "a/chunk-2.js", "kind": "import-statement" },
                { "path": "a/playground-3.js", "kind": "dynamic-import" },
                { "path": "a/playground-5.wasm", "kind": "file-loader" },
                { "path": "a/playground-6.wasm", "kind": "file-loader" },
                { "path": "a/english-7.js", "kind": "dynamic-import" },
                { "path": "a/export-4.js", "kind": "dynamic-import" },
            ] },
            "a/chunk-2.js": { "imports": [] },
            "a/playground-3.js": { "entryPoint": "t/web/figure-zh/playground.js", "imports": [] },
            "a/playground-5.wasm": { "inputs": { "t/web/figure-zh/playground_bg.wasm": {} }, "imports": [] },
            "a/playground-6.wasm": { "inputs": { "t/web/workbench-en/playground_bg.wasm": {} }, "imports": [] },
            "a/english-7.js": { "entryPoint": "t/web/workbench-en/playground.js" },
            "a/export-4.js": { "entryPoint": "web/loader/export.ts", "imports": [
                { "path": "a/slim-9.js", "kind": "dynamic-import" },
            ] },
            "a/slim-9.js": { "entryPoint": "t/npm/fencelab/slim.js", "imports": [] },
            "a/site-8.css": { "entryPoint": "web/styles/site.css", "imports": [] },
        } });
        let names = ["main-1.js", "chunk-2.js", "playground-3.js", "playground-5.wasm"];
        assert_eq!(needed(&made, "figure", "zh"), names.map(|name| format!("assets/{name}")));
        let mut names = [names.as_slice(), &["export-4.js", "site-8.css"]].concat();
        let mut all = kept(&made, "zh");
        names.sort_unstable();
        all.sort_unstable();
        assert_eq!(all, names.iter().map(|name| format!("assets/{name}")).collect::<Vec<_>>());
        let mut more = packaged(&made, "zh");
        more.retain(|name| !all.contains(name));
        assert_eq!(more, ["assets/slim-9.js"], "a package also has the npm package");
    }
}
