//! Turns a player's actions into the moves of the timed model, so that nobody can play an order that doesn't fit the lengths.

use super::{
    action::{Action, Fault},
    terms::Terms,
};
use crate::{
    explore::{
        model::{Choice, Kind, Mishap, ModelProperty, Pending, PropertySet, World},
        search::Model,
        timed::{Pace, Timed},
    },
    sim::Task,
};

/// A game that is being played. As a model, it starts where the player is.
pub(super) struct Board<'w, 's> {
    pub(super) timed: Timed<'w, 's>,
    terms: &'w Terms,
    state: Vec<u32>,
    /// The moves of each action so far.
    pub(super) choices: Vec<Vec<Choice>>,
}

/// The last word of a state: whether it's broken. That ends the game.
const BROKEN: u32 = 1;

impl<'w, 's> Board<'w, 's> {
    pub(super) fn new(world: &'w mut World<'s>, terms: &'w Terms) -> Self {
        let timed = Timed::new(world, Pace::Any);
        let mut board = Self { state: timed.init_state(), timed, terms, choices: Vec::new() };
        let is_broken =
            board.timed.violated_in(&board.state, false).contains(terms.stake.property());
        board.state.push(is_broken.into());
        board
    }

    /// `None` if the action isn't possible. Nothing has changed then.
    pub(super) fn play(&mut self, action: Action) -> Option<()> {
        let mut state = self.state.clone();
        let choices = self.make(&mut state, action)?;
        self.choices.push(choices);
        self.state = state;
        Some(())
    }

    pub(super) fn is_broken(&self) -> bool {
        self.state.last() == Some(&BROKEN)
    }

    /// Runs a worker as far as it can go alone. A lease expires only if it has to. Returns the actions.
    pub(super) fn finish(&mut self, worker: usize) -> Vec<Action> {
        let mut played = Vec::new();
        while !self.is_done(worker) {
            let mut actions = [Action::Step(worker), Action::Expire].into_iter();
            let Some(action) = actions.find(|action| self.play(*action).is_some()) else { break };
            played.push(action);
        }
        played
    }

    fn is_done(&self, worker: usize) -> bool {
        let world = &self.timed.world;
        world.actor(self.world_state(), worker).is_over(world.rules.scenario)
    }

    pub(super) fn world_state(&self) -> &[u32] {
        Self::world_part(&self.state)
    }

    /// The part of a board's state that belongs to its world.
    pub(super) fn world_part(state: &[u32]) -> &[u32] {
        &state[1..state.len() - 1]
    }

    pub(super) fn possible(&mut self) -> Vec<Action> {
        let (state, mut actions) = (self.init_state(), Vec::new());
        self.actions(&state, &mut actions);
        actions.retain(|action| self.next_state(&mut state.clone(), *action).is_some());
        actions
    }

    fn make(&mut self, state: &mut [u32], action: Action) -> Option<Vec<Choice>> {
        let (broken, state) = state.split_last_mut().filter(|it| *it.0 != BROKEN)?;
        let (worker, mut mishap) = match action {
            Action::Step(worker) => (Some(worker), None),
            Action::Fail(worker, fault) => (Some(worker), Some(fault.mishap())),
            Action::Expire => (None, None),
        };
        let mut next = Some(self.find(state, worker, |kind, task| {
            matches!(kind, Kind::Step | Kind::Pass(..)) || matches!(task, Some(Task::EndJob { .. }))
        })?);
        let mut choices = Vec::new();
        let mut violated = PropertySet::EMPTY;
        while let Some(choice) = next {
            violated |= self.timed.next_state(state, choice)?;
            choices.push(choice);
            next = self.delivery(state, worker, &mut mishap);
        }
        let world = &self.timed.world;
        let scenario = world.rules.scenario;
        let is_end = (0..scenario.scripts.len())
            .all(|it| world.actor(Timed::location(state), it).is_over(scenario));
        violated |= self.timed.violated_in(state, is_end);
        *broken = violated.contains(self.terms.stake.property()).into();
        mishap.is_none().then_some(choices)
    }

    /// The next move of a request or an answer that is on its way. Takes the mishap if it fits that move.
    fn delivery(
        &self,
        state: &[u32],
        worker: Option<usize>,
        mishap: &mut Option<Mishap>,
    ) -> Option<Choice> {
        let with = |wanted: Option<Mishap>| {
            self.find(state, worker, |kind, task| match (kind, task) {
                (_, Some(Task::EndJob { .. } | Task::RenewForJob(_))) => false,
                (Kind::Pending(_, own), _) => own == wanted,
                _ => kind == Kind::Hear && wanted.is_none(),
            })
        };
        with(*mishap).inspect(|_| *mishap = None).or_else(|| with(None))
    }

    /// The first such move of a worker or, without one, of the lock service.
    fn find(
        &self,
        state: &[u32],
        worker: Option<usize>,
        is_it: impl Fn(Kind, Option<&Pending>) -> bool,
    ) -> Option<Choice> {
        let (world, mut choices) = (&self.timed.world, Vec::new());
        self.timed.actions(state, &mut choices);
        choices.into_iter().find(|choice| {
            let next = world.move_of(*choice);
            let task = match (next.kind, next.actor) {
                (Kind::Pending(place, _), Some(it)) => {
                    world.actor(Timed::location(state), it).pending.get(place)
                }
                _ => None,
            };
            next.actor == worker && is_it(next.kind, task)
        })
    }
}

impl Model for Board<'_, '_> {
    type Action = Action;
    type Property = ModelProperty;

    fn init_state(&self) -> Vec<u32> {
        self.state.clone()
    }

    fn actions(&self, _: &[u32], actions: &mut Vec<Action>) {
        let workers = 0..self.timed.world.rules.scenario.scripts.len();
        actions.extend(workers.clone().map(Action::Step));
        actions.push(Action::Expire);
        let fail = |fault: &Fault| {
            let fault = *fault;
            workers.clone().map(move |worker| Action::Fail(worker, fault))
        };
        actions.extend(self.terms.faults.iter().flat_map(fail));
    }

    fn next_state(&mut self, state: &mut [u32], action: Action) -> Option<PropertySet> {
        self.make(state, action).map(|_| PropertySet::EMPTY)
    }

    fn is_fault(&self, action: Action) -> bool {
        matches!(action, Action::Fail(..))
    }

    fn violated_in(&self, state: &[u32], _: bool) -> PropertySet {
        if state.last() == Some(&BROKEN) {
            self.terms.stake.property().into()
        } else {
            PropertySet::EMPTY
        }
    }

    fn bytes(&self) -> usize {
        self.timed.bytes()
    }
}
