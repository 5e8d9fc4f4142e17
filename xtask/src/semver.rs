//! `semver`: checks that the core crate still has the API of the last release. It isn't part of the tests, because it
//! takes minutes to install and needs git's history.

use crate::{
    run::{Outcome, cargo, run},
    setup,
};

const VERSION: &str = "0.52.0";

/// The last release, or a later commit that changed the API on purpose. Then the changelog has the upgrade step.
const BASELINE: &str = "01ebb961f27f6150ea4d8a39062542256ee401c0";

/// Fails at any change that could stop a program from compiling.
pub fn check() -> Outcome {
    setup::cargo_tool("semver-checks", VERSION)?;
    run(cargo()
        .args(["semver-checks", "--package", "fencelab", "--all-features"])
        // Whatever the version number says, only additions are allowed.
        .args(["--baseline-rev", BASELINE, "--release-type", "minor"]))
}
