//! What the checker has said, as web/loader/sql/verdict.ts passes it on.

use super::{Parts, words};
use crate::ui::{list::each, props::read, spans::with_code};
use fencelab_lesson::challenge::{Request, Table};
use serde::Deserialize;
use wasm_bindgen::{JsError, JsValue};
use yew::prelude::*;

#[derive(Default, Deserialize)]
pub struct Verdict {
    /// `safe`, `broken`, `unproved`, `stopped` or `mistake`.
    pub answer: String,
    /// Its sentence or, for mistakes, one remark for each.
    #[serde(rename = "later")]
    pub remarks: Vec<Remark>,
    /// The script, with the signs that a server expects.
    pub runnable: String,
    /// If it's broken.
    pub example: Option<Example>,
}

#[derive(Deserialize)]
pub struct Remark {
    pub says: String,
    /// The way out of a mistake.
    pub help: String,
    /// The line that it's about, from 0.
    pub line: Option<usize>,
}

/// An order that goes wrong.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Example {
    /// After the migration.
    pub tables: Vec<Table>,
    pub requests: Vec<Request>,
    /// Which further data those two are, if they aren't the ones that the challenge shows.
    pub further_data: Option<usize>,
    pub events: Vec<Event>,
    pub result: Vec<Table>,
    pub right: Vec<Table>,
    /// Those two have titles if comparing them shows what's wrong.
    pub titles: Option<[String; 2]>,
    /// What's wrong otherwise.
    pub note: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    pub worker: String,
    pub kind: String,
    pub says: String,
    line: Option<usize>,
    last_line: Option<usize>,
    /// All tables afterwards. Empty if it changes none.
    #[serde(default)]
    pub tables: Vec<Table>,
}

impl Verdict {
    /// The object has the fields of the first remark, too.
    pub fn read(object: &JsValue) -> Result<Self, JsError> {
        let mut verdict: Self = read(object)?;
        verdict.remarks.insert(0, read(object)?);
        Ok(verdict)
    }

    pub fn is_safe(&self) -> bool {
        self.answer == "safe"
    }
}

impl Event {
    /// The first and the last line of the statement that it runs.
    pub fn lines(&self) -> Option<(usize, usize)> {
        self.line.zip(self.last_line)
    }
}

/// The verdict's sentence, or what stands in its place.
pub fn view(Parts { state, lang, .. }: &Parts) -> Html {
    if let Some(verdict) = &state.verdict {
        let mut when = state.is_outdated.then(|| words::before_change(*lang));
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
        words::checking(*lang)
    } else if state.own_script.is_some() {
        words::script_is_linked(*lang)
    } else {
        String::new()
    };
    html! { <p>{ says }</p> }
}
