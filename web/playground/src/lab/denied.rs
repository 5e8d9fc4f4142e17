//! Explains a write that follows a denied request for the lock, and offers to move that request.
//!
//! A reader gets there by typing a longer lease into the text: the second worker's steps keep their times.

use super::{
    Parts,
    lease::{applied, moved_lines, start_of},
    outdated::without_old_expectations,
};
use crate::draw::{action::Action, picture::Picture};
use fencelab::{
    say,
    sim::{Event, EventKind},
    time::Ms,
    wording::Lang,
};
use fencelab_lesson::denied_writes;
use yew::prelude::*;

/// A moved request comes this long after the lock is free.
const MARGIN: Ms = Ms(1_000);

pub(super) fn view(parts: &Parts) -> Option<Html> {
    let Parts { model, context, .. } = *parts;
    if model.document.is_program || !model.is_current() {
        return None;
    }
    let own = match model.example {
        Some(_) => &model.own_picture,
        None => model.settled_picture(),
    };
    let denial = ignored_denial(own)?;
    let (worker, lang) = (own.cast().client(denial.kind.client()?).to_string(), context.lang);
    let offer = moved_request(own, denial).map(|moved| {
        let (own, denial, context) = (own.clone(), denial.clone(), context.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let text = with_later_lines(&own, &denial, moved);
            context.tell(Action::Follow(without_old_expectations(&own.parsed, text)));
        });
        html! { <button type="button" {onclick}>{ ask_later(&worker, moved, lang) }</button> }
    });
    Some(
        html! { <p class="fl-note fl-denied">{ explanation(&worker, lang) }{ " " }<span>{ offer }</span></p> },
    )
}

/// The last denial before the first write that ignores one.
fn ignored_denial(picture: &Picture) -> Option<&Event> {
    let write = denied_writes(&picture.run).next()?;
    let request = write.kind.request()?;
    let mut earlier = picture.run.events.iter().filter(|event| event.id < write.id);
    earlier.rfind(|event| {
        matches!(event.kind, EventKind::Denied { client, lock, .. } if (client, lock) == (request.client, request.lock))
    })
}

/// When the denied worker should ask instead. `None` if the lock never gets free, or the request has no time of its own.
fn moved_request(picture: &Picture, denial: &Event) -> Option<Ms> {
    let freed = picture.run.events.iter().find(|event| {
        let frees_lock =
            matches!(event.kind, EventKind::LeaseExpired { .. } | EventKind::Released { .. });
        frees_lock && event.id > denial.id && event.kind.place() == denial.kind.place()
    })?;
    start_of(picture, denial.line?).map(|_| freed.at.plus(MARGIN))
}

/// The text in which the denied request starts at `moved`. The lines below move along, so the steps keep their order.
fn with_later_lines(picture: &Picture, denial: &Event, moved: Ms) -> String {
    let line = denial.line.unwrap_or_default();
    let delay = start_of(picture, line).map_or(Ms::ZERO, |start| moved.minus(start));
    applied(picture.parsed.text(), &moved_lines(picture, line, |start| start.plus(delay)))
}

fn explanation(worker: &str, lang: Lang) -> String {
    say!(lang,
        zh: "{worker}来得太早，没有拿到锁。时间线的每一步都会执行，所以{worker}照样写入了。",
        en: "{worker} asks too early, and is denied the lock. It still writes, because a timeline does every step, whatever the answer was.")
}

fn ask_later(worker: &str, at: Ms, lang: Lang) -> String {
    say!(lang, zh: "让{worker}等到{at}，后面的步骤顺延", en: "Let {worker} ask at {at}, and move the later steps")
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::program::Document;

    fn offered(text: &str) -> Option<Option<String>> {
        let picture = Picture::of_document(&Document::parse(text));
        let denial = ignored_denial(&picture)?;
        Some(moved_request(&picture, denial).map(|at| with_later_lines(&picture, denial, at)))
    }

    #[test]
    fn a_denied_request_moves_behind_the_lease_with_the_lines_below_it() {
        let start = "lock L  lease 30s\nstore S\n0s A acquire\n";
        let text = format!("{start}9s B acquire\n+1s B read\n13s B write +2\n14s A write +1\n");
        let moved = format!("{start}31s B acquire\n+1s B read\n35s B write +2\n36s A write +1\n");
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
