//! Says how long each step and each background job took: once when it ends, and again in a table at the end of a run.

use crate::run::Outcome;
use std::{
    sync::{Mutex, PoisonError},
    time::{Duration, Instant},
};

/// Where a piece of work ran.
#[derive(Clone, Copy)]
pub enum Place {
    Foreground,
    Background,
}

/// A piece of work that has ended.
pub struct Time {
    pub name: &'static str,
    pub place: Place,
    pub duration: Duration,
    pub has_passed: bool,
}

/// In the order in which they ended. Background jobs add theirs from other threads.
static TIMES: Mutex<Vec<Time>> = Mutex::new(Vec::new());

/// Does the work in the foreground, and records its time, also if it fails.
pub fn measure<T>(name: &'static str, work: impl FnOnce() -> Outcome<T>) -> Outcome<T> {
    let start = Instant::now();
    let result = work();
    let duration = start.elapsed();
    record(Time { name, place: Place::Foreground, duration, has_passed: result.is_ok() });
    result
}

/// Prints a time, and keeps it for [`print_table`].
pub fn record(time: Time) {
    println!("-- {}", time.line().trim_start());
    TIMES.lock().unwrap_or_else(PoisonError::into_inner).push(time);
}

/// Prints all recorded times, below that of the whole run.
pub fn print_table(total: Duration) {
    println!("\nThe run took {:.0} s:", total.as_secs_f32());
    for time in TIMES.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        println!("{}", time.line());
    }
}

impl Time {
    fn line(&self) -> String {
        let place = match self.place {
            Place::Foreground => "",
            Place::Background => ", in the background",
        };
        let result = if self.has_passed { "" } else { ", failed" };
        format!("{:>7.1} s  {}{place}{result}", self.duration.as_secs_f32(), self.name)
    }
}

#[cfg(test)]
pub mod tests {
    use super::*;
    use crate::run::Failure;

    /// The recorded lines with this name, without their times.
    pub fn recorded(name: &str) -> Vec<String> {
        let times = TIMES.lock().expect("no test panics with the lock");
        let lines = times.iter().filter(|time| time.name == name).map(Time::line);
        lines.filter_map(|line| Some(line.split_once(" s  ")?.1.to_owned())).collect()
    }

    #[test]
    fn a_step_has_a_time_whether_it_passes_or_fails() {
        assert!(measure("a step", || Ok(())).is_ok());
        assert!(measure::<()>("a step", || Err(Failure("no".to_owned()))).is_err());
        assert_eq!(recorded("a step"), ["a step", "a step, failed"]);
    }
}
