//! `semver`: checks that the core crate still has the API of the last release. It isn't part of the tests, because it
//! takes minutes to install and needs git's history.

use crate::{
    run::{Outcome, cargo, run},
    setup,
};

const VERSION: &str = "0.51.0";

/// The commit of the last release.
const BASELINE: &str = "346db866d373fc7fcc8b8fcecc974741af0ed0c4";

/// Fails at any change that could stop a program from compiling.
pub fn check() -> Outcome {
    setup::cargo_tool("semver-checks", VERSION)?;
    run(cargo()
        .args(["semver-checks", "--package", "fencelab", "--all-features"])
        // Whatever the version number says, only additions are allowed.
        .args(["--baseline-rev", BASELINE, "--release-type", "minor"]))
}
