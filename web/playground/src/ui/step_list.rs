//! The steps of a case: a lesson's own sentences beside a figure. `web/styles/case.css` arranges them.

use super::list::each;
use fencelab::{say, wording::Lang};
use serde::{Deserialize, Deserializer};
use web_sys::Element;
use yew::prelude::*;

/// One item of the numbered list that a lesson has beside a figure.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct CaseStep {
    /// The last thing that its picture shows, counted from 0: an event of a timeline, or a turn of a connection.
    pub event: u32,
    /// The element with its sentences. A browser passes a copy of the static page's, so no island parses markup.
    #[serde(deserialize_with = "page_node")]
    pub content: Html,
    /// The same without markup.
    pub text: String,
}

impl CaseStep {
    /// The step that a caption makes.
    pub(crate) fn of_caption(event: u32, text: &str) -> Self {
        let content = html! { <div class="fl-case-text">{ text }</div> };
        Self { event, content, text: text.to_owned() }
    }
}

fn page_node<'de, D: Deserializer<'de>>(from: D) -> Result<Html, D::Error> {
    serde_wasm_bindgen::preserve::deserialize(from).map(Html::VRef)
}

pub struct StepList<'a> {
    pub steps: &'a [CaseStep],
    /// The place of the step that the picture shows, from 0.
    pub current: Option<usize>,
    /// The steps after these may no longer be true, because the reader has changed the story.
    pub true_count: usize,
    pub lang: Lang,
    pub is_still: bool,
    /// Restores the story, and shows the step in this place.
    pub on_show: Callback<usize>,
    /// Shows the empty picture before the first step, if the figure has one.
    pub on_rewind: Option<Callback<()>>,
    /// Shows the whole picture, if the story goes on after the last step.
    pub on_end: Option<Callback<()>>,
    /// Whether that whole picture is shown, which comes after all steps.
    pub is_over: bool,
}

impl StepList<'_> {
    pub fn view(&self) -> Html {
        let items = self.steps.iter().enumerate().map(|(place, step)| self.item(place, step));
        let is_changed = self.true_count < self.steps.len();
        let hint = if is_changed {
            say!(self.lang, zh: "故事变了。点任意一步即可还原。", en: "Story changed. Tap a step to restore it.")
        } else {
            say!(self.lang, zh: "点任意一步，看那一刻的图。", en: "Tap a step to see that moment.")
        };
        html! {
            <div class="fl-case-steps">
                <ol onkeydown={self.arrow_keys()}>{ each(items) }</ol>
                <p data-changed={is_changed.then_some("")}>{ hint }</p>
            </div>
        }
    }

    fn item(&self, place: usize, step: &CaseStep) -> Html {
        let number = place + 1;
        let is_outdated = place >= self.true_count;
        let label = if is_outdated {
            say!(self.lang, zh: "第{number}步可能已不成立，还原故事", en: "Step {number} may no longer be true: restore the story")
        } else {
            say!(self.lang, zh: "看第{number}步", en: "Show step {number}")
        };
        let on_show = self.on_show.clone();
        let onclick = move |event: MouseEvent| {
            if !is_on_link(&event) {
                on_show.emit(place);
            }
        };
        html! {
            <li data-event={step.event.to_string()} data-outdated={is_outdated.then_some("")}
                aria-current={(self.current == Some(place)).then_some("step")} {onclick}>
                <button type="button" aria-label={label} disabled={self.is_still}><span>{ number }</span></button>
                { step.content.clone() }
            </li>
        }
    }

    /// The figure's task or, where the list may be out of view, the current step. All steps keep their room, so that
    /// the buttons below hold still. A list above the picture ends right next to it, so that last step gives way to the task.
    pub fn caption(&self, task: Html) -> Html {
        let count = self.steps.len();
        let repeated = if self.on_rewind.is_some() { count } else { count.saturating_sub(1) };
        let is_stepping = self.current.is_some_and(|place| place < repeated);
        let steps = self.steps[..repeated].iter().enumerate().map(|(place, step)| {
            let is_shown = self.current == Some(place);
            html! { <p aria-hidden="true" data-step={(place + 1).to_string()} data-shown={is_shown.then_some("")}>{ &step.text }</p> }
        });
        html! { <div class="fl-case-caption" data-stepping={is_stepping.then_some("")}>{ task }{ each(steps) }</div> }
    }

    /// The buttons to the step before and to the next one.
    pub fn arrows(&self) -> Html {
        let previous = self.arrow(
            "previous-step",
            say!(self.lang, zh: "上一步", en: "Previous step"),
            self.previous(),
        );
        let next =
            self.arrow("next-step", say!(self.lang, zh: "下一步", en: "Next step"), self.next());
        html! { <span class="fl-case-arrows" onkeydown={self.arrow_keys()}>{ previous }{ next }</span> }
    }

    /// At either end of the list, the button stays enabled, so that it keeps the focus.
    fn arrow(&self, name: &'static str, label: String, go: Option<Callback<()>>) -> Html {
        let is_at_end = go.is_none();
        let onclick = go.unwrap_or_default().reform(|_: MouseEvent| ());
        html! {
            <button type="button" {name} aria-label={label} aria-disabled={is_at_end.then_some("true")}
                disabled={self.is_still} {onclick} />
        }
    }

    /// Goes back by one step, if there is one.
    fn previous(&self) -> Option<Callback<()>> {
        let place = if self.is_over { self.steps.len() } else { self.current? };
        match place {
            0 => self.on_rewind.clone(),
            place => Some(self.on_show.reform(move |()| place - 1)),
        }
    }

    /// Goes on by one step, if there is one.
    fn next(&self) -> Option<Callback<()>> {
        let place = self.current.map_or(0, |place| place + 1);
        if self.is_over {
            None
        } else if place < self.steps.len() {
            Some(self.on_show.reform(move |()| place))
        } else {
            self.on_end.clone()
        }
    }

    fn arrow_keys(&self) -> Callback<KeyboardEvent> {
        let previous = self.previous();
        let next = self.next();
        Callback::from(move |event: KeyboardEvent| {
            if event.alt_key() || event.ctrl_key() || event.meta_key() {
                return;
            }
            let go = match event.key().as_str() {
                "ArrowLeft" | "ArrowUp" => &previous,
                "ArrowRight" | "ArrowDown" => &next,
                _ => &None,
            };
            if let Some(go) = go {
                event.prevent_default();
                go.emit(());
            }
        })
    }
}

fn is_on_link(event: &MouseEvent) -> bool {
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|target| matches!(target.closest("a, .aside"), Ok(Some(_))))
}
