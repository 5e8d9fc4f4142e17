//! Reads an interview question from a plain JavaScript object.

use super::{InterviewData, InterviewProps};
use crate::ui::fields::{Read, field, lang, list, text};
use fencelab_lesson::interview::{Interview, Point};
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// `{lang, lesson, interview}`, with a serialised [`Interview`].
pub fn read(object: &JsValue) -> Read<InterviewProps> {
    let written = field(object, "interview")?;
    let interview = Interview {
        question: text(&written, "question")?,
        answer: text(&written, "answer")?,
        points: list(&written, "points", point)?,
    };
    let data = InterviewData {
        lang: lang(object)?,
        lesson: text(object, "lesson")?,
        interview,
        still: false,
    };
    Ok(InterviewProps { data: Rc::new(data) })
}

fn point(object: &JsValue) -> Read<Point<String>> {
    Ok(Point {
        id: text(object, "id")?,
        text: text(object, "text")?,
        misconception: text(object, "misconception")?,
        follow_up: text(object, "follow_up")?,
        follow_up_answer: text(object, "follow_up_answer")?,
    })
}
