//! A scenario, for stateright and as a timeline.

mod model;

use std::fmt::Write as _;

/// What a client does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    /// Asks for the lock until it gets it.
    Acquire,
    /// Releases the lock, if it still holds it.
    Release,
    /// Tells the store its token.
    Raise,
    /// Reads the store.
    Read,
    /// Writes.
    Write,
    /// Writes what it made from what it has read.
    WriteFromRead,
}

/// What the store checks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Check {
    /// Nothing.
    Any,
    /// The token is higher than all before.
    Greater,
    /// No token was higher.
    GreaterOrEqual,
}

/// The steps of each client, and what the store checks.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// What the store checks.
    pub check: Check,
    /// Leaves out what clients believe, and lets a write arrive in the step that sends it, as the model for SPIN
    /// does. The answers are the same, and there are fewer states.
    pub lean: bool,
    /// The steps of each client.
    pub clients: Vec<Vec<Step>>,
}

impl Scenario {
    /// The scenario in Fencelab's language. Its own run has one client after the other.
    #[must_use]
    pub fn text(&self) -> String {
        let check = match self.check {
            Check::Any => "any",
            Check::Greater => "token > seen",
            Check::GreaterOrEqual => "token >= seen",
        };
        let mut text = format!("lock L  lease 10s  tokens from 1\nstore S  accepts {check}\n");
        for (client, steps) in self.clients.iter().enumerate() {
            for (place, step) in steps.iter().enumerate() {
                let statement = match step {
                    Step::Acquire => "acquire",
                    Step::Release => "release",
                    Step::Raise => "raise",
                    Step::Read => "read",
                    Step::Write => "write \"x\"",
                    Step::WriteFromRead => "write \"x\" from read",
                };
                // A lease later, so that a client that acquires twice gets the lock twice.
                let at = (client * 20 + place) * 10;
                let _ = writeln!(text, "{at}s C{client} {statement}");
            }
        }
        text
    }
}
