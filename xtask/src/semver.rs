//! `semver`: checks that the core crate still has the API of the last release. It isn't part of the tests, because it
//! takes minutes to install and needs git's history.

use crate::{
    run::{Outcome, cargo, run},
    setup,
};

const VERSION: &str = "0.52.0";

/// The last commit that changed the API on purpose. The changelog has the upgrade step.
const BASELINE: &str = "bab34b145a0a6fd9d30045099b336457a6892415";

/// Fails at any change that could stop a program from compiling.
pub fn check() -> Outcome {
    setup::cargo_tool("semver-checks", VERSION)?;
    run(cargo()
        .args(["semver-checks", "--package", "fencelab", "--all-features"])
        // Whatever the version number says, only additions are allowed.
        .args(["--baseline-rev", BASELINE, "--release-type", "minor"]))
}
