//! The project's own commands: `cargo xtask serve | test | build | measure`.

mod background;
mod browser;
mod bundle;
mod compress;
mod deny;
mod docs;
mod element;
mod lighthouse;
mod lint;
mod measure;
mod mysql;
mod notices;
mod npm;
mod release;
mod run;
mod semver;
mod servers;
mod setup;
mod site;
mod source;
mod speed;
mod stamp;
mod start_page;
mod steps;
mod times;
mod trial;
mod wasm;
mod watch;

use run::{Failure, Outcome};
use site::Site;
use std::{path::Path, process::ExitCode};
use steps::Tier;

const HELP: &str = "\
Usage: cargo xtask COMMAND

  serve [--port N]   answers at http://127.0.0.1:8080 at once, installs what is missing, builds the site,
                     and builds it again when a file changes; open pages follow
  test [OPTION]      runs the tests that need no server, and installs a browser if there is none
    --all            runs every check, and installs browsers and database servers; CI=true does the same
    --only STEP      runs one step, and installs what that needs
    --list           names the steps
  step STEP          runs one step of the tests, and doesn't install browsers or servers first
  fmt                formats the Rust code, and the scripts that the step `lint` checks
  build [OPTIONS]    writes the site, ready for any static host
    --out DIR        to DIR instead of target/site
    --base BASE      where it will be: /folder/, which only its 404 page needs to know, or
                     https://host/folder/, for a sitemap, canonical links and a social card
    --source URL     where its source code is, for the footer; otherwise git's remote `origin`
    --dev            quickly, as `serve` does it; not for readers
  bundle             builds only what pages load, which the `fencelab` command contains, in target/web/bundle
  package            builds the npm package, in target/npm/fencelab
  modules            builds the WebAssembly modules of both, as the tests need them
  measure [OPTIONS]  prints the size of each download, what a drag, a key and a long run
                     cost in a browser, and what Lighthouse says; exit status 1 when a size is over
                     its budget or a page misses a goal
    --only PART      only `speed`, `lighthouse`, or `package`: what each call of the npm package costs in Node
    --against DIR    measures the site in DIR in the same run, and compares
  release            builds what is published, in target/release-files: the `fencelab` command, the site,
                     the npm package, the crate. Then tries each way to install, outside the checkout
    try WAY          only tries one: zip, path, git, npm-tarball, npm-git or frameworks
    macos            on a Mac, adds the command for it
  notices            writes the licences of all dependencies to each notices.txt; run it when they change
  deny               checks licences, sources and known faults of all dependencies
  semver             checks that the core crate still has the API of the last release
  setup              installs the tools and the browser of `test --all`, and does nothing else
";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match command(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failure(message)) => {
            eprintln!("\nxtask: {message}");
            ExitCode::FAILURE
        }
    }
}

fn command(arguments: &[String]) -> Outcome {
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words.as_slice() {
        ["serve"] => watch::serve(8080),
        ["serve", "--port", port] => {
            watch::serve(port.parse().map_err(|_| Failure(format!("`{port}` is no port number")))?)
        }
        ["test"] => steps::run(Tier::by_default()),
        ["test", "--all"] => steps::run(Tier::All),
        ["test", "--list"] => {
            steps::list();
            Ok(())
        }
        ["test", "--only", step] => steps::only(step),
        ["step", step] => steps::without_setup(step),
        ["fmt"] => format(),
        ["build", options @ ..] => build(options),
        ["bundle"] => {
            setup::for_the_site()?;
            site::build_bundle(wasm::Profile::Release)
        }
        ["package"] => setup::for_the_site().and_then(|()| npm::package().map(drop)),
        ["modules"] => setup::for_the_site().and_then(|()| modules()),
        ["measure", options @ ..] => benchmarks(options),
        ["release"] => release::all(),
        ["release", "try", way] => setup::for_tests().and_then(|()| trial::only(way)),
        ["release", "macos"] => release::macos(),
        ["notices"] => setup::for_the_site().and_then(|()| notices::write()),
        ["deny"] => deny::check(),
        ["semver"] => semver::check(),
        ["setup"] => setup::for_tests(),
        ["help" | "--help" | "-h"] => {
            print!("{HELP}");
            Ok(())
        }
        _ => Err(Failure(HELP.to_owned())),
    }
}

fn format() -> Outcome {
    run::run(run::cargo().args(["fmt", "--all"]))?;
    setup::npm(run::Tools::Tests)?;
    lint::format_scripts()
}

fn modules() -> Outcome {
    wasm::build_for_site(wasm::Profile::Release)?;
    npm::package().map(drop)
}

fn benchmarks(mut options: &[&str]) -> Outcome {
    let (mut only, mut other) = (None, None);
    while let [option, rest @ ..] = options {
        options = match (*option, rest) {
            ("--only", [part @ ("speed" | "lighthouse" | "package"), rest @ ..]) => {
                only = Some(*part);
                rest
            }
            ("--against", [folder, rest @ ..]) => {
                other = Some(Path::new(folder));
                rest
            }
            _ => return Err(Failure(HELP.to_owned())),
        };
    }
    if only == Some("package") {
        setup::for_the_site()?;
        return speed::measure_package();
    }
    setup::for_measuring()?;
    if only != Some("lighthouse") {
        let site = Site::default();
        site.build()?;
        if only.is_none() {
            measure::measure(&site.out)?;
        }
        speed::measure(&site.out, other)?;
    }
    if only == Some("speed") { Ok(()) } else { lighthouse::measure(other) }
}

fn build(mut options: &[&str]) -> Outcome {
    let mut site = Site::default();
    while let [option, rest @ ..] = options {
        options = match (*option, rest) {
            ("--dev", rest) => {
                site.profile = wasm::Profile::Dev;
                rest
            }
            ("--out", [out, rest @ ..]) => {
                site.out = out.into();
                rest
            }
            ("--base", [base, rest @ ..]) => {
                site.base = (*base).to_owned();
                rest
            }
            ("--source", [source, rest @ ..]) => {
                site.source = Some(source::checked(source)?);
                rest
            }
            _ => return Err(Failure(HELP.to_owned())),
        };
    }
    setup::for_the_site()?;
    site.build()?;
    println!("The site is in {}", site.out.display());
    Ok(())
}
