//! A store's box: each row's value and highest token, and the switch for what the store checks.

use super::{
    MachinesContext, MachinesRequest,
    token::{self, Arrival, worker_place},
    words,
};
use crate::ui::list::each;
use fencelab::{
    ids::{RowId, StoreId, Value},
    sim::{Change, Event, EventKind, Moment, Place},
    store::{Policy, Row},
    timeline::ast::Timeline,
    wording,
};
use fencelab_diagram::{
    paint::colour_in,
    story::{Lane, policy, token_text, without_article},
    words as diagram_words,
};
use std::collections::BTreeMap;
use yew::prelude::*;

/// The last check that each store has had. A reader who has switched it off can switch it on again.
#[hook]
pub(super) fn use_checks(timeline: &Timeline) -> BTreeMap<StoreId, Policy> {
    let checks = use_mut_ref(BTreeMap::new);
    let policies = (0..).map(StoreId).zip(timeline.stores.iter().map(|spec| spec.policy.value));
    let mut checks = checks.borrow_mut();
    checks.extend(policies.filter(|(_, policy)| *policy != Policy::Any));
    checks.clone()
}

pub(super) fn boxes<'a>(
    view: &'a MachinesContext,
    lanes: &'a [Lane],
    checks: &'a BTreeMap<StoreId, Policy>,
) -> impl Iterator<Item = Html> {
    let stores = (0..).map(StoreId).take(view.story.timeline().stores.len());
    stores.filter_map(move |store| {
        let rows = rows(view, store, lanes);
        (!rows.is_empty()).then(|| store_box(view, store, &rows, checks.get(&store).copied()))
    })
}

/// The rows that the store declares, or else those in the picture. A row that appeared with its first write would move the switch.
fn rows(view: &MachinesContext, store: StoreId, lanes: &[Lane]) -> Vec<RowId> {
    let drawn = lanes.iter().filter_map(|lane| match *lane {
        Lane::Row(own, row) if own == store => Some(row),
        _ => None,
    });
    let declared = view.story.timeline().stores[store.index()].rows.clone();
    declared.unwrap_or_else(|| drawn.collect())
}

fn store_box(
    view: &MachinesContext,
    store: StoreId,
    rows: &[RowId],
    check: Option<Policy>,
) -> Html {
    let name = without_article(&view.story.cast().store(store).to_string());
    let title = if name.len() == 1 {
        words::store_named(&name, view.props.lang)
    } else {
        view.story.capitalised(name, view.props.lang)
    };
    let rows = rows.iter().map(|row| row_view(view, store, *row));
    html! {
        <div class="fl-machine fl-machine-store" role="group" aria-label={title.clone()} data-changed={view.changed(Place::Store(store))}>
            <small aria-hidden="true">{ title }</small>
            <div>{ each(rows) }</div>
            { switch(view, store, &rules(view, store, check)) }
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
    let replaced = replaced.map(
        |old| html! { <s><span class="fl-said">{ words.before }</span>{ cast.value(old) }</s> },
    );
    html! {
        <p>
            <span>
                <span>{ name.unwrap_or_default() }</span>
                <b data-colour={writer_colour(view, store, state)}>{ value }</b>
                { replaced }
            </span>
            <span>
                <small>{ memory(view, store, state) }</small>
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

/// The author's rules, or else no check and the one that fits the story.
fn rules(view: &MachinesContext, store: StoreId, last_check: Option<Policy>) -> Vec<Policy> {
    let setup = &view.props.setup;
    let timeline = view.story.timeline();
    if let Some(given) =
        setup.accepts.as_ref().filter(|_| setup.store.unwrap_or(StoreId(0)) == store)
    {
        return given.clone();
    }
    let has_counter = timeline.locks.iter().any(|lock| lock.nodes == 0);
    let fitting = if has_counter {
        Some(Policy::GreaterOrEqual)
    } else {
        view.taps.needs_reads().then_some(Policy::Version)
    };
    last_check.or(fitting).map(|check| vec![Policy::Any, check]).unwrap_or_default()
}

fn switch(view: &MachinesContext, store: StoreId, rules: &[Policy]) -> Html {
    if rules.is_empty() {
        return html! { <div /> };
    }
    let lang = view.props.lang;
    // As in a figure, a rule gets its formula only where `>` has to be told from `≥`.
    let has_both_fences =
        rules.contains(&Policy::Greater) && rules.contains(&Policy::GreaterOrEqual);
    let label = if has_both_fences { wording::policy } else { diagram_words::policy };
    let group = format!("{}-machine-{}", view.props.id, store.0);
    let choices = rules.iter().map(|&rule| {
        let switched_at = view.switched_at.clone();
        let now = view.now;
        let onchange = view.on_request().map(|callback| {
            callback.reform(move |_| {
                switched_at.replace(Some(now));
                MachinesRequest::SetPolicy(store, rule)
            })
        });
        html! {
            <label>
                <input type="radio" name={group.clone()} value={rule.as_text()} checked={policy(view.story.timeline(), store) == rule}
                    disabled={onchange.is_none()} {onchange} />
                <span>{ label(rule, lang) }</span>
            </label>
        }
    });
    let legend = diagram_words::checks(&view.story.cast().store(store).to_string(), lang);
    html! { <div class="fl-machine-rules" role="radiogroup" aria-label={legend}>{ each(choices) }</div> }
}
