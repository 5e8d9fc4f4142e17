//! Checks a script against an exercise, and decides what the answer is.

use crate::{
    clue::{Clue, clue},
    contents::{Contents, Halt, START, run_once, save},
    database::{Database, Limit},
    doubt::{Doubt, DoubtKind},
    example::{Example, example},
    file::{Exercise, Script},
    mistake::Mistake,
    model::{Trouble, WRONG, Workers, is_same},
    plan::Plan,
    serial::serials,
};
use fencelab::explore::{Answer, search::search};
use std::ops::ControlFlow;

/// What to assume, and how far to go.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Settings {
    /// No lease expires while its worker is running.
    pub short_pauses: bool,
    /// At most this many faults in one order.
    pub faults: u8,
    /// A fault may be a crash.
    pub crashes: bool,
    /// A fault may be a lost answer.
    pub lost_answers: bool,
    /// Stop after this many states.
    pub states_max: u32,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            short_pauses: false,
            faults: 0,
            crashes: true,
            lost_answers: true,
            states_max: 1_000_000,
        }
    }
}

impl Settings {
    /// With one fault of these kinds, or with none if the list is empty. `None` unless each is `crash` or `reply-lost`.
    #[must_use]
    pub fn with_one_fault(self, kinds: &[String]) -> Option<Self> {
        let mut settings = Self { faults: 0, crashes: false, lost_answers: false, ..self };
        for kind in kinds {
            settings.faults = 1;
            match kind.as_str() {
                "crash" => settings.crashes = true,
                "reply-lost" => settings.lost_answers = true,
                _ => return None,
            }
        }
        Some(settings)
    }
}

/// What came of trying every order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// [`Answer::NothingToBreak`] means "not proved".
    pub answer: Answer,
    /// How many different states the last search had.
    pub states: u32,
    /// If it's broken: an order that needs no pause and no fault, if possible.
    pub example: Option<Example>,
    /// The slip that the example points to.
    pub clue: Option<Clue>,
    /// It's broken, but only if a lease expires while its worker is running.
    pub needs_long_pause: bool,
    /// Why it's not proved.
    pub doubt: Option<Doubt>,
    /// What has stopped it, and the line of the statement that reached that limit.
    pub limit: Option<(Limit, Option<u32>)>,
    /// If it's safe, and there's no order in which all workers succeed that could: the most that do.
    pub successes_max: Option<usize>,
    /// It's safe, and the result is always what it was at the start.
    pub result_never_changes: bool,
    /// What was assumed.
    pub settings: Settings,
}

impl Report {
    fn break_with(&mut self, example: Example, plan: &Plan) {
        self.answer = Answer::Broken;
        self.clue = clue(&example, plan);
        self.example = Some(example);
    }
}

/// Tries every order of the exercise's workers. They run `answer` or, without one, the exercise's own script. `database` has
/// to be empty.
///
/// # Errors
/// If SQLite can't run a statement, or we don't let it.
pub fn check(
    database: &mut dyn Database,
    exercise: &Exercise,
    answer: Option<&Script>,
    settings: Settings,
) -> Result<Report, Mistake> {
    let mut report = Report {
        answer: Answer::Stopped,
        states: 0,
        example: None,
        clue: None,
        needs_long_pause: false,
        doubt: None,
        limit: None,
        successes_max: None,
        result_never_changes: false,
        settings,
    };
    match fill(&mut report, database, exercise, answer) {
        Ok(()) => Ok(report),
        Err(Halt::Limit(limit, line)) => Ok(Report { limit: Some((limit, line)), ..report }),
        Err(Halt::Mistake(mut mistake)) => {
            mistake.is_in_exercise &= answer.is_some();
            Err(mistake)
        }
    }
}

fn fill(
    report: &mut Report,
    database: &mut dyn Database,
    exercise: &Exercise,
    answer: Option<&Script>,
) -> Result<(), Halt> {
    let of_exercise = |halt: Halt| if answer.is_some() { halt.in_exercise() } else { halt };
    run_once(database, &exercise.setup).map_err(of_exercise)?;
    let image = save(database)?;
    let setup = (&exercise.setup[..], &image[..]);
    let mut contents = Contents::new(database, setup, &exercise.script).map_err(of_exercise)?;
    let (serials, queries) = serials(exercise, &mut contents).map_err(of_exercise)?;
    let script = answer.unwrap_or(&exercise.script);
    if answer.is_some() {
        contents = Contents::new(database, setup, script)?;
    }
    let plan = contents.plan(script, &exercise.workers)?;
    let mut model = Workers::new(contents, plan, &exercise.workers, &serials, &queries);
    if let Some((way, serial)) = model.wrong_in_turn()? {
        report.break_with(example(&mut model, &way, Some(serial))?, &model.plan);
        return Ok(());
    }
    for trouble in troubles(report.settings) {
        model.trouble = trouble;
        let mut wrong = None;
        let go_on = &mut |_| ControlFlow::Continue(());
        let searched =
            search(&mut model, (WRONG, report.settings.states_max), go_on, |_, marks, way| {
                wrong = Some(way.to_vec());
                marks
            });
        report.states = searched.states;
        if let Some(way) = wrong {
            report.break_with(example(&mut model, &way, None)?, &model.plan);
            report.needs_long_pause = trouble.long_pauses;
            return Ok(());
        }
        if let Some(halt) = model.halt.take() {
            return Err(halt);
        }
        if !searched.complete {
            return Err(Halt::Limit(Limit::States, None));
        }
    }
    let line = model.contents.last_rejected_line;
    let untested =
        (model.most_successes == 0).then_some(Doubt { line, kind: DoubtKind::NobodySucceeds });
    // An answer isn't to blame for the workers that its exercise rejects.
    let possible = serials.iter().map(|serial| serial.succeeded.len()).max();
    let expected = possible.filter(|_| answer.is_some()).unwrap_or(exercise.workers.len());
    report.successes_max = Some(model.most_successes).filter(|most| *most < expected);
    let at_start = model.result(START)?;
    report.result_never_changes = serials.iter().all(|serial| is_same(&serial.result, at_start));
    report.doubt = untested.or(model.plan.doubt).or(model.contents.watch.doubt);
    report.answer = if report.doubt.is_some() { Answer::NothingToBreak } else { Answer::Safe };
    Ok(())
}

/// What to try, the gentlest first. The last one has all that the settings allow.
fn troubles(
    Settings { short_pauses, faults, crashes, lost_answers, .. }: Settings,
) -> Vec<Trouble> {
    let mut all = Vec::new();
    for long_pauses in [false, !short_pauses] {
        for faults in [0, faults] {
            let trouble = Trouble { long_pauses, faults, crashes, lost_answers };
            if !all.contains(&trouble) {
                all.push(trouble);
            }
        }
    }
    all
}
