//! Prepares a program's scenario for a fault that loses the answer to a lock request, a `mint`, a raise or a read.

use super::{build::Scenario, needs::needs};
use crate::timeline::ast::{Action, LockFault, ReadHow, Span, Statement};

impl Scenario {
    pub(crate) fn let_answers_get_lost(&mut self) {
        self.may_lose_answers = true;
        for index in 0..self.own_steps {
            let (mut step, mut line) =
                (self.steps[index].clone(), self.timeline.lines[index].clone());
            let written = self.without_answer(&step.statement);
            let untimed = self.without_answer(&line.statement);
            let (Some(written), Some(untimed)) = (written, untimed) else { continue };
            step.statement = written;
            line.statement = untimed;
            line.number = u32::try_from(self.steps.len()).unwrap_or(u32::MAX);
            self.steps[index].unanswered = Some(self.steps.len());
            self.steps.push(step);
            self.timeline.lines.push(line);
        }
        // After a read without an answer, a worker still uses what it read before.
        for script in &mut self.scripts {
            script.needs = needs(&script.code, &self.steps, &self.timeline, true);
        }
    }

    /// What the simulator runs in place of a request whose answer gets lost, if that's another statement.
    fn without_answer(&self, statement: &Statement) -> Option<Statement> {
        let Statement::Do(client, action) = statement else { return None };
        let instead = match *action {
            Action::Ask(mut ask) => {
                ask.travel.reply_lost = true;
                ask.reply_delay = None;
                Action::Ask(ask)
            }
            Action::Read { lock, store, row, how: ReadHow::Fenced }
                if self.timeline.stores[store.index()].policy.value.is_fence() =>
            {
                Action::Raise { lock, store, row, token: None }
            }
            // The token is used up, and nobody has it.
            Action::Mint(lock) => {
                return Some(Statement::LockFault(
                    lock,
                    LockFault::Skip { by: 1 },
                    Span::default(),
                ));
            }
            _ => return None,
        };
        Some(Statement::Do(*client, instead))
    }
}
