//! A challenge: the reader edits an SQL script until no order breaks it. The page runs the checker in a worker, and makes
//! the keys type (web/loader/islands/challenge.ts).

mod editor;
mod ending;
mod replay;
mod state;
mod tables;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod verdict;
mod words;

use crate::ui::{
    listing,
    note::note,
    onward::Onward,
    props::{IslandProps, language_tag},
    share::{announce_answer, tell},
    spans::with_code,
    stars::Stars,
    storage,
    translatable::translatable,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Colours,
    challenge::ChallengeView,
    level::{progress_key, question_id},
};
use serde::Deserialize;
use state::{Act, Stage, State};
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// A challenge, and where it's shown.
#[derive(Deserialize)]
pub struct ChallengeData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    /// The lesson whose score it counts for.
    lesson: String,
    challenge: ChallengeView,
    colours: Colours,
    /// Where a win leads.
    onward: Onward,
    /// The address of the site's pages in this language. A package may not know it.
    home: Option<String>,
    /// The script in the page's address.
    linked: Option<String>,
    /// Whether to render static HTML, without working controls.
    #[serde(skip)]
    still: bool,
}

impl ChallengeData {
    /// For static HTML.
    #[must_use]
    pub fn still(challenge: ChallengeView, colours: Colours, lang: Lang) -> Self {
        Self {
            lang,
            lesson: String::new(),
            challenge,
            colours,
            onward: Onward::default(),
            home: None,
            linked: None,
            still: true,
        }
    }
}

/// The properties of a challenge.
pub type ChallengeProps = IslandProps<ChallengeData>;

/// What each part of the view needs.
struct Parts<'a> {
    state: &'a State,
    data: &'a ChallengeData,
    lang: Lang,
    act: Callback<Act>,
    root: &'a NodeRef,
    field: &'a NodeRef,
}

impl Parts<'_> {
    fn button(&self, name: &'static str, label: String, act: Act) -> Html {
        // Unlike `disabled`, it keeps the focus.
        let is_pointless = self.state.is_pointless(&act).then_some("true");
        let onclick = self.act.reform(move |_| act.clone());
        html! { <button type="button" {name} disabled={self.data.still} aria-disabled={is_pointless} {onclick}>{ label }</button> }
    }

    /// A button that hands a text to the page.
    fn asking(&self, name: &'static str, label: String, event: &'static str, text: String) -> Html {
        let root = self.root.clone();
        self.button_with(name, label, (move |_| tell(&root, event, &text.as_str().into())).into())
    }

    fn button_with(
        &self,
        name: &'static str,
        label: String,
        onclick: Callback<MouseEvent>,
    ) -> Html {
        html! { <button type="button" {name} disabled={self.data.still} {onclick}>{ label }</button> }
    }
}

/// A challenge.
#[component]
pub fn ChallengeIsland(props: &ChallengeProps) -> Html {
    let data = &*props.data;
    let ChallengeData { lang, challenge, .. } = data;
    let state = use_reducer(|| {
        let stored = if data.still { None } else { storage::load(&progress_key(&challenge.id)) };
        State::new(props.data.clone(), stored.as_deref())
    });
    let root = use_node_ref();
    let field = use_node_ref();
    let stars = use_state_eq(|| {
        if data.still { Stars::default() } else { Stars::load(&challenge.id).unwrap_or_default() }
    });
    let is_saved = use_effects(&state, &stars, &root, &field);
    let can_win = state.own_script.is_none() && !state.shows_win();
    let to_win = can_win.then(|| stars.view(false, *lang));
    let dispatcher = state.dispatcher();
    let act = Callback::from(move |act| dispatcher.dispatch(act));
    let parts = Parts { state: &state, data, lang: *lang, act, root: &root, field: &field };
    let verdict =
        if state.shows_win() { ending::win(&parts, &stars) } else { verdict::view(&parts) };
    let [buttons, more] = match state.stage {
        Stage::Edit => [editor::buttons(&parts), editor::hints(&parts)],
        Stage::Replay => [replay::buttons(&parts), replay::order(&parts)],
        Stage::Done => [ending::buttons(&parts), ending::lesson(&parts)],
    };
    translatable(html! {
        <section class="fl fl-level fl-challenge" ref={root.clone()} lang={lang.as_tag()} tabindex="-1" aria-label={challenge.title.clone()}
            data-item={question_id(&challenge.id)} data-kind="challenge" data-stage={state.stage.as_text()}>
            <p class="fl-level-lead"><b class="fl-level-title">{ &challenge.title }</b>{ with_code(&challenge.story) }</p>
            <p class="fl-must"><b>{ words::must_hold(*lang) }</b>{ with_code(&challenge.must) }</p>
            <div class="fl-level-main">
                <div class="fl-level-code">
                    { tables::at_hand(&parts) }
                    { editor::view(&parts) }
                    <div>{ replay::listing(&parts) }</div>
                </div>
                <div class="fl-level-side">
                    <div class="sql-verdict" role="status">{ verdict }</div>
                    <div class="fl-level-buttons">{ buttons }</div>
                    <div class="fl-level-copied" role="status"></div>
                    <div>{ to_win }</div>
                    <div>{ more }</div>
                </div>
            </div>
            { foot(&parts) }
            { note(if is_saved { "" } else { crate::ui::words::words(*lang).not_saved }) }
        </section>
    })
}

/// After each act: fills the field, saves the progress, and tells the page. Returns whether saving works.
#[hook]
fn use_effects(
    state: &UseReducerHandle<State>,
    stars: &UseStateHandle<Stars>,
    root: &NodeRef,
    field: &NodeRef,
) -> bool {
    let is_saved = use_state_eq(|| true);
    let set_saved = is_saved.setter();
    let state = state.clone();
    let stars = stars.clone();
    let root = root.clone();
    let field = field.clone();
    use_effect_with(state.turn, move |_| {
        editor::fill(&field, &state.script);
        let ChallengeData { lesson, challenge, .. } = &*state.data;
        if state.needs_saving || state.made.is_some() {
            stars.set(stars.saved_after(state.made, &challenge.id));
        }
        if state.needs_saving {
            let key = progress_key(&challenge.id);
            let progress = state.progress_over(storage::load(&key).as_deref());
            set_saved.set(storage::save(&key, &progress));
        }
        if let Some(is_right) = state.answer {
            announce_answer(lesson, &question_id(&challenge.id), "challenge", is_right, "");
        }
        if state.has_news {
            tell(&root, "fencelab-challenge-news", &JsValue::NULL);
        }
    });
    *is_saved
}

/// What few readers need.
fn foot(parts: &Parts) -> Html {
    let Parts { state, data, lang, .. } = *parts;
    let back = if state.own_script.is_some() {
        let label = words::back_to_draft(lang);
        parts.button("leave", label, Act::LeaveLink)
    } else if state.discarded.is_some() {
        parts.button("restart", words::undo_restart(lang), Act::Restart)
    } else {
        parts.button("restart", words::restart(lang), Act::Restart)
    };
    let label = words::share_script(lang);
    let share = parts.asking("share", label, "fencelab-challenge-share", state.script.clone());
    let rules = words::rules(lang);
    html! {
        <div class="fl-level-foot">
            <p>{ with_code(&rules) }</p>
            <details class="fl-helpers">
                <summary>{ words::table_definitions(lang) }</summary>
                { listing::whole(&data.challenge.setup, &data.colours) }
            </details>
            <div class="fl-level-buttons">{ back }{ share }</div>
            <div class="fl-level-copied" role="status"></div>
        </div>
    }
}
