//! What stands above the machines: the author's question, or the current task with its hint.

use super::state::{Action, State};
use crate::{figures::FigureProps, machines::words, ui::list::each};
use fencelab::{printable::visible, say};
use fencelab_diagram::words as diagram_words;
use yew::prelude::*;

pub(super) fn view(props: &FigureProps, state: &State, dispatch: &Callback<Action>) -> Html {
    let tasks = &props.setup.tasks;
    if tasks.is_empty() {
        return html! { <p class="fl-do">{ question(props, state) }</p> };
    }

    let words = words::words(props.lang);
    let current = state.done_tasks.iter().position(|is_done| !is_done);
    let sentence = match current.map(|place| &tasks[place]) {
        None => format!("{}{}", words.all_done, tasks[tasks.len() - 1].finding),
        Some(task) if state.shows_hint => task.hint.clone(),
        Some(task) if state.has_just_met_task => format!("{}{}", words.task_done, task.say),
        Some(task) => task.say.clone(),
    };
    let ticks = state.done_tasks.iter().enumerate().map(|(place, is_done)| {
        let name = words::task_state(place + 1, tasks.len(), props.lang);
        let (sign, name) = if *is_done { ("✓".to_owned(), format!("{name} ✓")) } else { ((place + 1).to_string(), name) };
        html! {
            <li aria-label={name} aria-current={(current == Some(place)).then_some("step")} data-done={is_done.then_some("")}>{ sign }</li>
        }
    });
    html! {
        <div class="fl-tasks">
            <p aria-live="polite">{ sentence }</p>
            <ol aria-label={words.tasks}>{ each(ticks) }</ol>
            <button type="button" name="hint" aria-pressed={state.shows_hint.to_string()} disabled={props.still || current.is_none()}
                onclick={dispatch.reform(|_| Action::ToggleHint)}>{ words.hint }</button>
        </div>
    }
}

fn question(props: &FigureProps, state: &State) -> String {
    let to_do = &props.setup.say;
    let of_text = state.typed.figure().ask.as_deref().map(visible).unwrap_or_default();
    let asked = if props.setup.ask.is_empty() { &of_text } else { &props.setup.ask };
    if to_do.is_empty() && asked.is_empty() {
        return diagram_words::words(props.lang).be_the_workers.to_owned();
    }
    say!(props.lang, zh: "{to_do}{asked}", en: "{to_do} {asked}")
}
