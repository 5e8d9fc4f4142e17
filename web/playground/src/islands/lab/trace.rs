//! The trace: a table of all events in the order of the diagram, each as a sentence.

use super::{action::Action, context::Context};
use crate::{
    surface::{Input, ShapeListener, use_surface},
    ui::{list::part, translatable::translatable},
};
use fencelab::{
    sim::{Event, EventId},
    time::Ms,
    wording,
};
use fencelab_diagram::{
    paint::{Target, shape::Shape},
    story::Story,
};
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of rows; the diagram and the verdicts cover all events.
const ROWS_MAX: usize = 400;

#[derive(Clone, PartialEq, Properties)]
pub struct TraceProps {
    /// The timeline and its run.
    pub story: Rc<Story>,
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
    let events = &props.story.run.events;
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
    let surface = use_surface();
    translatable(html! {
        <div class="fl-trace">
            { part(events.len() > ROWS_MAX, props.context.lang) }
            <div class="fl-scroll" tabindex="0" role="group" aria-label={words.events}>
                { surface.show(table, Shape::new("tbody").with_all(rows), Some(listener(props.context.clone()))) }
            </div>
        </div>
    })
}

fn row(props: &TraceProps, event: &Event) -> Shape {
    let TraceProps { story, at: now, blamed, context } = props;
    let (at, lang) = (event.at, context.lang);
    let class = match (*now == Some(at), blamed.binary_search(&event.id).is_ok()) {
        (true, true) => "fl-here fl-blamed",
        (true, false) => "fl-here",
        (false, true) => "fl-blamed",
        (false, false) => "",
    };
    let time = if context.act.is_some() {
        Shape::new("button").word("type", "button").target(Target::Moment(at))
    } else {
        Shape::new("span")
    };
    Shape::new("tr")
        .class(class)
        .with(Shape::new("td").with(time.says(story.spell(at))))
        .with(Shape::new("td").says(wording::place(event.kind.place(), story.cast(), lang)))
        .with(Shape::new("td").says(story.event_sentence(event, lang)))
}

/// A click on an event's time moves the playhead there.
fn listener(context: Context) -> ShapeListener {
    Rc::new(move |target, input| {
        if let (Target::Moment(at), Input::Click) = (target, input) {
            context.tell(Action::Stand(Some(at)));
        }
    })
}
