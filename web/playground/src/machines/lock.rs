//! The boxes of each lock: the lock service with its holder, and the counter with its next token.

use super::{MachinesContext, sheet, token::counter_place, words};
use fencelab::{
    ids::LockId,
    lease::Grant,
    sim::{Change, Event, EventKind, Place, next_tokens},
    time::Ms,
    token::{Token, TokenSource},
};
use fencelab_diagram::{
    layout::text_width,
    paint::colour_in,
    story::{Lane, token_text, without_article},
};
use yew::prelude::*;

/// A longer name stands alone in the lock's box. A second line there would move the buttons under the reader's finger.
const SHORT_NAME_EMS: f64 = 2.0;

pub(super) fn boxes<'a>(
    view: &'a MachinesContext,
    lanes: &'a [Lane],
) -> impl Iterator<Item = Html> {
    let story = view.story;
    let next =
        view.has_tokens.then(|| next_tokens(story.timeline(), &story.run.events, view.past.len()));
    lanes.iter().flat_map(move |lane| {
        let Lane::Lock(lock) = *lane else { return Vec::new() };
        // A lock on several nodes has no tokens.
        let next = next.as_ref().filter(|_| story.timeline().locks[lock.index()].nodes == 0);
        let counter = next.map(|next| counter(view, lock, next[lock.index()]));
        [service(view, lock)].into_iter().chain(counter).collect()
    })
}

/// The author's name for the lock, and that it's a lock unless the name says so.
pub(super) fn title(view: &MachinesContext, lock: LockId) -> String {
    let lang = view.props.lang;
    let cast = view.story.cast();
    let name = without_article(&cast.lock(lock).to_string());
    let says_nothing = name.chars().count() == 1 || name == "lock";
    if says_nothing && cast.locks.len() == 1 {
        words(lang).lock_service.to_owned()
    } else if name.to_lowercase().contains("lock") || name.contains('锁') {
        view.story.capitalised(name, lang)
    } else {
        words::lock_named(&name, lang)
    }
}

fn service(view: &MachinesContext, lock: LockId) -> Html {
    let lang = view.props.lang;
    let cast = view.story.cast();
    let title = title(view, lock);
    let grant = view.taps.moment().grant(lock);
    let holder = grant.map(|grant| view.worker_name(grant.holder)).unwrap_or_default();
    let is_long = text_width(&holder, 1.0) > SHORT_NAME_EMS;
    let (state, detail) = match grant {
        Some(grant) if is_long => (holder, time_left(view, grant)),
        Some(grant) => (words::held_by(&holder, lang), time_left(view, grant)),
        None => (words(lang).free.to_owned(), why_free(view, lock)),
    };
    let colour = grant.map(|grant| colour_in(cast, grant.holder).to_string());
    let percent = grant.map_or(0, |grant| percent_left(view, lock, grant));
    html! {
        <div class="fl-machine fl-machine-lock" role="group" aria-label={title.clone()} data-changed={view.changed(Place::Lock(lock))}>
            <small aria-hidden="true">{ title }</small>
            <b data-colour={colour.clone()} data-long={is_long.then_some("")}>{ state }</b>
            <svg data-colour={colour} aria-hidden="true"><rect width={format!("{percent}%")} height="100%" /></svg>
            <small>{ detail }</small>
            { sheet::opener(view, Place::Lock(lock)) }
        </div>
    }
}

fn time_left(view: &MachinesContext, grant: Grant) -> String {
    if grant.expires_at == Ms::FOREVER {
        return words(view.props.lang).never_expires.to_owned();
    }
    let left = grant.expires_at.minus(view.now);
    words::expires_in(&view.story.spell(left), view.props.lang)
}

fn percent_left(view: &MachinesContext, lock: LockId, grant: Grant) -> u64 {
    let left = grant.expires_at.minus(view.now);
    let lease = view.story.timeline().locks[lock.index()].lease.value.max(left).max(Ms(1));
    (u64::from(left.0) * 100).div_ceil(u64::from(lease.0))
}

fn why_free(view: &MachinesContext, lock: LockId) -> String {
    let lang = view.props.lang;
    let frees = |event: &&Event| event.changes.contains(&Change::Lock { lock, grant: None });
    let Some(event) = view.past.iter().rfind(frees) else {
        return words(lang).never_held.to_owned();
    };
    let time = view.story.spell(event.at);
    match event.kind {
        EventKind::LeaseExpired { .. } => words::expired_at(&time, lang),
        _ => words::freed_at(&time, lang),
    }
}

fn counter(view: &MachinesContext, lock: LockId, next: Option<Token>) -> Html {
    let words = words(view.props.lang);
    let timeline = view.story.timeline();
    let (value, detail) = match (timeline.locks[lock.index()].tokens.value, next) {
        (TokenSource::Uuid, _) => ("UUID".to_owned(), words.uuid),
        (TokenSource::ClientTime, _) => (words.clock.to_owned(), words.client_time),
        (_, Some(next)) => (token_text(next, timeline), ""),
        (_, None) => ("–".to_owned(), words.used_up),
    };
    html! {
        <div class="fl-machine fl-machine-counter" role="group" aria-label={words.counter}>
            <small aria-hidden="true">{ words.counter }</small>
            <b data-place={counter_place(lock)}>{ value }</b>
            <small>{ detail }</small>
        </div>
    }
}
