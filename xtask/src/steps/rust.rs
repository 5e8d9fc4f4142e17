//! The steps that cargo runs: Rust's linters, and its tests, natively and in a browser.

use crate::{
    browser,
    run::{Outcome, build_as_tested, built, cargo, output, root, run, target},
    serve_settings,
    setup::WASM,
    site, wasm,
};
use serde_json::{Value, json};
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
        .args(["clippy", "--all-targets"])
        .args(wasm::TESTED)
        .args(wasm::packages())
        .arg("--package=fencelab-element")
        .args(deny))
}

pub fn doc() -> Outcome {
    run(cargo()
        .args(["doc", "--workspace", "--no-deps", "--features", "fencelab-bindings/draw"])
        // With an example, dependencies get the features that they have in `clippy`, and aren't checked again.
        .args(["--lib", "--example", "digests"])
        .args(documented_programs()?.iter().map(|name| format!("--bin={name}")))
        .env("RUSTDOCFLAGS", "-D warnings"))
}

/// The programs that a plain `cargo doc` documents. One that's named like a library would overwrite that library's pages.
fn documented_programs() -> Outcome<Vec<String>> {
    let metadata = output(cargo().args(["metadata", "--no-deps", "--format-version=1"]))?;
    let metadata: Value = serde_json::from_str(&metadata).map_err(std::io::Error::from)?;
    let (mut programs, mut libraries) = (Vec::new(), Vec::new());
    for package in metadata["packages"].as_array().into_iter().flatten() {
        for target in package["targets"].as_array().into_iter().flatten() {
            let name = target["name"].as_str().unwrap_or_default().to_owned();
            match target["kind"][0].as_str() {
                Some("bin") => programs.push(name),
                Some("lib") => libraries.push(name),
                _ => {}
            }
        }
    }
    programs.retain(|name| !libraries.contains(&name.replace('-', "_")));
    Ok(programs)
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
        .args(["test", "--tests"])
        .args(wasm::TESTED)
        // These tests are so short that only compiling them takes time.
        .args(serve_settings::arguments()?)
        .arg(format!("--config=target.{WASM}.runner={runner}"))
        .env("FENCELAB_NATIVE_DIGESTS", native_digests)
        .env(browser::VARIABLE, browser::path()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_documented_unless_a_library_has_its_name() {
        let programs = documented_programs().expect("cargo lists the workspace");
        let is_documented = |name: &str| programs.iter().any(|program| program == name);
        assert!(is_documented("xtask") && is_documented("fencelab-bindgen"));
        assert!(!is_documented("fencelab") && !is_documented(site::WRITER));
    }
}
