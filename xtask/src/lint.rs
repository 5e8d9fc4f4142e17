//! Lints the code that isn't Rust, and checks the types of Python. Files that are older than these checks are exempt.

use crate::{
    run::{Failure, Outcome, Tools, about, npm_program, program, root, run, target, works},
    setup,
    stamp::{Stamp, sorted},
};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

const EXEMPT: &str = include_str!("../lint-exempt.txt");

struct Linter {
    name: &'static str,
    extensions: &'static [&'static str],
    checks_tests: bool,
    /// How many files one call may get.
    files_at_once: usize,
    command: fn() -> Command,
    /// A file that it has to accept, and one that it has to reject. They show that it works even while there's
    /// nothing else to check.
    samples: [&'static str; 2],
}

const SCRIPTS: &[&str] = &["ts", "mts", "cts", "tsx", "js", "mjs", "cjs", "jsx"];

const LINTERS: [Linter; 5] = [
    Linter {
        name: "Biome",
        extensions: SCRIPTS,
        checks_tests: true,
        files_at_once: usize::MAX,
        command: || with(npm_program(Tools::Tests, "biome"), &["lint", "--error-on-warnings"]),
        samples: ["export const used = 1;\n", "const unused = 1;\nexport {};\n"],
    },
    Linter {
        name: "Biome's formatter",
        extensions: SCRIPTS,
        checks_tests: true,
        files_at_once: usize::MAX,
        command: biome_format,
        samples: ["export const one = 1;\n", "export const one=1\n"],
    },
    Linter {
        name: "Ruff",
        extensions: &["py"],
        checks_tests: true,
        files_at_once: usize::MAX,
        command: || with(python_tool("ruff"), &["check", "--no-cache", "--quiet"]),
        samples: ["print(1)\n", "import os\n"],
    },
    Linter {
        name: "mypy",
        extensions: &["py"],
        checks_tests: false,
        // mypy refuses two scripts with the same name.
        files_at_once: 1,
        command: || {
            // Database drivers are Debian's packages, which mypy's environment doesn't have.
            let mut mypy = with(python_tool("mypy"), &["--strict", "--ignore-missing-imports"]);
            mypy.arg("--cache-dir").arg(target().join("lint/mypy"));
            mypy
        },
        samples: ["def one() -> int:\n    return 1\n", "def one():\n    return 1\n"],
    },
    Linter {
        name: "ShellCheck",
        extensions: &["sh", "bash"],
        checks_tests: true,
        files_at_once: usize::MAX,
        command: || program("shellcheck"),
        samples: ["#!/bin/sh\nls \"$1\"\n", "#!/bin/sh\nls $1\n"],
    },
];

/// Runs each linter on its files.
pub fn check() -> Outcome {
    install()?;
    let files = new_files(&root())?;
    for linter in &LINTERS {
        linter.try_samples()?;
        let own: Vec<_> = files.iter().filter(|file| linter.checks(file)).collect();
        println!("{}: {} files", linter.name, own.len());
        own.chunks(linter.files_at_once)
            .try_for_each(|files| run((linter.command)().args(files)))?;
    }
    Ok(())
}

/// Formats the scripts that aren't exempt.
pub fn format_scripts() -> Outcome {
    let mut files = new_files(&root())?;
    files.retain(|file| SCRIPTS.contains(&extension(file)));
    run(biome_format().arg("--write").args(files))
}

fn biome_format() -> Command {
    with(npm_program(Tools::Tests, "biome"), &["format"])
}

impl Linter {
    fn checks(&self, file: &Path) -> bool {
        let is_test =
            file.iter().any(|it| it == "tests" || it.to_string_lossy().starts_with("test_"));
        self.extensions.contains(&extension(file)) && (self.checks_tests || !is_test)
    }

    fn try_samples(&self) -> Outcome {
        let [good, bad] = ["good", "bad"]
            .map(|it| target().join("lint").join(it).with_extension(self.extensions[0]));
        for (file, text) in [&good, &bad].into_iter().zip(self.samples) {
            about(file, fs::write(file, text))?;
        }
        run((self.command)().arg(good))?;
        match works((self.command)().arg(&bad)) {
            true => Err(Failure(format!("{} accepts the mistake in {}", self.name, bad.display()))),
            false => Ok(()),
        }
    }
}

/// A file's extension or, for a script without one, the one that its first line implies.
fn extension(file: &Path) -> &str {
    if let Some(extension) = file.extension() {
        return extension.to_str().unwrap_or_default();
    }
    let text = fs::read_to_string(root().join(file)).unwrap_or_default();
    let shebang = text.lines().next().filter(|line| line.starts_with("#!")).unwrap_or_default();
    let implied = [("python", "py"), ("sh", "sh")].into_iter().find(|(it, _)| shebang.contains(it));
    implied.map_or("", |(_, extension)| extension)
}

/// The project's files below this folder that aren't exempt, relative to the root.
fn new_files(folder: &Path) -> Outcome<Vec<PathBuf>> {
    const NOT_OURS: [&str; 6] =
        [".git", ".venv", "dist", "node_modules", "target", "web/e2e/output"];
    let mut files = Vec::new();
    for path in sorted(folder)? {
        let name = path.strip_prefix(root()).unwrap_or(&path);
        let is_exempt = EXEMPT.lines().any(|it| name == Path::new(it));
        if is_exempt || path == target() || NOT_OURS.iter().any(|it| name.ends_with(it)) {
            continue;
        }
        match path.is_dir() {
            true => files.extend(new_files(&path)?),
            false => files.push(name.to_owned()),
        }
    }
    Ok(files)
}

fn install() -> Outcome {
    setup::apt(&["python3-venv", "shellcheck"], || works(program("shellcheck").arg("--version")))?;
    let requirements = root().join("xtask/requirements.txt");
    let stamp = Stamp::new("python-tools", &[&requirements])?;
    if stamp.is_fresh(&[&venv()]) {
        return Ok(());
    }
    run(program("python3").args(["-m", "venv", "--clear"]).arg(venv()))?;
    let mut pip = with(python_tool("pip"), &["install", "--quiet", "--no-deps", "--requirement"]);
    setup::install("Ruff and mypy", pip.arg(requirements))?;
    stamp.set()
}

fn venv() -> PathBuf {
    target().join("lint/venv")
}

fn python_tool(name: &str) -> Command {
    with(program(venv().join("bin/python")), &["-m", name])
}

fn with(mut command: Command, arguments: &[&str]) -> Command {
    command.args(arguments);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_are_linted_and_only_source_is_type_checked() {
        let linters = |file: &str| -> Vec<_> {
            LINTERS.iter().filter(|it| it.checks(Path::new(file))).map(|it| it.name).collect()
        };
        assert_eq!(linters("recipes/a.py"), ["Ruff", "mypy"]);
        assert_eq!(linters("tests/servers/a.py"), ["Ruff"]);
        assert_eq!(linters("tests/a.test.mjs"), ["Biome", "Biome's formatter"]);
        assert_eq!(linters(".ci/run"), ["ShellCheck"]);
    }

    #[test]
    fn only_old_files_are_exempt() {
        let files = new_files(&root()).expect("the repository is there");
        assert!(files.contains(&"web/loader/editor/editor.ts".into()));
        assert!(!files.contains(&"web/loader/main.ts".into()));
        for name in EXEMPT.lines().filter(|line| !line.starts_with('#')) {
            assert!(root().join(name).is_file(), "{name} is gone: take it off the list");
        }
    }
}
