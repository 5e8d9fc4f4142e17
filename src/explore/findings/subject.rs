//! A text as the explorer needs it: its scenario, and its own run.

use crate::{
    explore::scenario::{Scenario, of_program, of_timeline},
    program,
    run::{Run, run},
    timeline::{Parsed, Slip, parse},
};

/// A text that is to be explored.
pub(crate) struct Subject {
    pub(crate) scenario: Scenario,
    /// Its own order: the timeline itself, or a program's workers one after the other.
    pub(crate) own: Parsed,
    pub(crate) run: Run,
    /// The text in plain spelling, for the steps that work on its words.
    pub(crate) text: String,
    pub(crate) slip: Option<Slip>,
}

impl Subject {
    pub(crate) fn new(parsed: &Parsed) -> Option<Self> {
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
}
