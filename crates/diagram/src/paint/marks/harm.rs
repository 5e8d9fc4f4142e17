//! Says what goes wrong, where it does.

use super::overlap::jobs_at_once;
use crate::{
    layout::strips::BAR,
    paint::{
        Canvas,
        labels::{
            label::{self, Label},
            words,
        },
        shape::{Shape, group, line},
    },
    story::{Lane, Story, lane_of},
};
use fencelab::{
    sim::{Event, EventId, Place},
    verdict::{Impact, Property, Violation, loses_by_repeating},
    wording::Lang,
};

/// How far to the right of a bar's beginning a pointer meets it.
const INTO_BAR: f64 = 6.0;

/// The violations that a reader should hear of, the worst first.
pub fn worth_telling(story: &Story) -> impl DoubleEndedIterator<Item = (Property, &Violation)> {
    // The headline knows what is harmless after all, such as a rejected retry.
    let goes_wrong =
        story.draws_harm && matches!(story.run.outcome.impact(), Impact::Risk | Impact::Harm);
    let needs_order = story.timeline().stores.iter().any(|store| store.policy.value.is_fence());
    // A payment that is made twice replaces the first in its row, but that one isn't lost.
    let is_doubled = loses_by_repeating(&story.run.events, &story.run.verdicts);
    let verdicts = story.run.verdicts.iter().filter(move |verdict| {
        let matters = match verdict.property {
            Property::GrantOrderBroken | Property::TokensRegressed => needs_order,
            Property::AcknowledgedWriteLost => !is_doubled,
            _ => true,
        };
        goes_wrong && matters
    });
    verdicts.flat_map(|verdict| {
        verdict.violations.iter().map(|violation| (verdict.property, violation))
    })
}

/// Those that have happened so far.
fn told<'a>(canvas: &Canvas<'a>) -> impl Iterator<Item = (Property, &'a Violation)> + use<'a> {
    let reveal = canvas.reveal;
    worth_telling(canvas.story).filter(move |(_, violation)| {
        !reveal.is_question() && violation.events.iter().all(|event| reveal.tells(*event))
    })
}

/// The words for a violation, the longest first, and how bad it is. `None` if it needs none.
pub fn said(
    story: &Story,
    property: Property,
    violation: &Violation,
    lang: Lang,
) -> Option<(Vec<String>, Impact)> {
    let event = story.run.event(*violation.events.last()?)?;
    let first = story.run.event(*violation.events.first()?)?;
    // To reject a retry of what is done is right.
    let write = |event: &Event| event.kind.request().map(|request| request.write);
    let is_retry = violation.events.len() > 1 && write(first) == write(event);
    if property == Property::RightfulHolderRefused && is_retry {
        return None;
    }
    let about = if property == Property::NonHolderWriteAccepted { event } else { first };
    let who = about.kind.client().map(|client| story.cast().client(client).to_string());
    let (mut texts, impact) = words::harm(property, who, lang)?;
    if property == Property::EffectDoubled && is_doubled_again(story) {
        texts = words::applied_again(lang);
    }
    if property == Property::JobRanTwice && jobs_at_once(&story.run, violation).is_some() {
        texts = words::overlap(lang);
    }
    if property == Property::GrantOrderBroken && first.kind.token() == event.kind.token() {
        texts = words::same_token(lang);
    }
    if let Place::Lock(lock) = event.kind.place() {
        let spec = story.timeline().locks.get(lock.index());
        texts.splice(..0, spec.and_then(|spec| words::why_not_higher(spec, lang)));
    }
    Some((texts, if story.run.outcome.impact() == Impact::Harm { impact } else { Impact::Risk }))
}

/// The writes in view that were acknowledged, and then lost.
pub fn lost_writes(canvas: &Canvas) -> Vec<EventId> {
    let lost = told(canvas).filter(|(property, _)| *property == Property::AcknowledgedWriteLost);
    let lost = lost.filter_map(|(_, violation)| violation.events.split_last());
    let is_in_view =
        |id: &EventId| canvas.run.event(*id).is_some_and(|event| canvas.layout.is_near(event.at));
    lost.flat_map(|(_, earlier)| earlier).copied().filter(is_in_view).collect()
}

/// One caption for each event that does harm.
pub fn view(canvas: &Canvas) -> Shape {
    let mut shape = group();
    let mut done: Vec<EventId> = Vec::new();
    let (story, lang) = (canvas.story, canvas.lang);
    let missed = story.headline.events.last().filter(|event| {
        !story.timeline().goals.is_empty()
            && story.draws_harm
            && story.run.outcome.impact() == Impact::Harm
            && canvas.reveal.tells(**event)
    });
    for (property, violation) in told(canvas) {
        let Some(event) = violation.events.last().and_then(|id| canvas.run.event(*id)) else {
            continue;
        };
        if !canvas.layout.is_near(event.at) || done.contains(&event.id) {
            continue;
        }
        let Some((texts, impact)) = said(story, property, violation, lang) else { continue };
        done.push(event.id);
        shape = shape.with_all(caption(canvas, event, &texts, impact));
    }
    let missed = missed.filter(|id| !done.contains(id) && !canvas.reveal.is_question());
    let missed = missed.and_then(|id| canvas.run.event(*id));
    shape.with_all(
        missed.and_then(|event| caption(canvas, event, &words::goal_missed(lang), Impact::Harm)),
    )
}

/// Whether a write is repeated more than once, so that "twice" would miscount.
fn is_doubled_again(story: &Story) -> bool {
    let mut verdicts = story.run.verdicts.iter();
    verdicts
        .any(|verdict| verdict.property == Property::EffectDoubled && verdict.violations.len() > 1)
}

fn caption(canvas: &Canvas, event: &Event, texts: &[String], impact: Impact) -> Option<Shape> {
    let lane = lane_of(&event.kind);
    // A rejected write gets no farther than the tank, which may be another row's.
    let tank =
        canvas.tanks.iter().find(|tank| tank.is_for(lane) && event.kind.rejected().is_some());
    let strip = tank.map(|tank| &tank.strip).or_else(|| canvas.layout.strip(lane))?;
    let heights = match strip.lane {
        Lane::Client(_) => [strip.y + 19.0, strip.y - 19.0],
        Lane::Lock(_) | Lane::Row(..) => [strip.bottom - 7.0; 2],
    };
    let x = canvas.layout.x(event.at);
    // A figure's caption may cross an arrow. An editor's mustn't, since it could cover a handle.
    let Label { text, area } = match canvas.controls {
        Some(_) => label::before(canvas, texts, (x, f64::MAX), &heights)?,
        None => label::vital(canvas, texts, (x, f64::MAX), &heights)?,
    };
    // An accepted value's bar begins at `x`. Words that end before it would seem to be about the value before.
    let is_under_earlier = matches!(strip.lane, Lane::Row(..)) && area.x + area.across < x;
    let pointer = is_under_earlier.then(|| {
        line(area.x + area.across, area.y, x + INTO_BAR, strip.y + BAR / 2.0).class("fl-pointer")
    });
    let shapes = [Some(text.class("fl-harm")), pointer].into_iter().flatten();
    Some(group().with_all(shapes.map(|shape| shape.word("data-impact", impact.as_text()))))
}
