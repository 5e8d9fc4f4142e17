//! Tries whether a holder that has lost its lease can still get the new holder rejected.

use super::{Hint, place_of, writes_of};
use crate::rule::{
    deadlines::Probe,
    engine::{Content, Engine, Interruption, RunAlone},
    limit::Halt,
    takeover::Takeover,
};
use std::ops::Range;

/// A worker that has started from a content, and is paused after so many steps.
#[derive(Clone, Copy)]
struct Paused {
    worker: usize,
    start: Content,
    steps: usize,
}

impl Paused {
    fn resume(self, engine: &mut dyn Engine, content: Content) -> Result<RunAlone, Halt> {
        let values = engine.exercise().first_values(self.worker, 0);
        let interruption = Interruption { steps: self.steps, content };
        engine.run_interrupted(self.start, self.worker, values, interruption)
    }
}

pub(super) fn hint(engine: &mut dyn Engine, probe: &Probe) -> Result<Option<Hint>, Halt> {
    let Some(Takeover { start, holder, successor, .. }) = probe.takeover else { return Ok(None) };
    let first = engine.run_turn(start, holder, 0)?;
    for &wait in &probe.deadlines.long_pauses {
        for steps in pauses_with_lock(&first) {
            let old = Paused { worker: holder, start, steps };
            let mut expired = engine.later(first.contents[steps - 1], wait)?;
            if !engine.plan().takes_lock(successor) {
                expired = engine.run_turn(expired, successor, 0)?.end(expired);
            }
            for worker in (0..engine.exercise().workers.len()).filter(|worker| *worker != holder) {
                if let Some(hint) = against(engine, old, worker, expired)? {
                    return Ok(Some(hint));
                }
            }
        }
    }
    Ok(None)
}

/// The numbers of steps after which a worker holds the lock, and has more to do.
fn pauses_with_lock(run: &RunAlone) -> Range<usize> {
    run.grant_step.map_or(0..0, |step| step + 1..run.contents.len())
}

/// Lets `worker` take the lock, and the old holder wake up between two of that worker's steps.
fn against(
    engine: &mut dyn Engine,
    old: Paused,
    worker: usize,
    start: Content,
) -> Result<Option<Hint>, Halt> {
    let undisturbed = engine.run_turn(start, worker, 0)?;
    for steps in pauses_with_lock(&undisturbed) {
        let new = Paused { worker, start, steps };
        let held = undisturbed.contents[steps - 1];
        // With a random token, a second run doesn't hold the lock that the first one took.
        if !new.resume(engine, held)?.has_succeeded {
            continue;
        }

        let late_steps = old.resume(engine, held)?.contents.into_iter().enumerate().skip(old.steps);
        for (step, content) in late_steps {
            if let Some(line) = new.resume(engine, content)?.rejecting_line
                && let Some(write) = writes_of(engine, old.worker, step).first()
            {
                return Ok(Some(Hint::OldHolderWins {
                    write: place_of(engine, old.worker, write.line()),
                    rejection: place_of(engine, worker, line),
                }));
            }
        }
    }
    Ok(None)
}
