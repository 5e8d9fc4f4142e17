//! `test`: runs all checks, step by step. Each step can also run alone.

use crate::{
    background::{Background, Priority},
    bundle, lint, measure, notices, npm,
    run::{
        Failure, Outcome, Tools, built, cargo, clear, npm_program, output, program, root, run,
        target,
    },
    servers, setup,
    site::{self, Site},
    stamp::sorted,
    start_page, wasm,
};
use std::{
    path::PathBuf,
    process::Command,
    sync::atomic::{AtomicBool, Ordering},
    time::{Duration, Instant},
};

struct Step {
    name: &'static str,
    about: &'static str,
    run: fn() -> Outcome,
}

static STEPS: [Step; 17] = [
    Step { name: "fmt", about: "the code is formatted", run: fmt },
    Step { name: "lint", about: "new TypeScript, JavaScript, Python and shell", run: lint::check },
    Step {
        name: "notices",
        about: "the licences that we hand out are current",
        run: notices::check,
    },
    Step { name: "clippy", about: "no warnings, natively and for browsers", run: clippy },
    Step { name: "doc", about: "rustdoc has no warnings", run: doc },
    Step { name: "native", about: "machines, language, simulation, pages", run: native },
    Step {
        name: REAL,
        about: "databases and lock services agree with the model",
        run: servers::test,
    },
    Step { name: "lessons", about: "everything in the lessons is executed", run: lessons },
    Step {
        name: "wasm",
        about: "components and bindings in a headless browser",
        run: browser_units,
    },
    Step { name: "serve", about: "the modules and scripts that `serve` builds", run: serve },
    // The steps from here on need the optimised modules, which are built beside those above.
    Step { name: "site", about: "the optimised site is built", run: build_site },
    Step { name: "types", about: "TypeScript agrees", run: types },
    Step { name: "node", about: "the npm package and the links in Node", run: node },
    Step { name: "compat", about: "programs and data of releases still work", run: compat },
    Step { name: "browser", about: "the pages in a headless browser", run: browser },
    Step { name: "engines", about: "the main journeys in Firefox and WebKit", run: engines },
    Step { name: "measure", about: "sizes keep within the budgets", run: measure },
];

/// Lists the steps.
pub fn list() {
    for step in &STEPS {
        println!("{:<8} {}", step.name, step.about);
    }
}

/// Installs what a step needs, and runs it.
pub fn only(name: &str) -> Outcome {
    let step = named(name)?;
    match name {
        REAL => servers::install()?,
        _ => setup::for_tests()?,
    }
    perform_alone(step)
}

/// Runs a step with what is installed.
pub fn without_setup(name: &str) -> Outcome {
    perform_alone(named(name)?)
}

fn perform_alone(step: &Step) -> Outcome {
    perform(step)?;
    if step.name == REAL
        && let Some(skipped) = servers::skipped()?
    {
        println!("`{REAL}` {skipped}");
    }
    Ok(())
}

fn named(name: &str) -> Outcome<&'static Step> {
    STEPS.iter().find(|step| step.name == name).ok_or_else(|| {
        list();
        Failure(format!("there is no step `{name}`"))
    })
}

/// The step that mostly waits for leases, and so runs beside the others.
const REAL: &str = "real";

/// Runs all steps, and stops at the first that fails.
pub fn all() -> Outcome {
    let start = Instant::now();
    setup::for_the_site()?;
    let mut modules = Some(Background::start("modules", &["modules"], Priority::Low)?);
    setup::for_tests()?;
    servers::install_if_possible()?;
    let mut real = Some(Background::start(REAL, &["step", REAL], Priority::Normal)?);
    let mut times: Vec<(&str, Duration)> = vec![("(installing)", start.elapsed())];
    for step in STEPS.iter().filter(|step| step.name != REAL) {
        let step_start = Instant::now();
        if let Some(modules) = modules.take_if(|_| step.name == "site") {
            modules.wait()?;
        }
        perform(step)?;
        times.push((step.name, step_start.elapsed()));
        if let Some(real) = real.take_if(Background::has_ended) {
            real.wait()?;
        }
    }
    if let Some(real) = real {
        real.wait()?;
    }
    println!("\nThe steps took {:.0} s, `{REAL}` beside these:", start.elapsed().as_secs_f32());
    for (name, time) in &times {
        println!("{:>7.1} s  {name}", time.as_secs_f32());
    }
    println!("\n{}", last_line(servers::skipped()?.as_deref()));
    Ok(())
}

/// A step that has skipped tests doesn't count as passed.
fn last_line(skipped: Option<&str>) -> String {
    match skipped {
        None => format!("{} passed, 0 failed", STEPS.len()),
        Some(skipped) => {
            format!("{} passed, 0 failed, 1 incomplete: `{REAL}` {skipped}", STEPS.len() - 1)
        }
    }
}

fn perform(step: &Step) -> Outcome {
    println!("\n== {}: {}", step.name, step.about);
    (step.run)().map_err(|Failure(why)| {
        Failure(format!("{why}\nThis step alone: cargo xtask test --only {}", step.name))
    })
}

fn fmt() -> Outcome {
    run(cargo().args(["fmt", "--all", "--check"]))
}

fn clippy() -> Outcome {
    let deny = ["--", "-D", "warnings"];
    let features = ["--features", "fencelab-bindings/draw"];
    run(cargo().args(["clippy", "--workspace", "--all-targets"]).args(features).args(deny))?;
    // `--all-targets` leaves out a test that doesn't run by default.
    run(cargo().args(["clippy", "--workspace", "--test", "servers"]).args(features).args(deny))?;
    run(cargo()
        .args(["clippy", "--all-targets"])
        .args(wasm::TESTED)
        .args(wasm::packages())
        .arg("--package=fencelab-element")
        .args(deny))
}

fn doc() -> Outcome {
    run(cargo()
        .args(["doc", "--workspace", "--no-deps", "--features", "fencelab-bindings/draw"])
        .env("RUSTDOCFLAGS", "-D warnings"))
}

fn native() -> Outcome {
    run(cargo().args(["test", "--workspace"]))
}

/// The command that builds a program of this workspace, and the example that the `wasm` step runs.
///
/// With an example, cargo gives dependencies the features that they have in tests. Otherwise it would compile Yew and all our
/// crates a second time.
fn build_as_tested(name: &str) -> Command {
    let mut command = cargo();
    command.args(["build", "--workspace", "--example", "digests", "--bin", name]);
    command
}

fn test_program(name: &str) -> Outcome<Command> {
    run(&mut build_as_tested(name))?;
    Ok(built(name))
}

fn lessons() -> Outcome {
    run(test_program(site::WRITER)?.arg("--check").arg("--lessons").arg(root().join("lessons")))
}

fn serve() -> Outcome {
    start_page::build_figure()?;
    site::build_bundle(wasm::Profile::Dev)
}

fn build_site() -> Outcome {
    static IS_BUILT: AtomicBool = AtomicBool::new(false);
    once(&IS_BUILT, || {
        site::build_bundle(wasm::Profile::Release)?;
        test_program(site::WRITER)?;
        Site::default().write()
    })
}

fn build_package() -> Outcome {
    static IS_BUILT: AtomicBool = AtomicBool::new(false);
    once(&IS_BUILT, npm::package_for_tests)
}

/// Several steps need the same site and package.
fn once(is_built: &AtomicBool, build: fn() -> Outcome) -> Outcome {
    if is_built.swap(true, Ordering::Relaxed) { Ok(()) } else { build() }
}

fn types() -> Outcome {
    build_site()?;
    build_package()?;
    let tsc =
        |project: &str| run(npm_program(Tools::Tests, "tsc").args(["--noEmit", "-p", project]));
    tsc("web/tsconfig.json")?;
    tsc("web/worker/tsconfig.json")?;
    tsc("web/bindings/tests/tsconfig.json")
}

fn node() -> Outcome {
    build_package()?;
    npm::check_notices()?;
    // Pictures of the package are compared with those of the command.
    let command = test_program("fencelab")?;
    let mut tests = sorted(&root().join("web/bindings/tests"))?;
    tests.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    tests.extend(loader_tests()?);
    run(program("node").arg("--test").args(tests).env("FENCELAB_CLI", command.get_program()))
}

/// Bundles the loader's own tests, because Node can't read TypeScript.
fn loader_tests() -> Outcome<Vec<PathBuf>> {
    let out = target().join("web/tests");
    let tests = sorted(&root().join("web/loader/tests"))?;
    run(npm_program(Tools::Site, "esbuild")
        .args(&tests)
        .args(["--bundle", "--platform=node", "--format=esm", "--out-extension:.js=.mjs"])
        .args(["--log-level=warning"])
        .arg(format!("--outdir={}", out.display())))?;
    let made = |test: PathBuf| Some(out.join(test.file_name()?).with_extension("mjs"));
    Ok(tests.into_iter().filter_map(made).collect())
}

/// Where Debian installs the browser and its driver. This browser has no windows, so it starts
/// fast.
pub const CHROMIUM: &str = "/usr/bin/chromium-headless-shell";
const CHROMEDRIVER: &str = "/usr/bin/chromedriver";

fn browser_units() -> Outcome {
    let runner = test_program("wasm-test-runner")?;
    let native_digests = output(&mut built("examples/digests"))?;
    run(cargo()
        .args(["test", "--tests"])
        .args(wasm::TESTED)
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner.get_program())
        .env("FENCELAB_NATIVE_DIGESTS", native_digests)
        .env("CHROMEDRIVER", CHROMEDRIVER)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", root().join("webdriver.json")))
}

/// Tries the frozen inputs in `tests/compat/`.
fn compat() -> Outcome {
    run(cargo().args(["test", "--workspace", "--test", "testsuite", "compat::"]))?;
    build_site()?;
    build_package()?;
    run(program("node")
        .arg("--test")
        .args(
            ["released", "figures", "element"].map(|name| format!("tests/compat/{name}.test.mjs")),
        )
        .env("FENCELAB_CLI", command_with_bundle()?.get_program()))?;
    run(&mut playwright("compat")?)
}

fn browser() -> Outcome {
    let own = fencelab_server::start(&own_lessons()?, 0)?;
    let command = built("fencelab");
    run(playwright("pages")?
        .env("FENCELAB_OWN_URL", own)
        .env("FENCELAB_CLI", command.get_program()))
}

fn engines() -> Outcome {
    setup::engines()?;
    build_package()?;
    run(playwright("engines")?.env("FENCELAB_ELEMENT", npm::element_script()))
}

/// Serves the site, and returns the command that runs a project of `playwright.config.ts` on it.
pub fn playwright(project: &str) -> Outcome<Command> {
    let out = target().join("site");
    if !out.join("index.html").exists() {
        build_site()?;
    }
    let mut playwright = npm_program(Tools::Tests, "playwright");
    playwright
        .current_dir(root().join(Tools::Tests.folder()))
        .args(["test", &format!("--project={project}")])
        .env("FENCELAB_URL", fencelab_server::start(&out, 0)?)
        .env("FENCELAB_CHROMIUM", CHROMIUM);
    Ok(playwright)
}

/// Builds the command as a release has it: able to make pages.
fn command_with_bundle() -> Outcome<Command> {
    run(build_as_tested("fencelab").env("FENCELAB_BUNDLE", bundle::folder(wasm::Profile::Release)))?;
    Ok(built("fencelab"))
}

/// Has the command turn its first lesson, a copy of one of ours and those in `web/e2e/own` into a site, as an author does.
fn own_lessons() -> Outcome<PathBuf> {
    let folder = target().join("own");
    clear(&folder)?;
    let (lessons, site) = (folder.join("lessons"), folder.join("site"));
    run(command_with_bundle()?.args(["new", "--lang", "en"]).arg(&lessons))?;
    run(built("fencelab").args(["new", "--from", "02-timeline"]).arg(&lessons))?;
    run(program("cp").arg("-R").arg("web/e2e/own/.").arg(&lessons))?;
    run(built("fencelab").arg("build").arg(&lessons).arg("--output").arg(&site))?;
    Ok(site)
}

fn measure() -> Outcome {
    let out = target().join("site");
    if !out.join("index.html").exists() {
        build_site()?;
    }
    measure::measure(&out)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_line_names_what_was_skipped() {
        assert_eq!(last_line(None), "17 passed, 0 failed");
        assert_eq!(
            last_line(Some("skipped 2 of 3 tests (redis)")),
            "16 passed, 0 failed, 1 incomplete: `real` skipped 2 of 3 tests (redis)"
        );
    }
}
