//! Measures how long a drag, a key press and a long run take in a browser, and each call of the npm package in Node. It prints the figures,
//! and doesn't judge them.

use crate::{
    browser, npm,
    run::{Outcome, Tools, about, cargo, npm_program, output, program, root, run, target},
};
use std::{path::Path, process::Command};

/// Runs the benchmarks of `web/bench` on a site that is already built. Fails if nothing could be
/// measured.
pub fn measure(site: &Path, other: Option<&Path>) -> Outcome {
    npm::package()?;
    // Check the types here: the tests don't install the packages that this needs.
    run(npm_program(Tools::Bench, "tsc").args(["--noEmit", "-p", "web/bench/tsconfig.json"]))?;
    run(cargo()
        .args(["build", "--release", "--package", "fencelab-cli"])
        .env("FENCELAB_BUNDLE", "none"))?;
    let address = fencelab_server::start(site, 0)?;
    run(bench("speed", &address, other)?.env("FENCELAB_CLI", target().join("release/fencelab")))
}

/// Times the machines in Rust, and right after that each call of the npm package. Then times tests of workers in both.
pub fn measure_package() -> Outcome {
    npm::package()?;
    let in_rust = output(cargo().args(["bench", "--package", "fencelab", "--bench", "machines"]))?;
    run(program("node").args(["web/npm/bench/speed.mjs", in_rust.trim()]))?;
    run(cargo().args(["bench", "--package", "fencelab", "--bench", "pauses"]))?;
    run(program("node").arg("web/npm/bench/pauses.mjs"))
}

/// The command for a benchmark of the site at this address, and of another site to compare it with.
pub fn bench(name: &str, address: &str, other: Option<&Path>) -> Outcome<Command> {
    let mut command = npm_program(Tools::Bench, "playwright");
    command
        .current_dir(root().join(Tools::Bench.folder()))
        .args(["test", name])
        .env("FENCELAB_URL", address)
        .env(browser::VARIABLE, browser::path()?);
    if let Some(other) = other {
        about(other, other.join("index.html").metadata())?;
        command.env("FENCELAB_OTHER_URL", fencelab_server::start(other, 0)?);
    }
    Ok(command)
}
