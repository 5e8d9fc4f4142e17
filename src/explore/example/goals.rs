//! What becomes of a text's goals in an example.

use crate::{
    explore::scenario::print,
    run::{Run, run},
    time::Ms,
    timeline::{ast::Timeline, parse, spell_name},
};

/// The example without its `finally` goals, if it misses one. An example of harm ends as soon as the harm is done, so it
/// would miss a goal that the whole run may well meet.
pub(crate) fn without_unfinished_goals(example: &str) -> String {
    let timeline = parse(example).timeline;
    if run(&timeline).missed_goals.iter().all(|missed| missed.goal.always) {
        return example.to_owned();
    }
    let is_finally = |number| timeline.goals.iter().any(|goal| !goal.always && goal.line == number);
    let lines = (0..).zip(example.split_inclusive('\n'));
    lines.filter(|(number, _)| !is_finally(*number)).map(|(_, line)| line).collect()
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
