//! Explains a write that follows a denied request for the lock, and offers to move that request.
//!
//! A reader gets there by typing a longer lease into the text: the second worker's steps keep their times.

use crate::islands::lab::{LabView, action::Action};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    say,
    sim::{Event, EventKind},
    time::Ms,
    wording::Lang,
};
use fencelab_diagram::story::{HandleId, Story};
use yew::prelude::*;

/// A moved request comes this long after the lock is free.
const MARGIN: Ms = Ms(1_000);

pub fn view(parts: &LabView) -> Option<Html> {
    let LabView { model, context, .. } = *parts;
    if model.document.is_program() || !model.is_current() {
        return None;
    }
    let own = match model.example {
        Some(_) => &model.own_story,
        None => model.settled_story(),
    };
    let denial = own.ignored_denial()?;
    let (worker, lang) = (own.cast().client(denial.kind.client()?).to_string(), context.lang);
    let offer = later_request(own, denial).map(|(request, at)| {
        let action = Action::AskLater(request.into(), at.minus(request.anchor));
        parts.button(
            "later-request",
            ask_later(&worker, &parts.layout.spell(at), lang),
            Some(action),
        )
    });
    Some(
        html! { <p class="fl-note fl-denied"><span>{ own.denial_sentence(lang) }</span>{ " " }<span>{ offer }</span></p> },
    )
}

/// The denied request, and when it should be made instead. `None` if the lock never gets free.
fn later_request(story: &Story, denial: &Event) -> Option<(Handle, Ms)> {
    let EventKind::Denied { client, lock, .. } = denial.kind else { return None };
    let request = story.handle(HandleId { kind: HandleKind::Start, line: denial.line? })?;
    let mut leases = story.run.leases.iter();
    let lease = leases.rfind(|lease| lease.lock == lock && lease.granted < denial.id)?;

    let lock_delay = story.timeline().locks[lock.index()].lock_delay.filter(|_| !lease.released);
    let free = lease.until.plus(lock_delay.map_or(Ms::ZERO, |delay| delay.value));
    let is_in_the_way = lease.client != client && free >= denial.at;
    (is_in_the_way && free < Ms::MAX).then_some((*request, free.plus(MARGIN)))
}

fn ask_later(worker: &str, at: &str, lang: Lang) -> String {
    say!(lang, zh: "让{worker}等到{at}再加锁", en: "Let {worker} ask at {at}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::islands::lab::model::Model;
    use std::rc::Rc;

    fn offered(text: &str) -> Option<Option<String>> {
        let model = Rc::new(Model::new(text, text));
        let offer = later_request(&model.story, model.story.ignored_denial()?);
        Some(
            offer.map(|(request, at)| {
                model.reduce(Action::AskLater(request.into(), at)).text.clone()
            }),
        )
    }

    #[test]
    fn a_denied_request_moves_behind_the_lease_with_its_clients_steps() {
        let start = "lock L  lease 30s\nstore S\n0s A acquire\n";
        let text = format!("{start}9s B acquire\n+1s B read\n13s B write +2\n14s A write +1\n");
        let moved = format!("{start}31s B acquire\n+1s B read\n35s B write +2\n14s A write +1\n");
        assert_eq!(offered(&text), Some(Some(moved.clone())));
        assert_eq!(offered(&moved), None);
    }

    #[test]
    fn a_lock_that_stays_held_gets_an_explanation_and_no_offer() {
        let text = "lock L  lease forever\nstore S\n0s A acquire\n1s B acquire\n2s B write +2\n";
        assert_eq!(offered(text), Some(None));
        assert_eq!(offered(&text.replace("B write", "B check then write")), None);
    }
}
