//! The win, and what a reader takes along. The page does the copying, and makes the lab's link (web/loader/islands/level.ts).

use super::{
    copied, link,
    state::Act,
    view::LevelView,
    words::{self, words},
};
use crate::ui::{events::PageEvent, listing::whole, win::Win};
use fencelab_lesson::record::Move;
use yew::prelude::*;

/// What holds now and under which assumptions, and the way on.
pub fn win(parts: &LevelView) -> Html {
    let LevelView { state, data, lang, stars, .. } = *parts;
    let (version, level) = (state.version(), &data.level);
    let condition = level.condition(lang);
    let verdict = if version.id.is_empty() {
        words::right_as_long_as(&condition, lang)
    } else {
        words::fixed_as_long_as(&condition, lang)
    };
    let checked = html! {
        <p data-right="true"><b>{ verdict }</b>{ version.why.in_lang(lang) }</p>
    };
    let home = data.home.as_deref();
    let onward = match &version.pause {
        Some(pause) => html! {
            <>{ parts.button("pause", &words::if_paused(&pause.worker, lang), Act::Pause) }{ data.onward.view(home, "fl-aside") }</>
        },
        None => data.onward.view(home, "fl-onward"),
    };
    let win = Win {
        condition: None,
        workers: level.workers.iter().map(String::as_str).collect(),
        holds: Some(html! { <span>{ level.must.in_lang(lang) }</span> }),
        checked,
        stars,
        onward,
        is_new: state.made == Some(Move::Solve),
    };
    win.view(lang)
}

pub fn view(parts: &LevelView) -> Html {
    let LevelView { state, data, lang, .. } = *parts;
    let (version, level) = (state.version(), &data.level);
    let listing = state.listing(version);
    let code = copied::text(data, version, listing);
    let program = format!("# {}\n{}", level.must.in_lang(lang).replace('\n', " "), version.program);
    html! {
        <>
            <div class="fl-level-buttons">
                { asking(parts, "copy", words(lang).copy_code, PageEvent::LevelCopy(code)) }
                { asking(parts, "lab", words(lang).open_in_lab, PageEvent::LevelLab(program)) }
                { share(parts) }
                { parts.button("again", words(lang).play_again, Act::Again) }
            </div>
            <details class={if listing.helpers.is_empty() { "fl-hidden" } else { "fl-helpers" }}>
                <summary>{ words(lang).helper_functions }</summary>
                { whole(&listing.helpers, &data.colours) }
            </details>
        </>
    }
}

/// Copies a link to the reader's schedule, if there is one.
pub fn share(parts: &LevelView) -> Html {
    let LevelView { state, data, lang, .. } = *parts;
    let schedule = &state.progress.schedule;
    let Some(home) = data.home.as_ref().filter(|_| !schedule.is_empty()) else {
        return html! { <span /> };
    };
    let link = format!("{home}levels/{}/{}", data.level.id, link::to_link(schedule));
    asking(parts, "share", words(lang).share_steps, PageEvent::LevelCopy(link))
}

/// A button that asks the page for something.
fn asking(parts: &LevelView, name: &'static str, label: &str, event: PageEvent) -> Html {
    html! { <button type="button" {name} onclick={event.on_click(parts.root)}>{ label }</button> }
}
