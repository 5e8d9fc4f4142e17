//! Explains an editor's handles. The run explains itself.

use crate::{islands::lab::context::Context, surface::static_view, ui::list::each};
use fencelab_diagram::paint::shape::{Shape, circle, group, path};
use yew::prelude::*;

/// The legend. Draw it only while it is seen, so that its shapes aren't mistaken for the diagram's.
pub fn view(context: &Context) -> Html {
    let items = shapes(context).into_iter().map(|(means, class, shape)| {
        html! {
            <div key={means}>
                <dt>
                    <svg class="fl-svg" width="44" height="20" aria-hidden="true">{ static_view(&shape.class(class)) }</svg>
                </dt>
                <dd>{ means }</dd>
            </div>
        }
    });
    html! { <dl class="fl-legend">{ each(items) }</dl> }
}

/// The shapes as the diagram draws them: meaning, class and drawing.
fn shapes(context: &Context) -> [(&'static str, &'static str, Shape); 3] {
    let [begins, ends, changes] = context.words().legend;
    let (x, y) = (22.0, 10.0);
    let knob = group().with(circle(x, y, 8.0)).with(path(x, y, "m-3 -2l-2 2l2 2m6 -4l2 2l-2 2"));
    [
        (begins, "fl-start", group().with(circle(x, y, 5.0))),
        (ends, "fl-grip", knob),
        (changes, "fl-flip", group().with(path(x, y + 4.0, "l-4 -7h8z"))),
    ]
}
