//! A text as the explorer needs it: its scenario, and its own run.

use super::{
    fault_kind::FaultKind,
    model::{Rules, World},
    options::Explorer,
    relax::relax,
    scenario::{Scenario, of_program, of_timeline},
};
use crate::{
    program,
    run::{Run, run},
    timeline::{Parsed, Slip, parse},
};

/// A text that is to be explored.
pub(super) struct Subject {
    pub(super) scenario: Scenario,
    /// Its own order: the timeline itself, or a program's workers one after the other.
    pub(super) own: Parsed,
    pub(super) run: Run,
    /// The text in plain spelling, for the steps that work on its words.
    pub(super) text: String,
    pub(super) slip: Option<Slip>,
}

impl Subject {
    pub(super) fn new(parsed: &Parsed) -> Option<Self> {
        if !program::is_program(parsed.text()) {
            if !parsed.is_readable() {
                return None;
            }
            let text = parsed.plain_text();
            let own = if text == parsed.text() { parsed.clone() } else { parse(&text) };
            let run = run(&own.timeline);
            let slip = Slip::of(&own);
            return Some(Self { scenario: of_timeline(&own, &run), own, run, text, slip });
        }
        let parsed = program::parse(parsed.text());
        let own = parse(&parsed.program()?.in_turn());
        Some(Self {
            scenario: of_program(parsed.program()?),
            run: run(&own.timeline),
            own,
            text: parsed.scene().plain_text(),
            slip: Slip::of(parsed.program()?.statements()),
        })
    }

    /// The same, ready for a search by this explorer.
    pub(super) fn for_search(parsed: &Parsed, explorer: Explorer) -> Option<Self> {
        let mut subject = Self::new(parsed)?;
        let scenario = &mut subject.scenario;
        // A timeline's client couldn't react to a missing answer.
        if !scenario.is_program {
            return Some(subject);
        }
        let loses_answers = explorer.fault_kinds(true).contains(FaultKind::ReplyLost);
        if loses_answers && explorer.stake.is_none() {
            scenario.let_answers_get_lost();
        }
        // A retry only repeats a change if an answer gets lost.
        if loses_answers || scenario.has_write_with_lost_reply() {
            scenario.give_retries_keys();
        }
        Some(subject)
    }

    pub(super) fn world(&self, explorer: Explorer) -> World<'_> {
        World::new(Rules {
            scenario: &self.scenario,
            options: relax(explorer.options, &self.run, &self.own.timeline),
            fault_kinds: explorer.fault_kinds(self.scenario.is_program),
            reductions: explorer.reductions,
        })
    }
}
