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
    ui::{events::PageEvent, props::read},
};
use check::{Check, CheckAct, Progress};
use fencelab::wording::Lang;
use std::rc::Rc;
use wasm_bindgen::{JsValue, closure::Closure};
use words::words;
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
    pub fn button(&self, name: &'static str, label: &str, onclick: Callback<MouseEvent>) -> Html {
        html! { <button type="button" {name} disabled={self.is_still} {onclick}>{ label }</button> }
    }

    /// A button that asks the page for something.
    pub fn asking(&self, name: &'static str, label: &str, event: PageEvent) -> Html {
        self.button(name, label, event.on_click(&self.root))
    }

    /// Starts a check, or stops the one that's running.
    pub fn check_button(&self) -> Html {
        if self.check.progress == Progress::Running {
            self.button("stop", words(self.lang).stop, self.act.reform(|_| CheckAct::Stop))
        } else {
            let label = words(self.lang).try_every_order;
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
    PageEvent::SqlCheck { script: script.to_owned(), hear }.send_from(root);
}
