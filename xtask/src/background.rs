//! Runs one of our commands with whatever processor time the foreground leaves.

use crate::run::{Failure, Outcome, about, program, target};
use std::{
    fs::{self, File},
    path::PathBuf,
    process::Child,
};

/// A command that's running. It's ended when this is dropped.
pub struct Background {
    child: Child,
    log: PathBuf,
}

impl Background {
    /// Starts `cargo xtask COMMAND`. Its output is kept, so that it doesn't mix with the foreground's.
    pub fn start(command: &str) -> Outcome<Self> {
        let log = target().join(format!("{command}.log"));
        let file = about(&log, File::create(&log))?;
        let mut nice = program("nice");
        nice.args(["-n", "19"]).arg(std::env::current_exe()?).arg(command);
        Ok(Self { child: nice.stdout(file.try_clone()?).stderr(file).spawn()?, log })
    }

    /// Waits for its end, and shows its output.
    pub fn wait(mut self) -> Outcome {
        println!("\nWaiting for what runs in the background: {}", self.log.display());
        let status = self.child.wait()?;
        print!("{}", about(&self.log, fs::read_to_string(&self.log))?);
        match status.success() {
            true => Ok(()),
            false => Err(Failure(format!("what ran in the background failed ({status})"))),
        }
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
    }
}
