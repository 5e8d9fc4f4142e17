//! A figure of connections: the rows on top, and below them each worker's statements, in the order that the reader picks.
//! The build has run every order, so this needs no database. `web/styles/connections.css` arranges the parts.

mod rows;
mod schedule;

use crate::{
    figures::ConnectionsData,
    sql::log::{self, Card},
    ui::{
        events::PageEvent, list::each, phrases::in_phrases, props::IslandProps,
        step_list::StepList, translatable::translatable,
    },
};
use fencelab::{say, verdict::Impact};
use fencelab_lesson::sql::connections::{Connection, LogEntry, ScriptView, Turn};
use schedule::Schedule;
use yew::prelude::*;

/// The properties of a figure of connections.
pub type ConnectionsProps = IslandProps<ConnectionsData>;

/// What the views below share.
#[derive(Clone, Copy)]
struct ConnectionsView<'a> {
    data: &'a ConnectionsData,
    schedule: &'a Schedule,
    show: &'a Callback<Schedule>,
}

/// A figure of connections.
#[component]
pub fn ConnectionsIsland(props: &ConnectionsProps) -> Html {
    let data = &*props.data;
    let schedule = use_state_eq(|| Schedule::whole_story(data));
    let root = use_node_ref();
    let setter = schedule.setter();
    let show = Callback::from(move |next| setter.set(next));
    let parts = ConnectionsView { data, schedule: &schedule, show: &show };
    let (turns, state) = schedule.played(parts.script());

    let shared = props.data.clone();
    let steps = StepList {
        steps: &data.steps,
        current: schedule.current_step(data),
        true_count: schedule.true_steps(data),
        lang: data.lang,
        is_still: data.still,
        on_rewind: None,
        on_end: None,
        is_over: false,
        on_show: show.reform(move |place| Schedule::at_step(&shared, place)),
    };
    let has_steps = !data.steps.is_empty();

    let last_entries =
        turns.last().filter(|_| schedule.is_touched).map_or(&[][..], |turn| &turn.entries);
    let mut said: Vec<&str> =
        steps.current.map(|place| data.steps[place].text.as_str()).into_iter().collect();
    said.extend(last_entries.iter().map(|entry| entry.result.as_str()));
    let is_promised = !data.promise.is_empty() && state.turns.is_empty();
    let sentence = if is_promised { &data.promise } else { &state.sentence };
    let impact = if is_promised { Impact::Fine.as_text() } else { &state.impact };
    said.push(sentence);

    // The whole story lies unseen behind a shorter order, so that the buttons below hold still.
    let whole_story = ConnectionsView { schedule: &Schedule::whole_story(data), ..parts };
    let class = classes!(
        "fl-fig",
        "fl-connections",
        has_steps.then_some("fl-with-steps"),
        data.still.then_some("fl-still")
    );
    translatable(html! {
        <div {class} ref={root.clone()} role="group" lang={data.lang.as_tag()} aria-label={data.ask.clone()}>
            if has_steps { { steps.view() } }
            { parts.switch() }
            <div class="fl-figure" data-touched={schedule.is_touched.then_some("")}>
                <div class="fl-logs">
                    <div>{ parts.picture() }</div>
                    <div aria-hidden="true">{ schedule.is_touched.then(|| whole_story.picture()) }</div>
                </div>
                <div class="fl-result">
                    <p data-impact={impact.to_owned()}>{ in_phrases(sentence) }</p>
                </div>
                { steps.caption(html! { <p class="fl-do">{ &data.ask }</p> }) }
            </div>
            <p class="fl-said" role="status">{ said.join(" ") }</p>
            { parts.foot(has_steps.then(|| steps.arrows()), root) }
        </div>
    })
}

impl<'a> ConnectionsView<'a> {
    fn script(self) -> &'a ScriptView {
        &self.data.scripts[self.schedule.script]
    }

    fn switch(self) -> Html {
        if self.data.scripts.len() < 2 {
            return html! { <div class="fl-switch" /> };
        }
        let buttons = self.data.scripts.iter().enumerate().map(|(place, script)| {
            let onchange = self.show.reform(move |_: Event| Schedule::start_of(place));
            html! {
                <label>
                    <input type="radio" name={self.data.id.clone()} checked={self.schedule.script == place} {onchange} />
                    <span>{ &script.label }</span>
                </label>
            }
        });
        let label = say!(self.data.lang, zh: "执行哪些语句", en: "Which statements run");
        html! { <div class="fl-switch" role="radiogroup" aria-label={label}>{ each(buttons) }</div> }
    }

    fn picture(self) -> Html {
        let (turns, state) = self.schedule.played(self.script());
        html! { <>{ rows::view(self.script(), &turns, state) }{ self.heads() }{ self.log() }</> }
    }

    /// Each connection's name, above its side of the log.
    fn heads(self) -> Html {
        let lang = self.data.lang;
        let heads = self.script().connections.iter().enumerate().map(
            |(place, Connection { worker, token })| {
                let head = match token {
                    Some(token) => {
                        say!(lang, zh: "{worker}，令牌{token}", en: "{worker}, token {token}")
                    }
                    None => worker.clone(),
                };
                html! { <b data-colour={place.to_string()}>{ head }</b> }
            },
        );
        let (_, state) = self.schedule.played(self.script());
        let clock = state.now.as_ref().map(
            |now| html! { <span>{ say!(lang, zh: "现在是第{now}秒", en: "now: {now} s") }</span> },
        );
        html! { <div class="fl-heads">{ each(heads.chain(clock)) }</div> }
    }

    /// What has run, and what can run next.
    fn log(self) -> Html {
        let (turns, state) = self.schedule.played(self.script());
        let mut cards = Vec::new();
        for (place, turn) in turns.iter().enumerate() {
            let is_current = self.schedule.is_touched && place + 1 == turns.len();
            for (index, entry) in turn.entries.iter().enumerate() {
                let step = self
                    .schedule
                    .step_of_turn(self.data, place)
                    .filter(|_| index + 1 == turn.entries.len());
                let corner =
                    html! { if let Some(step) = step { <i aria-hidden="true">{ step + 1 }</i> } };
                let card =
                    Card { worker: self.worker(turn), entry, kind: "ran", is_current, corner };
                cards.push(card.view(format!("{place}.{index}"), self.data.lang));
            }
        }
        cards.extend(state.turns.iter().enumerate().map(|(choice, turn)| self.offer(choice, turn)));
        log::view(self.script().connections.len(), cards.into_iter())
    }

    fn worker(self, turn: &Turn) -> Option<(usize, &'a str)> {
        turn.connection.map(|place| (place, self.script().connections[place].worker.as_str()))
    }

    /// A statement that can run next. Its key stays the same, so its button keeps the focus for the statement after it.
    fn offer(self, choice: usize, turn: &Turn) -> Html {
        let lang = self.data.lang;
        let worker = self.worker(turn);
        let label = match worker {
            Some((_, name)) => say!(lang, zh: "让{name}执行", en: "Run as {name}"),
            None => say!(lang, zh: "让租约到期", en: "Let the lease expire"),
        };
        let entry = &LogEntry { result: String::new(), ..turn.entries[0].clone() };
        let corner = self.button("", &label, Some(self.schedule.after(choice)));
        Card { worker, entry, kind: "next", is_current: false, corner }.view(label, lang)
    }

    fn foot(self, arrows: Option<Html>, root: NodeRef) -> Html {
        let lang = self.data.lang;
        let undone = self.schedule.undone();
        let start = undone.as_ref().map(|_| Schedule::start_of(self.schedule.script));
        let on_edit = PageEvent::SqlEdit(self.script().text.clone()).on_click(&root);
        html! {
            <div class="fl-foot">
                { self.button("fl-restart", &say!(lang, zh: "重置", en: "Reset"), start) }
                { arrows }
                { self.button("", &say!(lang, zh: "撤销", en: "Undo"), undone) }
                <button type="button" class="fl-edit" disabled={self.data.still} onclick={on_edit}>
                    { say!(lang, zh: "编辑", en: "Edit") }
                </button>
            </div>
        }
    }

    /// A button that leads nowhere stays enabled, so that it keeps the focus.
    fn button(self, class: &'static str, label: &str, to: Option<Schedule>) -> Html {
        let is_pointless = to.is_none().then_some("true");
        let onclick = to.map(|to| self.show.reform(move |_: MouseEvent| to.clone()));
        html! { <button type="button" {class} aria-disabled={is_pointless} disabled={self.data.still} {onclick}>{ label }</button> }
    }
}
