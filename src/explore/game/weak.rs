//! Finds the lines at which a pause or a fault breaks a program.

use super::{Action, Game, board::Board, position::next_line};
use crate::{
    explore::{
        model::{ModelProperty, PropertySet},
        search::Model,
    },
    ids::LockId,
    program::Program,
    time::Ms,
};

impl Game {
    /// The lines of the program, from 0, at which a pause or a fault breaks it. Empty if nothing does.
    ///
    /// A line is weak if some order breaks the program although leases expire only while their holder is at that line, and
    /// only its requests fail. If the program breaks without either, a line is weak if it's enough to hold one worker
    /// there while the other runs. If no single line is enough, the weak ones are those that the shortest break needs.
    #[must_use]
    pub fn weak_lines(&self) -> Vec<u32> {
        let Some(shortest) = self.shortest_break(&[]) else { return Vec::new() };
        let mut lines: Vec<u32> = self.scenario.steps.iter().map(|step| step.line).collect();
        lines.sort_unstable();
        lines.dedup();
        let mut weak = if self.breaks_at(None) {
            self.lines_to_hold_at()
        } else {
            lines.into_iter().filter(|line| self.breaks_at(Some(*line))).collect()
        };
        if weak.is_empty() {
            weak = self.lines_needed_by(&shortest);
        }
        weak.sort_unstable();
        weak.dedup();
        weak
    }

    /// Whether it breaks with expiries and faults only at this line or, for `None`, at no line.
    fn breaks_at(&self, line: Option<u32>) -> bool {
        let path = self.after(&[], |board| {
            self.search().shortest_path(&mut AtLine { board, program: &self.program, line })
        });
        path.is_some()
    }

    /// Holds each worker at each of its lines, lets the other run as far as it can, and then finishes both.
    fn lines_to_hold_at(&self) -> Vec<u32> {
        let mut lines = Vec::new();
        for (held, other) in [(0, 1), (1, 0)] {
            let mut schedule = Vec::new();
            loop {
                let tried = self.after(&schedule, |board| {
                    let line = next_line(board, &board.init_state(), held, &self.program)?;
                    for worker in [other, held, other] {
                        board.finish(worker);
                    }
                    Some((line, board.is_broken()))
                });
                let Some((line, is_broken)) = tried else { break };
                lines.extend(is_broken.then_some(line));
                schedule.push(Action::Step(held));
            }
        }
        lines
    }

    /// The lines at which this schedule lets a lease expire, has a request fail, or leaves a worker waiting.
    fn lines_needed_by(&self, schedule: &[Action]) -> Vec<u32> {
        let line_before = |place: usize| {
            self.after(&schedule[..place], |board| {
                let state = board.init_state();
                match (schedule[..place].last(), schedule[place]) {
                    (Some(Action::Step(last)), Action::Step(next)) if *last != next => {
                        next_line(board, &state, *last, &self.program)
                    }
                    (_, action) => disturbed_line(board, &state, action, &self.program),
                }
            })
        };
        (0..schedule.len()).filter_map(line_before).collect()
    }
}

/// The line of the worker that an expiry or a fault hits. `None` for a plain step, and for a holder that is done.
fn disturbed_line(board: &Board, state: &[u32], action: Action, program: &Program) -> Option<u32> {
    let worker = match action {
        Action::Step(_) => return None,
        Action::Fail(worker, _) => worker,
        Action::Expire => {
            let service = board.timed.world.service(Board::world_part(state));
            service.part.leases.holder(Ms::ZERO, LockId(0))?.holder.index()
        }
    };
    next_line(board, state, worker, program)
}

/// A board on which expiries and faults hit only one line.
struct AtLine<'b, 'w, 's> {
    board: &'b mut Board<'w, 's>,
    program: &'b Program,
    line: Option<u32>,
}

impl Model for AtLine<'_, '_, '_> {
    type Action = Action;
    type Property = ModelProperty;

    fn init_state(&self) -> Vec<u32> {
        self.board.init_state()
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Action>) {
        self.board.actions(state, actions);
        actions.retain(|action| {
            let line = disturbed_line(self.board, state, *action, self.program);
            line.is_none() || line == self.line
        });
    }

    fn next_state(&mut self, state: &mut [u32], action: Action) -> Option<PropertySet> {
        self.board.next_state(state, action)
    }

    fn is_fault(&self, action: Action) -> bool {
        self.board.is_fault(action)
    }

    fn violated_in(&self, state: &[u32], is_terminal: bool) -> PropertySet {
        self.board.violated_in(state, is_terminal)
    }

    fn bytes(&self) -> usize {
        self.board.bytes()
    }
}
