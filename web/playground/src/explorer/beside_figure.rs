//! The explorer as an island below a figure. Its examples are figures of their own, and the page does the rest
//! (web/loader/explore/explore.ts).

use super::{Assumptions, Example, Explorer, Host, Request, Start, use_assumptions};
use crate::{
    figures::FigureProps,
    ui::{
        events::PageEvent,
        props::{language_tag, to_json},
        spans::with_code,
        translatable::translatable,
    },
};
use fencelab::wording::Lang;
use fencelab_diagram::controls::Setup;
use serde::Deserialize;
use yew::prelude::*;

/// What the page knows about the figure.
#[derive(Clone, PartialEq, Properties, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExplorerData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    /// The figure's text, as it is now.
    pub text: String,
    names: Option<Vec<(String, String)>>,
    is_in_question: bool,
    /// The figure of the guess that it stands in.
    guess: Option<FigureProps>,
    /// What the link of a shared frame assumes.
    assumptions: Option<Assumptions>,
}

/// The explorer below a figure.
#[component]
pub fn ExplorerIsland(data: &ExplorerData) -> Html {
    let root = use_node_ref();
    let assumed = use_assumptions(Start::default(), data.assumptions.clone());
    // The example, and whether the reader has chosen it. The answer's own needs no title.
    let shown = use_state_eq(|| None::<(Example, bool)>);
    let (setter, page) = (shown.setter(), root.clone());
    let request = use_callback((), move |request, ()| match request {
        Request::Found(example) => setter.set(example.map(|example| (example, false))),
        Request::Proved => {}
        Request::Show(example) => {
            setter.set(Some((example, true)));
            PageEvent::ExplorerShow.send_from(&page);
        }
        Request::Fix(text) => PageEvent::ExplorerFix(text).send_from(&page),
        Request::OpenProgram(text) => PageEvent::Open(Some(text)).send_from(&page),
        Request::Close => PageEvent::ExplorerClose.send_from(&page),
    });
    let host = if data.is_in_question { Host::Question } else { Host::Figure };
    let picture = shown.as_ref().map(|(example, has_title)| figure(data, example, *has_title));
    translatable(html! {
        <div ref={root}>
            <Explorer lang={data.lang} {host} text={data.text.clone()} {assumed}
                names={data.names.clone().unwrap_or_default()} picture={picture.unwrap_or_default()} {request} />
        </div>
    })
}

/// A figure that the page's script brings alive. Another example needs another element.
fn figure(data: &ExplorerData, example: &Example, has_title: bool) -> Html {
    let setup =
        FigureProps::example_setup(data.names.as_deref().unwrap_or_default(), data.guess.as_ref());
    // The author's sentences aren't about the explorer's examples.
    let setup = Setup { sentences: Vec::new(), ..setup };
    let props = to_json(&FigureProps::new("explored", "example", &example.text, setup, data.lang));
    html! {
        <figure key={example.text.clone()}>
            <figcaption hidden={!has_title}>{ with_code(&example.title) }</figcaption>
            <fencelab-timeline name="example" data-props={props} />
        </figure>
    }
}
