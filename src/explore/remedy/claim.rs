//! Lets a worker claim a job with a unique row before it starts. A lock alone can't keep a job from running twice: the
//! next holder doesn't know that the job is done.

use super::draft::Draft;
use crate::{
    explore::{
        answer::as_program,
        scenario::{Printer, Scenario, Step},
    },
    ids::TaskId,
    timeline::{
        Edit,
        ast::{Action, Span},
        spell_name,
        words::find_keyword,
    },
};

/// The store of the claims.
const STORE: &str = "JobClaims";

/// The text as a program in which each repeated job is claimed.
pub(super) fn apply(draft: &Draft) -> Option<Draft> {
    let scenario = draft.scenario();
    if !scenario.steps.iter().any(|step| repeated_task(scenario, step).is_some()) {
        return None;
    }
    if scenario.is_program {
        return with_claims(draft);
    }

    // A program drops the timeline's faults. A claim doesn't depend on them, but the safety of other writes may.
    let has_faults =
        scenario.steps[..scenario.own_steps].iter().any(|step| step.action().is_none());
    if has_faults && draft.writes().next().is_some() {
        return None;
    }
    with_claims(&Draft::new(&as_program(scenario))?)
}

/// The name of this step's job, if another step does that job, too.
fn repeated_task(scenario: &Scenario, step: &Step) -> Option<TaskId> {
    let task = step.job()?.task?;
    let mut runs = scenario.steps.iter().filter_map(Step::job).filter(|job| job.task == Some(task));
    runs.nth(1).map(|_| task)
}

fn with_claims(program: &Draft) -> Option<Draft> {
    let scenario = program.scenario();
    let scene = program.scene();
    let declarations =
        scene.locks.iter().map(|lock| lock.line).chain(scene.stores.iter().map(|store| store.line));
    let below = declarations.max().map_or(0, |line| program.parsed.whole_line(line).end);
    let mut edits = vec![insertion(below, format!("store {STORE}  accepts absent\n"))];

    for step in &scenario.steps {
        edits.extend(with_store_named(program, step));
        let Some(task) = repeated_task(scenario, step) else { continue };

        let row = spell_name(scenario.timeline.cast.task(task).raw());
        let under =
            step.job()?.lock.map(|lock| Printer(scenario).lock(" under", lock)).unwrap_or_default();
        let (indent, verb) = opening(program, step.line)?;
        // Behind an `if …:`, the job would be claimed even when it isn't done.
        find_keyword(verb, &["work"])?;
        let claim = format!(
            "{indent}write \"claimed\" to {STORE} row {row}{under}\n{indent}if accepted:\n  "
        );
        edits.push(insertion(program.parsed.whole_line(step.line).start, claim));

        // What follows the job uses its result, so it's skipped along with the job.
        for line in step.line + 1.. {
            let Some((depth, verb)) = opening(program, line) else { break };
            if depth.len() < indent.len()
                || find_keyword(verb, &["release", "acquire", "try", "work"]).is_some()
            {
                break;
            }
            edits.push(insertion(program.parsed.whole_line(line).start, "  ".to_owned()));
        }
    }
    program.edited(edits)
}

/// The indentation and the first word of a line.
fn opening(program: &Draft, line: u32) -> Option<(&str, &str)> {
    let first = *program.words(line).first()?;
    let indent = Span { end: first.start, ..program.parsed.whole_line(line) };
    Some((indent.of(program.text()), first.of(program.text())))
}

/// Once there's a second store, each request has to name its own.
fn with_store_named(program: &Draft, step: &Step) -> Option<Edit> {
    let [store] = &program.scenario().timeline.cast.stores[..] else { return None };
    let store = spell_name(store);
    let words = program.words(step.line);
    if words.iter().any(|word| word.of(program.text()) == store) {
        return None;
    }

    match step.action()? {
        Action::Write(_) => program.append(step.line, &format!("to {store}")),
        Action::Read { .. } | Action::Raise { .. } => {
            let verb = words
                .iter()
                .find(|word| find_keyword(word.of(program.text()), &["read", "raise"]).is_some())?;
            Some(insertion(verb.end, format!(" {store}")))
        }
        _ => None,
    }
}

fn insertion(byte: u32, text: String) -> Edit {
    Edit { span: Span { start: byte, end: byte }, text }
}
