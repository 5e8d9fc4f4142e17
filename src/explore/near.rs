//! Finds the closest order that works, next to one that doesn't: one step happens earlier or later.

use super::{
    answer::Near,
    example::{Example, example},
    marks,
    model::{Choice, Kind, Move, World},
    pace::Pace,
    print::Printer,
    scenario::travel_of,
    search::{Marks, Model},
};
use crate::timeline::ast::{Action, Statement};

/// In a longer order, nobody would see the difference.
const MOVES_MAX: usize = 40;

const WRONG: Marks = marks::HARM | marks::GOAL;

pub(super) fn near(world: &mut World, way: &[Choice]) -> Option<Near> {
    let moves: Vec<_> = way.iter().map(|it| (world.move_of(*it), it.variant)).collect();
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
            let mut moves = moves.clone();
            let moved = moves.remove(from);
            moves.insert(to, moved);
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
fn works(world: &mut World, moves: &[(Move, u32)]) -> Option<Vec<Choice>> {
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
