//! A worker's box: its token, what it believes, and its buttons.

use super::{
    MachinesContext,
    token::{self, Arrival, counter_place, worker_place},
    words,
};
use crate::ui::list::each;
use fencelab::{
    client::Belief,
    edit::taps::{Tap, WorkerAction},
    ids::{Cast, ClientId, LockId, RowId, StoreId},
    pick,
    sim::{Event, EventKind, Place, Request},
};
use fencelab_diagram::{
    paint::colour_in,
    story::{token_text, without_article},
};
use yew::prelude::*;

/// The picture has lanes for as many.
const WORKERS_MAX: usize = 100;

pub(super) fn boxes(view: &MachinesContext) -> impl Iterator<Item = Html> {
    let names = view.taps.workers();
    let mut workers: Vec<ClientId> =
        (0..).map(ClientId).take(names.len().min(WORKERS_MAX)).collect();
    // Ids follow the text, so B would otherwise take A's place by moving first.
    if names.iter().all(|name| name.len() == 1) {
        workers.sort_by_key(|worker| &names[worker.index()]);
    }
    let mut clients = view.story.cast().clients.clone();
    clients.extend_from_slice(&names[clients.len()..]);
    let cast = Cast { clients, ..Cast::default() };
    workers.into_iter().map(move |worker| worker_box(view, worker, colour_in(&cast, worker)))
}

fn worker_box(view: &MachinesContext, worker: ClientId, colour: u32) -> Html {
    let name = without_article(&view.worker_name(worker));
    let moment = view.taps.moment();
    let is_away = moment.paused_until(worker).or(moment.crashed_until(worker)).is_some();
    let actions = view.taps.actions(worker);
    let has_several_rows =
        actions.iter().filter(|action| matches!(action, WorkerAction::Write(..))).count() > 1;
    let buttons = actions.into_iter().map(|action| button(view, worker, action, has_several_rows));
    html! {
        <div class="fl-machine-worker" role="group" aria-label={name.clone()} data-colour={colour.to_string()}
            data-away={is_away.then_some("")} data-changed={view.changed(Place::Client(worker))}>
            <p>
                <b aria-hidden="true">{ name }</b>
                <span data-place={worker_place(worker)}>{ each(tokens(view, worker, colour)) }</span>
            </p>
            <small>{ state(view, worker) }</small>
            <div>{ each(buttons) }</div>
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

fn lock_name(view: &MachinesContext, lock: LockId) -> String {
    without_article(&view.story.cast().lock(lock).to_string())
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

fn button(
    view: &MachinesContext,
    worker: ClientId,
    action: WorkerAction,
    has_several_rows: bool,
) -> Html {
    let lang = view.props.lang;
    let words = words(lang);
    let with_lock = |label: &str, lock| {
        let has_several_locks = view.story.cast().locks.len() > 1;
        if has_several_locks {
            words::with_name(label, &lock_name(view, lock), lang)
        } else {
            label.to_owned()
        }
    };
    let (name, label) = match action {
        WorkerAction::Acquire(lock) => ("acquire", with_lock(words.acquire, lock)),
        WorkerAction::Release(lock) => ("release", with_lock(words.release, lock)),
        WorkerAction::Pause => ("pause", words.pause.to_owned()),
        WorkerAction::Wake => ("wake", words.wake.to_owned()),
        WorkerAction::Read(store, row) if has_several_rows => {
            ("read", words::with_name(words.read, &row_name(view, store, row), lang))
        }
        WorkerAction::Read(..) => ("read", words.read.to_owned()),
        WorkerAction::Write(store, row) => {
            let value = view.shown_name(&view.taps.value(worker, store, row));
            if has_several_rows {
                ("write", words::write_to(&value, &row_name(view, store, row), lang))
            } else {
                ("write", words::write(&value, lang))
            }
        }
    };
    let spoken = words::of_worker(&view.worker_name(worker), &label, lang);
    view.button(
        name,
        label,
        Some(spoken),
        Tap::Worker(view.taps.workers()[worker.index()].clone(), action),
    )
}

/// As much of a row's name as tells it from the others.
fn row_name(view: &MachinesContext, store: StoreId, row: RowId) -> String {
    let cast = view.story.cast();
    let store = without_article(&cast.store(store).to_string());
    match (row == RowId::default(), cast.stores.len()) {
        (true, _) => store,
        (false, 1) => cast.row(row).to_string(),
        (false, _) => format!("{store} {}", cast.row(row)),
    }
}
