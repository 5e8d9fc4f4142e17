//! The `real` step: installs what its tests need, runs them, and says which of them had to be skipped.

use crate::{
    mysql,
    run::{Failure, Outcome, cargo, output, program, run, works},
    setup,
};
use std::{collections::BTreeSet, path::Path, process::Command};

/// Something from a Debian package that tests need.
struct Requirement {
    /// The tests that need it have one of these in their names.
    systems: &'static [&'static str],
    package: &'static str,
    provides: Provides,
}

enum Provides {
    Program(&'static str),
    /// For the example programs of the recipes and the levels.
    PythonModule(&'static str),
    /// A Java library in `/usr/share/java`.
    Jar(&'static str),
}

use Provides::{Jar, Program, PythonModule};

const MYSQL: &str = "mysql";

const REQUIREMENTS: [Requirement; 19] = [
    Requirement::new(&["etcd"], "etcd-client", Program("etcdctl")),
    Requirement::new(&["etcd"], "etcd-server", Program("etcd")),
    Requirement::new(&["java"], "default-jdk-headless", Program("javac")),
    Requirement::new(&["java"], "libmariadb-java", Jar("mariadb-java-client.jar")),
    Requirement::new(&["java"], "libpostgresql-jdbc-java", Jar("postgresql.jar")),
    Requirement::new(&["java"], "libspring-aop-java", Jar("spring3-aop.jar")),
    Requirement::new(&["java"], "libspring-context-java", Jar("spring3-context.jar")),
    Requirement::new(&["java"], "libspring-jdbc-java", Jar("spring3-jdbc.jar")),
    Requirement::new(&["mariadb"], "mariadb-server", Program("mariadbd")),
    Requirement::new(&["mariadb", MYSQL], "python3-pymysql", PythonModule("pymysql")),
    Requirement::new(&["postgresql"], "postgresql", Program("postgres")),
    Requirement::new(&["postgresql"], "python3-psycopg", PythonModule("psycopg")),
    Requirement::new(&["python"], "python3", Program("/usr/bin/python3")),
    Requirement::new(&["redis"], "redis-server", Program("redis-server")),
    Requirement::new(&["redis"], "python3-redis", PythonModule("redis")),
    Requirement::new(&["sqlite"], "sqlite3", Program("sqlite3")),
    Requirement::new(&["sqlite"], "python3", PythonModule("sqlite3")),
    Requirement::new(&["zookeeper"], "zookeeper", Program("zkServer.sh")),
    Requirement::new(&["zookeeper"], "python3-kazoo", PythonModule("kazoo")),
];

impl Requirement {
    const fn new(
        systems: &'static [&'static str],
        package: &'static str,
        provides: Provides,
    ) -> Self {
        Self { systems, package, provides }
    }

    /// Doesn't ask dpkg: a developer's server may come from elsewhere, and needs no second copy.
    fn is_met(&self) -> bool {
        match self.provides {
            Program(name) => {
                let find =
                    concat!(include_str!("../../tests/servers/src/path.sh"), "command -v \"$0\"");
                works(program("sh").args(["-c", find, name]))
            }
            Jar(name) => Path::new("/usr/share/java").join(name).exists(),
            PythonModule(name) => {
                works(program("/usr/bin/python3").arg("-c").arg(format!("import {name}")))
            }
        }
    }
}

fn unmet() -> Vec<&'static Requirement> {
    REQUIREMENTS.iter().filter(|requirement| !requirement.is_met()).collect()
}

fn packages(requirements: &[&Requirement]) -> Vec<&'static str> {
    requirements.iter().map(|requirement| requirement.package).collect()
}

/// Installs what's missing.
pub fn install() -> Outcome {
    let (programs, modules): (Vec<_>, Vec<_>) =
        unmet().into_iter().partition(|requirement| matches!(requirement.provides, Program(_)));
    // Each is tried even if another fails: a server that apt refuses mustn't keep the drivers
    // from the servers that are there, and MySQL needs no root.
    let results = [from_debian(&modules), from_debian(&programs), mysql::install()];
    let mut failures: Vec<String> =
        results.into_iter().filter_map(Result::err).map(|Failure(why)| why).collect();
    failures.dedup();
    if failures.is_empty() { Ok(()) } else { Err(Failure(failures.join("\n"))) }
}

fn from_debian(requirements: &[&Requirement]) -> Outcome {
    setup::apt(&packages(requirements), || requirements.iter().all(|needed| needed.is_met()))
}

/// On a developer's machine, the other tests are worth running without the servers.
pub fn install_if_possible() -> Outcome {
    match install() {
        Err(Failure(why)) if !setup::is_ci() => {
            println!("Some tests will be skipped, since not all could be installed:\n{why}");
            Ok(())
        }
        result => result,
    }
}

/// The systems whose tests can't run.
fn unavailable(unmet: &[&Requirement], has_mysql: bool) -> BTreeSet<&'static str> {
    let mut systems: BTreeSet<&str> =
        unmet.iter().flat_map(|requirement| requirement.systems).copied().collect();
    if !has_mysql {
        systems.insert(MYSQL);
    }
    systems
}

fn test_command() -> Command {
    let mut command = cargo();
    command.args(["test", "--workspace", "--test", "servers", "--"]);
    command
}

/// Runs the tests that have all they need. With `CI` set, nothing may be missing.
pub fn test() -> Outcome {
    let unmet = unmet();
    if !unmet.is_empty() {
        let list = packages(&unmet).join(" ");
        if setup::is_ci() {
            return Err(Failure(format!("these Debian packages are missing: {list}")));
        }
        println!("Tests are skipped without these Debian packages: {list}");
    }
    let has_mysql = mysql::is_installed();
    if !has_mysql {
        let how = "which is installed if micromamba is in PATH";
        if setup::is_ci() {
            return Err(Failure(format!("CI needs MySQL, {how}")));
        }
        println!("Tests are skipped without MySQL, {how}.");
    }
    let mut command = test_command();
    // They wait for leases most of the time.
    command.arg("--test-threads=8");
    for system in unavailable(&unmet, has_mysql) {
        command.args(["--skip", system]);
    }
    run(&mut command)
}

/// Counts and names what [`test()`] skips on this machine, if anything.
pub fn skipped() -> Outcome<Option<String>> {
    let systems = unavailable(&unmet(), mysql::is_installed());
    if systems.is_empty() {
        return Ok(None);
    }
    let list = output(test_command().arg("--list"))?;
    Ok(Some(describe_skipped(&list, &systems)))
}

/// `list` is what the test program prints for `--list`.
fn describe_skipped(list: &str, systems: &BTreeSet<&str>) -> String {
    let tests: Vec<&str> = list.lines().filter_map(|line| line.strip_suffix(": test")).collect();
    let skipped = tests.iter().filter(|test| systems.iter().any(|system| test.contains(system)));
    let names: Vec<&str> = systems.iter().copied().collect();
    format!("skipped {} of {} tests ({})", skipped.count(), tests.len(), names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{run::root, stamp::sorted};

    #[test]
    fn a_server_without_its_python_module_is_skipped() {
        let mut unmet: Vec<&Requirement> = REQUIREMENTS.iter().collect();
        unmet.retain(|needed| matches!(needed.provides, PythonModule("psycopg" | "pymysql")));
        assert_eq!(unavailable(&unmet, true), ["mariadb", "mysql", "postgresql"].into());
        assert_eq!(unavailable(&[], false), ["mysql"].into());
        assert_eq!(unavailable(&[], true), [].into());
    }

    #[test]
    fn each_system_of_the_recipes_has_its_requirements() {
        let systems = unavailable(&REQUIREMENTS.each_ref(), true);
        let mut folders = sorted(&root().join("recipes")).expect("it's there");
        folders.retain(|path| path.is_dir() && !path.ends_with("runs"));
        for folder in folders {
            assert!(systems.iter().any(|system| folder.ends_with(system)), "{}", folder.display());
        }
    }

    #[test]
    fn a_test_that_lacks_two_systems_is_counted_once() {
        let list =
            "etcd::a: test\nredis::b: test\nredis_postgresql::c: test\n\n3 tests, 0 benchmarks\n";
        let description = describe_skipped(list, &["postgresql", "redis"].into());
        assert_eq!(description, "skipped 2 of 3 tests (postgresql, redis)");
    }
}
