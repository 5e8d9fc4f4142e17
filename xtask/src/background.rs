//! Runs one of our commands beside the foreground. Its output is kept and shown in one piece, so that the two don't mix.

use crate::{
    run::{Failure, Outcome, about, program, target},
    times::{self, Place, Time},
};
use std::{
    ffi::OsStr,
    fs::{self, File},
    io,
    path::PathBuf,
    process::{Child, ExitStatus},
    sync::mpsc::{self, Receiver, RecvTimeoutError, Sender},
    thread::{self, JoinHandle, sleep},
    time::{Duration, Instant},
};

/// How often we look whether a command has ended, or has printed something.
const POLL: Duration = Duration::from_millis(50);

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
    log: PathBuf,
    /// The thread that runs [`watch`], until somebody has waited for it.
    watcher: Option<JoinHandle<io::Result<ExitStatus>>>,
    /// Tells the watcher to end the command.
    stop: Sender<()>,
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

        let (stop, stop_requests) = mpsc::channel();
        let watcher = thread::spawn(move || watch(name, child, &stop_requests));
        Ok(Self { name, log, watcher: Some(watcher), stop })
    }

    /// Whether [`Self::wait`] would return at once.
    pub fn has_ended(&self) -> bool {
        self.watcher.as_ref().is_none_or(JoinHandle::is_finished)
    }

    /// Waits until the command has printed the address that it serves, and returns that.
    pub fn wait_for_address(&self) -> Outcome<String> {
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
                None => sleep(POLL),
            }
        }
    }

    /// Waits for its end, and shows its output only if it has failed.
    pub fn wait_quietly(self) -> Outcome {
        self.finish(|status| !status.success())
    }

    /// Waits for its end, and shows its output.
    pub fn wait(self) -> Outcome {
        if !self.has_ended() {
            println!("\nWaiting for `{}` to end.", self.name);
        }
        self.finish(|_| true)
    }

    fn finish(mut self, shows_output: fn(ExitStatus) -> bool) -> Outcome {
        let name = self.name;
        let Some(watcher) = self.watcher.take() else { return Ok(()) };
        let status = watcher.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?;
        if shows_output(status) {
            println!("\nThe output of `{name}`:");
            print!("{}", String::from_utf8_lossy(&about(&self.log, fs::read(&self.log))?));
        }
        if status.success() { Ok(()) } else { Err(Failure(format!("`{name}` failed ({status})"))) }
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // The command may have ended already, and its watcher with it.
        let _ = self.stop.send(());
        if let Some(watcher) = self.watcher.take() {
            let _ = watcher.join();
        }
    }
}

/// Records a command's time as soon as it ends, however busy the foreground is. A command that we stop gets no time.
fn watch(name: &'static str, mut child: Child, stop: &Receiver<()>) -> io::Result<ExitStatus> {
    let start = Instant::now();
    loop {
        if let Some(status) = child.try_wait()? {
            let duration = start.elapsed();
            let has_passed = status.success();
            // The foreground may be in the middle of a line.
            println!();
            times::record(Time { name, place: Place::Background, duration, has_passed });
            return Ok(status);
        }
        if stop.recv_timeout(POLL) != Err(RecvTimeoutError::Timeout) {
            child.kill()?;
            return child.wait();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::times::tests::recorded;

    #[test]
    fn a_job_that_fails_has_a_time() {
        let (_stop, stop_requests) = mpsc::channel();
        let child = program("false").spawn().expect("it starts");
        assert!(!watch("a job", child, &stop_requests).expect("it ends").success());
        assert_eq!(recorded("a job"), ["a job, in the background, failed"]);
    }

    #[test]
    fn a_job_that_is_stopped_ends_without_a_time() {
        let (stop, stop_requests) = mpsc::channel();
        let child = program("sleep").arg("600").spawn().expect("it starts");
        stop.send(()).expect("somebody listens");
        assert!(!watch("a server", child, &stop_requests).expect("it ends").success());
        assert_eq!(recorded("a server"), [""; 0]);
    }
}
