//! Replays the order that breaks a script, on the reader's own lines.

use super::{
    SqlParts,
    check::{Check, CheckAct},
    highlight,
    log::{self, Card},
    tables::{self, marker},
    words::{self, words},
};
use crate::ui::{list::each, listing::line, spans::with_code};
use fencelab::wording::Lang;
use fencelab_lesson::sql::connections::LogEntry;
use fencelab_sql_json::{Event, Example};
use yew::prelude::*;

/// An order that goes wrong, and how far it's shown.
#[derive(Clone, Copy)]
pub struct Replay<'a> {
    pub example: &'a Example,
    so_far: &'a [Event],
}

impl<'a> Replay<'a> {
    pub fn of(check: &'a Check) -> Option<Self> {
        let example = check.example()?;
        Some(Self { example, so_far: example.events.get(..check.replayed)? })
    }

    /// Whether the last event has run the statement on this line.
    pub fn is_running(self, line: usize) -> bool {
        let running = self.so_far.last().and_then(Event::lines);
        running.is_some_and(|(first, last)| (first..=last).contains(&line))
    }

    /// The requests, and the tables after the events so far. What the last one has changed is marked.
    pub fn at_hand(self) -> Html {
        let last_change = self.so_far.iter().rev().find_map(|event| event.tables.as_ref());
        let tables = last_change.unwrap_or(&self.example.tables);
        let are_new = self.so_far.last().is_some_and(|event| event.tables.is_some());
        tables::at_hand(tables, are_new, &self.example.requests)
    }

    /// The script, with each worker's marker at the statement that it has run last.
    pub fn listing(self, script: &str) -> Html {
        let requests = &self.example.requests;
        let colours = highlight::colours(script);
        let lines = script.lines().enumerate().map(|(number, text)| {
            let workers = requests.iter().map(|request| &request.worker);
            let here = workers.filter(|worker| self.last_line(worker) == Some(number));
            let class = if self.is_running(number) { "fl-running" } else { "" };
            line(class, each(here.map(|worker| marker(requests, worker))), text, &colours)
        });
        html! { <ol class="fl-listing" translate="no">{ each(lines) }</ol> }
    }

    /// Where a worker has run its last statement. Once it's done and another one acts, it's nowhere.
    fn last_line(self, worker: &str) -> Option<usize> {
        let is_acting = self.so_far.last()?.worker == worker;
        for event in self.so_far.iter().rev().filter(|event| event.worker == worker) {
            match &*event.kind {
                "granted" | "started" => return None,
                "succeeded" | "rejected" | "crashed" if !is_acting => return None,
                _ if event.lines().is_some() => return event.lines().map(|(first, _)| first),
                _ => {}
            }
        }
        None
    }

    pub fn buttons(self, parts: &SqlParts) -> Html {
        let shown = self.so_far.len();
        let all = self.example.events.len();
        let back = words(parts.lang).back;
        let next = words::next(shown, all, parts.lang);
        html! {
            <>
                { self.button(parts, "back", back, shown.saturating_sub(1)) }
                { self.button(parts, "next", &next, all.min(shown + 1)) }
            </>
        }
    }

    /// A button that shows this many events.
    fn button(self, parts: &SqlParts, name: &'static str, label: &str, shown: usize) -> Html {
        // Unlike `disabled`, it keeps the focus.
        let is_pointless = (shown == self.so_far.len()).then_some("true");
        let onclick = parts.act.reform(move |_| CheckAct::Replay(shown));
        html! { <button type="button" {name} aria-disabled={is_pointless} {onclick}>{ label }</button> }
    }

    /// The event that has just happened.
    pub fn current_event(self, lang: Lang) -> Html {
        let now = self.so_far.last().map(|event| self.told(event));
        let now = now.unwrap_or_else(|| words(lang).press_next.into());
        let is_over = (self.so_far.len() == self.example.events.len()).then_some("");
        html! { <p class="fl-level-said" role="status" data-over={is_over}>{ now }</p> }
    }

    /// The whole order, for those who'd rather read it.
    pub fn order(self, lang: Lang) -> Html {
        let requests = &self.example.requests;
        let cards = self.example.events.iter().enumerate().map(|(place, event)| {
            let worker = requests.iter().position(|request| request.worker == event.worker);
            let line = event.lines().map(|(first, _)| words::on_line(first + 1, lang));
            let card = Card {
                worker: worker.map(|place| (place, event.worker.as_str())),
                entry: &log_entry(event),
                kind: &event.kind,
                is_current: place + 1 == self.so_far.len(),
                corner: line.unwrap_or_default().into(),
            };
            card.view(place.to_string(), lang)
        });
        log::view(requests.len(), cards)
    }

    fn told(self, event: &Event) -> Html {
        html! { <>{ marker(&self.example.requests, &event.worker) }{ &event.says }</> }
    }

    /// The tables that are wrong, beside the right ones, unless comparing them shows nothing.
    pub fn results(self, [title, right_title]: [String; 2]) -> Option<Html> {
        self.example.titles.as_ref()?;
        let pairs = self.example.result.iter().zip(&self.example.right);
        let wrong = pairs.filter(|(result, right)| result.rows != right.rows);
        let (result, right): (Vec<_>, Vec<_>) =
            wrong.map(|(one, other)| (one.clone(), other.clone())).unzip();
        Some(html! {
            <div class="fl-sql-results">
                <div><b>{ title }</b>{ tables::view(&result, true) }</div>
                <div><b>{ right_title }</b>{ tables::view(&right, true) }</div>
            </div>
        })
    }

    /// What the tables don't tell.
    pub fn note(self) -> Html {
        html! { <p class="fl-sql-note">{ with_code(self.example.note.as_deref().unwrap_or_default()) }</p> }
    }
}

fn log_entry(event: &Event) -> LogEntry {
    let code = event.statement.clone().unwrap_or_default();
    let result = match event.statement {
        Some(_) => event.result.clone().unwrap_or_default(),
        None => event.says.clone(),
    };
    LogEntry { code, is_in_application: false, result }
}
