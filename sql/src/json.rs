//! The answer as JSON, for the command and for pages. As in all our JSON, lines count from 0, and tokens are decimal strings.

use crate::{Event, EventKind, Example, Mistake, Report, Rows, Table, Value, wording};
use fencelab::{JSON_VERSION, wording::Lang};
use serde_json::{Value as Json, json};

/// The answer, with its example.
#[must_use]
pub fn report(report: &Report, lang: Lang) -> String {
    let doubt = report
        .doubt
        .as_ref()
        .map(|doubt| json!({ "code": doubt.kind.code(), "line": doubt.line - 1 }));
    let limit = report
        .limit
        .map(|(limit, line)| json!({ "code": limit.as_text(), "line": line.map(|line| line - 1) }));
    let json = json!({
        "version": JSON_VERSION,
        "answer": report.answer,
        "says": wording::answer(report, lang),
        "states": report.states,
        "needsLongPause": report.needs_long_pause,
        "example": report.example.as_ref().map(|found| example(found, lang)),
        "doubt": doubt,
        "limit": limit,
        "rules": wording::rules(lang),
    });
    format!("{json:#}\n")
}

/// Why there's no answer.
#[must_use]
pub fn unreadable(mistake: &Mistake, lang: Lang) -> String {
    let diagnostic = json!({
        "code": mistake.code(),
        "severity": "error",
        "line": mistake.line - 1,
        "message": mistake.message(lang),
        "help": mistake.help(lang),
        "inExercise": mistake.is_in_exercise,
    });
    format!("{:#}\n", json!({ "version": JSON_VERSION, "diagnostics": [diagnostic] }))
}

fn example(example: &Example, lang: Lang) -> Json {
    let mut before = &example.tables;
    let mut events = Vec::new();
    for one in &example.events {
        let mut json = event(one, lang);
        if let Some(after) = &one.tables {
            json["tables"] = tables(after, before);
            before = after;
        }
        events.push(json);
    }
    json!({
        "tables": tables(&example.tables, &example.tables),
        "events": events,
        "result": example.result.iter().zip(&example.right).map(table).collect::<Json>(),
        "right": example.right.iter().zip(&example.result).map(table).collect::<Json>(),
        "rightOrder": example.right_order,
        "note": wording::other_order(example, lang),
    })
}

fn event(Event { worker, kind, .. }: &Event, lang: Lang) -> Json {
    let mut json = match kind {
        EventKind::Granted { token, is_again } => {
            json!({ "kind": "granted", "token": token.to_string(), "again": is_again })
        }
        EventKind::Expired => json!({ "kind": "expired" }),
        EventKind::Ran { line, last_line, text, writes, rows, .. } => {
            json!({ "kind": "ran", "line": line - 1, "lastLine": last_line - 1, "statement": text, "writes": writes, "rows": rows })
        }
        EventKind::Rejected { .. } => json!({ "kind": "rejected" }),
        EventKind::Succeeded => json!({ "kind": "succeeded" }),
        EventKind::AnswerLost => json!({ "kind": "answer-lost" }),
        EventKind::Crashed => json!({ "kind": "crashed" }),
    };
    json["worker"] = json!(worker);
    json["says"] = json!(wording::event(kind, lang));
    json
}

fn tables(after: &[Table], before: &[Table]) -> Json {
    let named = |(after, before): (&Table, &Table)| {
        let mut json = table((&after.rows, &before.rows));
        json["name"] = json!(after.name);
        json
    };
    after.iter().zip(before).map(named).collect()
}

/// Each cell is an SQL literal, since JSON has no 64-bit numbers.
fn table((table, other): (&Rows, &Rows)) -> Json {
    let cells = |row: &Vec<Value>| -> Json { row.iter().map(ToString::to_string).collect() };
    json!({ "columns": table.columns, "rows": table.rows.iter().map(cells).collect::<Json>(), "differs": table.new_cells(other) })
}
