//! The workers with their values, the lock and the rows, and the buttons for what the model allows.

use super::{
    state::{Act, Notice, has_tokens, named},
    view::LevelView,
    words::{self, words},
};
use crate::ui::{list::each, listing::marker};
use fencelab::{
    explore::game::{Action, Position, WorkerState},
    ids::{ClientId, RowId},
    timeline::ast::{self, Statement},
};
use fencelab_diagram::{paint::colour, story::token_text};
use yew::prelude::*;

/// With `is_played`, each worker is a button.
pub fn view(parts: &LevelView, position: &Position, is_played: bool) -> Html {
    let worker = |(client, worker): (ClientId, &WorkerState)| {
        let place = client.index();
        let (title, doing) = words::worker(parts.state, place, worker, is_played);
        let title = if is_played {
            html! { <b>{ title }</b> }
        } else {
            marker(&title, colour(client))
        };
        let head = html! { <>{ title }<small>{ doing }</small></> };
        html! {
            <div class="fl-worker" data-colour={colour(client).to_string()}>
                { if is_played { offer(parts, position, Action::Step(place), head) } else { html! { <p>{ head }</p> } } }
                <p class="fl-values" translate="no">{ values(parts, worker) }</p>
            </div>
        }
    };
    html! {
        <>
            <div class="fl-workers">{ each((0..).map(ClientId).zip(&position.workers).map(worker)) }</div>
            <div class="fl-faults">{ each(faults(parts, position).into_iter().filter(|_| is_played)) }</div>
            <ul class="fl-rows">{ each(rows(parts, position).into_iter().map(|row| html! { <li>{ row }</li> })) }</ul>
        </>
    }
}

/// A button that stays in place, and in focus, while its action isn't possible. Pressing it then says why.
fn offer(
    LevelView { state, act, .. }: &LevelView,
    position: &Position,
    action: Action,
    label: Html,
) -> Html {
    html! {
        <button type="button" value={fencelab::explore::game::schedule_to_text(&[action])}
            aria-disabled={(!position.actions.contains(&action)).then_some("true")}
            data-hinted={(state.notice == Some(Notice::Hint(action))).then_some("")}
            onclick={act.reform(move |_| Act::Play(action))}>{ label }</button>
    }
}

fn faults(parts: &LevelView, position: &Position) -> Vec<Html> {
    let can_expire = parts.state.game().map(|it| it.scene()).is_some_and(|scene| {
        let is_job =
            |it: &ast::Line| matches!(it.statement, Statement::Do(_, ast::Action::Work(_)));
        !scene.locks.is_empty()
            && (!parts.data.level.short_pauses || scene.lines.iter().any(is_job))
    });
    let fails = position.actions.iter().copied().filter(|it| matches!(it, Action::Fail(..)));
    let all = can_expire.then_some(Action::Expire).into_iter().chain(fails);
    all.map(|it| {
        offer(parts, position, it, html! { <span>{ words::action(parts.state, it) }</span> })
    })
    .collect()
}

/// Its token and what it has read, under the names that the code has for them.
fn values(LevelView { state, lang, .. }: &LevelView, worker: &WorkerState) -> String {
    let (listing, Some(game)) = (state.listing(state.version()), state.game()) else {
        return String::new();
    };
    let token = worker.token.filter(|_| has_tokens(state));
    let mut all: Vec<(String, String)> = Vec::new();
    all.extend(token.map(|token| ("token".to_owned(), token_text(token, game.scene()))));
    for (step, value) in &worker.reads {
        let Some(value) = value.map(|it| game.scene().cast.value(it)) else { continue };
        let line = listing.line_of(*step).and_then(|it| listing.code.lines().nth(it));
        let name = line.and_then(variable).unwrap_or(words(*lang).value_read).to_owned();
        all.retain(|it| it.0 != name);
        all.push((name, value));
    }
    all.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}

/// The variable that a line of code assigns to.
pub(super) fn variable(line: &str) -> Option<&str> {
    let (target, _) = line.split_once(" = ").filter(|it| !it.0.contains(['(', '"']))?;
    target.split(':').next()?.split_whitespace().next_back()
}

fn rows(LevelView { state, lang, .. }: &LevelView, position: &Position) -> Vec<String> {
    let Some(scene) = state.game().map(|it| it.scene()) else { return Vec::new() };
    let cast = &named(state, &scene.cast);
    let holder = |holder: ClientId| cast.client(holder);
    let lock = scene.locks.first().map(|_| match position.grant.map(|it| holder(it.holder)) {
        Some(holder) => words::lock_held_by(&holder.to_string(), *lang),
        None => words(*lang).lock_free.to_owned(),
    });
    let rows = position.rows.iter().map(|(store, row, kept)| {
        let mut name = cast.store(*store).to_string();
        if *row != RowId(0) {
            name = format!("{name} · {}", cast.row(*row));
        }
        match (
            kept.value.map(|it| cast.value(it)),
            kept.watermark.map(|token| token_text(token, scene)),
        ) {
            (Some(value), Some(token)) => {
                format!("{name} = {value}{}", words::watermark(&token, *lang))
            }
            (Some(value), None) => format!("{name} = {value}"),
            (None, Some(token)) => format!("{name} = {token}"),
            (None, None) => words::row_empty(&name, *lang),
        }
    });
    lock.into_iter().chain(rows).collect()
}
