//! Finds the closest order that works, next to one that doesn't: one step happens earlier or later.

use super::{
    answer::Near,
    example::{Example, example},
    find::Way,
    marks,
    model::{Choice, Kind, Move, Rules, World},
    options::Options,
    pace::Pace,
    print::Printer,
    scenario::travel_of,
    search::{Marks, Model},
};
use crate::{
    time::Ms,
    timeline::ast::{Action, Statement},
};
use std::cmp::Reverse;

/// In a longer order, nobody would see the difference.
const MOVES_MAX: usize = 40;

const WRONG: Marks = marks::HARM | marks::GOAL;

/// `way` is an order in this world. `asked` may allow longer pauses, which an order that works can need.
pub(super) fn near(world: &mut World, way: &Way, asked: Options) -> Option<Near> {
    let times = &way.example.as_ref()?.times;
    let moves: Vec<_> = way.choices.iter().map(|it| (world.move_of(*it), it.variant)).collect();
    closest(world, &moves, times, moved_alone).or_else(|| {
        // With faults, the same order would have other moves.
        let options = Options { faults: world.rules.options.faults, ..asked };
        let world = &mut World::new(Rules { options, ..world.rules });
        closest(world, &moves, times, moved_alone)
            .or_else(|| closest(world, &moves, times, moved_with_client))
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

/// `times` are those of the moves in the example.
fn closest(
    world: &mut World,
    moves: &[Made],
    times: &[Ms],
    reorder: fn(&[Made], usize, usize) -> Vec<Made>,
) -> Option<Near> {
    let count = Some(moves.len()).filter(|it| *it <= MOVES_MAX)?;
    for (distance, from) in (1..count).flat_map(|it| (0..count).rev().map(move |from| (it, from))) {
        let (Move { kind: Kind::Step | Kind::Pending(..), step: Some(_), .. }, _) = moves[from]
        else {
            continue;
        };
        for to in [from.checked_sub(distance), Some(from + distance)]
            .into_iter()
            .flatten()
            .filter(|to| *to < count)
        {
            let reordered = reorder(moves, from, to);
            let Some(working) = works(world, &reordered)
                .and_then(|way| example(world, &way, Pace::Any, |marks| marks & WRONG == 0))
            else {
                continue;
            };

            // Moving one step before another may leave it at its time, and delay the other one.
            let shift_of =
                |place: usize| shift(world, moves[place], times[place], &reordered, &working);
            let own = shift_of(from).filter(|shift| shift.is_earlier == (to < from));
            let passed = (from.min(to)..=from.max(to)).filter_map(shift_of);
            let shift = own.or_else(|| passed.min_by_key(|shift| Reverse(shift.length)));
            if let Some(Shift { step, is_earlier, .. }) = shift {
                return Some(Near {
                    text: working.text,
                    step: without_times(world, step),
                    is_earlier,
                });
            }
        }
    }
    None
}

/// How a step's time in the order that works differs from its time in the example.
struct Shift {
    step: usize,
    is_earlier: bool,
    length: Ms,
}

/// `None` if the move keeps its time, or if no line shows that time, as for the end of a job.
fn shift(
    world: &World,
    made: Made,
    before: Ms,
    moves: &[Made],
    working: &Example,
) -> Option<Shift> {
    let step = made.0.step?;
    if made.0.kind != Kind::Step && world.rules.scenario.steps[step].job().is_some() {
        return None;
    }
    let after = working.times[moves.iter().position(|other| *other == made)?];
    let length = Ms(after.0.abs_diff(before.0));
    (after != before).then_some(Shift { step, is_earlier: after < before, length })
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
