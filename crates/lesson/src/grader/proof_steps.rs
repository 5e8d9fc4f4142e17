//! The steps of a claim's proof or its fix's, ready to be compared with the other's.

use super::{
    program::all_steps,
    step::{Step, What, steps},
};
use fencelab::{
    ids::LockId,
    program::Document,
    time::Ms,
    timeline::ast::{Action, AskKind, ReadHow, Statement, Timeline},
};

/// The steps of a timeline or a program, in the order in which they start.
pub struct ProofSteps<'d> {
    pub steps: Vec<Step>,
    pub timeline: &'d Timeline,
    pub is_program: bool,
}

impl<'d> ProofSteps<'d> {
    /// Of its writes and reads, only those count that reach one of these stores.
    pub fn of(document: &'d Document, stores: &[String]) -> Self {
        if let Some(program) = document.program() {
            let timeline = &program.statements().timeline;
            return Self { steps: all_steps(program, stores), timeline, is_program: true };
        }
        let timeline = &document.parsed().timeline;
        let starts = fencelab::run(timeline).starts;
        let mut steps = steps(document.parsed(), stores);
        steps.sort_by_key(|step| starts.get(step.line).copied().unwrap_or(Ms::MAX));
        Self { steps, timeline, is_program: false }
    }

    pub fn statement(&self, step: &Step) -> &Statement {
        &self.timeline.lines[step.line].statement
    }

    /// The locks that somebody asks for. The faults of any other would hit nobody.
    pub fn used_locks(&self) -> impl Iterator<Item = LockId> {
        self.timeline.lines.iter().filter_map(|line| match line.statement {
            Statement::Do(_, Action::Ask(ask)) if ask.kind == AskKind::Acquire => {
                Some(self.timeline.whole(ask.lock))
            }
            _ => None,
        })
    }

    /// The first write, job or cached read that the other text has less often. A `retry` may stand for a write.
    pub fn work_done_less_by(&self, other: &Self) -> Option<&Step> {
        self.steps.iter().find(|step| {
            let is_cached = matches!(
                self.statement(step),
                Statement::Do(_, Action::Read { how: ReadHow::Cache, .. })
            );
            let times = |text: &Self| {
                let retries = if step.written().is_some() {
                    text.count(&step.subject, |what| *what == What::Retry)
                } else {
                    0
                };
                retries + text.steps.iter().filter(|own| step.is_done_by(own)).count()
            };
            let is_work = is_cached || matches!(step.what, What::Write(_) | What::Job(..));
            is_work && times(other) < times(self)
        })
    }

    /// The first key that two clients' writes share. A store that keeps keys applies only one of them.
    pub fn shared_key(&self) -> Option<&str> {
        let keyed = || {
            self.timeline.lines.iter().filter_map(|line| match &line.statement {
                Statement::Do(client, Action::Write(write)) => Some((*client, write.key?)),
                _ => None,
            })
        };
        let (_, key) = keyed()
            .find(|(client, key)| keyed().any(|other| other.0 != *client && other.1 == *key))?;
        Some(&self.timeline.cast.keys[key.index()])
    }

    pub fn count(&self, subject: &str, is_counted: fn(&What) -> bool) -> usize {
        self.steps.iter().filter(|step| step.subject == subject && is_counted(&step.what)).count()
    }

    /// How many of these things a client has started before its step.
    pub fn count_before(&self, step: &Step, is_counted: fn(&What) -> bool) -> usize {
        let earlier = self.steps.iter().take_while(|other| !std::ptr::eq(*other, step));
        earlier.filter(|other| other.subject == step.subject && is_counted(&other.what)).count()
    }
}
