//! A program in which a person picks each action: the model of a level.
//!
//! A step is one statement of a worker, with its answer. A job or a `wait` takes two: its start and its end.
//!
//! ```
//! use fencelab::explore::game::{Action, Game, Stake, Terms};
//!
//! let text = "lock L\nworker A, B:\n  acquire\n  release unchecked\n";
//! let game = Game::new(text, Terms::new(Stake::ForeignRelease, false, Vec::new())).unwrap();
//! let schedule = [Action::Step(0), Action::Expire, Action::Step(1)];
//! assert_eq!(game.shortest_break(&schedule), Some(vec![Action::Step(0)]));
//! ```

mod action;
mod board;
mod position;
mod terms;
mod weak;

pub use action::{Action, Fault, schedule_from_text, schedule_to_text};
pub use position::{Doing, Position, WorkerState};
pub use terms::{Stake, Terms};

use super::{
    example::{Wanted, confirmed_example, find, with_missed_goal},
    findings::Answer,
    model::{Choice, ModelProperty, PropertySet, Rules, World},
    scenario::{Reductions, Scenario, of_program},
    search::{Interned, Model, Search},
    timed::Pace,
};
use crate::{
    program::{self, Program},
    run::run,
    sim::{Event, EventKind},
    time::Ms,
    timeline::{ast::Timeline, parse},
    verdict::Impact,
};
use board::Board;
use std::ops::ControlFlow;

/// How many positions a game may have. A hint may have to visit them all, on a phone.
pub const POSITIONS_MAX: u32 = 5_000;

/// How many places for the stall [`Game::overtaken`] considers. It runs on the page's own thread, so it has to be quick.
const STALLS_MAX: usize = 12;

/// A program, and what the player may do to it.
pub struct Game {
    program: Program,
    scenario: Scenario,
    terms: Terms,
}

impl Game {
    /// `None` if the text isn't a program without errors.
    #[must_use]
    pub fn new(text: &str, terms: Terms) -> Option<Self> {
        let program = program::parse(text).program()?.clone();
        Some(Self { scenario: of_program(&program), program, terms })
    }

    /// The locks, stores and names of the program.
    #[must_use]
    pub fn scene(&self) -> &Timeline {
        &self.scenario.timeline
    }

    fn world(&self, reductions: Reductions) -> World<'_> {
        let options = self.terms.options();
        let fault_kinds = self.terms.fault_kinds();
        World::new(Rules { scenario: &self.scenario, options, fault_kinds, reductions })
    }

    /// Makes these actions, and then looks at the board. `None` if one of them isn't possible.
    fn after<T>(
        &self,
        schedule: &[Action],
        look: impl FnOnce(&mut Board) -> Option<T>,
    ) -> Option<T> {
        // The player may start either worker, and sees values that no longer matter.
        let mut world = self.world(Reductions { remember: true, ..Reductions::NONE });
        let mut board = Board::new(&mut world, &self.terms);
        schedule.iter().try_for_each(|action| board.play(*action))?;
        look(&mut board)
    }

    /// Where this schedule leads. `None` if it isn't possible.
    #[must_use]
    pub fn position(&self, schedule: &[Action]) -> Option<Position> {
        self.after(schedule, |board| Position::of(board, &self.program))
    }

    /// The schedule as a timeline that the simulator has confirmed, and the time of its last action. `None` if it's empty,
    /// or no times fit it.
    #[must_use]
    pub fn timeline(&self, schedule: &[Action]) -> Option<(String, Ms)> {
        self.after(schedule, |board| {
            let (choices, is_broken): (Vec<Choice>, _) =
                (board.choices.concat(), board.is_broken());
            let stake = self.terms.stake.property();
            choices.first()?;
            let is_right = |violated: PropertySet| !is_broken || violated.contains(stake);
            let example = confirmed_example(board.timed.world, &choices, Pace::Any, is_right)?;
            Some((with_missed_goal(&example.text), example.last_time()))
        })
    }

    /// The fewest further actions that break it. `None` if none do.
    #[must_use]
    pub fn shortest_break(&self, schedule: &[Action]) -> Option<Vec<Action>> {
        self.after(schedule, |board| self.search().shortest_path(board))
    }

    /// A search of the positions for one in which the game is broken.
    fn search(&self) -> Search<ModelProperty> {
        Search { wanted: self.terms.stake.property().into(), states_max: POSITIONS_MAX }
    }

    /// The explorer's answer about what's at stake. It also tries what a player can't, such as a message that's on its way
    /// while another worker acts. The search stops after `states_max` states.
    #[must_use]
    pub fn answer(&self, states_max: u32) -> Answer {
        let mut world = self.world(Reductions::ALL);
        world.rules.options.states_max = states_max;
        let wanted = Wanted::only(self.terms.stake.property().into());
        let found = find(&mut world, wanted, &mut |_| ControlFlow::Continue(()));
        if !found.discoveries.is_empty() {
            Answer::Broken
        } else if found.searched.complete && found.undecided.is_empty() {
            Answer::Safe
        } else {
            Answer::Stopped
        }
    }

    /// The schedule in which each worker starts when the one before it is done. A lease expires only if it has to.
    #[must_use]
    pub fn in_turn(&self) -> Vec<Action> {
        let played = self.after(&[], |board| {
            Some((0..self.scenario.scripts.len()).flat_map(|worker| board.finish(worker)).collect())
        });
        played.unwrap_or_default()
    }

    /// A timeline in which the first worker stalls until the others are done, and a store then rejects its write. The
    /// worker stalls as late as possible. `None` if there's no such order without harm, or if that worker is rejected
    /// even when it doesn't stall.
    ///
    /// ```
    /// use fencelab::explore::game::{Game, Stake, Terms};
    ///
    /// let text = "lock L\nstore S  accepts token >= seen\nworker A, B:\n  acquire\n  write \"x\"\n";
    /// let game = Game::new(text, Terms::new(Stake::Goals, false, Vec::new())).unwrap();
    /// assert!(game.overtaken().unwrap().contains("A pause"));
    /// ```
    #[must_use]
    pub fn overtaken(&self) -> Option<String> {
        if self.blocks_first_worker(&self.program.in_turn()) {
            return None;
        }
        self.stalls().find(|text| self.blocks_first_worker(text))
    }

    /// The timelines in which the first worker stalls until the others are done, and what's at stake holds. The latest
    /// stall comes first.
    pub fn stalls(&self) -> impl Iterator<Item = String> {
        let own = self.after(&[], |board| Some(board.finish(0))).unwrap_or_default();
        (1..own.len().min(STALLS_MAX)).rev().filter_map(move |done| {
            let before = &own[..done];
            let rest: Vec<Action> = self.after(before, |board| {
                let others_first = (1..self.scenario.scripts.len()).chain([0]);
                let rest = others_first.flat_map(|worker| board.finish(worker)).collect();
                (!board.is_broken()).then_some(rest)
            })?;
            let (text, _) = self.timeline(&[before, &rest].concat())?;
            Some(text)
        })
    }

    fn blocks_first_worker(&self, text: &str) -> bool {
        let timeline = parse(text).timeline;
        let run = run(&timeline);
        let is_first = |client| timeline.cast.client(client).raw() == self.scene().cast.clients[0];
        let is_rejected = |event: &Event| match event.kind {
            EventKind::WriteRejected { request, .. } => is_first(request.client),
            _ => false,
        };
        run.outcome.impact() != Impact::Harm && run.events.iter().any(is_rejected)
    }

    /// Schedules that, between them, make every action in every position. `None` beyond [`POSITIONS_MAX`].
    #[must_use]
    pub fn schedules(&self) -> Option<Vec<Vec<Action>>> {
        self.after(&[], |board| {
            let (mut seen, mut count, mut all) = (Interned::default(), 0, Vec::new());
            let mut open = vec![(board.init_state(), Vec::new())];
            while let Some((state, schedule)) = open.pop() {
                let (before, mut actions) = (open.len(), Vec::new());
                if seen.number(state.clone()) == count {
                    count = Some(count + 1).filter(|it| *it <= POSITIONS_MAX)?;
                    board.actions(&state, &mut actions);
                }
                // The last comes off the stack first. So the first worker's schedules reach every position that they can.
                for action in actions.into_iter().rev() {
                    let mut next = state.clone();
                    if board.next_state(&mut next, action).is_some() {
                        open.push((next, [&schedule[..], &[action]].concat()));
                    }
                }
                if open.len() == before {
                    all.push(schedule);
                }
            }
            Some(all)
        })
    }
}
