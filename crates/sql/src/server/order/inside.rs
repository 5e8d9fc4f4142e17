//! Holds a worker's statement at its [`gate`], while other workers go on.

use super::{Order, Stage};
use crate::{
    rule::{action::Action, limit::Halt},
    server::{client::Message, gate, vendor::Lookup},
};

impl Order<'_, '_> {
    /// An order has at most one such pause, and only while another worker could act in it.
    pub(super) fn may_pause_inside(&self, worker: usize) -> bool {
        let Message::Query(place) = self.runner.clients[worker].message else { return false };
        let mut others = self.workers_at(Stage::Ready).chain(self.workers_at(Stage::NotStarted));
        self.paused_inside.is_none()
            && self.may_overlap()
            && others.any(|other| other != worker)
            && self.runner.context.can_pause_inside[place]
    }

    pub(super) fn pause_inside(&mut self, worker: usize) -> Result<(), Halt> {
        let id = self.runner.clients[worker].id;
        self.paused_inside = Some(worker);
        self.runner.tables.monitor().ask(&gate::close(id))?;
        self.runner.clients[worker].is_gated = true;
        self.send(Action::Step(worker), false)?;
        self.await_senders()?;

        // Before its gate, the statement may fail, or wait for a table that another worker has locked.
        if !self.has_sent(worker) || !self.waits(&[worker], Lookup::AllWaits)?.is_empty() {
            self.open_gate(worker)?;
            return self.settle(worker);
        }
        self.stages[worker] = Stage::Ready;
        if let Some(recorder) = &mut self.recorder {
            recorder.pause_inside(worker, &self.runner.clients[worker]);
        }
        Ok(())
    }

    /// Lets the paused statement run to its end, or until it waits for a lock.
    pub(super) fn resume(&mut self, action: Action) -> Result<(), Halt> {
        let worker = action.worker();
        if let Some(recorder) = &mut self.recorder {
            recorder.switch_to(worker);
        }
        self.stages[worker] = Stage::Sent(action);
        self.open_gate(worker)?;
        self.settle(worker)
    }

    /// After its pause, a worker may find that its job is gone, and write nothing. The next job is
    /// then only late: a real worker polls again, as a rejected one does here.
    pub(super) fn has_to_poll_again(&self, worker: usize) -> bool {
        self.paused_inside == Some(worker) && !self.has_written[worker] && !self.is_retrying
    }

    fn open_gate(&mut self, worker: usize) -> Result<(), Halt> {
        let client = &mut self.runner.clients[worker];
        client.is_gated = false;
        self.runner.tables.monitor().ask(&gate::open(client.id))?;
        Ok(())
    }
}
