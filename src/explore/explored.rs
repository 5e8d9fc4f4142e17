//! The explorer's answer in types that know only properties. [`Report`] says more.

use super::{
    answer::{Answer, Finding, Near, Problem, Report},
    options::Options,
    report::report,
};
use crate::{
    run::run,
    timeline::{Parsed, ast::Property, parse},
};
use std::ops::ControlFlow;

/// An order in which a property is violated.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Example {
    /// The property.
    pub property: Property,
    /// The order, as a timeline.
    pub text: String,
}

/// What came of exploring a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Explored {
    /// The answer.
    pub answer: Answer,
    /// Number of orders that were tried. The highest number stands for itself and all above it.
    pub orders: u64,
    /// Number of different states that occurred.
    pub states: u32,
    /// An example for each property that can be violated. The first needs the least bad luck: [`Report::worst`] is the worst.
    pub broken: Vec<Example>,
    /// Next to the first of them, an order that works.
    pub near: Option<Near>,
    /// The same for causes, and for harm where goals decide.
    pub possible: Vec<Example>,
    /// Everything was tried. If not, more may go wrong than was found.
    pub complete: bool,
    /// What was assumed: what was asked for, unless the timeline itself does otherwise.
    pub options: Options,
}

/// A line that the explorer can't handle. Only a text with errors has one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Unsupported {
    /// The line of the text, from 0.
    pub line: u32,
    /// What it can't handle there.
    pub what: What,
}

/// Something that the explorer can't handle.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum What {
    /// This word of the timeline language, in the sense that it has on this line.
    Word(&'static str),
    /// A second lock. Never reported.
    SecondLock,
    /// More clients than it has room for. Never reported.
    ManyClients,
    /// More lines than can be tried in a reasonable time. Never reported.
    ManyLines,
}

/// Like [`report`], with the nearest property for each problem.
///
/// # Errors
/// If the text has errors. [`crate::check`] says what they are.
pub fn explore(
    parsed: &Parsed,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Result<Explored, Vec<Unsupported>> {
    report(parsed, options, progress).map(Explored::from).ok_or_else(unreadable)
}

pub(super) fn unreadable() -> Vec<Unsupported> {
    vec![Unsupported { line: 0, what: What::Word("worker") }]
}

impl From<Report> for Explored {
    fn from(report: Report) -> Self {
        let Report { answer, orders, states, near, complete, options, .. } = report;
        let broken = report.broken.into_iter().map(Example::from).collect();
        let others = report.harm.into_iter().chain(report.possible);
        let possible = others
            .filter(|it| matches!(it.problem, Problem::Property(_)))
            .map(Example::from)
            .collect();
        Self { answer, orders, states, broken, near, possible, complete, options }
    }
}

/// The worst property that this timeline violates.
fn violated(text: &str) -> Option<Property> {
    let verdicts = run(&parse(text).timeline).verdicts;
    verdicts.iter().find(|verdict| !verdict.holds()).map(|verdict| verdict.property)
}

/// If the problem is no property: with one that the example violates, or else with the nearest.
impl From<Finding> for Example {
    fn from(Finding { problem, text }: Finding) -> Self {
        let property = match problem {
            Problem::Property(property) => property,
            // If no verdict explains a missed goal, the workers did what they were told too often or too seldom.
            Problem::Goal(_) => violated(&text).unwrap_or(Property::EffectDoubled),
            Problem::Deadlock | Problem::Starved => {
                violated(&text).unwrap_or(Property::RightfulHolderRefused)
            }
        };
        Self { property, text }
    }
}
