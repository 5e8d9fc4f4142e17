//! Writes the answer as JSON, for the command and for pages. The checker counts lines from 1, and the JSON from 0.

use super::{
    example::Example,
    report::{Deadlock, Report, ServerRun},
    wording::{self, Summary},
};
use crate::{
    rule::{
        rows::{Rows, Table},
        trace::{Event, EventKind},
    },
    script::{file::Lock, mistake::Mistake},
};
use fencelab::{explore::Answer, printable::visible, wording::Lang};
use fencelab_sql_json as json;
use serde::Serialize;
use std::{collections::BTreeSet, time::Duration};

/// The answer, with its example.
#[must_use]
pub fn report(report: &Report, lang: Lang) -> String {
    let Summary { verdict, points } = wording::summary(report, lang);
    let run = report.server.as_ref();
    let races = run.and_then(|run| run.races.as_ref());

    pretty(&json::Report {
        answer: report.answer,
        doubt: report
            .doubt
            .as_ref()
            .map(|doubt| json::Doubt { code: doubt.kind.code().to_owned(), line: doubt.line - 1 }),
        example: report.example.as_ref().map(|found| example(found, report.lock, lang)),
        limit: report.limit.map(|(limit, line)| json::Limit {
            code: limit.as_text().to_owned(),
            line: line.map(|line| line - 1),
        }),
        needs_long_pause: report.needs_long_pause,
        rules: wording::rules_of(report, lang),
        says: wording::answer(report, lang),
        server: run.map(|run| server(report, run)),
        states: report.states,
        stops_at: (report.answer == Answer::Safe).then(|| json::StopsAt {
            violation: from_zero(&report.rejecting_lines.violation),
            zero_rows: from_zero(&report.rejecting_lines.no_row),
        }),
        version: json::VERSION,
        verdict,
        points,
        guards: from_zero(&report.rejecting_lines.guards),
        long_pause_ms: report.time.as_ref().map(|time| milliseconds(time.longest_pause)),
        deadlock: run.and_then(|run| run.deadlock.as_ref()).map(|found| deadlock(found, lang)),
        races: races
            .map(|races| json::Races { count: races.count, lines: from_zero(&races.lines) }),
    })
}

/// Why there's no answer.
#[must_use]
pub fn unreadable(mistake: &Mistake, lang: Lang) -> String {
    let diagnostics = mistake.all().map(|mistake| diagnostic(mistake, lang)).collect();
    pretty(&json::Unreadable { diagnostics, version: json::VERSION })
}

fn pretty(value: &impl Serialize) -> String {
    serde_json::to_string_pretty(value).expect("strings and numbers always serialise") + "\n"
}

fn from_zero(lines: &BTreeSet<u32>) -> Vec<u32> {
    lines.iter().map(|line| line - 1).collect()
}

fn milliseconds(length: Duration) -> u64 {
    u64::try_from(length.as_millis()).unwrap_or(u64::MAX)
}

fn server(report: &Report, run: &ServerRun) -> json::Server {
    let varying = report
        .varying_columns
        .iter()
        .map(|name| json::Column { column: name.column.clone(), table: name.table.clone() });
    json::Server {
        clock_line: run.clock_line.map(|line| line - 1),
        isolation: run.isolation_levels.clone(),
        name: run.name.clone(),
        pauses: run.pauses,
        several_rows_line: run.several_rows_line.map(|line| line - 1),
        varying: varying.collect(),
    }
}

fn deadlock(Deadlock { victim, events }: &Deadlock, lang: Lang) -> json::Deadlock {
    json::Deadlock {
        events: events.iter().map(|step| event(step, lang)).collect(),
        line: victim.line - 1,
        worker: victim.worker.clone(),
    }
}

fn diagnostic(mistake: &Mistake, lang: Lang) -> json::Diagnostic {
    json::Diagnostic {
        code: mistake.code().to_owned(),
        help: mistake.help(lang),
        in_exercise: mistake.is_in_exercise,
        line: mistake.line - 1,
        message: mistake.message(lang),
        severity: "error".to_owned(),
        dialect: mistake.is_dialect(),
    }
}

fn example(example: &Example, lock: Lock, lang: Lang) -> json::Example {
    let mut before = &example.tables;
    let mut events = Vec::new();
    for step in &example.events {
        let mut event = event(step, lang);
        if let Some(after) = &step.tables {
            event.tables = Some(tables(after, before));
            before = after;
        }
        events.push(event);
    }

    let requests = example.workers.iter().map(|worker| json::Request {
        values: wording::request(worker),
        worker: worker.name.clone(),
    });
    json::Example {
        events,
        further_data: example.further_data,
        note: wording::note(example, lang),
        requests: requests.collect(),
        result: results(&example.result, &example.right),
        right: results(&example.right, &example.result),
        right_order: example.right_order.clone(),
        tables: tables(&example.tables, &example.tables),
        titles: wording::result_titles(example, lock, lang),
        violates: example.rule.as_text().to_owned(),
    }
}

fn event(Event { worker, kind, .. }: &Event, lang: Lang) -> json::Event {
    let plain = |name: &str| json::Event {
        kind: name.to_owned(),
        says: wording::event(kind, lang),
        worker: worker.clone(),
        ..json::Event::default()
    };
    let statement = |name: &str, line: u32, text: &str| json::Event {
        line: Some(line - 1),
        result: wording::after_statement(kind, lang).as_deref().map(visible),
        statement: Some(text.to_owned()),
        ..plain(name)
    };

    match kind {
        EventKind::Started { token: None, is_again } => {
            json::Event { again: Some(*is_again), ..plain("started") }
        }
        EventKind::Started { token: Some(token), is_again } => json::Event {
            again: Some(*is_again),
            token: Some(token.to_string()),
            ..plain("granted")
        },
        EventKind::Expired => plain("expired"),
        EventKind::Paused(length) => {
            json::Event { more_than_ms: Some(milliseconds(*length)), ..plain("paused") }
        }
        EventKind::Delayed(length) => {
            json::Event { more_than_ms: Some(milliseconds(*length)), ..plain("delayed") }
        }
        EventKind::Ran { line, last_line, text, writes, rows, .. } => json::Event {
            last_line: Some(last_line - 1),
            rows: Some(*rows),
            writes: Some(*writes),
            ..statement("ran", *line, text)
        },
        EventKind::Rejected { .. } => plain("rejected"),
        EventKind::Succeeded => plain("succeeded"),
        EventKind::AnswerLost => plain("answer-lost"),
        EventKind::Crashed => plain("crashed"),
        EventKind::Sent { line, text, .. } => statement("sent", *line, text),
        EventKind::Waits { line, text, holders } => {
            json::Event { waits_for: Some(holders.clone()), ..statement("waits", *line, text) }
        }
        EventKind::PausedInside(line) => {
            json::Event { line: Some(line - 1), ..plain("paused-inside") }
        }
        EventKind::Uncommitted => plain("uncommitted"),
        EventKind::Committed => plain("committed"),
    }
}

fn tables(after: &[Table], before: &[Table]) -> Vec<json::Table> {
    after
        .iter()
        .zip(before)
        .map(|(after, before)| table(&after.name, &after.rows, &before.rows))
        .collect()
}

fn results(shown: &[Rows], others: &[Rows]) -> Vec<json::Table> {
    shown.iter().zip(others).map(|(shown, other)| table("", shown, other)).collect()
}

/// Marks the cells of `shown` that `other` doesn't have.
fn table(name: &str, shown: &Rows, other: &Rows) -> json::Table {
    json::Table {
        columns: shown.columns.clone(),
        differs: shown.new_cells(other),
        name: name.to_owned(),
        rows: shown.rows.iter().map(|row| row.iter().map(ToString::to_string).collect()).collect(),
    }
}
