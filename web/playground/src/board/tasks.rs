//! What stands above the machines: the author's question, or the current task with its hint.

use super::{
    progress::Obstacle,
    state::{Action, State},
};
use crate::{
    figures::FigureProps,
    machines::words,
    ui::{list::each, spans::with_code},
};
use fencelab::{
    printable::visible,
    say,
    wording::{self, Lang},
};
use fencelab_diagram::{controls::Task, story::policy, words as diagram_words};
use yew::prelude::*;

pub(super) fn view(props: &FigureProps, state: &State, dispatch: &Callback<Action>) -> Html {
    let tasks = &props.setup.tasks;
    if tasks.is_empty() {
        let question = question(props, state);
        let fallback = diagram_words::words(props.lang).be_the_workers;
        return html! { <p class="fl-do">{ if question.is_empty() { fallback } else { &question } }</p> };
    }

    let words = words::words(props.lang);
    let done = state.progress.done;
    let has_hints = tasks.iter().any(|task| !task.hint.is_empty());
    let ticks = (0..tasks.len()).map(|place| {
        let is_done = place < done;
        let name = words::task_state(place + 1, tasks.len(), props.lang);
        let (sign, name) = if is_done { ("✓".to_owned(), format!("{name} ✓")) } else { ((place + 1).to_string(), name) };
        html! {
            <li aria-label={name} aria-current={(place == done).then_some("step")} data-done={is_done.then_some("")}>{ sign }</li>
        }
    });
    let question = question(props, state);
    let button = if done == tasks.len() {
        html! { <button type="button" name="again" onclick={dispatch.reform(|_| Action::Again)}>{ words.again }</button> }
    } else {
        html! {
            <button type="button" name="hint" hidden={!has_hints} aria-pressed={state.shows_hint.to_string()}
                disabled={props.still} onclick={dispatch.reform(|_| Action::ToggleHint)}>{ words.hint }</button>
        }
    };
    html! {
        <>
            <p class="fl-do" hidden={question.is_empty()}>{ question }</p>
            <div class="fl-tasks">
                <p aria-live="polite">{ with_code(&sentence(tasks, state, props.lang)) }</p>
                <ol aria-label={words.tasks}>{ each(ticks) }</ol>
                { button }
            </div>
        </>
    }
}

/// What to do next.
pub(super) fn sentence(tasks: &[Task], state: &State, lang: Lang) -> String {
    let words = words::words(lang);
    let progress = &state.progress;
    let Some(task) = tasks.get(progress.done) else {
        // The finding is about the story that ticked the last task, and any later one may show the opposite.
        return match tasks.last().filter(|_| progress.has_just_ticked) {
            Some(last) => format!("{}{}", words.all_done, last.finding),
            None => words.go_on.to_owned(),
        };
    };
    if state.shows_hint {
        return task.hint.clone();
    }

    let praise = if progress.has_just_ticked { words.task_done } else { "" };
    let obstacle = match &progress.obstacle {
        None => String::new(),
        Some(Obstacle::MetAlready) => words.met_already.to_owned(),
        Some(Obstacle::Refused(grade)) => grade.message(lang),
        Some(Obstacle::NeedsRule(store, needed)) => {
            let rules = [policy(state.story.timeline(), *store), *needed];
            let [now, needed] = match rules.map(|rule| diagram_words::policy(rule, lang)) {
                [now, needed] if now == needed => rules.map(|rule| wording::policy(rule, lang)),
                labels => labels,
            };
            words::needs_rule(now, needed, lang)
        }
    };
    // An author's own sentence leaves no room for a second one on a phone, and the reader has seen it by now.
    let is_replaced = !obstacle.is_empty() && !task.hint.is_empty() && !progress.has_just_ticked;
    let to_do = if is_replaced { "" } else { &task.say };
    say!(lang, zh: "{praise}{to_do}{obstacle}", en: "{praise}{to_do} {obstacle}").trim().to_owned()
}

fn question(props: &FigureProps, state: &State) -> String {
    let to_do = &props.setup.say;
    let of_text = state.typed.figure().ask.as_deref().map(visible).unwrap_or_default();
    let asked = if props.setup.ask.is_empty() { &of_text } else { &props.setup.ask };
    say!(props.lang, zh: "{to_do}{asked}", en: "{to_do} {asked}").trim().to_owned()
}
