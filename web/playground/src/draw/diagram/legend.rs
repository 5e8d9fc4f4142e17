//! The legend: what the shapes mean.

use super::marks;
use crate::{
    draw::{
        context::Context,
        shape::{Shape, circle, group, path, rect},
    },
    ui::list::each,
};
use yew::prelude::*;

/// The legend. Draw it only while it is seen, so that its shapes aren't mistaken for the run's.
pub fn view(context: &Context) -> Html {
    let items = shapes(context).into_iter().map(|(means, class, shape)| {
        html! {
            <div key={means}>
                <dt>
                    <svg class="fl-svg" width="44" height="20" aria-hidden="true">{ shape.class(class).html() }</svg>
                </dt>
                <dd>{ means }</dd>
            </div>
        }
    });
    html! { <dl class="fl-legend">{ each(items) }</dl> }
}

/// The shapes as the diagram draws them: meaning, class and drawing.
fn shapes(context: &Context) -> [(&'static str, &'static str, Shape); 10] {
    let words = context.words();
    let [accepted, refused, let_in, valid, begins, ends, changes] = words.legend;
    let hatch = format!("url(#{}-hatch)", context.id);
    let bar = || rect(2.0, 2.0, 40.0, 16.0).px("rx", 3.0);
    let (x, y) = (22.0, 10.0);
    let knob = group().with(circle(x, y, 8.0)).with(path(x, y, "m-3 -2l-2 2l2 2m6 -4l2 2l-2 2"));
    [
        (accepted, "fl-mark fl-yes", marks::accepted(group(), x, y)),
        (refused, "fl-mark fl-no", marks::refused(group(), x, y)),
        (let_in, "fl-mark fl-late", marks::let_in(group(), x, y)),
        (valid, "fl-valid", group().with(bar())),
        (words.believes, "fl-belief", group().with(bar())),
        (words.paused, "fl-pause", group().with(bar().attribute("fill", hatch))),
        (words.job, "fl-job", group().with(bar())),
        (begins, "fl-start", group().with(circle(x, y, 5.0))),
        (ends, "fl-grip", knob),
        (changes, "fl-flip", group().with(path(x, y - 5.0, "l5 5l-5 5l-5 -5z"))),
    ]
}
