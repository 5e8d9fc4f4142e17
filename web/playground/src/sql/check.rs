//! A script, and what the checker has said about it.

use super::reply::Reply;
use fencelab_sql_json::Example;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Progress {
    #[default]
    Idle,
    Running,
    /// The reader has stopped the check.
    Stopped,
}

#[derive(Clone)]
pub enum CheckAct {
    Edit(String),
    Start,
    Stop,
    Hear(Rc<Reply>),
    /// Shows this many events of the order that breaks it.
    Replay(usize),
}

#[derive(Clone, Default)]
pub struct Check {
    pub script: String,
    pub progress: Progress,
    /// Counts the checks that were started.
    pub starts: u32,
    pub verdict: Option<Rc<Reply>>,
    /// The script or its assumptions have changed since the verdict.
    pub is_outdated: bool,
    pub replayed: usize,
}

impl Check {
    pub fn new(script: String) -> Self {
        Self { script, ..Self::default() }
    }

    /// Returns whether it has ended a check. A verdict that comes after a change ends none: it's about an earlier script.
    pub fn apply(&mut self, act: CheckAct) -> bool {
        let was_running = self.progress == Progress::Running;
        match act {
            CheckAct::Edit(script) => {
                self.script = script;
                self.outdate();
            }
            CheckAct::Start => {
                self.progress = Progress::Running;
                self.starts += 1;
                self.verdict = None;
            }
            CheckAct::Stop if was_running => {
                self.progress = Progress::Stopped;
                return true;
            }
            CheckAct::Hear(verdict) if was_running => {
                self.progress = Progress::Idle;
                self.verdict = Some(verdict);
                self.is_outdated = false;
                self.replayed = 0;
                return true;
            }
            CheckAct::Stop | CheckAct::Hear(_) => {}
            CheckAct::Replay(shown) => {
                self.replayed = shown.min(self.example().map_or(0, |example| example.events.len()));
            }
        }
        false
    }

    /// Why it was wrong helps with the fix, but "safe" must never stand beside another script.
    pub fn outdate(&mut self) {
        self.verdict.take_if(|verdict| verdict.is_safe());
        self.is_outdated = true;
        self.progress = Progress::Idle;
    }

    /// Puts in a script that the verdict has nothing to do with.
    pub fn replace(&mut self, script: String) {
        *self = Self { starts: self.starts, ..Self::new(script) };
    }

    /// The verdict, if it's about the script as it is now.
    pub fn current_verdict(&self) -> Option<&Reply> {
        self.verdict.as_deref().filter(|_| !self.is_outdated)
    }

    pub fn example(&self) -> Option<&Example> {
        self.verdict.as_ref()?.example()
    }
}
