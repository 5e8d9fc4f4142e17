//! Reads a challenge from a plain JavaScript object.

use super::{ChallengeData, ChallengeProps, tables};
use crate::ui::{
    fields::{Read, field, lang, list, string, text},
    listing::read_colours,
    onward::Onward,
};
use fencelab_lesson::challenge::{ChallengeView, Fix};
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// `{lang, lesson, challenge, colours, onward, home?, linked?}`, with a serialised [`ChallengeView`].
pub fn read(object: &JsValue) -> Read<ChallengeProps> {
    let data = ChallengeData {
        lang: lang(object)?,
        lesson: text(object, "lesson")?,
        challenge: challenge(&field(object, "challenge")?)?,
        colours: read_colours(object)?,
        onward: Onward::read(object, "onward")?,
        home: text(object, "home").ok(),
        linked: text(object, "linked").ok(),
        still: false,
    };
    Ok(ChallengeProps { data: Rc::new(data) })
}

fn challenge(object: &JsValue) -> Read<ChallengeView> {
    Ok(ChallengeView {
        id: text(object, "id")?,
        title: text(object, "title")?,
        story: text(object, "story")?,
        must: text(object, "must")?,
        explain: text(object, "explain")?,
        hints: list(object, "hints", string)?,
        exercise: text(object, "exercise")?,
        further_data: list(object, "furtherData", string)?,
        at_every_step: field(object, "atEveryStep")?.is_truthy(),
        faults: list(object, "faults", string)?,
        setup: text(object, "setup")?,
        tables: list(object, "tables", tables::read)?,
        requests: list(object, "requests", tables::read_request)?,
        script: text(object, "script")?,
        names: list(object, "names", string)?,
        keywords: list(object, "keywords", string)?,
        fixes: list(object, "fixes", fix)?,
    })
}

fn fix(object: &JsValue) -> Read<Fix> {
    Ok(Fix { title: text(object, "title")?, script: text(object, "script")? })
}
