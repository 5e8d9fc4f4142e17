//! What challenges and "Check my SQL" share: a script's editor, its check, and the replay of an order that breaks it.
//! The page runs the checker in a worker (web/loader/sql/checks.ts).

pub mod check;
pub mod editor;
pub mod highlight;
mod language;
pub mod log;
pub mod replay;
pub mod reply;
pub mod tables;
pub mod verdict;
pub mod words;

use crate::{
    editor::Editor,
    ui::{
        props::read,
        share::{set, tell},
    },
};
use check::{Check, CheckAct, Progress};
use fencelab::wording::Lang;
use js_sys::Object;
use std::rc::Rc;
use wasm_bindgen::{JsValue, closure::Closure};
use yew::prelude::*;

/// What each of these views needs.
pub struct SqlParts<'a> {
    pub check: &'a Check,
    pub lang: Lang,
    /// Whether to render static HTML, without working controls.
    pub is_still: bool,
    pub act: Callback<CheckAct>,
    pub root: NodeRef,
    pub editor: Editor,
}

impl SqlParts<'_> {
    pub fn button(&self, name: &'static str, label: String, onclick: Callback<MouseEvent>) -> Html {
        html! { <button type="button" {name} disabled={self.is_still} {onclick}>{ label }</button> }
    }

    /// A button that hands a text to the page.
    pub fn asking(
        &self,
        name: &'static str,
        label: String,
        event: &'static str,
        text: String,
    ) -> Html {
        let root = self.root.clone();
        self.button(name, label, (move |_| tell(&root, event, &text.as_str().into())).into())
    }

    /// Starts a check, or stops the one that's running.
    pub fn check_button(&self) -> Html {
        if self.check.progress == Progress::Running {
            self.button("stop", words::stop(self.lang), self.act.reform(|_| CheckAct::Stop))
        } else {
            let label = words::try_every_order(self.lang);
            self.button("check", label, self.act.reform(|_| CheckAct::Start))
        }
    }
}

/// Has the page run each check that is started.
#[hook]
pub fn use_check(parts: &SqlParts<'_>) {
    let root = parts.root.clone();
    let act = parts.act.clone();
    let script = parts.check.script.clone();
    use_effect_with(parts.check.starts, move |starts| {
        if *starts > 0 {
            ask(&root, &script, act);
        }
    });
}

fn ask(root: &NodeRef, script: &str, act: Callback<CheckAct>) {
    let hear = Closure::once_into_js(move |reply: JsValue| {
        act.emit(read(&reply).map_or(CheckAct::Stop, |reply| CheckAct::Hear(Rc::new(reply))));
    });
    let detail = Object::new();
    set(&detail, "script", script.into());
    set(&detail, "hear", hear);
    tell(root, "fencelab-sql-check", &detail);
}

/// Tells the page that there's something to bring into view, and that no check is running.
pub fn announce_news(root: &NodeRef) {
    tell(root, "fencelab-sql-news", &JsValue::NULL);
}
