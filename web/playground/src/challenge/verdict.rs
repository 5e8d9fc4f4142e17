//! What the checker has said, as web/loader/check-sql-verdict.ts passes it on.

use super::{Parts, tables};
use crate::{
    draw::layout::rounded,
    ui::{
        fields::{Read, field, list, text},
        list::each,
        spans::with_code,
    },
};
use fencelab::say;
use fencelab_lesson::challenge::{Request, Table};
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(Default)]
pub struct Verdict {
    /// `safe`, `broken`, `unproved`, `stopped` or `mistake`.
    pub answer: String,
    /// Its sentence or, for mistakes, one remark for each.
    pub remarks: Vec<Remark>,
    /// The script, with the signs that a server expects.
    pub runnable: String,
    /// If it's broken.
    pub example: Option<Example>,
}

pub struct Remark {
    pub says: String,
    /// The way out of a mistake.
    pub help: String,
    /// The line that it's about, from 0.
    pub line: Option<usize>,
}

/// An order that goes wrong.
#[derive(Default)]
pub struct Example {
    /// After the migration.
    pub tables: Vec<Table>,
    pub requests: Vec<Request>,
    /// Those two aren't the ones that the challenge shows.
    pub has_further_data: bool,
    pub events: Vec<Event>,
    pub result: Vec<Table>,
    pub right: Vec<Table>,
    /// Comparing those two shows what's wrong.
    pub has_right_result: bool,
    /// What's wrong otherwise. It may be empty.
    pub note: String,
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
        let mut remarks = list(object, "later", remark)?;
        remarks.insert(0, remark(object)?);
        Ok(Self {
            answer: text(object, "answer")?,
            remarks,
            runnable: text(object, "runnable")?,
            example: example(&field(object, "example")?).ok(),
        })
    }

    pub fn is_safe(&self) -> bool {
        self.answer == "safe"
    }
}

fn remark(object: &JsValue) -> Read<Remark> {
    Ok(Remark {
        says: text(object, "says")?,
        help: text(object, "help")?,
        line: line(object, "line"),
    })
}

fn line(object: &JsValue, key: &str) -> Option<usize> {
    usize::try_from(rounded(field(object, key).ok()?.as_f64()?)).ok()
}

fn example(object: &JsValue) -> Read<Example> {
    Ok(Example {
        tables: list(object, "tables", tables::read)?,
        requests: list(object, "requests", tables::read_request)?,
        has_further_data: field(object, "furtherData").is_ok_and(|place| place.as_f64().is_some()),
        has_right_result: field(object, "titles").is_ok_and(|titles| titles.is_array()),
        note: text(object, "note").unwrap_or_default(),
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
        let mut when =
            state.is_outdated.then(|| say!(lang, zh: "修改之前：", en: "Before your change: "));
        let remarks = verdict.remarks.iter().map(|Remark { says, help, .. }| {
            let says = when.take().unwrap_or_default() + says;
            html! {
                <>
                    <p class="fl-tried" data-answer={verdict.answer.clone()}>{ with_code(&says) }</p>
                    <p class="fl-sql-help">{ with_code(help) }</p>
                </>
            }
        });
        return html! { <div data-outdated={state.is_outdated.then_some("")}>{ each(remarks) }</div> };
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
