//! What becomes of a text's goals in an example.

use crate::{
    explore::scenario::print,
    run::{Run, run},
    time::Ms,
    timeline::{ast::Timeline, parse, spell_name},
};

/// The example with only the goals that it gets to. An example of harm ends as soon as the harm is done, so it may
/// miss a `finally` goal that the whole run meets, or end before anybody has written a goal's row.
pub(crate) fn with_finished_goals(example: &str) -> String {
    let timeline = parse(example).timeline;
    let missed = run(&timeline).missed_goals;
    let mut unfinished: Vec<u32> = timeline.unwritten_goals().map(|goal| goal.line).collect();
    if missed.iter().any(|missed| !missed.goal.always) {
        unfinished.extend(timeline.goals.iter().filter(|goal| !goal.always).map(|goal| goal.line));
    }
    let lines = (0..).zip(example.split_inclusive('\n'));
    let text: String =
        lines.filter(|(number, _)| !unfinished.contains(number)).map(|(_, line)| line).collect();
    if missed.iter().any(|missed| missed.goal.always) { with_missed_goal(&text) } else { text }
}

/// The example, with an `expect` line for the value that misses a goal. That marks it as a counterexample, which
/// `fencelab check` accepts although it misses its goal.
pub(crate) fn with_missed_goal(example: &str) -> String {
    let timeline = parse(example).timeline;
    match expectation_of_missed_goal(&timeline, &run(&timeline)) {
        Some(expectation) => format!("{}\n{expectation}\n", example.trim_end()),
        None => example.to_owned(),
    }
}

/// `None` if no goal is missed, or if the value is gone again within its millisecond, where no `expect` could see it.
fn expectation_of_missed_goal(timeline: &Timeline, run: &Run) -> Option<String> {
    let missed = run.missed_goals.first()?;
    let goal = &missed.goal;
    let has_value = |at| run.moment(at).row(goal.store, goal.row).value == missed.value;
    let at = if has_value(Ms::MAX) {
        String::new()
    } else if has_value(missed.at) {
        format!(" at {}", missed.at)
    } else {
        return None;
    };

    let cast = &timeline.cast;
    let store = spell_name(cast.store(goal.store).raw());
    let row = print::row(goal.row, cast);
    let value = match missed.value {
        Some(value) => format!("= {}", print::value(value, cast)),
        None => "empty".to_owned(),
    };
    Some(format!("expect {store}{row} {value}{at}"))
}
