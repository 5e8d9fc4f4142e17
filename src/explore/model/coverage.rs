//! Notes what a search has exercised. A design can be safe only because its writes never happen.

use super::moves::{Kind, Move};
use crate::{
    explore::scenario::Scenario,
    ids::ClientId,
    sim::{Event, EventKind},
};

#[derive(Default)]
pub(crate) struct Coverage {
    /// The lines of the text that some order has run.
    reached: Vec<u32>,
    /// The clients of which some order has accepted a write.
    writers: Vec<ClientId>,
}

impl Coverage {
    pub(crate) fn note(&mut self, scenario: &Scenario, made: Move, events: &[Event]) {
        if let (Kind::Step, Some(step)) = (made.kind, made.step)
            && !self.has_reached(scenario.steps[step].line)
        {
            self.reached.push(scenario.steps[step].line);
        }
        for event in events {
            if let EventKind::WriteAccepted { request } = event.kind
                && !self.writers.contains(&request.client)
            {
                self.writers.push(request.client);
            }
        }
    }

    /// Whether it has everything that the other one has.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        other.reached.iter().all(|line| self.has_reached(*line))
            && other.writers.iter().all(|writer| self.writers.contains(writer))
    }

    pub(super) fn has_reached(&self, line: u32) -> bool {
        self.reached.contains(&line)
    }

    /// The lines of a program's requests and jobs that no order has run, in order.
    pub(crate) fn unreached(&self, scenario: &Scenario) -> Vec<u32> {
        if !scenario.is_program {
            return Vec::new();
        }
        let steps = &scenario.steps[..scenario.own_steps];
        let reached = self.reached_by_any_twin(scenario);
        let mut lines: Vec<u32> = steps.iter().map(|step| step.line).collect();
        lines.retain(|line| !reached.contains(line));
        lines.sort_unstable();
        lines.dedup();
        lines
    }

    /// The search starts workers that do the same in one order only, so each could reach what another has.
    fn reached_by_any_twin(&self, scenario: &Scenario) -> Vec<u32> {
        let mut pairs = Vec::new();
        for script in &scenario.scripts {
            let Some(twin) = script.twin else { continue };
            let theirs = scenario.steps_of(&scenario.scripts[twin].code);
            let both = scenario.steps_of(&script.code).zip(theirs);
            pairs.extend(both.map(|(own, other)| [own.line, other.line]));
        }
        let mut reached = self.reached.clone();
        // Forward to the last twin, and back to the first.
        for lines in pairs.iter().chain(pairs.iter().rev()) {
            if lines.iter().any(|line| reached.contains(line)) {
                reached.extend(lines);
            }
        }
        reached
    }

    pub(crate) fn accepts_no_write(&self, scenario: &Scenario) -> bool {
        self.writers.is_empty() && scenario.steps.iter().any(|step| step.write().is_some())
    }

    /// Whether some order has accepted a write of this client, or of one that does the same.
    pub(crate) fn has_written(&self, scenario: &Scenario, client: ClientId) -> bool {
        let first_twin = |client: ClientId| {
            std::iter::successors(Some(client.index()), |own| scenario.scripts[*own].twin).last()
        };
        self.writers.iter().any(|writer| first_twin(*writer) == first_twin(client))
    }
}
