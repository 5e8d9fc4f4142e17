//! What each stage shows above, beside and below the code.

use super::{
    board, code, ending, patches,
    state::{Act, Notice},
    view::LevelView,
    words::{self, words},
};
use crate::ui::stars;
use fencelab::explore::game::Position;
use fencelab_lesson::{level::Verdict, record::LevelStage};
use yew::prelude::*;

/// Above the code: the pull request, the verdict on a patch, or the win.
pub fn lead(parts: &LevelView) -> Html {
    let LevelView { state, data, lang, .. } = parts;
    let (level, version) = (&data.level, state.version());
    if state.shared.is_some() {
        return html! { <p><b class="fl-level-title">{ level.title.in_lang(*lang) }</b>{ level.story.in_lang(*lang) }{ " " }{ words(*lang).order_is_shared }</p> };
    }
    if state.is_pointing {
        return html! { <p class="fl-level-where">{ words(*lang).which_line }</p> };
    }
    if state.progress.stage == LevelStage::Review {
        return html! { <p><b class="fl-level-title">{ level.title.in_lang(*lang) }</b>{ level.story.in_lang(*lang) }</p> };
    }
    if let Some(pause) = version.pause.as_ref().filter(|_| state.is_paused) {
        let same = words(*lang).same_code_paused;
        return html! { <p class="fl-level-verdict"><b>{ words::if_paused(&pause.worker, *lang) }</b>{ same }</p> };
    }
    let verdict = match version.verdict {
        Verdict::Safe if state.progress.stage == LevelStage::Done => return ending::win(parts),
        Verdict::Safe => return html! { <span /> },
        Verdict::Broken if version.id.is_empty() => return html! { <span /> },
        Verdict::Broken => words(*lang).still_breaks,
        Verdict::Idle => words(*lang).nothing_gets_done,
    };
    html! { <p class="fl-level-verdict" data-right="false"><b>{ verdict }</b>{ version.why.in_lang(*lang) }</p> }
}

/// Beside the code or, on a phone, below it.
pub fn controls(parts: &LevelView) -> Html {
    let LevelView { state, lang, .. } = *parts;
    match (&state.position, state.replay(), state.progress.stage) {
        (Some(position), Some(replay), _) => replaying(parts, position, replay.len()),
        (Some(position), None, _) => breaking(parts, position),
        (None, _, LevelStage::Fix) => patches::view(parts),
        (None, _, LevelStage::Done) => ending::view(parts),
        (None, _, LevelStage::Review | LevelStage::Break) if state.is_pointing => html! {
            <div class="fl-level-buttons">
                { parts.button("cancel", words(lang).back_to_review, Act::Reject) }
            </div>
        },
        (None, _, LevelStage::Review | LevelStage::Break) => html! {
            <>
                <div class="fl-level-buttons fl-review">
                    { parts.button("approve", words(lang).approve, Act::Approve) }
                    { parts.button("reject", words(lang).request_changes, Act::Reject) }
                </div>
                { stars::view(parts.stars, false, lang) }
                <p class="fl-first-counts">{ words(lang).first_counts }</p>
            </>
        },
    }
}

fn breaking(parts: &LevelView, position: &Position) -> Html {
    let LevelView { state, lang, .. } = *parts;
    let last = match (position.is_broken, state.notice) {
        (true, _) => parts.button("fix", words(lang).now_fix_it, Act::Patch(0)),
        (_, Some(Notice::Unbreakable)) => parts.button("fix", words(lang).approve, Act::Approve),
        _ if state.has_idea => parts.button("hint", words(lang).show_move, Act::Hint),
        _ => parts.button("hint", words(lang).hint, Act::Hint),
    };
    html! {
        <>
            { board::view(parts, position, true) }
            <div class="fl-level-buttons">
                { parts.button("undo", words(lang).undo, Act::Undo) }
                { last }
                { parts.button("restart", words(lang).restart, Act::Restart) }
            </div>
        </>
    }
}

fn replaying(parts: &LevelView, position: &Position, all: usize) -> Html {
    let (lang, shown) = (parts.lang, parts.state.replayed);
    let leave = if parts.state.shared.is_some() {
        parts.button("leave", words(lang).back_to_own, Act::Leave)
    } else if parts.state.is_paused {
        parts.button("leave", words(lang).back_to_code, Act::Leave)
    } else {
        parts.button("leave", words(lang).other_patches, Act::Patch(0))
    };
    let is_over = parts.state.is_paused && position.is_broken;
    let onward = if is_over {
        parts.data.after_pause.view(parts.data.home.as_deref(), "fl-onward")
    } else {
        html! { <span /> }
    };
    html! {
        <>
            <div class="fl-level-buttons">
                { parts.button("back", words(lang).back, Act::Replay(shown.saturating_sub(1))) }
                { parts.button("next", &words::next(shown, all, lang), Act::Replay(shown + 1)) }
                { leave }
            </div>
            <div class={if is_over { "fl-level-buttons" } else { "fl-hidden" }}>{ onward }</div>
            { board::view(parts, position, false) }
        </>
    }
}

/// Below the picture: what the level assumes, and what few readers need.
pub fn foot(parts: &LevelView) -> Html {
    let LevelView { state, lang, .. } = *parts;
    let is_breaking = state.shared.is_none() && state.progress.stage == LevelStage::Break;
    let more = match (is_breaking, state.is_broken()) {
        (true, true) => ending::share(parts),
        // That hint has the button in its own place.
        (true, false) if state.knows_it_breaks || state.notice == Some(Notice::Unbreakable) => {
            html! { <span /> }
        }
        (true, false) => parts.button("approve", words(lang).approve_instead, Act::Approve),
        (false, _) => html! { <span /> },
    };
    // From then on, the assumptions are in the verdict.
    let is_done = state.shared.is_none() && state.progress.stage == LevelStage::Done;
    let assumed = if is_done { String::new() } else { words::assumed(&parts.data.level, lang) };
    html! {
        <>
            <div class="fl-level-buttons">{ more }</div>
            <p>{ assumed }{ code::checked(parts) }</p>
        </>
    }
}
