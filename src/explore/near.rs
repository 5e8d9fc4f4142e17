//! Finds the closest order that works, next to one that doesn't: one step happens earlier or later.

use super::{
    answer::Near,
    example::{Example, example},
    marks,
    model::{Choice, Kind, Move, Rules, World},
    options::Options,
    pace::Pace,
    print::Printer,
    scenario::travel_of,
    search::{Marks, Model},
};
use crate::timeline::ast::{Action, Statement};

/// In a longer order, nobody would see the difference.
const MOVES_MAX: usize = 40;

const WRONG: Marks = marks::HARM | marks::GOAL;

/// `way` is an order in this world. `asked` may allow longer pauses, which an order that works can need.
pub(super) fn near(world: &mut World, way: &[Choice], asked: Options) -> Option<Near> {
    let moves: Vec<_> = way.iter().map(|it| (world.move_of(*it), it.variant)).collect();
    closest(world, &moves, moved_alone).or_else(|| {
        // With faults, the same order would have other moves.
        let options = Options { faults: world.rules.options.faults, ..asked };
        let world = &mut World::new(Rules { options, ..world.rules });
        closest(world, &moves, moved_alone).or_else(|| closest(world, &moves, moved_with_client))
    })
}

/// A move and its variant.
type Made = (Move, u32);

fn moved_alone(moves: &[Made], from: usize, to: usize) -> Vec<Made> {
    let mut moves = moves.to_vec();
    let moved = moves.remove(from);
    moves.insert(to, moved);
    moves
}

/// A client's steps keep their order, so the move takes along those of its client that it would pass.
fn moved_with_client(moves: &[Made], from: usize, to: usize) -> Vec<Made> {
    let client = moves[from].0.actor;
    let (first, last) = (from.min(to), from.max(to));
    let (own, others): (Vec<Made>, Vec<Made>) =
        moves[first..=last].iter().partition(|(made, _)| made.actor == client);
    let between = if to < from { [own, others] } else { [others, own] };
    [&moves[..first], &between.concat(), &moves[last + 1..]].concat()
}

fn closest(
    world: &mut World,
    moves: &[Made],
    reorder: fn(&[Made], usize, usize) -> Vec<Made>,
) -> Option<Near> {
    let count = Some(moves.len()).filter(|it| *it <= MOVES_MAX)?;
    for (distance, from) in (1..count).flat_map(|it| (0..count).rev().map(move |from| (it, from))) {
        let (Move { kind: Kind::Step | Kind::Pending(..), step: Some(step), .. }, _) = moves[from]
        else {
            continue;
        };
        for to in [from.checked_sub(distance), Some(from + distance)]
            .into_iter()
            .flatten()
            .filter(|to| *to < count)
        {
            let moves = reorder(moves, from, to);
            if let Some(Example { text, .. }) = works(world, &moves)
                .and_then(|way| example(world, &way, Pace::Any, |it| it & WRONG == 0))
            {
                return Some(Near {
                    text,
                    step: without_times(world, step),
                    is_earlier: to < from,
                });
            }
        }
    }
    None
}

/// The way with these moves, if they're possible in this order and nothing goes wrong.
fn works(world: &mut World, moves: &[Made]) -> Option<Vec<Choice>> {
    let (mut state, mut way, mut choices) = (world.start(), Vec::new(), Vec::new());
    for wanted in moves {
        world.actions(&state, &mut choices);
        let choice = choices.drain(..).find(|it| (world.move_of(*it), it.variant) == *wanted)?;
        world.next(&mut state, choice).filter(|it| it & WRONG == 0)?;
        way.push(choice);
    }
    (world.marks(&state, true) & WRONG == 0).then_some(way)
}

fn without_times(world: &World, step: usize) -> String {
    let scenario = world.rules.scenario;
    let mut statement = scenario.steps[step].statement.clone();
    if let Statement::Do(_, action) = &mut statement {
        travel_of(action).into_iter().for_each(|it| (it.delay, it.copy) = (None, None));
        if let Action::CheckThenWrite(it) | Action::RenewThenWrite(it) = action {
            it.gap = None;
        }
    }
    Printer(scenario).statement(&statement)
}
