//! "Check my SQL": the reader's own tables, workers and script. The page makes links and files
//! (web/loader/islands/check-sql.ts).

mod autosave;
mod server;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod words;

use crate::{
    opener::{
        DraftWriter, LabPage, Opener, ShelfEntry, store_waiting, stored_draft, use_draft_writer,
    },
    sql::{self, SqlParts, editor, replay::Replay, use_check, verdict},
    ui::{
        events::PageEvent,
        list::each,
        menu::drop_down,
        note::unsaved_warning,
        props::{IslandProps, from_json, language_tag},
        spans::with_code,
        translatable::translatable,
        words as common_words,
    },
};
use fencelab::wording::Lang;
use fencelab_lesson::record::SqlDraft;
use serde::{Deserialize, Serialize};
use state::{Act, Assumptions, Origin, State};
use words::words;
use yew::prelude::*;

/// What the page starts with.
#[derive(Serialize, Deserialize)]
pub struct CheckSqlData {
    #[serde(deserialize_with = "language_tag")]
    lang: Lang,
    /// The scripts to start from. The first is shown to a reader who has no draft.
    samples: Vec<String>,
    /// How to write a script: pieces of one, each with its meaning.
    format: Vec<(String, String)>,
    /// The reader's draft, if the browser couldn't store it.
    #[serde(skip_serializing)]
    unstored: Option<SqlDraft>,
    /// The one in the page's address.
    #[serde(skip_serializing)]
    linked: Option<SqlDraft>,
    /// Whether that one is a figure's, to which the page can lead back.
    #[serde(default, skip_serializing, rename = "isFromFigure")]
    is_from_figure: bool,
    /// Whether to render static HTML, without working controls.
    #[serde(skip)]
    still: bool,
}

impl CheckSqlData {
    /// For static HTML. As JSON, it's the data that the page needs.
    #[must_use]
    pub fn still(samples: Vec<String>, format: Vec<(String, String)>, lang: Lang) -> Self {
        Self {
            lang,
            samples,
            format,
            unstored: None,
            linked: None,
            is_from_figure: false,
            still: true,
        }
    }
}

/// The properties of "Check my SQL".
pub type CheckSqlProps = IslandProps<CheckSqlData>;

/// What each part of the view needs.
struct CheckSqlView<'a> {
    state: &'a State,
    lang: Lang,
    act: Callback<Act>,
    sql: SqlParts<'a>,
}

/// "Check my SQL".
#[component]
pub fn CheckSqlIsland(props: &CheckSqlProps) -> Html {
    let CheckSqlData { lang, still, .. } = *props.data;
    let state = use_reducer(|| {
        let stored = if still { None } else { autosave::load() };
        State::new(props.data.clone(), props.data.unstored.clone().or(stored))
    });
    let root = use_node_ref();
    let editor = editor::use_script(&state.check, "", lang);
    let is_saved = use_effects(&state, &root);
    let dispatcher = state.dispatcher();
    let act = Callback::from(move |act| dispatcher.dispatch(act));
    let sql = SqlParts {
        check: &state.check,
        lang,
        is_still: still,
        act: act.reform(Act::Check),
        root: root.clone(),
        editor,
    };
    use_check(&sql);
    let parts = CheckSqlView { state: &state, lang, act, sql };
    let verdict = verdict::view(&parts.sql, &[]);
    let rules =
        state.check.current_verdict().and_then(|verdict| verdict.rules()).unwrap_or_default();
    translatable(html! {
        <section class="fl fl-lab fl-level fl-sql fl-check-sql" ref={root} lang={lang.as_tag()} aria-label={words(lang).title}>
            <div class="fl-lab-grid">
                { bar(&parts) }
                <div class="fl-lab-main">{ parts.sql.check_button() }</div>
                <div class="fl-text-part">
                    <div class="sql-link">{ origin(&parts) }</div>
                    { editor::view(&parts.sql, Some("sql-text")) }
                </div>
                <div class="fl-level-side">
                    <div class="sql-said" role="status"></div>
                    <p class="fl-sql-format" hidden={verdict.is_some()}>{ with_code(words(lang).format) }</p>
                    <div class="sql-verdict" role="status">{ verdict }</div>
                    <div>{ server::offer(&parts) }</div>
                    <div>{ Replay::of(&state.check).map(|shown| replay(&parts, shown)) }</div>
                    <p class="fl-sql-rules">{ with_code(rules) }</p>
                    { assumptions(&parts) }
                    { reference(&parts) }
                </div>
            </div>
            { unsaved_warning(is_saved, lang) }
        </section>
    })
}

/// The same places as for a timeline.
fn bar(CheckSqlView { lang, act, sql, .. }: &CheckSqlView) -> Html {
    let (lang, labels) = (*lang, common_words::words(*lang));
    let on_open = act.reform(|entry: ShelfEntry| {
        let draft = stored_draft(&entry).and_then(|json| from_json(&json));
        draft.map_or(Act::OpenSample(entry.text), Act::OpenDraft)
    });
    let editor = sql.editor.clone();
    let undo = sql.button("undo", labels.undo, Callback::from(move |_| editor.undo()));
    let link = sql.asking("link", labels.link, PageEvent::SqlLink);
    let file = sql.asking(
        "save",
        &words::download(server::FILE, lang),
        PageEvent::SqlDownload(server::FILE),
    );
    let share = html! {
        <div class="fl-share">
            <div class="fl-buttons">{ link }{ file }</div>
            <div class="fl-share-said" role="status"></div>
        </div>
    };
    html! {
        <div class="fl-lab-bar">
            <div><Opener {lang} page={LabPage::Sql} own={None} {on_open} is_still={sql.is_still} /></div>
            <div class="fl-history">{ undo }</div>
            { drop_down(labels.share, share) }
        </div>
    }
}

fn reference(CheckSqlView { state, lang, .. }: &CheckSqlView) -> Html {
    let rows = state.data.format.iter().map(|(code, meaning)| {
        html! { <li><code translate="no">{ code }</code>{ " " }{ meaning }</li> }
    });
    html! {
        <details class="fl-sql-reference">
            <summary>{ words(*lang).how_to_write }</summary>
            <ul>{ each(rows) }</ul>
        </details>
    }
}

/// After each act: saves the script, and tells the page what to show. Returns whether the reader's scripts are safe.
#[hook]
fn use_effects(state: &UseReducerHandle<State>, root: &NodeRef) -> bool {
    let is_safe = use_state_eq(|| true);
    let set_safe = is_safe.setter();
    let writer = use_draft_writer(|| DraftWriter::new(LabPage::Sql, Vec::new()));
    let state = state.clone();
    let root = root.clone();
    use_effect_with(state.turn, move |_| {
        if let Some(change) = state.change {
            let is_saved = autosave::save(&state, change, &mut writer.borrow_mut());
            set_safe.set(store_waiting() && is_saved);
            let change = change.as_text();
            PageEvent::SqlDraft { draft: state.draft(), change, is_saved }.send_from(&root);
        }
        if state.has_news {
            PageEvent::SqlNews.send_from(&root);
        }
    });
    *is_safe
}

/// Says that the script isn't the reader's draft, and leads back to that or to its figure.
fn origin(CheckSqlView { state, lang, act, sql }: &CheckSqlView) -> Option<Html> {
    if state.data.is_from_figure && state.origin == Origin::Link {
        let back = sql.asking("to-figure", words(*lang).back_to_figure, PageEvent::SqlBack);
        return Some(html! { <><p>{ words(*lang).script_is_of_figure }</p>{ back }</> });
    }

    state.own.as_ref()?;
    let about = match state.origin {
        Origin::Draft => return None,
        Origin::Link => words(*lang).script_is_linked,
        Origin::Sample => words(*lang).script_is_sample,
    };
    let back =
        sql.button("leave", sql::words::words(*lang).back_to_draft, act.reform(|_| Act::Leave));
    Some(html! { <><p>{ about }</p>{ back }</> })
}

fn assumptions(parts: &CheckSqlView) -> Html {
    let now = parts.state.assumptions;
    let faults = Assumptions { has_fault: !now.has_fault, ..now };
    let pauses = Assumptions { short_pauses: !now.short_pauses, ..now };
    html! {
        <div class="fl-sql-assumptions">
            { switch(parts, "faults", words(parts.lang).one_fault, now.has_fault, faults) }
            { switch(parts, "short-pauses", words(parts.lang).short_pauses, now.short_pauses, pauses) }
        </div>
    }
}

/// A checkbox that leads to the `other` assumptions.
fn switch(
    parts: &CheckSqlView,
    name: &'static str,
    label: &str,
    checked: bool,
    other: Assumptions,
) -> Html {
    let onchange = parts.act.reform(move |_| Act::Assume(other));
    html! {
        <label>
            <input type="checkbox" {name} {checked} disabled={parts.sql.is_still} autocomplete="off" {onchange} />
            { label }
        </label>
    }
}

/// It stays after an edit, since it helps with the fix. The reader's tables can be wide, so they scroll, also by keyboard.
fn replay(parts: &CheckSqlView, replay: Replay) -> Html {
    let lang = parts.lang;
    let results = replay.example.titles.clone().and_then(|titles| replay.results(titles));
    let results = results.map(|results| scrolling(words(lang).results, results));
    let steps = (!replay.example.events.is_empty()).then(|| {
        html! {
            <>
                <div class="fl-level-buttons">{ replay.buttons(&parts.sql) }</div>
                { replay.current_event(lang) }
                { scrolling(words(lang).rows, replay.at_hand()) }
                { replay.order(lang) }
            </>
        }
    });
    html! {
        <div class="fl-sql-replay" data-outdated={parts.state.check.is_outdated.then_some("")}>
            <div>{ results }{ replay.note() }</div>
            <div>{ steps }</div>
        </div>
    }
}

fn scrolling(label: &'static str, tables: Html) -> Html {
    html! { <div class="fl-sql-scroll" role="group" tabindex="0" aria-label={label}>{ tables }</div> }
}
