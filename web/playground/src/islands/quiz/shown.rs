//! The figure that a question shows after an answer.

use super::{data::QuizData, question_props::QuestionProps};
use crate::{surface::static_view, ui::translatable::translatable};
use fencelab::sim::EventId;
use fencelab_diagram::{paint::drawing, words::words};
use fencelab_lesson::{ItemView, review::FigureView};
use js_sys::{Array, JSON, Object, Reflect};
use yew::prelude::*;

/// The width of a diagram without controls, in pixels.
const WIDTH: u32 = 640;

/// An element that the page's script brings alive, as it does with the timelines of a lesson. Without scripts, the
/// diagram. With `deciding`, the figure starts as the question's picture, and goes on from that event.
pub fn timeline(props: &QuestionProps, name: &str, text: &str, deciding: Option<EventId>) -> Html {
    let (data, lang) = (&props.data, props.data.lang);
    if cfg!(feature = "ssr") && data.still {
        return html! { <div class="fl-drawing" tabindex="0">{ static_view(&drawing(text, lang, WIDTH, false)) }</div> };
    }
    let json = figure_data(props, name, text, deciding);
    html! { <fencelab-timeline lang={lang.as_tag()} name={name.to_owned()} data-props={json} /> }
}

/// A figure from some page of the site, under a name of its own here.
pub fn figure(data: &QuizData, name: &str, figure: &FigureView) -> Html {
    let (FigureView::Timeline(json) | FigureView::Connections(json)) = figure;
    let object = JSON::parse(json).unwrap_or_default();
    for (key, value) in [("lesson", data.lesson.as_str()), ("name", name), ("id", name)] {
        // Setting a property of a plain object never fails.
        let _ = Reflect::set(&object, &key.into(), &value.into());
    }
    let json = JSON::stringify(&object).map(String::from).unwrap_or_default();

    let tag = match figure {
        FigureView::Timeline(_) => "fencelab-timeline",
        FigureView::Connections(_) => "fencelab-connections",
    };
    html! { <@{tag} lang={data.lang.as_tag()} name={name.to_owned()} data-props={json} /> }
}

/// The name of a solved question's picture. The question's own id is where an attempt keeps its answer's text.
pub fn picture_name(item: &ItemView) -> String {
    format!("{}.picture", item.id)
}

#[derive(PartialEq, Properties)]
pub struct EditableProps {
    pub question: QuestionProps,
    pub text: String,
}

/// "Edit", for the picture of an exercise. The editor works on a copy, so no score changes.
#[component]
pub fn Editable(EditableProps { question, text }: &EditableProps) -> Html {
    let is_open = use_state_eq(|| false);
    let lang = question.data.lang;
    let content = if *is_open {
        let name = picture_name(question.item());
        let json = figure_data(question, &name, text, None);
        html! { <fencelab-timeline lang={lang.as_tag()} {name} data-props={json} data-edit="" /> }
    } else {
        let onclick = Callback::from(move |_: MouseEvent| is_open.set(true));
        html! { <button type="button" class="fl-edit" {onclick}>{ words(lang).edit }</button> }
    };
    translatable(html! { <div class="fl-editable">{ content }</div> })
}

fn figure_data(props: &QuestionProps, name: &str, text: &str, deciding: Option<EventId>) -> String {
    let data = &props.data;
    let object = Object::new();
    let fields =
        [("lang", data.lang.as_tag()), ("lesson", &data.lesson), ("name", name), ("text", text)];
    for (key, value) in fields {
        // Setting a property of a plain object never fails, and neither does writing it as JSON.
        let _ = Reflect::set(&object, &key.into(), &value.into());
    }
    let names = props.item().names.iter().map(|(old, new)| Array::of2(&old.into(), &new.into()));
    let _ = Reflect::set(&object, &"names".into(), &names.collect::<Array>());
    let _ = Reflect::set(&object, &"example".into(), &true.into());
    if let Some(EventId(event)) = deciding {
        let _ = Reflect::set(&object, &"deciding".into(), &event.into());
    }
    JSON::stringify(&object).map(String::from).unwrap_or_default()
}
