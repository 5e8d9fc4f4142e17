//! A challenge: the reader edits an SQL script until no order breaks it. The page makes the keys type
//! (web/loader/islands/challenge.ts).

mod editor;
mod ending;
mod replay;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod words;

use crate::{
    sql::{self, SqlParts, highlight, use_check},
    ui::{
        events::PageEvent,
        note::unsaved_warning,
        onward::Onward,
        props::{IslandProps, language_tag},
        spans::with_code,
        stars,
        storage::{Area, memory},
        translatable::translatable,
    },
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    level::question_id,
    record::{ChallengeProgress, Stars},
    sql::challenge::ChallengeView,
};
use fencelab_sql_json::Topic;
use serde::{Deserialize, Serialize};
use state::{Act, Stage, State};
use words::words;
use yew::prelude::*;

/// A challenge, and where it's shown.
#[derive(Serialize, Deserialize)]
pub struct ChallengeData {
    /// The language.
    #[serde(deserialize_with = "language_tag")]
    pub lang: Lang,
    /// The lesson whose score it counts for.
    pub lesson: String,
    /// The challenge.
    pub challenge: ChallengeView,
    /// The topic that a wrong answer makes due for review.
    pub misconception: Option<String>,
    /// Where a win leads.
    pub onward: Onward,
    /// The address of the site's pages in this language. A package may not know it.
    #[serde(skip_serializing)]
    pub home: Option<String>,
    /// The script in the page's address.
    #[serde(skip_serializing)]
    pub linked: Option<String>,
    /// Whether to render static HTML, without working controls.
    #[serde(skip)]
    pub still: bool,
}

/// The properties of a challenge.
pub type ChallengeProps = IslandProps<ChallengeData>;

/// What each part of the view needs.
struct ChallengeScreen<'a> {
    state: &'a State,
    data: &'a ChallengeData,
    lang: Lang,
    act: Callback<Act>,
    sql: SqlParts<'a>,
}

impl ChallengeScreen<'_> {
    fn button(&self, name: &'static str, label: &str, act: Act) -> Html {
        self.sql.button(name, label, self.act.reform(move |_| act.clone()))
    }
}

/// A challenge.
#[component]
pub fn ChallengeIsland(props: &ChallengeProps) -> Html {
    let data = &*props.data;
    let ChallengeData { lang, challenge, .. } = data;
    let state = use_reducer(|| {
        State::new(props.data.clone(), ChallengeProgress::load(&Area::Browser, &challenge.id))
    });
    let root = use_node_ref();
    // Its workers' lines say which values the script has.
    let editor = sql::editor::use_script(&state.check, &challenge.exercise, *lang);
    let stars = use_state_eq(|| Stars::load(&Area::Browser, &challenge.id).unwrap_or_default());
    let is_saved = use_effects(&state, &stars, &root);
    let can_win = state.own_script.is_none() && !state.shows_win();
    let to_win = can_win.then(|| stars::view(&stars, false, *lang));
    let dispatcher = state.dispatcher();
    let act = Callback::from(move |act| dispatcher.dispatch(act));
    let sql = SqlParts {
        check: &state.check,
        lang: *lang,
        is_still: data.still,
        act: act.reform(Act::Check),
        root: root.clone(),
        editor,
    };
    use_check(&sql);
    let parts = ChallengeScreen { state: &state, data, lang: *lang, act, sql };
    let verdict = if state.shows_win() { ending::win(&parts, &stars) } else { verdict(&parts) };
    let [buttons, more] = match state.stage {
        Stage::Edit => [editor::buttons(&parts), editor::hints(&parts)],
        Stage::Replay => [replay::buttons(&parts), replay::order(&parts)],
        Stage::Done => [ending::buttons(&parts), ending::lesson(&parts)],
    };
    translatable(html! {
        <section class="fl fl-level fl-sql fl-challenge" ref={root.clone()} lang={lang.as_tag()} tabindex="-1" aria-label={challenge.title.clone()}
            data-item={question_id(&challenge.id)} data-kind="challenge" data-stage={state.stage.as_text()}>
            <p class="fl-level-lead"><b class="fl-level-title">{ &challenge.title }</b>{ with_code(&challenge.story) }</p>
            <p class="fl-must"><b>{ words(*lang).must_hold }</b>{ with_code(&challenge.must) }</p>
            <div class="fl-level-main">
                <div class="fl-level-code">
                    { replay::at_hand(&parts) }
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
            { unsaved_warning(is_saved, *lang) }
        </section>
    })
}

/// The verdict, or what stands in its place.
fn verdict(parts: &ChallengeScreen) -> Html {
    sql::verdict::view(&parts.sql, &[Topic::Tried, Topic::NotTried]).unwrap_or_else(|| {
        let about = parts.state.own_script.is_some().then(|| words(parts.lang).script_is_linked);
        html! { <p>{ about.unwrap_or_default() }</p> }
    })
}

/// After each act: saves the progress, and tells the page. Returns whether saving works.
#[hook]
fn use_effects(
    state: &UseReducerHandle<State>,
    stars: &UseStateHandle<Stars>,
    root: &NodeRef,
) -> bool {
    let is_saved = use_state_eq(|| true);
    let set_saved = is_saved.setter();
    let state = state.clone();
    let stars = stars.clone();
    let root = root.clone();
    use_effect_with(state.turn, move |_| {
        let ChallengeData { lesson, challenge, .. } = &*state.data;
        if state.needs_saving || state.made.is_some() {
            stars.set(stars.saved_after(state.made, &Area::Browser, &challenge.id));
        }
        if state.needs_saving {
            set_saved.set(state.progress().save(&Area::Browser, &challenge.id));
        }
        if state.answer == Some(false)
            && let Some(topic) = &state.data.misconception
        {
            memory().missed(topic);
        }
        if let Some(correct) = state.answer {
            PageEvent::level_answer(lesson, &challenge.id, "challenge", correct).send_to_window();
        }
        if state.has_news {
            PageEvent::SqlNews.send_from(&root);
        }
    });
    *is_saved
}

/// What few readers need.
fn foot(parts: &ChallengeScreen) -> Html {
    let ChallengeScreen { state, data, lang, .. } = *parts;
    let can_reset = state.is_solved || state.check.script != data.challenge.script;
    let back = if state.own_script.is_some() {
        let label = sql::words::words(lang).back_to_draft;
        Some(parts.button("leave", label, Act::LeaveLink))
    } else if state.discarded.is_some() {
        Some(parts.button("restart", words(lang).undo_restart, Act::Restart))
    } else {
        can_reset.then(|| parts.button("restart", words(lang).restart, Act::Restart))
    };
    let label = words(lang).share_script;
    let share =
        parts.sql.asking("share", label, PageEvent::ChallengeShare(state.check.script.clone()));
    html! {
        <div class="fl-level-foot">
            <p>{ with_code(words(lang).about_token) }</p>
            <details class="fl-helpers">
                <summary>{ words(lang).small_print }</summary>
                <p>{ words(lang).rules }</p>
                { highlight::whole(&data.challenge.setup) }
            </details>
            <div class="fl-level-buttons">{ share }{ back }</div>
            <div class="fl-level-copied" role="status"></div>
        </div>
    }
}
