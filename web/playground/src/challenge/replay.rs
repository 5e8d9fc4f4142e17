//! Replays the order that breaks a script, on the reader's own lines.

use super::{
    Parts,
    state::{Act, Stage, State},
    tables::{self, marker},
    verdict::{Event, Example},
    words,
};
use crate::ui::{list::each, listing::line};
use fencelab::wording::Lang;
use fencelab_lesson::{Colours, challenge::Table};
use yew::prelude::*;

/// The example that is being replayed.
pub fn example(state: &State) -> Option<&Example> {
    state.verdict.as_ref().filter(|_| state.stage == Stage::Replay)?.example.as_ref()
}

/// The same, and its events so far.
fn so_far(state: &State) -> Option<(&Example, &[Event])> {
    let example = example(state)?;
    Some((example, example.events.get(..state.replayed)?))
}

/// The tables after the events so far, and whether the last one has changed them.
pub fn tables(state: &State) -> Option<(&[Table], bool)> {
    let (example, events) = so_far(state)?;
    let changes = |event: &Event| !event.tables.is_empty();
    let tables = events.iter().rfind(|event| changes(event)).map(|event| &event.tables);
    Some((tables.unwrap_or(&example.tables), events.last().is_some_and(changes)))
}

/// Where a worker has run its last statement. Once it's done and another one acts, it's nowhere.
fn last_line(events: &[Event], worker: &str) -> Option<usize> {
    let is_acting = events.last()?.worker == worker;
    for event in events.iter().rev().filter(|event| event.worker == worker) {
        match &*event.kind {
            "granted" | "started" => return None,
            "succeeded" | "rejected" | "crashed" if !is_acting => return None,
            _ if event.lines().is_some() => return event.lines().map(|(first, _)| first),
            _ => {}
        }
    }
    None
}

/// The script, with each worker's marker at the statement that it has run last.
pub fn listing(parts: &Parts) -> Html {
    let Some((_, events)) = so_far(parts.state) else { return html! { <span /> } };
    let running = events.last().and_then(Event::lines);
    let lines = parts.state.script.lines().enumerate().map(|(number, text)| {
        let workers = tables::requests(parts).iter().map(|request| &request.worker);
        let here = workers.filter(|worker| last_line(events, worker) == Some(number));
        let is_running = running.is_some_and(|(first, last)| (first..=last).contains(&number));
        let class = if is_running { "fl-running" } else { "" };
        line(class, each(here.map(|worker| marker(parts, worker))), text, &Colours::default())
    });
    html! { <ol class="fl-listing" translate="no">{ each(lines) }</ol> }
}

pub fn buttons(parts: &Parts) -> Html {
    let lang = parts.lang;
    let shown = parts.state.replayed;
    let all = so_far(parts.state).map_or(0, |(example, _)| example.events.len());
    html! {
        <>
            { parts.button("back", words::back(lang), Act::Replay(shown.saturating_sub(1))) }
            { parts.button("next", words::next(shown, all, lang), Act::Replay(shown + 1)) }
            { parts.button("edit", words::edit_script(lang), Act::EndReplay) }
        </>
    }
}

/// The current event, the result beside the right one, and the whole order for those who'd rather read it.
pub fn order(parts: &Parts) -> Html {
    let lang = parts.lang;
    let Some((example, events)) = so_far(parts.state) else { return html! { <span /> } };
    let told = |event: &Event| html! { <>{ marker(parts, &event.worker) }{ &event.says }</> };
    let now = events.last().map_or_else(|| words::press_next(lang).into(), told);
    let all = example.events.iter().enumerate().map(|(place, event)| {
        let current = (place + 1 == events.len()).then_some("step");
        html! { <li data-kind={event.kind.clone()} aria-current={current}>{ told(event) }</li> }
    });
    html! {
        <>
            <p class="fl-level-said" role="status" data-over={(events.len() == example.events.len()).then_some("")}>{ now }</p>
            { results(example, lang) }
            <ol class="fl-sql-order">{ each(all) }</ol>
        </>
    }
}

/// The tables that are wrong, beside the right ones. If none is, a note says what's wrong instead.
fn results(example: &Example, lang: Lang) -> Html {
    if example.titles.is_none() {
        return html! { <p>{ example.note.as_deref().unwrap_or_default() }</p> };
    }
    let pairs = example.result.iter().zip(&example.right);
    let wrong = pairs.filter(|(result, right)| result.rows != right.rows);
    let (result, right): (Vec<_>, Vec<_>) =
        wrong.map(|(one, other)| (one.clone(), other.clone())).unzip();
    html! {
        <div class="fl-sql-results">
            <div><b>{ words::result(lang) }</b>{ tables::view(&result, true) }</div>
            <div><b>{ words::right_result(lang) }</b>{ tables::view(&right, true) }</div>
        </div>
    }
}
