//! Finds the closest order that works, next to an example that doesn't: one step happens earlier or later.

use super::{
    confirm::{Example, confirmed_example},
    discovery::Discovery,
};
use crate::{
    explore::{
        findings::Near,
        model::{Choice, Kind, Move, PropertySet, Rules, World},
        scenario::{Options, Printer, Scenario, travel_of},
        search::Model,
        timed::Pace,
    },
    time::Ms,
    timeline::ast::{Action, Statement},
};
use std::cmp::Reverse;

/// In a longer order, nobody would see the difference.
const MOVES_MAX: usize = 40;

/// The order that works and differs least from a discovery, which was made in `world`.
///
/// The options that were `asked` for may allow longer pauses than those of `world`, and an order that works can need them.
pub(crate) fn near(world: &mut World, discovery: &Discovery, asked: Options) -> Option<Near> {
    if discovery.path.len() > MOVES_MAX {
        return None;
    }
    let broken = Broken {
        moves: discovery.path.iter().map(|choice| ChosenMove::of(world, *choice)).collect(),
        times: &discovery.example.as_ref()?.times,
        wrong: PropertySet::wrong_in_run(&world.rules.scenario.timeline),
    };
    if let Some(near) = broken.closest(world, move_alone) {
        return Some(near);
    }

    // The number of faults stays, because another would give the same order other moves.
    let options = Options { faults: world.rules.options.faults, ..asked };
    let asked_world = &mut World::new(Rules { options, ..world.rules });
    broken
        .closest(asked_world, move_alone)
        .or_else(|| broken.closest(asked_world, move_with_client))
}

/// What a [`Choice`] stands for. A choice is a number that only one state of one world knows, while this can be looked
/// up in another.
#[derive(Clone, Copy, PartialEq, Eq)]
struct ChosenMove {
    made: Move,
    variant: u32,
}

impl ChosenMove {
    fn of(world: &World, choice: Choice) -> Self {
        Self { made: world.move_of(choice), variant: choice.variant }
    }
}

/// A move is taken from one position of an order, and put at another.
#[derive(Clone, Copy)]
struct Displacement {
    from: usize,
    to: usize,
}

impl Displacement {
    /// Every displacement in an order of this length: the shortest first and, of those, the latest move first.
    fn all(length: usize) -> Vec<Self> {
        let mut all = Vec::new();
        for distance in 1..length {
            for from in (0..length).rev() {
                if from >= distance {
                    all.push(Self { from, to: from - distance });
                }
                if from + distance < length {
                    all.push(Self { from, to: from + distance });
                }
            }
        }
        all
    }

    fn is_earlier(self) -> bool {
        self.to < self.from
    }

    /// The positions of the move and of all that it passes.
    fn span(self) -> std::ops::RangeInclusive<usize> {
        self.from.min(self.to)..=self.from.max(self.to)
    }
}

fn move_alone(moves: &mut Vec<ChosenMove>, displacement: Displacement) {
    let moved = moves.remove(displacement.from);
    moves.insert(displacement.to, moved);
}

/// A client's steps keep their order, so the move takes along those of its client that it would pass.
fn move_with_client(moves: &mut Vec<ChosenMove>, displacement: Displacement) {
    let client = moves[displacement.from].made.actor;
    let (own, others): (Vec<ChosenMove>, Vec<ChosenMove>) =
        moves[displacement.span()].iter().partition(|chosen| chosen.made.actor == client);
    let reordered = if displacement.is_earlier() { [own, others] } else { [others, own] };
    moves.splice(displacement.span(), reordered.concat());
}

/// The order of an example that goes wrong.
struct Broken<'b> {
    moves: Vec<ChosenMove>,
    times: &'b [Ms],
    wrong: PropertySet,
}

/// The same moves in an order that works.
struct Working {
    moves: Vec<ChosenMove>,
    example: Example,
}

/// How a step's time in the order that works differs from its time in the example.
struct Shift {
    step: usize,
    is_earlier: bool,
    length: Ms,
}

impl Broken<'_> {
    fn closest(
        &self,
        world: &mut World,
        reorder: fn(&mut Vec<ChosenMove>, Displacement),
    ) -> Option<Near> {
        let scenario = world.rules.scenario;
        for displacement in Displacement::all(self.moves.len()) {
            // The answer names the step that differs, so that has to be a step of the text, and no expiry or fault.
            let moved = self.moves[displacement.from].made;
            if moved.step.is_none() || !matches!(moved.kind, Kind::Step | Kind::Pending(..)) {
                continue;
            }

            let mut moves = self.moves.clone();
            reorder(&mut moves, displacement);
            let Some(working) = self.working(world, moves) else { continue };
            let Some(shift) = self.clearest_shift(scenario, displacement, &working) else {
                continue;
            };
            let step = without_times(scenario, shift.step);
            return Some(Near { text: working.example.text, step, is_earlier: shift.is_earlier });
        }
        None
    }

    /// `None` unless the moves are possible in this order, and nothing goes wrong in the model or in the simulator.
    fn working(&self, world: &mut World, moves: Vec<ChosenMove>) -> Option<Working> {
        let is_right = |violated: PropertySet| !violated.intersects(self.wrong);
        let mut state = world.init_state();
        let mut path = Vec::new();

        for wanted in &moves {
            let mut choices = Vec::new();
            world.actions(&state, &mut choices);
            let choice =
                choices.into_iter().find(|choice| ChosenMove::of(world, *choice) == *wanted)?;
            if !is_right(world.next_state(&mut state, choice)?) {
                return None;
            }
            path.push(choice);
        }
        if !is_right(world.violated_in(&state, true)) {
            return None;
        }

        let example = confirmed_example(world, &path, Pace::Any, is_right)?;
        Some(Working { moves, example })
    }

    /// The step whose new time a reader would see. Moving one step before another may leave it at its time, and delay the
    /// other one instead.
    fn clearest_shift(
        &self,
        scenario: &Scenario,
        displacement: Displacement,
        working: &Working,
    ) -> Option<Shift> {
        let shift_at = |position: usize| self.shift(scenario, position, working);
        let own = shift_at(displacement.from);
        if own.as_ref().is_some_and(|shift| shift.is_earlier == displacement.is_earlier()) {
            return own;
        }
        // The longest shift counts and, of equally long ones, the first.
        displacement.span().filter_map(shift_at).min_by_key(|shift| Reverse(shift.length))
    }

    /// `None` if the move at this position keeps its time, or if no line shows that time, as for the end of a job.
    fn shift(&self, scenario: &Scenario, position: usize, working: &Working) -> Option<Shift> {
        let chosen = self.moves[position];
        let step = chosen.made.step?;
        if chosen.made.kind != Kind::Step && scenario.steps[step].job().is_some() {
            return None;
        }

        let before = self.times[position];
        let new_position = working.moves.iter().position(|other| *other == chosen)?;
        let after = working.example.times[new_position];
        let length = Ms(after.0.abs_diff(before.0));
        (after != before).then_some(Shift { step, is_earlier: after < before, length })
    }
}

fn without_times(scenario: &Scenario, step: usize) -> String {
    let mut statement = scenario.steps[step].statement.clone();
    if let Statement::Do(_, action) = &mut statement {
        if let Some(travel) = travel_of(action) {
            travel.delay = None;
            travel.copy = None;
        }
        if let Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) = action {
            guarded.gap = None;
        }
    }
    Printer(scenario).statement(&statement)
}
