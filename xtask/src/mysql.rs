//! Installs MySQL for the `real` step. Debian has only MariaDB, so it comes from conda-forge.

#[path = "../../tests/servers/src/mysql_install.rs"]
mod mysql_install;

use crate::{
    run::{Outcome, program, works},
    setup,
};
use mysql_install::{VERSION, folder};

/// Whether its server and its client run.
pub fn is_installed() -> bool {
    let runs = |name| works(program(folder().join(name)).args(["--no-defaults", "--version"]));
    runs("bin/mysqld") && runs("bin/mysql")
}

/// Installs it, if there is micromamba. If not, the `real` step says that it skips MySQL, or fails in CI.
pub fn install() -> Outcome {
    if is_installed() || !works(program("micromamba").arg("--version")) {
        return Ok(());
    }
    let mut create = program("micromamba");
    create
        .args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"])
        .arg("--prefix")
        .arg(folder())
        .args(["mysql-server", "mysql-client"].map(|package| format!("{package}=={VERSION}")));
    setup::install(&format!("MySQL {VERSION}"), &mut create)
}
