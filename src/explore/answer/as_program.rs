//! Writes a timeline as a program, for its author to complete, or to run its clients in turn.

use crate::{
    explore::{
        findings::Subject,
        scenario::{Open, Printer, Scenario, Step, travel_of},
    },
    ids::Value,
    program::{self, Program},
    timeline::{
        Parsed,
        ast::{Action, Guarded},
        spell_name,
    },
};

/// The program in a text or, for a timeline, what its clients do without its pauses and faults, each waiting for its lock. `None` if the text has
/// errors, or a program can't say that.
///
/// ```
/// use fencelab::{explore::program_of, timeline::parse};
///
/// let late = "lock L\nstore S\nA acquire\nA pause 30s\nA write \"a\"\n15s B acquire\nB write \"b\"\n";
/// let turns = program_of(&parse(late)).unwrap().in_turn();
/// assert!(fencelab::run(&parse(&format!("{turns}expect S = \"b\"")).timeline).all_passed());
/// ```
#[must_use]
pub fn program_of(parsed: &Parsed) -> Option<Program> {
    let Subject { mut scenario, text, .. } = Subject::new(parsed)?;
    // A client that the timeline's own order denies would never get its turn.
    for step in &mut scenario.steps {
        step.insists = step.acquires().is_some();
        step.open = None;
    }
    let text = if scenario.is_program { text } else { as_program(&scenario) };
    program::parse(&text).program().cloned()
}

pub(crate) fn as_program(scenario: &Scenario) -> String {
    let is_kept = |line: &&str| line.split_whitespace().next() != Some("step");
    let mut text: String = scenario.scene.split_inclusive('\n').filter(is_kept).collect();
    for (name, script) in scenario.timeline.cast.clients.iter().zip(&scenario.scripts) {
        if scenario.steps_of(&script.code).any(|it| it.action().is_some()) {
            text += &["\nworker ", &spell_name(name), ":\n"].concat();
            let all = scenario.steps_of(&script.code).flat_map(|it| lines(scenario, it));
            text.extend(all.map(|line| ["  ", &line, "\n"].concat()));
        }
    }
    text
}

fn lines(scenario: &Scenario, step: &Step) -> Vec<String> {
    let printer = Printer(scenario);
    // A program has no faults of its own.
    let Some(mut action) = step.action().cloned() else {
        return vec![["# ", &printer.statement(&step.statement)].concat()];
    };
    travel_of(&mut action).into_iter().for_each(|it| it.delay = None);
    let guarded = |verb: &str, it: Guarded| {
        vec![
            [verb, &printer.lock("", it.write.lock)].concat(),
            ["if granted: ", &printer.action(&Action::Write(it.write))].concat(),
        ]
    };
    let mut all = match action {
        Action::CheckThenWrite(it) => guarded("check", it),
        Action::RenewThenWrite(it) => guarded("renew", it),
        _ if step.acquires().is_some() && !step.insists => {
            vec![["try ", &printer.action(&action)].concat()]
        }
        _ => vec![printer.action(&action)],
    };
    let condition = if step.ask().is_some() && !step.insists { "if granted: " } else { "" };
    let implied = step.implied.iter().filter_map(|it| scenario.steps[*it].action());
    all.extend(implied.map(|it| [condition, &printer.action(it)].concat()));
    match step.open {
        Some(Open::Read(None)) => all.extend(["# if empty: stop", "# else: …"].map(str::to_owned)),
        Some(Open::Read(Some(Value::Number(number)))) => {
            all.push(format!("# if value != {number}: …"))
        }
        Some(Open::Read(Some(text))) => {
            all.push(format!("# if value != {}: …", printer.value(text)))
        }
        Some(Open::Denied) if step.ask().is_some() => all.push("# if granted: …".to_owned()),
        Some(Open::Denied) => all.push("# if accepted: …".to_owned()),
        None => {}
    }
    all
}
