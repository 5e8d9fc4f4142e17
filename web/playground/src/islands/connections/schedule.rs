//! The order that a reader has chosen, and how it compares with the order of the case's steps.

use super::ConnectionsData;
use crate::ui::step_list::CaseStep;
use fencelab_lesson::sql::connections::{ScriptView, StateView, Turn};

/// All the state of a figure of connections.
#[derive(Clone, PartialEq, Debug)]
pub struct Schedule {
    /// The place of the script. The steps are about the first one.
    pub script: usize,
    /// For each turn so far, its place among those that the reader could choose from.
    pub choices: Vec<usize>,
    /// Whether the reader has done anything yet. Until then, the whole story shows, and no step stands out.
    pub is_touched: bool,
}

impl Schedule {
    pub fn whole_story(data: &ConnectionsData) -> Self {
        Self { script: 0, choices: data.story.clone(), is_touched: false }
    }

    pub fn start_of(script: usize) -> Self {
        Self { script, choices: Vec::new(), is_touched: true }
    }

    pub fn at_step(data: &ConnectionsData, place: usize) -> Self {
        let choices = data.story.iter().copied().take(turn_count(&data.steps[place])).collect();
        Self { choices, ..Self::start_of(0) }
    }

    pub fn after(&self, choice: usize) -> Self {
        Self { choices: [&self.choices[..], &[choice]].concat(), ..Self::start_of(self.script) }
    }

    pub fn undone(&self) -> Option<Self> {
        let (_, earlier) = self.choices.split_last()?;
        Some(Self { choices: earlier.to_vec(), ..Self::start_of(self.script) })
    }

    /// The turns so far, and the state that they lead to.
    pub fn played<'a>(&self, script: &'a ScriptView) -> (Vec<&'a Turn>, &'a StateView) {
        let mut turns = Vec::new();
        let mut state = &script.states[0];
        for choice in &self.choices {
            let turn = &state.turns[*choice];
            turns.push(turn);
            state = &script.states[turn.to];
        }
        (turns, state)
    }

    /// How many steps are true of this order, or can still come true.
    pub fn true_steps(&self, data: &ConnectionsData) -> usize {
        if self.script != 0 {
            return 0;
        }
        let departure = self.choices.iter().zip(&data.story).position(|(own, told)| own != told);
        data.steps.partition_point(|step| departure.is_none_or(|same| turn_count(step) <= same))
    }

    /// The step that tells of the last turn.
    pub fn current_step(&self, data: &ConnectionsData) -> Option<usize> {
        let place = data.steps.partition_point(|step| turn_count(step) < self.choices.len());
        (self.is_touched && !self.choices.is_empty() && place < self.true_steps(data))
            .then_some(place)
    }

    /// The step that ends with the turn in this place.
    pub fn step_of_turn(&self, data: &ConnectionsData, turn: usize) -> Option<usize> {
        data.steps[..self.true_steps(data)].iter().position(|step| turn_count(step) == turn + 1)
    }
}

fn turn_count(step: &CaseStep) -> usize {
    step.event as usize + 1
}
