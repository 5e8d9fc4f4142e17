//! Reads the props of a quiz from a plain JavaScript object.

use super::{QuizData, QuizProps, review::due};
use crate::{
    draw::layout::{rounded, whole},
    ui::fields::{Read, field, lang, list, text, wrong},
};
use fencelab::time::Ms;
use fencelab_lesson::{ChoiceView, Controls, Drag, ItemView, StepView, Version};
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// `{lang, lesson, quiz, words, review?, round?, showsText?}`, with the quiz as a serialised [`QuizView`]. A review keeps only the
/// questions that are due, unless it's a round of practice.
pub fn read(object: &JsValue) -> Read<QuizProps> {
    let mut items = list(&field(object, "quiz")?, "items", item)?;
    let review = field(object, "review")?.is_truthy();
    if review && field(object, "round")?.is_undefined() {
        items = due(&items);
    }
    let items = items.into_iter().map(Rc::new).collect();
    let words = list(object, "words", |word| word.as_string().ok_or_else(|| wrong("words")))?;
    let (lang, lesson) = (lang(object)?, text(object, "lesson")?);
    let shows_text = field(object, "showsText")?.is_truthy();
    let data = QuizData { lang, lesson, items, words, review, shows_text, still: false };
    Ok(QuizProps { data: Rc::new(data) })
}

fn item(object: &JsValue) -> Read<ItemView> {
    Ok(ItemView {
        id: text(object, "id")?,
        misconception: text(object, "misconception")?,
        kind: text(object, "kind")?.parse().map_err(|_| wrong("kind"))?,
        stem: text(object, "stem")?,
        timeline: text(object, "timeline")?,
        setting: text(object, "setting").unwrap_or_default(),
        names: list(object, "names", |pair| Ok((text(pair, "0")?, text(pair, "1")?)))
            .unwrap_or_default(),
        choices: list(object, "choices", choice)?,
        goal: text(object, "goal")?,
        keep: list(object, "keep", |line| line.as_string().ok_or_else(|| wrong("keep")))?,
        solution: text(object, "solution")?,
        smallest: text(object, "smallest")?,
        controls: controls(&field(object, "controls")?).unwrap_or_default(),
        steps: list(object, "steps", step)?,
        explain: text(object, "explain")?,
    })
}

fn controls(object: &JsValue) -> Read<Controls<String>> {
    Ok(Controls {
        versions: list(object, "versions", version)?,
        closed: field(object, "closed")?.is_truthy(),
        end: Ms(number(object, "end")?),
    })
}

fn version(object: &JsValue) -> Read<Version<String>> {
    Ok(Version {
        text: text(object, "text")?,
        timeline: text(object, "timeline")?,
        drag: drag(&field(object, "drag")?).ok(),
        feedback: text(object, "feedback")?,
        unproved: text(object, "unproved")?,
    })
}

fn drag(object: &JsValue) -> Read<Drag> {
    Ok(Drag {
        kind: text(object, "kind")?.parse().map_err(|_| wrong("kind"))?,
        line: number(object, "line")?,
        most: Ms(number(object, "most")?),
        step: Ms(number(object, "step")?),
    })
}

fn number(object: &JsValue, key: &str) -> Read<u32> {
    field(object, key)?.as_f64().map(|it| whole(rounded(it)).0).ok_or_else(|| wrong(key))
}

fn step(object: &JsValue) -> Read<StepView> {
    Ok(StepView {
        id: text(object, "id")?,
        line: text(object, "line")?,
        text: text(object, "text")?,
    })
}

fn choice(object: &JsValue) -> Read<ChoiceView> {
    Ok(ChoiceView {
        id: text(object, "id")?,
        text: text(object, "text")?,
        timeline: field(object, "timeline")?.as_string(),
        setting: text(object, "setting").unwrap_or_default(),
        claim: text(object, "claim")?,
        feedback: text(object, "feedback")?,
        // The right answer has none.
        refute: field(object, "refute")?.as_string(),
    })
}
