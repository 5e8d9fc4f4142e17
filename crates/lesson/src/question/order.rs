//! Steps to put in order. Any order that meets the goal counts.

use super::{
    goal::{Goal, goals},
    texts::{TextRole, map_names},
};
use crate::{
    text::Words,
    timeline::{denied::denied_writes, expect::holds},
};
use fencelab::{timeline::parse, wording::Lang};
use serde::{Deserialize, Serialize};

/// Steps to put in order. An order is a list of places in `steps`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct Order<Text = Words> {
    /// The lines above the steps.
    pub timeline: String,
    /// Names in the timeline, and what they are called here.
    pub names: Vec<(String, Text)>,
    /// What the run has to show, as `expect` lines.
    pub goal: String,
    /// The steps, in an order that doesn't meet the goal.
    pub steps: Vec<Step<Text>>,
    /// What to think about after a wrong order. It may be empty.
    pub hint: Text,
}

/// One step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
#[serde(deny_unknown_fields)]
pub struct Step<Text = Words> {
    /// Its id within the question.
    pub id: String,
    /// The step as a line of the timeline.
    pub line: String,
    /// The step in words.
    pub text: Text,
}

impl<Text> Order<Text> {
    /// The timeline with its steps in this order.
    pub fn timeline_of(&self, order: &[usize]) -> String {
        let mut text = format!("{}\n", self.timeline.trim_end());
        for step in order.iter().filter_map(|place| self.steps.get(*place)) {
            text.push('\n');
            text.push_str(&step.line);
        }
        text
    }

    /// The same for a picture. A client that is denied the lock skips its write, unless that decides whether the order
    /// is right.
    pub fn shown_timeline(&self, order: &[usize]) -> String {
        let text = self.timeline_of(order);
        let run = fencelab::run(&parse(&text).timeline);

        let mut shown = String::new();
        for (number, line) in (0..).zip(text.split_inclusive('\n')) {
            if denied_writes(&run).any(|write| write.line == Some(number)) {
                shown += &line.replacen(" write", " check then write", 1);
            } else {
                shown += line;
            }
        }
        if holds(&shown, &self.goal) == holds(&text, &self.goal) { shown } else { text }
    }

    /// Whether the steps in this order meet the goal.
    pub fn is_right(&self, order: &[usize]) -> bool {
        holds(&self.timeline_of(order), &self.goal) == Ok(true)
    }

    /// The steps as they're listed.
    pub fn listed(&self) -> Vec<usize> {
        (0..self.steps.len()).collect()
    }

    /// All orders of the steps.
    pub fn orders(&self) -> Vec<Vec<usize>> {
        orders_of(&self.listed())
    }

    pub(super) fn map<New>(&self, convert: &mut impl FnMut(TextRole, &Text) -> New) -> Order<New> {
        let steps = self.steps.iter().map(|step| Step {
            id: step.id.clone(),
            line: step.line.clone(),
            text: convert(TextRole::Needed, &step.text),
        });
        Order {
            steps: steps.collect(),
            timeline: self.timeline.clone(),
            names: map_names(&self.names, convert),
            goal: self.goal.clone(),
            hint: convert(TextRole::Optional, &self.hint),
        }
    }
}

fn orders_of(places: &[usize]) -> Vec<Vec<usize>> {
    if places.is_empty() {
        return vec![Vec::new()];
    }

    let mut orders = Vec::new();
    for first in places {
        let rest: Vec<usize> = places.iter().copied().filter(|place| place != first).collect();
        orders.extend(orders_of(&rest).into_iter().map(|rest| [vec![*first], rest].concat()));
    }
    orders
}

impl Order<String> {
    /// Which goals this order meets.
    #[must_use]
    pub fn goals(&self, order: &[usize], lang: Lang) -> Vec<Goal> {
        goals(&self.shown_timeline(order), &self.timeline, &self.goal, &self.names, lang)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_run_in_the_order_they_are_put_in() {
        let lines = ["B acquire", "A write \"x\"", "B write \"y\"", "A acquire", "A release"];
        let step = |line: &str| Step { id: String::new(), line: line.to_owned(), text: () };
        let order = Order {
            timeline: "lock L\nstore S accepts any\n".to_owned(),
            goal: "expect S = \"y\"".to_owned(),
            steps: lines.map(step).into(),
            ..Order::default()
        };
        assert!(!order.is_right(&[3, 0, 2, 1, 4]));
        assert!(order.is_right(&[3, 1, 4, 0, 2]));
        assert!(order.timeline_of(&[3, 0]).ends_with("\nA acquire\nB acquire"));
    }
}
