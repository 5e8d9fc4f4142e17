//! What can come next in an order.

use super::{Order, Stage};
use crate::{
    rule::{
        action::{Action, Move},
        clock::YEAR,
        judge::Judge,
    },
    server::lock_timeout::has_timeout,
};

/// A move that can come next.
#[derive(Clone, Copy)]
pub(in crate::server) struct Choice {
    pub(in crate::server) next: Move,
    /// It leaves a worker that could go on, or keeps that worker waiting for a long time.
    pub(in crate::server) is_pause: bool,
    /// That worker is about to commit, so that others may have to wait. Such a story is harder to read.
    pub(in crate::server) is_before_commit: bool,
}

impl Order<'_, '_> {
    /// The first one needs no pause and no fault. None are left at the end.
    pub(in crate::server) fn choices(&self, judge: &Judge) -> Vec<Choice> {
        if self.ending.is_forbidden || self.ending.job_ends.is_overwritten {
            return Vec::new();
        }
        let mut current =
            self.last.map(Action::worker).filter(|own| self.stages[*own] == Stage::Ready);
        let mut actions = self.actions(current);
        // A pause inside a statement has been counted, and another worker has to act in it.
        if let Some(paused) = current.take_if(|worker| self.runner.clients[*worker].is_gated) {
            actions.retain(|action| action.worker() != paused);
        }

        let mut choices = Vec::new();
        for action in actions {
            let is_pause = current.is_some_and(|current| current != action.worker());
            if !is_pause || !self.is_only_a_later_start(action) {
                let is_before_commit = is_pause
                    && current
                        .is_some_and(|current| self.runner.clients[current].query().is_none());
                choices.push(Choice { next: action.at_once(), is_pause, is_before_commit });
            }
        }
        if choices.is_empty() {
            return self.retries(judge);
        }
        // Until somebody reads the clock, only what the setup has made can expire.
        let may_expire = self.has_read_clock
            || self.runner.context.has_timed_setup
            || judge.late_start_matters();
        let long = choices.iter().filter_map(|choice| {
            let with_expiry = self.after_long_pause(*choice).filter(|_| may_expire);
            self.after_timeout(*choice).or(with_expiry)
        });
        let long: Vec<_> = long.collect();
        [choices, long].concat()
    }

    /// `current` has acted last, and could go on.
    fn actions(&self, current: Option<usize>) -> Vec<Action> {
        let mut actions = Vec::new();
        for worker in current.into_iter().chain(self.started.iter().rev().copied()) {
            if self.stages[worker] == Stage::Ready && !actions.contains(&Action::Step(worker)) {
                actions.extend(self.steps_of(worker));
            }
        }
        if self.may_overlap() || self.running().is_empty() {
            let waiting =
                self.workers_at(Stage::NotStarted).filter(|worker| self.may_start(*worker));
            actions.extend(waiting.map(Action::Acquire));
        }
        actions
    }

    pub(super) fn may_overlap(&self) -> bool {
        !self.runner.exercise.has_lock_service() || !self.settings.assumptions.short_pauses
    }

    fn retries(&self, judge: &Judge) -> Vec<Choice> {
        let ran_once: Vec<_> =
            self.workers_at(Stage::Succeeded).chain(self.workers_at(Stage::Failed)).collect();
        let workers = judge.next_retries(self.workers_at(Stage::Failed).collect(), &ran_once);
        let mut moves: Vec<_> = workers
            .into_iter()
            .flat_map(|worker| self.timing.retries(worker, self.runner))
            .collect();
        // Whether time passes is decided once, for all retries.
        moves.retain(|next| {
            !self.is_retrying
                || next.wait.is_none() == self.timing.retries_at_once
                || self.runner.clock.is_none()
        });
        moves
            .into_iter()
            .map(|next| Choice { next, is_pause: false, is_before_commit: false })
            .collect()
    }

    /// A pause before a worker's first statement matters only if a newer token is granted in it,
    /// or if the worker has read its clock for that statement.
    fn is_only_a_later_start(&self, next: Action) -> bool {
        let Some(Action::Acquire(worker)) = self.last else { return false };
        let grants_token =
            self.runner.exercise.has_lock_service() && matches!(next, Action::Acquire(_));
        !grants_token && !self.may_have_read_clock(worker)
    }

    fn may_have_read_clock(&self, worker: usize) -> bool {
        let uses_now = self.runner.clients[worker].query().is_some_and(|query| query.uses_now);
        uses_now && self.runner.clock.is_some() && !self.settings.assumptions.short_pauses
    }

    fn steps_of(&self, worker: usize) -> Vec<Action> {
        let assumptions = self.settings.assumptions;
        let mut actions = vec![Action::Step(worker)];
        if self.timing.is_paused(worker) && self.may_have_read_clock(worker) {
            actions.push(Action::StaleStep(worker, 1));
        }
        if self.may_pause_inside(worker) {
            actions.push(Action::PauseInside(worker));
        }
        if self.faults < assumptions.faults && self.runner.clients[worker].is_about_to_commit() {
            actions.extend(assumptions.lost_answers.then_some(Action::LoseAnswer(worker)));
            actions.extend(assumptions.crashes.then_some(Action::Crash(worker)));
        }
        actions
    }

    /// Of workers with the same role and request, it doesn't matter which one starts first.
    fn may_start(&self, worker: usize) -> bool {
        let (workers, steps_of) = (&self.runner.exercise.workers, &self.runner.plan.steps_of);
        let mut earlier = self.workers_at(Stage::NotStarted).take_while(|other| *other < worker);
        !earlier.any(|other| {
            workers[other].values == workers[worker].values && steps_of[other] == steps_of[worker]
        })
    }

    /// The same choice with time passing before it, if that can change anything. It can't until
    /// somebody reads the clock, so time passes only right before a reading. If the workers have
    /// switched since the last reading, that switch was the long pause, and no further one counts.
    fn after_long_pause(&self, choice: Choice) -> Option<Choice> {
        let clock = self.runner.clock?;
        // A pause inside a statement is the server's own, and so a short one.
        let is_inside = self.runner.clients.iter().any(|client| client.is_gated);
        if is_inside || !self.timing.allows_long_pause(self.runner.exercise, self.settings.pauses) {
            return None;
        }
        let (action, is_short) = (choice.next.action, self.settings.assumptions.short_pauses);
        let is_worth_trying = match action {
            Action::Acquire(_) => is_short && self.running().is_empty(),
            Action::StaleStep(..) | Action::RunAgain(_) => false,
            Action::Step(worker)
            | Action::PauseInside(worker)
            | Action::LoseAnswer(worker)
            | Action::Crash(worker) => !is_short && self.reads_clock(worker),
        };
        let is_free = self.has_switched || self.is_switch(action);
        is_worth_trying.then(|| Choice {
            next: action.after(clock.long_pause),
            is_pause: choice.is_pause || !is_free,
            ..choice
        })
    }

    /// The same choice, but its `GET_LOCK` waits in vain. The lock's holder is paused anyway, so no further pause counts.
    fn after_timeout(&self, choice: Choice) -> Option<Choice> {
        let exercise = self.runner.exercise;
        let action = choice.next.action;
        if !self.may_time_out(action)
            || !self.timing.allows_long_pause(exercise, self.settings.pauses)
        {
            return None;
        }
        let on_clock = self.runner.clock.map(|clock| clock.long_pause);
        let pause = on_clock.or(exercise.longest_pause).unwrap_or(YEAR);
        Some(Choice { next: action.after(pause), ..choice })
    }

    /// Whether this action sends a `GET_LOCK` with a timeout, while another worker may hold that lock.
    pub(super) fn may_time_out(&self, action: Action) -> bool {
        let (Action::Step(worker) | Action::LoseAnswer(worker) | Action::Crash(worker)) = action
        else {
            return false;
        };
        let query = self.runner.clients[worker].query();
        !self.settings.assumptions.short_pauses
            && self.running() != [worker]
            && query.is_some_and(|query| has_timeout(&query.statement.written))
    }

    /// Whether this worker's next message reads the clock, or the queries that judge it do.
    pub(super) fn reads_clock(&self, worker: usize) -> bool {
        let judges = self.runner.clock.is_some_and(|clock| clock.judges);
        self.runner.clients[worker].query().is_some_and(|query| query.reads_clock || judges)
    }

    pub(super) fn is_switch(&self, action: Action) -> bool {
        self.last.map(Action::worker) != Some(action.worker())
    }
}
