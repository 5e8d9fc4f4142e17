//! What each stage shows above, beside and below the code.

use super::{
    Parts, board, code, ending, patches,
    progress::Stage,
    state::{Act, Notice},
    words,
};
use fencelab::{explore::game::Position, say};
use fencelab_lesson::level::Verdict;
use yew::prelude::*;

/// Above the code: the pull request, or the verdict on a patch.
pub fn lead(Parts { state, data, lang, .. }: &Parts) -> Html {
    let (level, version) = (&data.level, state.version());
    if state.shared.is_some() {
        return html! { <p><b class="fl-level-title">{ level.title.in_lang(*lang) }</b>{ level.story.in_lang(*lang) }{ " " }{ say!(lang, zh: "下面是别人分享的步骤，不影响你自己的进度。", en: "Somebody shared this order of steps. Your own progress stays as it is.") }</p> };
    }
    if state.is_pointing {
        return html! { <p class="fl-level-where">{ words::where_it_breaks(level, *lang) }</p> };
    }
    if state.progress.stage == Stage::Review {
        return html! { <p><b class="fl-level-title">{ level.title.in_lang(*lang) }</b>{ level.story.in_lang(*lang) }</p> };
    }
    if let Some(pause) = version.pause.as_ref().filter(|_| state.is_paused) {
        let same = say!(lang,
            zh: "还是刚才那段代码，只是这次暂停比租约长。",
            en: " It's the same code, but now a pause outlasts the lease.");
        return html! { <p class="fl-level-verdict"><b>{ words::if_paused(pause, *lang) }</b>{ same }</p> };
    }
    let condition = level.condition(*lang);
    let verdict = match version.verdict {
        Verdict::Safe if state.progress.stage != Stage::Done => return html! { <span /> },
        Verdict::Broken if version.id.is_empty() => return html! { <span /> },
        Verdict::Safe if version.id.is_empty() => say!(lang,
            zh: "这段代码是对的，前提是{condition}：任何顺序都弄不坏它。",
            en: "This code is right as long as {condition}: no order breaks it. "),
        Verdict::Safe => say!(lang,
            zh: "修好了，前提是{condition}：任何顺序都弄不坏它。",
            en: "Fixed as long as {condition}: no order breaks it. "),
        Verdict::Broken => say!(lang, zh: "这个补丁还是会出错。", en: "This patch still breaks. "),
        Verdict::Idle => {
            say!(lang, zh: "不出错了，可是事情也没做成。", en: "Nothing breaks, but nothing gets done. ")
        }
    };
    html! { <p class="fl-level-verdict" data-right={(version.verdict == Verdict::Safe).to_string()}><b>{ verdict }</b>{ version.why.in_lang(*lang) }</p> }
}

/// Beside the code or, on a phone, below it.
pub fn controls(parts: &Parts) -> Html {
    let Parts { state, lang, .. } = *parts;
    match (&state.position, state.replay(), state.progress.stage) {
        (Some(position), Some(replay), _) => replaying(parts, position, replay.len()),
        (Some(position), None, _) => breaking(parts, position),
        (None, _, Stage::Fix) => patches::view(parts),
        (None, _, Stage::Done) => ending::view(parts),
        (None, _, Stage::Review | Stage::Break) if state.is_pointing => html! {
            <div class="fl-level-buttons">
                { parts.button("cancel", say!(lang, zh: "先不打回", en: "Back to the review"), Act::Reject) }
            </div>
        },
        (None, _, Stage::Review | Stage::Break) => html! {
            <>
                <div class="fl-level-buttons fl-review">
                    { parts.button("approve", say!(lang, zh: "批准", en: "Approve"), Act::Approve) }
                    { parts.button("reject", say!(lang, zh: "有bug，打回", en: "Request changes"), Act::Reject) }
                </div>
                { parts.stars.view(false, lang) }
                <p class="fl-first-counts">{ say!(lang,
                    zh: "评审和补丁都只有第一次选择计入成绩。",
                    en: "Only your first review and your first patch count for your score.") }</p>
            </>
        },
    }
}

fn breaking(parts: &Parts, position: &Position) -> Html {
    let Parts { state, lang, .. } = *parts;
    let last = match (position.is_broken, state.notice) {
        (true, _) => {
            parts.button("fix", say!(lang, zh: "去修复 →", en: "Now fix it →"), Act::Patch(0))
        }
        (_, Some(Notice::Unbreakable)) => {
            parts.button("fix", say!(lang, zh: "批准", en: "Approve"), Act::Approve)
        }
        _ if state.has_idea => {
            parts.button("hint", say!(lang, zh: "提示下一步", en: "Show a move"), Act::Hint)
        }
        _ => parts.button("hint", say!(lang, zh: "提示", en: "Hint"), Act::Hint),
    };
    html! {
        <>
            { board::view(parts, position, true) }
            <div class="fl-level-buttons">
                { parts.button("undo", say!(lang, zh: "撤销", en: "Undo"), Act::Undo) }
                { parts.button("restart", say!(lang, zh: "重来", en: "Restart"), Act::Restart) }
                { last }
            </div>
        </>
    }
}

fn replaying(parts: &Parts, position: &Position, all: usize) -> Html {
    let (lang, shown) = (parts.lang, parts.state.replayed);
    let leave = if parts.state.shared.is_some() {
        parts.button("leave", say!(lang, zh: "回到我的进度", en: "Back to my own"), Act::Leave)
    } else if parts.state.is_paused {
        parts.button("leave", say!(lang, zh: "回到代码", en: "Back to the code"), Act::Leave)
    } else {
        parts.button("leave", say!(lang, zh: "换个补丁", en: "Other patches"), Act::Patch(0))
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
                { parts.button("back", say!(lang, zh: "上一步", en: "Back"), Act::Replay(shown.saturating_sub(1))) }
                { parts.button("next", say!(lang, zh: "下一步 {shown}/{all}", en: "Next {shown}/{all}"), Act::Replay(shown + 1)) }
                { leave }
            </div>
            <div class={if is_over { "fl-level-buttons" } else { "fl-hidden" }}>{ onward }</div>
            { board::view(parts, position, false) }
        </>
    }
}

/// Below the picture: what the level assumes, and what few readers need.
pub fn foot(parts: &Parts) -> Html {
    let Parts { state, lang, .. } = *parts;
    let is_breaking = state.shared.is_none() && state.progress.stage == Stage::Break;
    let more = match (is_breaking, state.is_broken()) {
        (true, true) => ending::share(parts),
        // A hint has that button in its own place, and a right line has just ruled it out.
        (true, false)
            if matches!(state.notice, Some(Notice::Unbreakable | Notice::Pointed(_, true))) =>
        {
            html! { <span /> }
        }
        (true, false) => parts.button(
            "approve",
            say!(lang, zh: "弄不坏？改为批准", en: "Can't break it? Approve"),
            Act::Approve,
        ),
        (false, _) => html! { <span /> },
    };
    // From then on, the assumptions are in the verdict.
    let is_done = state.shared.is_none() && state.progress.stage == Stage::Done;
    let assumed = if is_done { String::new() } else { words::assumed(&parts.data.level, lang) };
    html! {
        <>
            <div class="fl-level-buttons">{ more }</div>
            <p>{ assumed }{ code::checked(parts) }</p>
        </>
    }
}
