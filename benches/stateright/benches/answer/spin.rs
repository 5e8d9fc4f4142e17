//! Compiles a model in `promela/` with SPIN, and runs the verifier.

use crate::{Found, Result};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

/// A compiled model.
pub struct Verifier {
    folder: PathBuf,
}

impl Verifier {
    pub fn compile(name: &str) -> Result<Self> {
        let model = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("promela/{name}.pml"));
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("spin").join(name);
        fs::create_dir_all(&folder)?;
        let verifier = Self { folder };
        verifier.run(Command::new("spin").arg("-a").arg(model))?;
        verifier.run(Command::new("gcc").args(["-O2", "-DSAFETY", "-o", "pan", "pan.c"]))?;
        Ok(verifier)
    }

    pub fn search(&self, complete: bool) -> Result<Found> {
        // Clearing the default table of 2^24 slots would take longer than these searches.
        let options = ["-w18", "-n", if complete { "-c0" } else { "-c1" }];
        let output = self.run(Command::new(self.folder.join("pan")).args(options))?;
        let is_cut = output.contains("too small") || (complete && output.contains("not completed"));
        let states = output
            .lines()
            .find_map(|line| line.split_once("states, stored")?.0.trim().parse().ok());
        let broken = output.contains("assertion violated");
        match states {
            Some(states) if !is_cut && (broken || output.contains("errors: 0")) => {
                Ok(Found { broken, states })
            }
            _ => Err(format!("SPIN gave no answer:\n{output}").into()),
        }
    }

    fn run(&self, command: &mut Command) -> Result<String> {
        let name = command.get_program().display().to_string();
        let output = command.current_dir(&self.folder).output().map_err(|error| {
            format!("can't run {name}: {error}. This benchmark needs SPIN and GCC: apt-get install spin gcc")
        })?;
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        if output.status.success() {
            Ok(text)
        } else {
            Err(format!("{name} failed:\n{text}").into())
        }
    }
}
