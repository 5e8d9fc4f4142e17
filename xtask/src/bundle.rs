//! Bundles what pages load: scripts, modules and the style sheet, each named after its content, and a list of them.

use crate::{
    run::{Failure, Outcome, Tools, about, clear, npm_program, read_json, run},
    wasm::{self, Profile},
};
use serde_json::{Value, json};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

const MAIN: &str = "web/loader/main.ts";
const STYLE: &str = "web/styles/site.css";

/// The folder with all files that pages load.
pub fn folder(profile: Profile) -> PathBuf {
    profile.folder().join("bundle")
}

/// The list of what every page loads, and of what its first figure needs. Written last.
pub fn list(profile: Profile) -> PathBuf {
    folder(profile).join("assets.json")
}

/// Bundles everything, with the modules as last built.
pub fn all(profile: Profile) -> Outcome {
    let out = folder(profile);
    clear(&out)?;
    let alias = |name| format!("--alias:fencelab-{name}={}", profile.folder().join(name).display());
    let mut scripts = esbuild(MAIN);
    scripts
        .args(["--format=esm", "--splitting", "--loader:.wasm=file"])
        .args(["--chunk-names=[name]-[hash]", "--asset-names=[name]-[hash]"])
        .args(wasm::OF_SITE.map(alias));
    let outputs = hashed(scripts, profile)?;
    // These have names that stay the same: other sites load the last one.
    script("web/service-worker/sw.ts", "iife", &out.join("sw.js"))?;
    script("web/loader/page/reload.ts", "esm", &out.join("reload.js"))?;
    script("web/loader/frame/embed.ts", "iife", &out.join("embed.js"))?;
    let figure = for_first_figure(&outputs)?;
    write_list(profile, &json!({ "script": figure[0], "style": style(profile)?, "figure": figure }))
}

/// Replaces the style sheet of a bundle, and leaves the rest.
pub fn style_only(profile: Profile) -> Outcome {
    let mut assets = read_json(&list(profile))?;
    let new = style(profile)?;
    let old = assets["style"].as_str().unwrap_or_default();
    if old != new {
        let file = folder(profile).join(old);
        about(&file, fs::remove_file(&file))?;
    }
    assets["style"] = new.into();
    write_list(profile, &assets)
}

/// Bundles the style sheet. Returns its path below the site.
fn style(profile: Profile) -> Outcome<String> {
    let outputs = hashed(esbuild(STYLE), profile)?;
    Ok(below_site(output_of(&outputs, STYLE)?))
}

/// The bundler, with the options for what a browser loads.
pub fn esbuild(entry: &str) -> Command {
    let mut esbuild = npm_program(Tools::Site, "esbuild");
    esbuild.args([entry, "--bundle", "--minify", "--target=es2022", "--log-level=warning"]);
    // SQLite's script has `function () {}.bind(…)`, which Safari 16 needs in parentheses.
    esbuild.arg("--supported:function-or-class-property-access=false");
    esbuild
}

/// Runs esbuild for files in `assets/`. Returns its description of each of them, by path.
fn hashed(mut esbuild: Command, profile: Profile) -> Outcome<Value> {
    let meta = profile.folder().join("bundle.json");
    run(esbuild
        .args(["--charset=utf8", "--entry-names=[name]-[hash]"])
        .arg(format!("--outdir={}", folder(profile).join("assets").display()))
        .arg(format!("--metafile={}", meta.display())))?;
    Ok(read_json(&meta)?["outputs"].take())
}

/// Bundles a script that stands alone.
fn script(source: &str, format: &str, out: &Path) -> Outcome {
    run(esbuild(source)
        .arg(format!("--format={format}"))
        .arg(format!("--outfile={}", out.display())))
}

/// Writes the list in one step, since `serve` reads it as soon as it changes.
fn write_list(profile: Profile, assets: &Value) -> Outcome {
    let draft = profile.folder().join("assets.json");
    about(&draft, fs::write(&draft, assets.to_string()))?;
    about(&draft, fs::rename(&draft, list(profile)))
}

/// The page's script, and then the figure's module. Fails if the script has to wait for another one.
fn for_first_figure(outputs: &Value) -> Outcome<Vec<String>> {
    let main = output_of(outputs, MAIN)?;
    let mut files = vec![below_site(main)];
    for import in outputs[main]["imports"].as_array().into_iter().flatten() {
        let path = import["path"].as_str().unwrap_or_default();
        match import["kind"].as_str() {
            Some("file-loader") => files.push(below_site(path)),
            Some("import-statement") => {
                return Err(Failure(format!(
                    "{main} needs {path}, and nothing can be dragged until it has arrived: \
                     import single names instead of `* as`"
                )));
            }
            _ => {}
        }
    }
    Ok(files)
}

/// The path of what esbuild has made of an entry.
fn output_of<'a>(outputs: &'a Value, entry: &str) -> Outcome<&'a str> {
    let mut all = outputs.as_object().into_iter().flatten();
    let found = all.find(|(_, output)| output["entryPoint"] == entry);
    let path = found.map(|(path, _)| path.as_str());
    path.ok_or_else(|| Failure(format!("esbuild made nothing of {entry}")))
}

fn below_site(output: &str) -> String {
    format!("assets/{}", Path::new(output).file_name().unwrap_or_default().to_string_lossy())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outputs(kind: &str) -> Value {
        json!({
            "a/main-1.js": { "entryPoint": MAIN, "imports": [
                { "path": "a/export-2.js", "kind": kind },
                { "path": "a/figure_bg-3.wasm", "kind": "file-loader" },
            ] },
            "a/export-2.js": { "imports": [{ "path": "a/lab_bg-4.wasm", "kind": "file-loader" }] },
        })
    }

    #[test]
    fn the_first_figure_needs_nothing_that_is_loaded_on_demand() {
        let files = for_first_figure(&outputs("dynamic-import")).expect("it waits for nothing");
        assert_eq!(files, ["assets/main-1.js", "assets/figure_bg-3.wasm"]);
    }

    #[test]
    fn the_script_of_a_page_may_not_wait_for_another() {
        let Failure(why) = for_first_figure(&outputs("import-statement")).expect_err("it waits");
        assert!(why.contains("needs a/export-2.js"), "{why}");
    }
}
