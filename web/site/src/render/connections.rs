//! Puts the states of a figure of connections into words.

use crate::content::connections::{Connections, ScheduledScript};
use fencelab::{pick, printable::visible, say, verdict::Impact, wording::Lang};
use fencelab_lesson::sql::{
    challenge::Table,
    connections::{Connection, LogEntry, ScriptView, StateView, Turn},
};
use fencelab_playground::{CaseStep, ConnectionsData};
use fencelab_sql::{
    EventKind, Lock, Rows, ScheduleEnd, ScheduleState, ScheduledStatement, Transition, Values,
    wording,
};
use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, VecDeque},
};

/// `story` is the order that the steps tell.
pub fn data(
    figure: &Connections,
    id: String,
    story: Vec<usize>,
    steps: Vec<CaseStep>,
    lang: Lang,
) -> ConnectionsData {
    let ask = match &figure.ask {
        Some(ask) => ask.in_lang(lang).to_owned(),
        None => usual_task(lang),
    };
    let scripts = figure.scripts.iter().map(|script| script_view(script, lang)).collect();
    ConnectionsData { lang, id, ask, scripts, story, steps, promise: String::new(), still: false }
}

fn usual_task(lang: Lang) -> String {
    say!(lang, zh: "由你决定下一条执行谁的语句。", en: "You choose whose statement runs next.")
}

/// The figure as it follows an answer: at the end of its worst order. The quiz gives it an id.
pub fn after_answer(figure: &Connections, lang: Lang) -> ConnectionsData {
    let script = &figure.scripts[0];
    let story = shortest_order(script, |state| impact(script, state) == Impact::Harm)
        .or_else(|| shortest_order(script, |state| impact(script, state) == Impact::Risk))
        // A script that holds is best seen where it turns somebody away at the last moment.
        .or_else(|| latest_rejection(script, 0, &mut BTreeMap::new()))
        .or_else(|| shortest_order(script, |_| true))
        .unwrap_or_default();

    let mut data = data(figure, String::new(), story, Vec::new(), lang);
    data.ask = usual_task(lang);
    for (script, view) in figure.scripts.iter().zip(&mut data.scripts) {
        if is_one_transaction(script) {
            draw_transaction(script, view);
        }
    }
    data
}

/// Whether some order of its first script has a harm or a risk.
pub fn goes_wrong(figure: &Connections) -> bool {
    let script = &figure.scripts[0];
    script.states.iter().any(|state| impact(script, state) != Impact::Fine)
}

/// The longest order from the state in this place that ends with a rejected worker. `known` has those of other states.
fn latest_rejection(
    script: &ScheduledScript,
    place: usize,
    known: &mut BTreeMap<usize, Option<Vec<usize>>>,
) -> Option<Vec<usize>> {
    let state = &script.states[place];
    if state.end.is_some() {
        return (!state.rejected.is_empty()).then(Vec::new);
    }
    if let Some(order) = known.get(&place) {
        return order.clone();
    }

    let orders = state.transitions.iter().enumerate().filter_map(|(choice, transition)| {
        Some([vec![choice], latest_rejection(script, transition.to, known)?].concat())
    });
    let longest = orders.min_by_key(|order| Reverse(order.len()));
    known.insert(place, longest.clone());
    longest
}

fn is_one_transaction(script: &ScheduledScript) -> bool {
    let statements = script.exercise.script.statements.iter();
    let texts: Vec<_> =
        statements.map(|statement| statement.with_values(&Values::new()).to_uppercase()).collect();
    let commit = texts.iter().position(|text| text == "COMMIT");
    commit.is_some_and(|place| texts[0] == "BEGIN" && place + 1 == texts.len())
}

/// Adds `BEGIN` and `COMMIT`, since there are no steps to tell of them. A transaction commits in the turn that writes.
fn draw_transaction(script: &ScheduledScript, view: &mut ScriptView) {
    let first_turns = &script.states[0].transitions;
    let transitions = script.states.iter().flat_map(|state| &state.transitions);
    let turns = view.states.iter_mut().flat_map(|state| &mut state.turns);
    for (transition, turn) in transitions.zip(turns) {
        let Some(statement) = transition.statements.first() else { continue };
        let mut openings = first_turns.iter().filter_map(|first| first.statements.first());
        if openings.any(|opening| opening.text == statement.text) {
            turn.entries[0].code.insert_str(0, "BEGIN; ");
        }

        let mut events = transition.statements.iter().map(|statement| &statement.event);
        if !transition.rejects
            && events.any(|event| matches!(event, EventKind::Ran { writes: true, .. }))
        {
            turn.entries[transition.statements.len() - 1].code += "; COMMIT";
        }
    }
}

/// The choices that lead to the nearest end that is wanted.
fn shortest_order(
    script: &ScheduledScript,
    is_wanted: impl Fn(&ScheduleState) -> bool,
) -> Option<Vec<usize>> {
    let mut seen = BTreeSet::from([0]);
    let mut queue = VecDeque::from([(&script.states[0], Vec::new())]);
    while let Some((state, choices)) = queue.pop_front() {
        if state.end.is_some() && is_wanted(state) {
            return Some(choices);
        }
        for (choice, transition) in state.transitions.iter().enumerate() {
            if seen.insert(transition.to) {
                queue
                    .push_back((&script.states[transition.to], [&choices[..], &[choice]].concat()));
            }
        }
    }
    None
}

fn script_view(script: &ScheduledScript, lang: Lang) -> ScriptView {
    let uses_tokens =
        script.exercise.script.statements.iter().any(|statement| statement.uses_value("token"));
    let connections =
        script.exercise.workers.iter().enumerate().map(|(grant, worker)| Connection {
            worker: visible(&worker.name),
            token: script
                .exercise
                .token(grant)
                .filter(|_| uses_tokens)
                .map(|token| token.to_string()),
        });
    let states = script.states.iter().map(|state| StateView {
        tables: state.tables.iter().map(table_view).collect(),
        now: state.now.map(|now| now.to_string()),
        turns: state.transitions.iter().map(|transition| turn(script, transition, lang)).collect(),
        sentence: state
            .end
            .as_ref()
            .map(|end| sentence(script, state, end, lang))
            .unwrap_or_default(),
        impact: impact(script, state).as_text().to_owned(),
    });
    ScriptView {
        label: script
            .label
            .as_ref()
            .map(|label| label.in_lang(lang).to_owned())
            .unwrap_or_default(),
        text: script.text.clone(),
        connections: connections.collect(),
        states: states.collect(),
    }
}

fn impact(script: &ScheduledScript, state: &ScheduleState) -> Impact {
    match state.end {
        Some(ScheduleEnd::Forbidden | ScheduleEnd::Wrong { .. }) => Impact::Harm,
        Some(ScheduleEnd::Right) if old_holder_wins(script, state) => Impact::Risk,
        Some(ScheduleEnd::Right) | None => Impact::Fine,
    }
}

/// Whether the last holder of a lock service's lock is rejected here, although it isn't when the workers take turns.
fn old_holder_wins(script: &ScheduledScript, state: &ScheduleState) -> bool {
    let last = script.exercise.workers.len() - 1;
    let mut in_turn = &script.states[0];
    while let Some(first) = in_turn.transitions.first() {
        in_turn = &script.states[first.to];
    }
    script.exercise.lock == Lock::Service
        && state.rejected.contains(&last)
        && !in_turn.rejected.contains(&last)
}

fn table_view(table: &fencelab_sql::Table) -> Table {
    let rows = table
        .rows
        .rows
        .iter()
        .map(|row| row.iter().map(|value| visible(&value.to_string())).collect());
    Table {
        name: table.name.clone(),
        columns: table.rows.columns.clone(),
        rows: rows.collect(),
        differs: Vec::new(),
    }
}

fn turn(script: &ScheduledScript, transition: &Transition, lang: Lang) -> Turn {
    let count = transition.statements.len();
    let mut entries = Vec::new();
    for (number, statement) in (1..).zip(&transition.statements) {
        let rejects = transition.rejects && number == count;
        let mut entry = log_entry(statement, rejects, lang);
        if rejects && count > 1 {
            entry.result += &say!(lang, zh: "，回滚", en: ", so it rolls back");
        } else if rejects {
            entry.result += &say!(lang, zh: "，到此为止", en: ", so it stops");
        }
        entries.push(entry);
    }

    if transition.worker.is_none() {
        let now = script.states[transition.to].now.unwrap_or_default();
        let result = say!(lang, zh: "到了第{now}秒，租约已经到期。", en: "At {now} s, the lease has expired.");
        entries.push(LogEntry { code: String::new(), is_in_application: false, result });
    }
    Turn { connection: transition.worker, entries, to: transition.to }
}

fn log_entry(statement: &ScheduledStatement, rejects: bool, lang: Lang) -> LogEntry {
    let result = match statement.application_check {
        Some(_) if rejects => say!(lang, zh: "不成立", en: "false"),
        Some(_) => say!(lang, zh: "成立", en: "true"),
        None => visible(&wording::statement_result(&statement.event, lang)),
    };
    let code = visible(statement.application_check.as_ref().unwrap_or(&statement.text));
    LogEntry { code, is_in_application: statement.application_check.is_some(), result }
}

/// Who was rejected, what has become of the rows and, if that's wrong, what should have.
fn sentence(
    script: &ScheduledScript,
    state: &ScheduleState,
    end: &ScheduleEnd,
    lang: Lang,
) -> String {
    let tables = state.tables.iter().zip(&script.states[0].tables);
    let changes = differences(
        tables.map(|(now, first)| (now.name.as_str(), &now.rows, &first.rows)),
        Tense::Is,
        lang,
    );
    let mut rows = String::new();
    for worker in &state.rejected {
        let name = visible(&script.exercise.workers[*worker].name);
        rows += &say!(lang, zh: "{name}被拒绝了。", en: "{name} was rejected. ");
    }
    rows += &if changes.is_empty() {
        say!(lang, zh: "最后数据没有变。", en: "In the end, the rows are as they were.")
    } else {
        say!(lang, zh: "最后{changes}。", en: "In the end, {changes}.")
    };

    match end {
        ScheduleEnd::Right if old_holder_wins(script, state) => {
            say!(lang, zh: "{rows}旧的持有者挤掉了现在的持有者。", en: "{rows} An earlier holder has shut out the current one.")
        }
        ScheduleEnd::Right => rows,
        ScheduleEnd::Forbidden => {
            say!(lang, zh: "{rows}数据出错了。", en: "{rows} That must never happen.")
        }
        ScheduleEnd::Wrong { result, right } => {
            let name = say!(lang, zh: "结果", en: "the result");
            let parts =
                right.iter().zip(result).map(|(right, result)| (name.as_str(), right, result));
            let right = differences(parts, Tense::Should, lang);
            if right.is_empty() {
                say!(lang, zh: "{rows}轮流执行不会是这个结果。", en: "{rows} Taking turns couldn't end like that.")
            } else {
                say!(lang, zh: "{rows}可是{right}。", en: "{rows} But {right}.")
            }
        }
    }
}

/// Whether rows are as a phrase says, or only should be.
#[derive(Clone, Copy)]
enum Tense {
    Is,
    Should,
}

/// Takes each table's name, its rows, and other rows. Says how the first differ: `price is 90 and fence is 41`.
fn differences<'a>(
    tables: impl Iterator<Item = (&'a str, &'a Rows, &'a Rows)>,
    tense: Tense,
    lang: Lang,
) -> String {
    let (has, is) = match tense {
        Tense::Is => (pick!(lang, zh: "有", en: "has"), pick!(lang, zh: "变成了", en: "is")),
        Tense::Should => (
            pick!(lang, zh: "本该有", en: "should have"),
            pick!(lang, zh: "本该是", en: "should be"),
        ),
    };
    let mut phrases = Vec::new();
    for (name, own, other) in tables {
        let count = own.rows.len();
        if count != other.rows.len() {
            let plural = if count == 1 { "" } else { "s" };
            phrases.push(
                say!(lang, zh: "{name}{has}{count}行", en: "{name} {has} {count} row{plural}"),
            );
            continue;
        }
        for (row, marks) in own.rows.iter().zip(own.new_cells(other)) {
            let cells = own.columns.iter().zip(row).zip(marks).filter(|(_, differs)| *differs);
            phrases.extend(cells.map(|((column, value), _)| say!(lang, zh: "{column}{is}{value}", en: "{column} {is} {value}")));
        }
    }

    visible(&match (lang, phrases.split_last()) {
        (Lang::En, Some((last, others @ [_, ..]))) => format!("{} and {last}", others.join(", ")),
        _ => phrases.join("，"),
    })
}
