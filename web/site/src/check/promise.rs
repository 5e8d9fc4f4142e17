//! What a fix promises, in the terms of a proof: a property, goals, or a script's queries.

use fencelab::{
    Headline,
    program::Document,
    timeline::{parse, with_plain_line_ends},
    verdict::Impact,
};
use fencelab_lesson::holds;
use fencelab_sql::{Exercise, Statement, Values};

/// Whether a timeline's own run misses a goal, or has this harm. Without either, any harm counts.
pub fn is_broken(timeline: &str, property: Option<&str>) -> bool {
    let parsed = parse(timeline);
    let headline = Headline::of(&parsed, &fencelab::run(&parsed.timeline));
    if headline.as_text() == "goal-missed" {
        return true;
    }
    match property {
        Some(name) => {
            headline.as_text() == name
                || holds(timeline, &format!("expect {name} violated")) == Ok(true)
        }
        None => parsed.goals().is_empty() && headline.impact() == Impact::Harm,
    }
}

/// A timeline or a program with the goals of `source` in place of its own. Its lines keep their numbers.
pub fn with_goals_of(source: &str, text: &str) -> String {
    let [source, text] = [source, text].map(with_plain_line_ends);
    let own = goal_lines(&text);
    let kept =
        (0..).zip(text.lines()).map(|(number, line)| if own.contains(&number) { "" } else { line });

    let wanted = goal_lines(&source);
    let goals = (0..).zip(source.lines()).filter(|(number, _)| wanted.contains(number));
    kept.chain(goals.map(|(_, line)| line.trim())).flat_map(|line| [line, "\n"]).collect()
}

/// From 0.
pub fn goal_lines(text: &str) -> Vec<u32> {
    Document::parse(text).parsed.goals().iter().map(|goal| goal.line).collect()
}

/// Whether two scripts are judged by the same `-- result` and `-- never`. One that can't be read gets its own error.
pub fn has_same_queries(one: &str, other: &str) -> bool {
    let texts = |queries: &[Statement]| -> Vec<String> {
        queries.iter().map(|query| query.with_values(&Values::new()).to_lowercase()).collect()
    };
    let (Ok(one), Ok(other)) = (Exercise::parse(one), Exercise::parse(other)) else { return true };
    texts(&one.result) == texts(&other.result) && texts(&one.never) == texts(&other.never)
}
