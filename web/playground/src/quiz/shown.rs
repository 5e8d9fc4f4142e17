//! A timeline that a question shows beside an answer.

use super::question::QuestionProps;
use crate::draw::drawing;
use fencelab::sim::EventId;
use js_sys::{Array, JSON, Object, Reflect};
use yew::prelude::*;

/// The width of a diagram without controls, in pixels.
const WIDTH: u32 = 640;

/// An element that the page's script brings alive, as it does with the timelines of a lesson. Without scripts, the
/// diagram. With `deciding`, the figure starts as the question's picture, and goes on from that event.
pub fn timeline(props: &QuestionProps, name: &str, text: &str, deciding: Option<EventId>) -> Html {
    let (data, lang) = (&props.data, props.data.lang);
    if cfg!(feature = "ssr") && data.still {
        return html! { <div class="fl-drawing" tabindex="0">{ drawing::view(text, lang, WIDTH, false) }</div> };
    }
    let object = Object::new();
    let fields =
        [("lang", lang.as_tag()), ("lesson", &data.lesson), ("name", name), ("text", text)];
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
    let json = JSON::stringify(&object).map(String::from).unwrap_or_default();
    html! { <fencelab-timeline lang={lang.as_tag()} name={name.to_owned()} data-props={json} /> }
}
