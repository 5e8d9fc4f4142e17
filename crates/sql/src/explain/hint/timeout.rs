//! Lets a worker stop after each step until a reaper acts, and looks at what becomes of its job.

use super::{Hint, place_of, writes_of};
use crate::{
    explain::example::Example,
    rule::{
        deadlines::Probe,
        engine::{Content, Engine, Interruption},
        job_end::SetCells,
        limit::Halt,
        plan::Query,
        settings::Settings,
        trace::EventKind,
        varying::add_differing,
    },
};
use std::time::Duration;

/// A reaper has written while a worker of another role was stopped.
struct Timeout<'e> {
    worker: usize,
    /// The content at the worker's start, and after each of its steps so far.
    progress: Vec<Content>,
    reaper: usize,
    write: &'e Query<'e>,
    cells: Vec<SetCells>,
    /// What the reaper has left.
    reaped: Content,
}

pub(super) fn hint(
    engine: &mut dyn Engine,
    probe: &Probe,
    settings: Settings,
    example: Option<&Example>,
) -> Result<Option<Hint>, Halt> {
    let is_marked = engine.exercise().script.can_end_job();
    if !engine.plan().has_roles() || !is_marked && engine.clock().is_none() {
        return Ok(None);
    }
    let mut all = Vec::new();
    for &start in &probe.starts {
        all.extend(timeouts(engine, start)?);
    }
    if settings.short_pauses && settings.faults == 0 {
        all.retain(|timeout| timeout.progress.len() == 1);
    }

    for timeout in all {
        let hint = match example {
            None if is_marked => timeout.left_behind(engine),
            Some(example) if is_marked || !timeout.is_in(example) => None,
            _ => timeout.missing_comment(engine)?,
        };
        if hint.is_some() {
            return Ok(hint);
        }
    }
    Ok(None)
}

fn timeouts<'e>(engine: &mut dyn Engine<'e>, start: Content) -> Result<Vec<Timeout<'e>>, Halt> {
    let steps_of = &engine.plan().steps_of;
    let mut all = Vec::new();
    for worker in 0..steps_of.len() {
        let mut progress = vec![start];
        for next in engine.run_turn(start, worker, 0)?.contents {
            for reaper in (0..steps_of.len()).filter(|other| steps_of[*other] != steps_of[worker]) {
                all.extend(Timeout::new(engine, worker, &progress, reaper)?);
            }
            progress.push(next);
        }
    }
    Ok(all)
}

impl<'e> Timeout<'e> {
    /// `None` unless `reaper` ends the job, or has something to do only after a long pause.
    fn new(
        engine: &mut dyn Engine<'e>,
        worker: usize,
        progress: &[Content],
        reaper: usize,
    ) -> Result<Option<Self>, Halt> {
        let stopped = progress[progress.len() - 1];
        let wait = engine.clock().map_or(Duration::ZERO, |clock| clock.longest_pause);
        let expired = engine.later(stopped, wait)?;
        let run = engine.run_turn(expired, reaper, 1)?;

        let write = if let Some(step) = run.job_end_step {
            writes_of(engine, reaper, step).into_iter().find(|query| query.ends_job)
        } else if let Some(step) = run.contents.iter().position(|content| *content != expired)
            && engine.run_turn(progress[0], reaper, 1)?.end(progress[0]) == progress[0]
            && engine.run_turn(stopped, reaper, 1)?.end(stopped) == stopped
        {
            writes_of(engine, reaper, step).first().copied()
        } else {
            None
        };
        let Some(write) = write else { return Ok(None) };

        let reaped = run.end(expired);
        let cells =
            SetCells::of(engine.plan(), write, &engine.tables(expired), &engine.tables(reaped));
        Ok(Some(Self { worker, progress: progress.to_vec(), reaper, write, cells, reaped }))
    }

    fn is_in(&self, example: &Example) -> bool {
        example.events.iter().any(|event| {
            matches!(event.kind, EventKind::Ran { line, rows: 1.., .. } if line == self.write.line())
        })
    }

    /// A write of the worker that outlives its job. Its claim of the job doesn't count, and neither
    /// does what the reaper has undone, or what a `-- never` query already watches.
    fn left_behind(&self, engine: &dyn Engine) -> Option<Hint> {
        if !self.write.ends_job {
            return None;
        }
        let mut columns = Vec::new();
        add_differing(&mut columns, &engine.tables(self.progress[0]), &engine.tables(self.reaped));
        let steps = 0..self.progress.len() - 1;
        let writes: Vec<_> = steps.flat_map(|step| writes_of(engine, self.worker, step)).collect();

        for column in columns {
            let mut on_table = writes.iter().filter(|write| write.names(&column.table));
            let is_job_table = self.write.names(&column.table);
            let (write, watched_name) = if is_job_table {
                let is_other_column = !self.write.names(&column.column);
                (
                    on_table.skip(1).find(|write| is_other_column && write.sets(&column.column)),
                    &column.column,
                )
            } else {
                (on_table.find(|write| !write.takes_lock), &column.table)
            };
            let mut never = engine.exercise().never.iter();
            if let Some(write) = write
                && !never.any(|query| query.names(&watched_name.to_lowercase()))
            {
                return Some(Hint::LeftBehind {
                    end: place_of(engine, self.reaper, self.write.line()),
                    write: place_of(engine, self.worker, write.line()),
                    table: column.table,
                });
            }
        }
        None
    }

    /// `None` if the reaper hands the job back, so that it mustn't have `-- ends the job`.
    fn missing_comment(&self, engine: &mut dyn Engine) -> Result<Option<Hint>, Halt> {
        let start = self.progress[0];
        let steps = self.progress.len() - 1;
        let reaper = place_of(engine, self.reaper, self.write.line());
        let mut run = engine.run_turn(self.reaped, self.worker, 2)?;
        if steps > 0 {
            let takes_job_again = self.overwriting_step(engine, &run.contents, 0).is_some()
                || self.cells.is_empty() && run.has_succeeded;
            if takes_job_again {
                return Ok(None);
            }
            let values = engine.exercise().first_values(self.worker, 0);
            let interruption = Interruption { steps, content: self.reaped };
            run = engine.run_interrupted(start, self.worker, values, interruption)?;
        }

        if let Some(step) = self.overwriting_step(engine, &run.contents, steps) {
            let writes = writes_of(engine, self.worker, step);
            let write = writes.first().map(|write| place_of(engine, self.worker, write.line()));
            return Ok(write.map(|write| Hint::ReaperOverwritten { reaper, write }));
        }
        let has_begun = self.progress[steps] != start;
        let worker = engine.exercise().workers[self.worker].name.clone();
        Ok(has_begun.then_some(Hint::JobLeftUndone { reaper, worker }))
    }

    /// The first step from `first` on whose content lacks what the reaper has set.
    fn overwriting_step(
        &self,
        engine: &dyn Engine,
        contents: &[Content],
        first: usize,
    ) -> Option<usize> {
        let reaped = engine.tables(self.reaped);
        (first..contents.len()).find(|step| {
            let tables = engine.tables(contents[*step]);
            self.cells.iter().any(|cells| cells.are_overwritten(&reaped, &tables))
        })
    }
}
