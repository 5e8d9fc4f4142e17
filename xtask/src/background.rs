//! Runs one of our commands beside the foreground. Its output is kept and shown in one piece, so that the two don't mix.

use crate::run::{Failure, Outcome, about, program, target};
use std::{
    ffi::OsStr,
    fs::{self, File},
    path::PathBuf,
    process::Child,
    thread::sleep,
    time::Duration,
};

/// Who gets the processor when both want it.
#[derive(Clone, Copy)]
pub enum Priority {
    /// About a tenth of a busy core, and all of an idle one. At the lowest priority, a build wouldn't be done in time.
    Low,
    /// For a command that mostly waits, and has to be on time when it doesn't.
    Normal,
}

/// A command that's running. It's ended when this is dropped.
pub struct Background {
    name: &'static str,
    child: Child,
    log: PathBuf,
}

impl Background {
    /// Starts `cargo xtask` with these arguments and environment variables.
    pub fn start(
        name: &'static str,
        arguments: &[&str],
        variables: &[(&str, &OsStr)],
        priority: Priority,
    ) -> Outcome<Self> {
        let log = target().join(format!("{name}.log"));
        let file = about(&log, File::create(&log))?;
        let niceness = match priority {
            Priority::Low => "10",
            Priority::Normal => "0",
        };
        let mut nice = program("nice");
        nice.args(["-n", niceness]).arg(std::env::current_exe()?).args(arguments);
        nice.envs(variables.iter().copied());
        let child = nice.stdout(file.try_clone()?).stderr(file).spawn()?;
        println!("\n`{name}` runs in the background, and writes to {}", log.display());
        Ok(Self { name, child, log })
    }

    /// Whether [`Self::wait`] would return at once.
    pub fn has_ended(&mut self) -> bool {
        !matches!(self.child.try_wait(), Ok(None))
    }

    /// Waits until the command has printed the address that it serves, and returns that.
    pub fn wait_for_address(&mut self) -> Outcome<String> {
        loop {
            let has_ended = self.has_ended();
            let said = about(&self.log, fs::read_to_string(&self.log))?;
            if has_ended {
                return Err(Failure(format!("`{}` has ended:\n{said}", self.name)));
            }
            // A word is whole only once something follows it.
            let mut words = said.split_inclusive([' ', '\n']);
            let address = words.find(|it| it.starts_with("http://") && it.ends_with([' ', '\n']));
            match address {
                Some(address) => return Ok(address.trim_end().to_owned()),
                None => sleep(Duration::from_millis(50)),
            }
        }
    }

    /// Waits for its end, and shows its output only if it has failed.
    pub fn wait_quietly(mut self) -> Outcome {
        if self.child.wait()?.success() { Ok(()) } else { self.wait() }
    }

    /// Waits for its end, and shows its output.
    pub fn wait(mut self) -> Outcome {
        let name = self.name;
        println!("\nThe output of `{name}`, once it has ended:");
        let status = self.child.wait()?;
        print!("{}", String::from_utf8_lossy(&about(&self.log, fs::read(&self.log))?));
        if status.success() { Ok(()) } else { Err(Failure(format!("`{name}` failed ({status})"))) }
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
    }
}
