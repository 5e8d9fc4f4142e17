//! If an exercise's other workers take over from one that has stopped for good, an answer's have to as well.
//! Otherwise a lease that never expires would repair any exercise, since the search only pauses a worker.

use super::{
    clock::Clock,
    deadlines::Probe,
    engine::{Content, Engine, Found, RunAlone, START},
    limit::Halt,
    rows::is_same,
};
use crate::script::{
    file::Lock,
    value::{NOW, TOKEN, Value},
};
use std::{collections::BTreeSet, time::Duration};

/// The time that passes before each round of the other workers. They need several rounds, since a
/// reaper may come last, and may hand its job back with a delay.
type Gaps = [Duration; 3];

/// An answer's work stays undone after a worker has stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stuck {
    /// The worker that stops.
    pub worker: String,
    /// The last line that it has run, if any.
    pub line: Option<u32>,
    /// How long the others have waited. `None` if the answer reads no clock.
    pub waited: Option<Duration>,
}

impl Stuck {
    /// Among an exercise's [accepted doubts](crate::Exercise::accept_doubts), this lets answers do without a takeover.
    pub const SUBJECT: &str = "takeover";
}

/// What comes of stopping an answer's workers.
pub(crate) enum Recovery {
    /// The work gets done. `needs_pause` is how long that takes, if `-- longest pause` is shorter.
    Done {
        needs_pause: Option<Duration>,
    },
    Stuck(Stuck),
}

/// Who stops, and what has happened before that worker starts.
#[derive(Clone, Copy)]
struct Scene {
    holder: usize,
    /// The time until the holder's work is due.
    delay: Duration,
    /// A worker of another role that goes first, for example to enqueue the job.
    opener: Option<usize>,
}

/// How far the work has come.
#[derive(Clone)]
struct Progress {
    result: Found,
    /// The workers that have got to the end, and changed the result.
    finishers: BTreeSet<usize>,
}

/// What follows one stop of the holder.
struct Ending {
    /// After the other workers, and again after the holder's request was run anew.
    phases: [Progress; 2],
    /// The holder's next step would have changed the result, or it has stopped at one end of its script.
    is_decisive: bool,
}

/// What the exercise's own script does in one scene, if the others come after one wait.
pub(crate) struct Precedent {
    scene: Scene,
    wait: Duration,
    /// One for each number of steps that the holder has taken, from none to all.
    endings: Vec<Ending>,
}

/// The takeovers of the exercise's own script, which the engine has.
pub(crate) fn precedents(engine: &mut dyn Engine, probe: &Probe) -> Result<Vec<Precedent>, Halt> {
    let mut all = Vec::new();
    if !needs_takeover(engine) {
        return Ok(all);
    }
    let mut waits = probe.expiries.clone();
    waits.insert(engine.clock().map_or(Duration::ZERO, |clock| clock.uncapped_pause));

    for holder in 0..engine.exercise().workers.len() {
        let Some(turn) = first_busy_turn(engine, probe, holder)? else { continue };
        for &wait in &waits {
            let mut endings = Vec::new();
            for steps in 0..turn.contents.len() {
                endings.push(turn.stop(engine, steps, all_at_first(wait))?);
            }
            let before_first_write = &endings[turn.steps_before_first_write()];
            if is_like(before_first_write, &endings[0], &[&endings[0]]) {
                all.push(Precedent { scene: turn.scene, wait, endings });
            }
        }
    }
    Ok(all)
}

/// An exercise with no lock, no time and no reaper has no lease that an answer could switch off.
fn needs_takeover(engine: &dyn Engine) -> bool {
    let exercise = engine.exercise();
    let plan = engine.plan();
    let may_have_lease = exercise.lock != Lock::None || plan.uses_value(NOW) || plan.has_roles();
    may_have_lease && !exercise.accepted_doubts.iter().any(|subject| subject == Stuck::SUBJECT)
}

/// The holder's turn in the simplest scene in which it has work to do.
fn first_busy_turn(
    engine: &mut dyn Engine,
    probe: &Probe,
    holder: usize,
) -> Result<Option<HolderTurn>, Halt> {
    let steps_of = &engine.plan().steps_of;
    let other_roles = (0..steps_of.len()).filter(|worker| steps_of[*worker] != steps_of[holder]);
    let openers: Vec<_> = [None].into_iter().chain(other_roles.map(Some)).collect();
    let mut delays = BTreeSet::from([Duration::ZERO]);
    delays.extend(probe.clocks.iter().map(|clock| clock.delay));

    for delay in delays {
        for &opener in &openers {
            let turn = HolderTurn::take(engine, Scene { holder, delay, opener })?;
            let changes_result = turn.results.iter().any(|own| !is_same(own, &turn.results[0]));
            if turn.has_succeeded && changes_result {
                return Ok(Some(turn));
            }
        }
    }
    Ok(None)
}

/// Stops the workers of an answer, which the engine has, after each of their steps. Its lease may be
/// shorter or longer than the exercise's, so any wait counts that a long pause can outlast.
pub(crate) fn recovery(
    engine: &mut dyn Engine,
    probe: &Probe,
    precedents: &[Precedent],
) -> Result<Recovery, Halt> {
    let clock = engine.clock();
    let cap = clock.map_or(Duration::ZERO, |clock| clock.longest_pause);
    let mut needs_pause = None;
    for precedent in precedents {
        let turn = HolderTurn::take(engine, precedent.scene)?;
        let schedules = schedules(clock, probe, precedent.wait);
        for steps in 0..turn.contents.len() {
            let Some(wait) = shortest_wait(engine, &turn, steps, &schedules, precedent)? else {
                return Ok(Recovery::Stuck(turn.stuck(engine, steps)));
            };
            if precedent.wait <= cap && cap < wait {
                needs_pause = needs_pause.max(Some(wait));
            }
        }
    }
    Ok(Recovery::Done { needs_pause })
}

fn all_at_first(wait: Duration) -> Gaps {
    [wait, Duration::ZERO, Duration::ZERO]
}

/// The ways to let time pass, the quickest first.
fn schedules(clock: Option<Clock>, probe: &Probe, exercise_wait: Duration) -> Vec<Gaps> {
    let Some(clock) = clock else { return vec![all_at_first(Duration::ZERO)] };
    let mut waits = probe.expiries.clone();
    waits.insert(exercise_wait);
    let mut all = Vec::new();
    for longest in BTreeSet::from([clock.longest_pause, clock.uncapped_pause]) {
        waits.insert(longest);
        all.push([Duration::from_secs(longest.as_secs() / 3); 3]);
    }
    all.extend(waits.into_iter().map(all_at_first));
    all.sort_by_key(|gaps| gaps.iter().sum::<Duration>());
    all
}

/// How long it takes until the others get as far as in the exercise. `None` if they never do.
fn shortest_wait(
    engine: &mut dyn Engine,
    turn: &HolderTurn,
    steps: usize,
    schedules: &[Gaps],
    precedent: &Precedent,
) -> Result<Option<Duration>, Halt> {
    for &gaps in schedules {
        let ending = turn.stop(engine, steps, gaps)?;
        // The exercise may itself be stuck halfway through taking its lease. That excuses no holder.
        let excuses = precedent.endings.iter().filter(|own| own.is_decisive || !ending.is_decisive);
        if is_like(&ending, &precedent.endings[0], &excuses.collect::<Vec<_>>()) {
            return Ok(Some(gaps.iter().sum()));
        }
    }
    Ok(None)
}

/// Whether all finish that do in `unhindered`, or else the result is that of one of the `known` endings.
fn is_like(ending: &Ending, unhindered: &Ending, known: &[&Ending]) -> bool {
    ending.phases.iter().enumerate().all(|(phase, progress)| {
        progress.finishers.is_superset(&unhindered.phases[phase].finishers)
            || known.iter().any(|own| is_same(&own.phases[phase].result, &progress.result))
    })
}

/// What a holder does in a scene, if it doesn't stop.
struct HolderTurn {
    scene: Scene,
    /// Before its first step, and after each.
    contents: Vec<Content>,
    /// One for each of those contents.
    results: Vec<Found>,
    has_succeeded: bool,
}

impl HolderTurn {
    fn take(engine: &mut dyn Engine, scene: Scene) -> Result<Self, Halt> {
        let mut start = engine.later(START, scene.delay)?;
        if let Some(opener) = scene.opener {
            start = run_with_grant(engine, start, opener, 0)?.end(start);
        }
        let run = run_with_grant(engine, start, scene.holder, 1)?;
        let contents: Vec<_> = [start].into_iter().chain(run.contents).collect();
        let results = contents.iter().map(|content| engine.result(*content));
        let results = results.collect::<Result<_, _>>()?;
        Ok(Self { scene, contents, results, has_succeeded: run.has_succeeded })
    }

    fn is_before_write(&self, steps: usize) -> bool {
        self.results.get(steps + 1).is_some_and(|next| !is_same(next, &self.results[steps]))
    }

    fn steps_before_first_write(&self) -> usize {
        (0..self.results.len()).find(|steps| self.is_before_write(*steps)).unwrap_or(0)
    }

    /// Stops the holder after so many steps, and lets the others go on.
    fn stop(&self, engine: &mut dyn Engine, steps: usize, gaps: Gaps) -> Result<Ending, Halt> {
        let holder = self.scene.holder;
        let mut others = Successors::new(self.contents[steps]);
        for gap in gaps {
            others.content = engine.later(others.content, gap)?;
            for worker in (0..engine.exercise().workers.len()).filter(|worker| *worker != holder) {
                others.run(engine, worker)?;
            }
        }
        let without_holder = others.progress(engine)?;

        let is_at_end = steps + 1 == self.contents.len();
        let has_finished = is_at_end && self.has_succeeded;
        if !has_finished && !others.have_ended_job {
            others.run(engine, holder)?;
        }
        Ok(Ending {
            phases: [without_holder, others.progress(engine)?],
            is_decisive: steps == 0 || is_at_end || self.is_before_write(steps),
        })
    }

    fn stuck(&self, engine: &dyn Engine, steps: usize) -> Stuck {
        let plan = engine.plan();
        let last_step = plan.steps_of[self.scene.holder].clone().take(steps).next_back();
        Stuck {
            worker: engine.exercise().workers[self.scene.holder].name.clone(),
            line: last_step.and_then(|step| Some(plan.queries_of(step).last()?.line())),
            waited: engine.clock().map(|clock| clock.uncapped_pause),
        }
    }
}

/// The turns that follow a stop.
struct Successors {
    content: Content,
    /// The number of the last grant.
    grant: i64,
    finishers: BTreeSet<usize>,
    have_ended_job: bool,
}

impl Successors {
    fn new(content: Content) -> Self {
        Self { content, grant: 1, finishers: BTreeSet::new(), have_ended_job: false }
    }

    /// Gives a worker a turn, unless it has done its work.
    fn run(&mut self, engine: &mut dyn Engine, worker: usize) -> Result<(), Halt> {
        if self.finishers.contains(&worker) {
            return Ok(());
        }
        self.grant += 1;
        let before = engine.result(self.content)?;
        let run = run_with_grant(engine, self.content, worker, self.grant)?;
        self.content = run.end(self.content);
        self.have_ended_job |= run.job_end_step.is_some();
        if run.has_succeeded && !is_same(&before, &engine.result(self.content)?) {
            self.finishers.insert(worker);
        }
        Ok(())
    }

    fn progress(&self, engine: &mut dyn Engine) -> Result<Progress, Halt> {
        Ok(Progress { result: engine.result(self.content)?, finishers: self.finishers.clone() })
    }
}

/// Like [`Engine::run_turn`], which has tokens for only two grants of each worker.
fn run_with_grant(
    engine: &mut dyn Engine,
    content: Content,
    worker: usize,
    grant: i64,
) -> Result<RunAlone, Halt> {
    let exercise = engine.exercise();
    let mut values = exercise.workers[worker].values.clone();
    if let Some(first) = exercise.token(0) {
        values.insert(TOKEN.to_owned(), Value::Integer(first + grant));
    }
    engine.run_alone(content, worker, values)
}
