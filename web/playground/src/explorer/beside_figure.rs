//! The explorer as an island below a figure. Its examples are figures of their own, and the page does the rest
//! (web/loader/explore/explore.ts).

use super::{Example, Explorer, Host, Request, Start};
use crate::ui::{
    props::language_tag,
    share::{set, tell},
    spans::with_code,
    translatable::translatable,
};
use fencelab::wording::Lang;
use js_sys::{Array, JSON, Object};
use serde::Deserialize;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// What the page knows about the figure.
#[derive(Clone, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExplorerData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    /// The figure's text, as it is now.
    pub text: String,
    names: Option<Vec<(String, String)>>,
    is_in_question: bool,
}

/// The properties of the explorer below a figure.
#[derive(Clone, PartialEq, Properties)]
pub struct ExplorerIslandProps {
    /// The content.
    pub data: ExplorerData,
}

/// The explorer below a figure.
#[component]
pub fn ExplorerIsland(ExplorerIslandProps { data }: &ExplorerIslandProps) -> Html {
    let root = use_node_ref();
    // The example, and whether the reader has chosen it. The answer's own needs no title.
    let shown = use_state_eq(|| None::<(Example, bool)>);
    let (setter, page) = (shown.setter(), root.clone());
    let request = use_callback((), move |request, ()| match request {
        Request::Found(example) => setter.set(example.map(|example| (example, false))),
        Request::Proved => {}
        Request::Show(example) => {
            setter.set(Some((example, true)));
            tell(&page, "fencelab-explorer-show", &JsValue::NULL);
        }
        Request::Fix(text) => tell(&page, "fencelab-explorer-fix", &text.into()),
        Request::OpenProgram(text) => tell(&page, "fencelab-open", &text.into()),
        Request::Close => tell(&page, "fencelab-explorer-close", &JsValue::NULL),
    });
    let host = if data.is_in_question { Host::Question } else { Host::Figure };
    let picture = shown.as_ref().map(|(example, has_title)| figure(data, example, *has_title));
    translatable(html! {
        <div ref={root}>
            <Explorer lang={data.lang} {host} text={data.text.clone()} start={Start::default()}
                names={data.names.clone().unwrap_or_default()} picture={picture.unwrap_or_default()} {request} />
        </div>
    })
}

/// A figure that the page's script brings alive. Another example needs another element.
fn figure(data: &ExplorerData, example: &Example, has_title: bool) -> Html {
    let props = Object::new();
    set(&props, "lang", data.lang.as_tag().into());
    set(&props, "lesson", "explored".into());
    set(&props, "name", "example".into());
    set(&props, "example", true.into());
    set(&props, "text", example.text.as_str().into());
    let names = data.names.iter().flatten();
    let names: Array = names.map(|(old, new)| Array::of2(&old.into(), &new.into())).collect();
    set(&props, "names", names.into());
    let props = JSON::stringify(&props).map(String::from).unwrap_or_default();
    html! {
        <figure key={example.text.clone()}>
            <figcaption hidden={!has_title}>{ with_code(&example.title) }</figcaption>
            <fencelab-timeline name="example" data-props={props} />
        </figure>
    }
}
