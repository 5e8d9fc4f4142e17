//! Compares the run with a pinned one and names the first event that differs.

use crate::{
    islands::lab::{context::Context, model::Model},
    surface::Surface,
};
use fencelab::{sim::EventId, wording::Lang};
use fencelab_diagram::{
    controls::Still,
    layout::Layout,
    paint::{self, Canvas},
    story::{Reveal, Story},
};
use yew::prelude::*;

/// The element around the current run's diagram.
pub fn live(model: &Model, context: &Context) -> Html {
    let is_pinned = model.pinned.is_some();
    html! {
        <div class="fl-live-part">
            <p class={if is_pinned { "fl-which" } else { "fl-hidden" }}>
                if is_pinned { { title(context.words().now, &model.story, context.lang) } } else { <span /> }
            </p>
        </div>
    }
}

/// The title above each diagram while two are shown.
fn title(which: &str, story: &Story, lang: Lang) -> Html {
    let outcome = story.sentence(lang);
    html! { <><b>{ which }</b>{ " " }{ outcome }</> }
}

/// Describes the first difference between the two runs.
pub fn difference(model: &Model, context: &Context) -> Html {
    let (Some(pinned), words) = (&model.pinned, context.words()) else { return html! { <span /> } };
    let Some(found) = model.difference else {
        return html! { <p>{ words.same }</p> };
    };
    let told = |story: &Story, id: Option<EventId>| match id.and_then(|id| story.run.event(id)) {
        Some(event) => {
            [&event.at.to_string(), " ", &story.event_sentence(event, context.lang)].concat()
        }
        None => words.over.to_owned(),
    };
    html! {
        <dl aria-label={words.first_difference}>
            <dt>{ words.first_difference }</dt>
            <dd><b>{ words.pinned }</b>{ " " }{ told(&pinned.story, found.one) }</dd>
            <dd><b>{ words.now }</b>{ " " }{ told(&model.story, found.other) }</dd>
        </dl>
    }
}

/// The pinned run, on the same time axis.
pub fn pinned(model: &Model, layout: &Layout, context: &Context, surface: &Surface) -> Html {
    let Some(pinned) = &model.pinned else {
        return html! { <div class="fl-pinned-part"><span /></div> };
    };
    let Still { story, slider } = &**pinned;
    let lang = context.lang;
    let mut own = Layout::new(&story.parsed, &story.run, layout.view, layout.end);
    own.width = layout.width;
    let mut canvas = Canvas::new(story, slider, &own, lang, Reveal::All);
    canvas.differs = model.difference.and_then(|it| it.one);
    let part = html! {
        <div class="fl-pinned-part">
            <p class="fl-which">{ title(context.words().pinned, story, lang) }</p>
        </div>
    };
    surface.show(part, paint::editor(&canvas), None)
}
