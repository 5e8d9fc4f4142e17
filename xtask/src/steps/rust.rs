//! The steps that cargo runs: Rust's linters, and its tests, natively and in a browser.

use crate::{
    browser,
    run::{Outcome, build_as_tested, built, cargo, output, root, run, target},
    setup::WASM,
    site, wasm,
};
use serde_json::json;
use std::process::Command;

pub fn fmt() -> Outcome {
    run(cargo().args(["fmt", "--all", "--check"]))
}

pub fn clippy() -> Outcome {
    let deny = ["--", "-D", "warnings"];
    let features = ["--features", "fencelab-bindings/draw"];
    run(cargo().args(["clippy", "--workspace", "--all-targets"]).args(features).args(deny))?;
    // `--all-targets` leaves out a test that doesn't run by default.
    run(cargo().args(["clippy", "--workspace", "--test", "servers"]).args(features).args(deny))?;
    run(cargo()
        .args(["clippy", "--lib"])
        .args(wasm::TESTED)
        .args(wasm::packages())
        .args(wasm::ELEMENT_PACKAGES)
        .args(deny))
}

/// Checks that the command compiles as `cargo install` builds it. When the whole workspace is built, another crate may turn
/// on a feature that the command has forgotten to ask for.
pub fn command_alone() -> Outcome {
    run(cargo().args(["check", "--package", "fencelab-cli"]))
}

/// Only the core crate's documentation is published.
pub fn doc() -> Outcome {
    run(cargo()
        .args(["doc", "--package", "fencelab", "--no-deps", "--all-features"])
        .env("RUSTDOCFLAGS", "-D warnings"))
}

/// Compiles the tests of [`native`], without running them.
pub fn compile_native() -> Outcome {
    run(cargo().args(["test", "--workspace", "--no-run"]))
}

pub fn native() -> Outcome {
    run(cargo().args(["test", "--workspace"]))
}

/// Builds a program of this workspace, and returns the command that starts it.
pub fn test_program(name: &str) -> Outcome<Command> {
    run(&mut build_as_tested(name))?;
    Ok(built(name))
}

pub fn lessons() -> Outcome {
    run(test_program(site::WRITER)?.arg("--check").arg("--lessons").arg(root().join("lessons")))
}

pub fn wasm_tests() -> Outcome {
    const SERVER: &str = "wasm-test-runner";
    test_program(SERVER)?;
    let runner = json!([
        "node",
        root().join("web/e2e/wasm-tests.mjs").to_string_lossy(),
        target().join("debug").join(SERVER).to_string_lossy(),
    ]);
    let native_digests = output(&mut built("examples/digests"))?;
    run(cargo()
        .arg("test")
        .args(wasm::TESTED)
        // These tests are so short that only compiling them takes time.
        .arg(wasm::UNOPTIMISED)
        .arg(format!("--config=target.{WASM}.runner={runner}"))
        .env("FENCELAB_NATIVE_DIGESTS", native_digests)
        .env(browser::VARIABLE, browser::path()?))
}
