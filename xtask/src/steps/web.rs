//! The steps that Node and Playwright run, on the site and on the npm package.

use super::rust::test_program;
use crate::{
    background::{Background, Priority},
    browser, bundle, measure, npm,
    run::{
        Outcome, Tools, build_as_tested, built, cargo, clear, npm_program, program, root, run,
        target,
    },
    setup,
    site::{self, Site},
    stamp::sorted,
    start_page,
    wasm::Profile,
};
use std::{
    path::{Path, PathBuf},
    process::Command,
    sync::atomic::{AtomicBool, Ordering},
};

/// Starts `cargo xtask serve`, follows its start page to the course, and takes the main journeys there. They run in an
/// ordinary browser, as on a contributor's machine, while the other steps prefer the headless shell.
pub fn journeys() -> Outcome {
    let browser = browser::ordinary()?;
    // Built beforehand, so that no test waits for cargo.
    site::build_bundle(Profile::Dev)?;
    start_page::finish_figure()?;
    test_program(site::WRITER)?;
    let gates = target().join("serve-gates");
    clear(&gates)?;
    let gated_cargo = root().join("web/e2e/serve/gated-cargo.sh");
    let real_cargo = cargo();
    let variables = [
        ("CARGO", gated_cargo.as_os_str()),
        ("FENCELAB_CARGO", real_cargo.get_program()),
        ("FENCELAB_GATES", gates.as_os_str()),
    ];
    let server =
        Background::start("serve", &["serve", "--port", "0"], &variables, Priority::Normal)?;
    let address = server.wait_for_address()?;
    run(playwright_at("serve", &address, &browser)?.env("FENCELAB_GATES", &gates))?;
    run(&mut playwright_at("journeys", &address, &browser)?)
}

pub fn build_site() -> Outcome {
    static IS_BUILT: AtomicBool = AtomicBool::new(false);
    once(&IS_BUILT, || {
        site::build_bundle(Profile::Release)?;
        test_program(site::WRITER)?;
        Site::default().write()
    })
}

fn build_package() -> Outcome {
    static IS_BUILT: AtomicBool = AtomicBool::new(false);
    once(&IS_BUILT, || npm::package().map(drop))
}

/// Several steps need the same site and package.
fn once(is_built: &AtomicBool, build: fn() -> Outcome) -> Outcome {
    if is_built.swap(true, Ordering::Relaxed) { Ok(()) } else { build() }
}

pub fn types() -> Outcome {
    build_site()?;
    build_package()?;
    let tsc =
        |project: &str| run(npm_program(Tools::Tests, "tsc").args(["--noEmit", "-p", project]));
    tsc("web/tsconfig.json")?;
    tsc("web/service-worker/tsconfig.json")?;
    tsc("web/npm/tests/tsconfig.json")
}

pub fn package() -> Outcome {
    npm::build(Profile::Dev)?;
    run(&mut node_tests(Profile::Dev)?)
}

pub fn node() -> Outcome {
    build_package()?;
    npm::check_notices()?;
    run(node_tests(Profile::Release)?.arg("web/npm/tests/size.optimised.mjs"))
}

/// Node's test runner. By itself it would leave one core idle, which is half of a small machine.
fn node_runner() -> Outcome<Command> {
    let cores = std::thread::available_parallelism()?;
    let mut node = program("node");
    node.args(["--test", &format!("--test-concurrency={cores}")]);
    Ok(node)
}

/// The command that tests the package as last built, and the pages' scripts.
fn node_tests(profile: Profile) -> Outcome<Command> {
    // Pictures of the package are compared with those of the command.
    let command = test_program("fencelab")?;
    let mut tests = sorted(&root().join("web/npm/tests"))?;
    tests.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    tests.extend(loader_tests()?);
    let mut node = node_runner()?;
    node.args(tests)
        .env("FENCELAB_CLI", command.get_program())
        .env("FENCELAB_NPM", npm::package_folder(profile))
        .env(browser::VARIABLE, browser::path()?);
    Ok(node)
}

/// Bundles the loader's own tests, because Node can't read TypeScript.
fn loader_tests() -> Outcome<Vec<PathBuf>> {
    let out = target().join("web/tests");
    let mut tests = sorted(&root().join("web/loader/tests"))?;
    tests.retain(|file| file.to_string_lossy().ends_with(".test.ts"));
    run(npm_program(Tools::Site, "esbuild")
        .args(&tests)
        .args(["--bundle", "--platform=node", "--format=esm", "--out-extension:.js=.mjs"])
        .args(["--log-level=warning"])
        .arg(format!("--outdir={}", out.display())))?;
    let made = |test: PathBuf| Some(out.join(test.file_name()?).with_extension("mjs"));
    Ok(tests.into_iter().filter_map(made).collect())
}

/// Opens the samples in `tests/stored/`. The step `native` has run the Rust tests that read them.
pub fn stored() -> Outcome {
    test_in_node_and_browser("stored")
}

/// Runs the examples in `tests/documented/`, except for those in Rust.
pub fn documented() -> Outcome {
    test_in_node_and_browser("documented")
}

/// Runs the Node tests in a folder of `tests/`, and the Playwright project of the same name.
fn test_in_node_and_browser(name: &str) -> Outcome {
    build_site()?;
    build_package()?;
    let mut tests = sorted(&root().join("tests").join(name))?;
    tests.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    run(node_runner()?
        .args(tests)
        .env("FENCELAB_CLI", command_with_bundle()?.get_program())
        .env(browser::VARIABLE, browser::path()?))?;
    run(&mut playwright(name)?)
}

pub fn pages() -> Outcome {
    // In a fresh clone, `playwright` builds the bundle that `own_lessons` needs.
    let mut tests = playwright("pages")?;
    let own = fencelab_server::start(&own_lessons()?, 0)?;
    let command = built("fencelab");
    run(tests.env("FENCELAB_OWN_URL", own).env("FENCELAB_CLI", command.get_program()))
}

pub fn engines() -> Outcome {
    setup::engines()?;
    build_package()?;
    run(playwright("engines")?.env("FENCELAB_ELEMENT", npm::element_script(Profile::Release)))
}

pub fn sizes() -> Outcome {
    measure::measure(&last_site()?)
}

/// The optimised site as last built. If there's none, it's built now.
fn last_site() -> Outcome<PathBuf> {
    let out = Site::default().out;
    if !out.join("index.html").exists() {
        build_site()?;
    }
    Ok(out)
}

/// Serves the optimised site, and returns the command that runs a project of `playwright.config.ts` on it.
pub fn playwright(project: &str) -> Outcome<Command> {
    playwright_at(project, &fencelab_server::start(&last_site()?, 0)?, &browser::path()?)
}

fn playwright_at(project: &str, address: &str, browser: &Path) -> Outcome<Command> {
    let mut playwright = npm_program(Tools::Tests, "playwright");
    playwright
        .current_dir(root().join(Tools::Tests.folder()))
        .args(["test", &format!("--project={project}")])
        .env("FENCELAB_URL", address)
        .env(browser::VARIABLE, browser);
    Ok(playwright)
}

/// Builds the command as a release has it: able to make pages.
fn command_with_bundle() -> Outcome<Command> {
    run(build_as_tested("fencelab").env("FENCELAB_BUNDLE", bundle::folder(Profile::Release)))?;
    Ok(built("fencelab"))
}

/// Has the command turn a lesson in TOML, a copy of one of ours and those in `web/e2e/own` into a site, as an author does.
fn own_lessons() -> Outcome<PathBuf> {
    let folder = target().join("own");
    clear(&folder)?;
    let (lessons, site) = (folder.join("lessons"), folder.join("site"));
    run(command_with_bundle()?
        .args(["new", "--from", "02-timeline", "--lang", "en"])
        .arg(&lessons))?;
    run(program("cp").arg("-R").arg("tests/cases/toml-lesson/en").arg(lessons.join("01-first")))?;
    run(program("cp").arg("-R").arg("web/e2e/own/.").arg(&lessons))?;
    run(built("fencelab").arg("build").arg(&lessons).arg("--output").arg(&site))?;
    Ok(site)
}
