//! Marks the time in which two clients do the same job, or work under the same lock.

use crate::{
    layout::strips::BELOW_LINE,
    paint::{
        Canvas,
        shape::{Shape, group, rect},
    },
    story::Lane,
};
use fencelab::{
    Run,
    sim::JobSpan,
    verdict::{Property, Violation},
};

/// The jobs of a violation of [`Property::JobRanTwice`], if the second begins before the first has ended.
pub fn jobs_at_once<'a>(run: &'a Run, violation: &Violation) -> Option<[&'a JobSpan; 2]> {
    let job = |event| {
        let place = run.jobs.binary_search_by_key(event, |job| job.started).ok()?;
        Some(&run.jobs[place])
    };
    let first = job(violation.events.first()?)?;
    let second = job(violation.events.last()?)?;
    (first.client != second.client && second.from < first.until).then_some([first, second])
}

/// A band between the bars of each two such jobs. A question leaves it to the reader to find them.
pub fn view(canvas: &Canvas) -> Shape {
    let verdicts = canvas.run.verdicts.iter().filter(|_| !canvas.reveal.is_question());
    let repeats = verdicts.filter(|verdict| verdict.property == Property::JobRanTwice);
    let violations = repeats.flat_map(|verdict| &verdict.violations);
    let pairs = violations.filter_map(|violation| jobs_at_once(canvas.run, violation));
    group().with_all(pairs.filter_map(|jobs| band(canvas, jobs)).take(canvas.drawn.jobs.len()))
}

fn band(canvas: &Canvas, [first, second]: [&JobSpan; 2]) -> Option<Shape> {
    let layout = canvas.layout;
    let until = first.until.min(second.until).min(canvas.reveal.known_until(canvas.run));
    let start = layout.x(second.from);
    let end = layout.x(until).min(layout.edge());
    if !canvas.reveal.tells(second.started) || !layout.is_seen(start, end) {
        return None;
    }

    let (left, right) = layout.trimmed(start, end);
    let one = layout.find(Lane::Client(first.client))? + BELOW_LINE;
    let other = layout.find(Lane::Client(second.client))? + BELOW_LINE;
    let class = if canvas.story.draws_harm { "fl-overlap" } else { "fl-overlap fl-harmless" };
    Some(
        rect(left, one.min(other), (right - left - 1.0).max(2.0), (one - other).abs()).class(class),
    )
}
