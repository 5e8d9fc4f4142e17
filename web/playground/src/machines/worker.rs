//! A worker's row: its token, what it believes, and its buttons.

use super::{
    MachinesContext,
    labels::{self, lock_name},
    sheet,
    token::{self, Arrival, counter_place, worker_place},
    words,
};
use crate::ui::list::each;
use fencelab::{
    client::Belief,
    edit::taps::{Tap, WorkerAction},
    ids::{Cast, ClientId, LockId},
    pick,
    sim::{Event, EventKind, Place, Request},
};
use fencelab_diagram::{
    paint::colour_in,
    story::{token_text, without_article},
};
use web_sys::Element;
use yew::prelude::*;

/// The picture has lanes for as many.
pub(super) const WORKERS_MAX: usize = 100;

/// Scrolls the list to a worker that has just joined.
#[hook]
pub(super) fn use_newest_in_view(list: &NodeRef, count: usize) {
    let list = list.clone();
    let last_count = use_mut_ref(|| count);
    use_effect_with(count, move |count| {
        let has_joined = *count == last_count.replace(*count) + 1;
        if let Some(list) = list.cast::<Element>().filter(|_| has_joined) {
            list.set_scroll_top(list.scroll_height());
        }
    });
}

pub(super) fn rows(view: &MachinesContext) -> impl Iterator<Item = Html> {
    let names = view.taps.workers();
    let mut workers: Vec<ClientId> =
        (0..).map(ClientId).take(names.len().min(WORKERS_MAX)).collect();
    // A letter that the board has made up wouldn't fit beside the author's names.
    let is_renamed = |worker: &ClientId| view.worker_name(*worker) != names[worker.index()];
    if workers.iter().any(is_renamed) {
        workers.retain(|worker| {
            is_renamed(worker) || worker.index() < view.story.cast().clients.len()
        });
    }
    // Ids follow the text, so B would otherwise take A's place by moving first.
    if names.iter().all(|name| name.len() == 1) {
        workers.sort_by_key(|worker| &names[worker.index()]);
    }
    let mut clients = view.story.cast().clients.clone();
    clients.extend_from_slice(&names[clients.len()..]);
    let cast = Cast { clients, ..Cast::default() };
    workers.into_iter().map(move |worker| row(view, worker, colour_in(&cast, worker)))
}

pub(super) fn title(view: &MachinesContext, worker: ClientId) -> String {
    without_article(&view.worker_name(worker))
}

fn row(view: &MachinesContext, worker: ClientId, colour: u32) -> Html {
    let name = title(view, worker);
    let moment = view.taps.moment();
    let is_away = moment.paused_until(worker).or(moment.crashed_until(worker)).is_some();
    let buttons = view.taps.actions(worker).into_iter().map(|action| button(view, worker, action));
    html! {
        <div class="fl-machine-worker" role="group" aria-label={name.clone()} data-colour={colour.to_string()}
            data-away={is_away.then_some("")} data-changed={view.changed(Place::Client(worker))}>
            <p>
                <b aria-hidden="true">{ name }</b>
                <span data-place={worker_place(worker)}>{ each(tokens(view, worker, colour)) }</span>
                <small>{ state(view, worker) }</small>
            </p>
            <div>{ each(buttons.chain(sheet::opener(view, Place::Client(worker)))) }</div>
        </div>
    }
}

fn beliefs(view: &MachinesContext, worker: ClientId) -> impl Iterator<Item = (LockId, Belief)> {
    let locks = (0..).map(LockId).take(view.story.timeline().locks.len());
    locks.filter_map(move |lock| Some((lock, view.taps.moment().belief(worker, lock)?)))
}

fn tokens(view: &MachinesContext, worker: ClientId, colour: u32) -> impl Iterator<Item = Html> {
    let story = view.story;
    beliefs(view, worker).filter(|_| view.has_tokens).filter_map(move |(lock, belief)| {
        let mut text = token_text(belief.token?, story.timeline());
        if story.cast().locks.len() > 1 {
            text = format!("{} {text}", lock_name(view, lock));
        }
        let brings_it = |event: &&Event| {
            matches!(event.kind, EventKind::Granted { client, lock: from, .. } | EventKind::Minted { client, lock: from, .. }
                if client == worker && from == lock)
        };
        let arrival = view.step.filter(brings_it).map(|event| Arrival { from: counter_place(lock), event });
        let content = html! { <><span class="fl-said">{ words(view.props.lang).token }</span>{ text }</> };
        Some(html! { <span>{ token::view(content, colour, arrival) }</span> })
    })
}

/// What the worker has last heard, or else what it believes.
fn state(view: &MachinesContext, worker: ClientId) -> String {
    let words = words(view.props.lang);
    let moment = view.taps.moment();
    if moment.crashed_until(worker).is_some() {
        return words.crashed.to_owned();
    }
    if moment.paused_until(worker).is_some() {
        let is_sure = beliefs(view, worker).any(|(_, belief)| belief.holds);
        return if is_sure { words.paused_and_sure } else { words.paused }.to_owned();
    }
    if view.taps.is_cut_off(worker) {
        return words.cut_off.to_owned();
    }
    last_answer(view, worker).unwrap_or_else(|| belief(view, worker))
}

fn last_answer(view: &MachinesContext, worker: ClientId) -> Option<String> {
    let lang = view.props.lang;
    let words = words(lang);
    let hears = |write: &Request| !write.reply_lost && !write.forwarded && !write.copy;
    let is_held_by_other =
        |lock| view.taps.moment().grant(lock).is_some_and(|grant| grant.holder != worker);
    let last = view.past.iter().rfind(|event| event.kind.client() == Some(worker))?;
    let answer = match &last.kind {
        EventKind::WriteAccepted { request } if hears(request) => words.write_done,
        EventKind::WriteRejected { request, .. } if hears(request) => words.write_rejected,
        EventKind::Denied { lock, .. } if is_held_by_other(*lock) => words.denied,
        EventKind::Queued { .. } => words.queued,
        EventKind::JobStarted { .. } => words.working,
        EventKind::ReadServed { value: Some(value), .. } => {
            return Some(words::has_read(&view.story.cast().value(*value), lang));
        }
        _ => return None,
    };
    Some(answer.to_owned())
}

fn belief(view: &MachinesContext, worker: ClientId) -> String {
    let lang = view.props.lang;
    let words = words(lang);
    let is_true = |lock: LockId, belief: Belief| {
        let grant = view.taps.moment().grant(lock);
        grant.is_some_and(|grant| grant.holder == worker && grant.number == belief.grant)
    };
    let held: Vec<_> = beliefs(view, worker).filter(|(_, belief)| belief.holds).collect();
    let lock_count = view.story.timeline().locks.len();

    let sentence = match held[..] {
        [] if lock_count == 0 => words.running,
        [] if beliefs(view, worker).any(|(lock, belief)| is_true(lock, belief)) => {
            words.wrongly_doubts
        }
        [] if has_outlived_lease(view, worker) => words.past_lease,
        [] if beliefs(view, worker).next().is_some() => words.knows_of_loss,
        [] if view.has_tokens => words.no_lock_or_token,
        [] => words.no_lock,
        [(lock, belief)] if lock_count == 1 && is_true(lock, belief) => words.holds,
        [_] if lock_count == 1 => words.wrongly_sure,
        _ => {
            let parts = held.iter().map(|&(lock, belief)| {
                let say =
                    if is_true(lock, belief) { words::holds_named } else { words::wrongly_sure_of };
                say(&lock_name(view, lock), lang)
            });
            return Vec::from_iter(parts).join(pick!(lang, zh: "，", en: ", "));
        }
    };
    sentence.to_owned()
}

/// Whether the worker's last belief ended by its own clock. Nobody has told it, and nothing keeps it from writing.
fn has_outlived_lease(view: &MachinesContext, worker: ClientId) -> bool {
    let latest = view.past.iter().rev().find_map(|event| match event.kind {
        EventKind::BeliefEnded { client, told, .. } if client == worker => Some(!told),
        EventKind::Granted { client, .. } | EventKind::Crashed { client, .. }
            if client == worker =>
        {
            Some(false)
        }
        _ => None,
    });
    latest.unwrap_or(false)
}

pub(super) fn button(view: &MachinesContext, worker: ClientId, action: WorkerAction) -> Html {
    let (name, label) = labels::action(view, worker, action);
    let spoken = words::of_worker(&view.worker_name(worker), &label, view.props.lang);
    let tap = Tap::Worker(view.taps.workers()[worker.index()].clone(), action);
    view.button(name, label, Some(spoken), tap)
}
