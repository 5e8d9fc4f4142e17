//! What the checker has said, as web/loader/check-sql-verdict.ts passes it on.

use super::{Parts, tables};
use crate::{
    draw::layout::rounded,
    ui::{
        fields::{Read, field, list, text},
        spans::with_code,
    },
};
use fencelab::say;
use fencelab_lesson::challenge::Table;
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(Default)]
pub struct Verdict {
    /// `safe`, `broken`, `unproved`, `stopped` or `mistake`.
    pub answer: String,
    pub says: String,
    /// The way out of a mistake.
    pub help: String,
    /// The script, with the signs that a server expects.
    pub runnable: String,
    /// The line that it's about, from 0.
    pub line: Option<usize>,
    /// If it's broken.
    pub example: Option<Example>,
}

/// An order that goes wrong.
#[derive(Default)]
pub struct Example {
    /// After the migration.
    pub tables: Vec<Table>,
    pub events: Vec<Event>,
    pub result: Vec<Table>,
    pub right: Vec<Table>,
}

pub struct Event {
    pub worker: String,
    pub kind: String,
    pub says: String,
    /// The first and the last line of the statement that it runs.
    pub lines: Option<(usize, usize)>,
    /// All tables afterwards. Empty if it changes none.
    pub tables: Vec<Table>,
}

impl Verdict {
    pub fn read(object: &JsValue) -> Read<Self> {
        Ok(Self {
            answer: text(object, "answer")?,
            says: text(object, "says")?,
            help: text(object, "help")?,
            runnable: text(object, "runnable")?,
            line: line(object, "line"),
            example: example(&field(object, "example")?).ok(),
        })
    }

    pub fn is_safe(&self) -> bool {
        self.answer == "safe"
    }
}

fn line(object: &JsValue, key: &str) -> Option<usize> {
    usize::try_from(rounded(field(object, key).ok()?.as_f64()?)).ok()
}

fn example(object: &JsValue) -> Read<Example> {
    Ok(Example {
        tables: list(object, "tables", tables::read)?,
        events: list(object, "events", event)?,
        result: list(object, "result", tables::read)?,
        right: list(object, "right", tables::read)?,
    })
}

fn event(object: &JsValue) -> Read<Event> {
    Ok(Event {
        worker: text(object, "worker")?,
        kind: text(object, "kind")?,
        says: text(object, "says")?,
        lines: line(object, "line").zip(line(object, "lastLine")),
        tables: list(object, "tables", tables::read).unwrap_or_default(),
    })
}

/// The verdict's sentence, or what stands in its place.
pub fn view(Parts { state, lang, .. }: &Parts) -> Html {
    if let Some(verdict) = &state.verdict {
        let when = if state.is_outdated {
            say!(lang, zh: "修改之前：", en: "Before your change: ")
        } else {
            String::new()
        };
        return html! {
            <div data-outdated={state.is_outdated.then_some("")}>
                <p class="fl-tried" data-answer={verdict.answer.clone()}>{ with_code(&(when + &verdict.says)) }</p>
                <p>{ with_code(&verdict.help) }</p>
            </div>
        };
    }
    let says = if state.is_checking {
        say!(lang, zh: "正在尝试所有顺序……第一次要先加载SQLite。", en: "Trying every order… The first time, SQLite has to load.")
    } else if state.own_script.is_some() {
        say!(lang, zh: "这是链接里的脚本，不影响你自己的草稿和成绩。", en: "This script is from a link. Your own draft and score stay as they are.")
    } else {
        String::new()
    };
    html! { <p>{ says }</p> }
}
