//! Reads the props of a figure from a plain JavaScript object.

use super::props::FigureProps;
use crate::{
    surface::viewport::WIDTH,
    ui::{
        props::{self, language_tag},
        step_list::CaseStep,
    },
};
use fencelab::{edit::drag::HandleKind, ids::StoreId, sim::EventId, store::Policy, wording::Lang};
use fencelab_diagram::{
    controls::{Fix, Setup},
    story::HandleId,
};
use serde::Deserialize;
use std::rc::Rc;
use wasm_bindgen::{JsError, JsValue};

/// What a page chooses of [`FigureProps`] and its [`Setup`].
#[derive(Deserialize)]
struct PageData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    lesson: String,
    name: String,
    text: String,
    handle: Option<(HandleKind, u32)>,
    fallback: Option<bool>,
    store: Option<StoreId>,
    /// Policies, as a timeline spells them.
    accepts: Option<Vec<String>>,
    say: Option<String>,
    ask: Option<String>,
    names: Option<Vec<(String, String)>>,
    fix: Option<PageFix>,
    folded: Option<bool>,
    example: Option<bool>,
    untold: Option<bool>,
    width: Option<f64>,
    now: Option<String>,
    retold: Option<bool>,
    sentences: Option<Vec<(String, String)>>,
    steps: Option<Vec<CaseStep>>,
    deciding: Option<u32>,
}

#[derive(Deserialize)]
struct PageFix {
    label: String,
    text: String,
    handle: Option<(HandleKind, u32)>,
    marked: Option<bool>,
}

pub fn read(object: &JsValue) -> Result<FigureProps, JsError> {
    let data: PageData = props::read(object)?;
    let fix = data.fix.map(|PageFix { label, text, handle, marked }| Fix {
        label,
        text,
        handle: handle.map(handle_id),
        has_own_slider: marked.unwrap_or_default(),
    });
    let steps = data.steps.unwrap_or_default();
    let setup = Setup {
        handle: data.handle.map(handle_id),
        limits: None,
        is_fallback: data.fallback.unwrap_or_default(),
        store: data.store,
        accepts: data.accepts.as_deref().and_then(policies),
        say: data.say.unwrap_or_default(),
        ask: data.ask.unwrap_or_default(),
        names: data.names.unwrap_or_default(),
        fix,
        is_folded: data.folded.unwrap_or_default(),
        is_standalone: false,
        is_example: data.example.unwrap_or_default(),
        hides_outcome: data.untold.unwrap_or_default(),
        sentences: data.sentences.unwrap_or_default(),
        steps: steps.iter().map(|step| EventId(step.event)).collect(),
        step_texts: steps.iter().map(|step| step.text.clone()).collect(),
    };
    Ok(FigureProps {
        lang: data.lang,
        lesson: data.lesson,
        name: data.name,
        text: data.text,
        setup: Rc::new(setup),
        steps,
        width: data.width.filter(|width| *width > 0.0).unwrap_or(WIDTH),
        now: data.now,
        is_retold: data.retold.unwrap_or_default(),
        deciding: data.deciding.map(EventId),
        still: false,
    })
}

fn handle_id((kind, line): (HandleKind, u32)) -> HandleId {
    HandleId { kind, line }
}

/// `None` if one is unknown. The figure then chooses its own.
fn policies(texts: &[String]) -> Option<Vec<Policy>> {
    texts.iter().map(|text| text.parse().ok()).collect()
}
