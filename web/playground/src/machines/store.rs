//! A store's box: each row's value and highest token.

use super::{
    MachinesContext, sheet,
    token::{self, Arrival, worker_place},
    words,
};
use crate::ui::list::each;
use fencelab::{
    ids::{RowId, StoreId, Value},
    sim::{Change, Event, EventKind, Moment, Place},
    store::{Policy, Row},
};
use fencelab_diagram::{
    paint::colour_in,
    story::{Lane, policy, token_text, without_article},
};
use yew::prelude::*;

pub(super) fn boxes<'a>(
    view: &'a MachinesContext,
    lanes: &'a [Lane],
) -> impl Iterator<Item = Html> {
    let stores = (0..).map(StoreId).take(view.story.timeline().stores.len());
    stores.filter_map(move |store| {
        let rows = rows(view, store, lanes);
        (!rows.is_empty()).then(|| store_box(view, store, &rows))
    })
}

/// The rows that the store declares, or else those in the picture. A row that appeared with its first write would move the buttons.
fn rows(view: &MachinesContext, store: StoreId, lanes: &[Lane]) -> Vec<RowId> {
    let drawn = lanes.iter().filter_map(|lane| match *lane {
        Lane::Row(own, row) if own == store => Some(row),
        _ => None,
    });
    let declared = view.story.timeline().stores[store.index()].rows.clone();
    declared.unwrap_or_else(|| drawn.collect())
}

pub(super) fn title(view: &MachinesContext, store: StoreId) -> String {
    let name = without_article(&view.story.cast().store(store).to_string());
    if name.len() == 1 {
        words::store_named(&name, view.props.lang)
    } else {
        view.story.capitalised(name, view.props.lang)
    }
}

fn store_box(view: &MachinesContext, store: StoreId, rows: &[RowId]) -> Html {
    let title = title(view, store);
    let rows = rows.iter().map(|row| row_view(view, store, *row));
    html! {
        <div class="fl-machine fl-machine-store" role="group" aria-label={title.clone()} data-changed={view.changed(Place::Store(store))}>
            <small aria-hidden="true">{ title }</small>
            <div>{ each(rows) }</div>
            { sheet::opener(view, Place::Store(store)) }
        </div>
    }
}

fn row_view(view: &MachinesContext, store: StoreId, row: RowId) -> Html {
    let words = words(view.props.lang);
    let cast = view.story.cast();
    let state = view.taps.moment().row_with_watermark(view.story.timeline(), store, row);
    let step = view
        .step
        .filter(|event| event.kind.place() == Place::Store(store) && event.kind.row() == Some(row));

    let name = (row != RowId::default()).then(|| format!("{} ", cast.row(row)));
    let value = state.value.map_or_else(|| words.empty.to_owned(), |value| cast.value(value));
    let replaced = step
        .and_then(|event| value_before(view, event, store, row))
        .filter(|old| Some(*old) != state.value);
    // A phone has room for only one of the two. A store that checks nothing has nothing to say about its memory.
    let detail = match replaced.filter(|_| policy(view.story.timeline(), store) == Policy::Any) {
        Some(old) => {
            html! { <s><span class="fl-said">{ words.before }</span>{ cast.value(old) }</s> }
        }
        None => html! { <span>{ memory(view, store, state) }</span> },
    };
    html! {
        <p>
            <span>
                <span>{ name.unwrap_or_default() }</span>
                <b data-colour={writer_colour(view, store, state)}>{ value }</b>
            </span>
            <span>
                <small>{ detail }</small>
                <span>{ step.and_then(|event| arriving_token(view, event)) }</span>
            </span>
        </p>
    }
}

fn value_before(
    view: &MachinesContext,
    event: &Event,
    store: StoreId,
    row: RowId,
) -> Option<Value> {
    Moment::after(&view.past[..event.id.index()]).row(store, row).value
}

/// The colour of the worker whose write the row holds. After a restore, that isn't the last one.
fn writer_colour(view: &MachinesContext, store: StoreId, row: Row) -> Option<String> {
    let is_that_write = |change: &Change| matches!(*change, Change::Row { store: own, state, .. } if own == store && state.write == row.write);
    let first = view.past.iter().find(|event| event.changes.iter().any(is_that_write))?;
    let EventKind::WriteAccepted { request } = first.kind else { return None };
    Some(colour_in(view.story.cast(), request.client).to_string())
}

/// What the store compares a write with.
fn memory(view: &MachinesContext, store: StoreId, row: Row) -> String {
    let lang = view.props.lang;
    let words = words(lang);
    let timeline = view.story.timeline();
    let spec = &timeline.stores[store.index()];
    let watermark = row.watermark.map(|token| token_text(token, timeline));
    let sentence = match (spec.policy.value, watermark) {
        (Policy::Version, _) => return words::version(row.version, lang),
        (Policy::Holder, _) if spec.keeps.is_some() => words.keeps_lock,
        (policy, _) if !policy.keeps_token() && !view.has_tokens => "",
        (policy, _) if !policy.keeps_token() => words.ignores_tokens,
        _ if row.null => words.null_watermark,
        (Policy::Holder, Some(token)) => return words::last_token(&token, lang),
        (_, Some(token)) => return words::highest(&token, lang),
        (_, None) => words.no_token_seen,
    };
    sentence.to_owned()
}

/// The token of the write that has just arrived, with the store's answer.
fn arriving_token(view: &MachinesContext, event: &Event) -> Option<Html> {
    let words = words(view.props.lang);
    let (write, sign, answer) = match &event.kind {
        EventKind::WriteAccepted { request } => (request, " ✓", words.accepted),
        EventKind::WriteRejected { request, .. } => (request, " ✕", words.rejected),
        _ => return None,
    };
    let token = token_text(write.token.filter(|_| view.has_tokens)?, view.story.timeline());
    let content = html! {
        <>
            <span class="fl-said">{ words.token }</span>{ token }
            <span aria-hidden="true">{ sign }</span><span class="fl-said">{ answer }</span>
        </>
    };
    let arrival = Arrival { from: worker_place(write.client), event };
    Some(token::view(content, colour_in(view.story.cast(), write.client), Some(arrival)))
}
