//! The buttons that move the playhead, and the speed of "Play".

use super::{
    LabView, Panel, Screen,
    action::{Action, Direction},
};
use crate::ui::list::each;
use yew::prelude::*;

/// The playback speeds, in percent.
const SPEEDS: [u32; 4] = [50, 100, 200, 400];

pub(super) fn speeds(parts: &LabView) -> Html {
    let (screen, setter) = (**parts.screen, parts.screen.setter());
    let choices = SPEEDS.into_iter().map(|speed| {
        let label = if speed == 50 { "½×".to_owned() } else { format!("{}×", speed / 100) };
        html! { <option key={speed} value={speed.to_string()} selected={speed == screen.speed}>{ label }</option> }
    });
    let onchange = Callback::from(move |event: Event| {
        let list = event.target_dyn_into::<web_sys::HtmlSelectElement>();
        if let Some(speed) = list.and_then(|list| list.value().parse().ok()) {
            setter.set(Screen { speed, ..screen });
        }
    });
    html! { <label class="fl-setting">{ parts.context.words().speed }<select {onchange}>{ each(choices) }</select></label> }
}

/// "Play", between the buttons for one step. Where there's little room, they have only their signs.
pub(super) fn view(parts: &LabView) -> Html {
    let (words, is_playing) = (parts.context.words(), parts.model.is_playing());
    let has_events = !parts.model.story.run.events.is_empty();
    let step_back = if parts.screen.panel == Panel::Machines {
        Action::StepBackFromMachines
    } else {
        Action::Step(Direction::Back)
    };
    let button = |name, label, action| {
        let onclick =
            parts.context.act.as_ref().map(|act| act.reform(move |_| Action::clone(&action)));
        html! {
            <button type="button" {name} aria-label={label} title={label} disabled={!has_events || onclick.is_none()} {onclick}>
                <span>{ label }</span>
            </button>
        }
    };
    html! {
        <div class="fl-player">
            { button("earlier", words.earlier, step_back) }
            { button("play", if is_playing { words.pause } else { words.play }, Action::Play(!is_playing)) }
            { button("later", words.later, Action::Step(Direction::On)) }
        </div>
    }
}
