//! `deny`: checks licences, sources and security advisories of dependencies. It isn't part of the
//! tests, because it takes minutes to install and needs the network.

use crate::{
    run::{Outcome, cargo, run},
    setup,
};
use std::process::Command;

const VERSION: &str = "0.22.3";

/// Runs all checks. Fails if the advisory database can't be reached.
pub fn check() -> Outcome {
    setup::cargo_tool("deny", VERSION)?;
    let deny = || -> Command {
        let mut command = cargo();
        command.args(["deny", "--workspace", "--all-features", "check"]);
        command
    };
    run(deny().args(["licenses", "bans", "sources"]))?;
    run(deny().arg("advisories"))
}
