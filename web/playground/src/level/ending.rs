//! What a reader takes along. The page does the copying, and makes the lab's link (web/loader/level.ts).

use super::{LessonLink, Parts, copied, progress, state::Act, words};
use crate::ui::share::tell;
use fencelab::say;
use yew::prelude::*;

pub fn view(parts: &Parts) -> Html {
    let Parts { state, data, lang, .. } = *parts;
    let (version, level) = (state.version(), &data.level);
    let listing = state.listing(version);
    let code = copied::text(data, version, listing);
    let program = format!("# {}\n{}", level.must.in_lang(lang).replace('\n', " "), version.program);
    let onward = match &version.pause {
        Some(pause) => html! {
            <>{ parts.button("pause", words::if_paused(pause, lang), Act::Pause) }{ next_level(parts, "fl-aside") }</>
        },
        None => next_level(parts, "fl-onward"),
    };
    html! {
        <>
            <div class="fl-level-buttons">{ onward }</div>
            <div class="fl-level-buttons">
                { asking(parts, "copy", say!(lang, zh: "复制代码", en: "Copy the code"), "fencelab-level-copy", code) }
                { asking(parts, "lab", say!(lang, zh: "在演练场中打开", en: "Open in the lab"), "fencelab-level-lab", program) }
                { share(parts) }
                { parts.button("again", say!(lang, zh: "再玩一次", en: "Play again"), Act::Again) }
            </div>
            <details class={if listing.helpers.is_empty() { "fl-hidden" } else { "fl-helpers" }}>
                <summary>{ say!(lang, zh: "辅助函数", en: "Helper functions") }</summary>
                <pre translate="no">{ &listing.helpers }</pre>
            </details>
        </>
    }
}

/// Where to go after a long pause has broken the right code.
pub fn after_pause(parts: &Parts) -> Html {
    let Some(LessonLink { id, title }) = &parts.data.next_lesson else {
        return next_level(parts, "fl-onward");
    };
    let label = say!(parts.lang, zh: "下一课：{title} →", en: "Next lesson: {title} →");
    link(parts, &format!("{id}/"), "fl-onward", label)
}

fn next_level(parts: &Parts, class: &'static str) -> Html {
    let lang = parts.lang;
    match parts.data.next.as_str() {
        "" => link(parts, "levels/", class, say!(lang, zh: "全部关卡 →", en: "All levels →")),
        next => {
            let label = say!(lang, zh: "下一关 →", en: "Next level →");
            link(parts, &format!("levels/{next}/"), class, label)
        }
    }
}

/// A link to a page of the site, if its address is known.
fn link(parts: &Parts, path: &str, class: &'static str, label: String) -> Html {
    match &parts.data.home {
        Some(home) => html! { <a {class} href={format!("{home}{path}")}>{ label }</a> },
        None => html! { <span /> },
    }
}

/// Copies a link to the reader's schedule, if there is one.
pub fn share(parts: &Parts) -> Html {
    let Parts { state, data, lang, .. } = *parts;
    let schedule = &state.progress.schedule;
    let Some(home) = data.home.as_ref().filter(|_| !schedule.is_empty()) else {
        return html! { <span /> };
    };
    let link = format!("{home}levels/{}/{}", data.level.id, progress::to_link(schedule));
    asking(
        parts,
        "share",
        say!(lang, zh: "分享我的步骤", en: "Share my steps"),
        "fencelab-level-copy",
        link,
    )
}

/// A button that hands a text to the page.
fn asking(
    parts: &Parts,
    name: &'static str,
    label: String,
    event: &'static str,
    text: String,
) -> Html {
    let root = parts.root.clone();
    let onclick = Callback::from(move |_| tell(&root, event, &text.as_str().into()));
    html! { <button type="button" {name} {onclick}>{ label }</button> }
}
