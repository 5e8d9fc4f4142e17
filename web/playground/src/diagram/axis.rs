//! Draws the time axis: numbers, line labels, and the times at which the outcome changes.

use super::{Canvas, px};
use crate::{layout::text_width, list::each};
use fencelab::{time::Ms, timeline::ast::When, wording};
use yew::prelude::*;

/// The minimum distance between two numbers, in pixels.
const SPACING: f64 = 48.0;

pub(super) fn view(canvas: &Canvas) -> Html {
    let layout = canvas.layout;
    let ticks = layout.ticks(SPACING).into_iter().map(|tick| {
        let (x, y) = (px(layout.x(tick)), layout.axis);
        html! {
            <g key={tick.0}>
                <line class="fl-grid" x1={x.clone()} x2={x.clone()} y1="8" y2={px(y)} />
                <text class="fl-tick" x={x} y={px(y + 17.0)}>{ tick.to_string() }</text>
            </g>
        }
    });
    let (left, right) = (px(layout.x(Ms::ZERO)), px(layout.right() - 8.0));
    html! {
        <>
            { each(ticks) }
            <line class="fl-axis" x1={left} x2={right} y1={px(layout.axis)} y2={px(layout.axis)} />
            <g class="fl-bands-part">{ each(bands(canvas)) }</g>
            <g class="fl-flips-part">{ each(flips(canvas)) }</g>
            <g class="fl-snap-part">{ snap(canvas) }</g>
        </>
    }
}

/// The labels of lines (`t0`), each above the time at which its line begins, or slightly to the right.
pub(super) fn labels(canvas: &Canvas) -> Html {
    let (layout, parsed) = (canvas.layout, &canvas.picture.parsed);
    let lines = parsed.timeline.lines.iter().zip(&canvas.run.starts);
    let labels = lines.filter(|(_, at)| layout.is_near(**at)).filter_map(|(line, at)| {
        let When::Next(span) = line.when else { return None };
        let text = Some(span.of(parsed.text())).filter(|text| !text.is_empty())?;
        let (wide, y) = (text_width(text, 12.0), layout.axis - 11.0);
        let from = layout.x(*at) - wide / 2.0;
        let x = canvas.room.fit(from, (from + 2.5 * wide).min(layout.width), y, wide)?;
        let text = text.to_owned();
        Some(html! { <text key={line.number} class="fl-label" x={px(x)} y={px(y + 4.0)}>{ text }</text> })
    });
    html! { <g>{ each(labels.take(layout.view.most())) }</g> }
}

/// Marks each value at which the outcome changes: a diamond on the axis and a thin line through the lanes.
fn flips<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Html> + 'a {
    let layout = canvas.layout;
    let in_view = |at: &Ms| *at <= layout.end && layout.is_near(*at);
    canvas.choice.flips.iter().map(|flip| flip.at).filter(in_view).map(move |at| {
        let (x, y) = (layout.x(at), layout.axis);
        let diamond = format!("M{} {}l5 5l-5 5l-5 -5z", px(x), px(y - 5.0));
        html! {
            <g key={at.0} class="fl-flip" data-flip={at.0.to_string()}>
                <line x1={px(x)} x2={px(x)} y1="8" y2={px(y)} />
                <path d={diamond} />
            </g>
        }
    })
}

/// The outcome between two such values, in a word or two below the axis.
fn bands<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Html> + 'a {
    let (layout, lang) = (canvas.layout, canvas.lang);
    let handle = canvas.choice.handle().and_then(|id| canvas.picture.handle(id));
    let now = handle.map_or(Ms::ZERO, |handle| handle.at);
    let end = layout.end.min(canvas.choice.known);
    canvas.choice.bands(canvas.picture, end).into_iter().map(move |(from, until, outcome)| {
        let (x, right) = (layout.x(from), layout.x(until));
        let word = wording::outcome_in_short(outcome, lang);
        let fits = text_width(word, 12.0) + 6.0 <= right - x;
        let class = classes!("fl-band", (from <= now && now < until).then_some("fl-on"));
        html! {
            <g key={from.0} {class} data-band={outcome.as_text()}>
                <title>{ canvas.picture.sentence_for(outcome, lang) }</title>
                <rect x={px(x)} y={px(layout.axis + 24.0)} width={px((right - x).max(1.0))} height="16" />
                <text class={if fits { "" } else { "fl-hidden" }} x={px(f64::midpoint(x, right))}
                    y={px(layout.axis + 36.0)}>{ word }</text>
            </g>
        }
    })
}

/// A line at the time that the dragged handle has snapped to.
fn snap(canvas: &Canvas) -> Html {
    let snapped = canvas.controls.and_then(|it| it.snapped);
    let (x, class) = match snapped {
        Some(at) => (px(canvas.layout.x(at)), "fl-snap"),
        None => ("0".to_owned(), "fl-hidden"),
    };
    html! { <line {class} x1={x.clone()} x2={x} y1="0" y2={px(canvas.layout.axis)} /> }
}
