//! The trace: a table of all events in the order of the diagram, each as a sentence.

use super::Panel;
use crate::{
    draw::{
        action::Action,
        context::Context,
        picture::Picture,
        shape::{Heard, Shape, use_easel},
    },
    ui::{list::part, translatable::translatable},
};
use fencelab::{
    sim::{Event, EventId},
    time::Ms,
    wording,
};
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of rows; the diagram and the verdicts cover all events.
const ROWS_MAX: usize = 400;

#[derive(Clone, PartialEq, Properties)]
pub struct TraceProps {
    /// The timeline and its run.
    pub picture: Rc<Picture>,
    /// The position of the playhead.
    pub at: Option<Ms>,
    /// The blamed events to highlight.
    pub blamed: Vec<EventId>,
    /// The language and callbacks.
    pub context: Context,
}

/// The table.
#[component]
pub fn Trace(props: &TraceProps) -> Html {
    let words = props.context.words();
    let events = &props.picture.run.events;
    let rows = events.iter().take(ROWS_MAX).map(|event| row(props, event));
    let table = html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ words.time }</th>
                    <th scope="col">{ words.place }</th>
                    <th scope="col">{ words.event }</th>
                </tr>
            </thead>
        </table>
    };
    let easel = use_easel();
    translatable(html! {
        <div class="fl-trace">
            { part(events.len() > ROWS_MAX, props.context.lang) }
            <div class="fl-scroll" tabindex="0" role="group" aria-label={words.panels[Panel::Events as usize]}>
                { easel.show(table, Shape::new("tbody").with_all(rows)) }
            </div>
        </div>
    })
}

fn row(props: &TraceProps, event: &Event) -> Shape {
    let TraceProps { picture, at: now, blamed, context } = props;
    let (at, lang) = (event.at, context.lang);
    let class = match (*now == Some(at), blamed.binary_search(&event.id).is_ok()) {
        (true, true) => "fl-here fl-blamed",
        (true, false) => "fl-here",
        (false, true) => "fl-blamed",
        (false, false) => "",
    };
    let time = match context.act.clone() {
        Some(act) => Shape::new("button").word("type", "button").hears(move |heard| {
            if matches!(heard, Heard::Click(_)) {
                act.emit(Action::Stand(Some(at)));
            }
        }),
        None => Shape::new("span"),
    };
    Shape::new("tr")
        .class(class)
        .with(Shape::new("td").with(time.says(picture.spell(at))))
        .with(Shape::new("td").says(wording::place(event.kind.place(), picture.cast(), lang)))
        .with(Shape::new("td").says(picture.event_sentence(event, lang)))
}
