//! The explorer's answer as JSON, with a sentence in each `says`.

use super::Changes;
use fencelab::{
    JSON_VERSION,
    explore::{Answer, FaultKind, Finding, Near, PolicyReport, Reason, Report},
    store::Policy,
    wording::{Lang, report as words},
};
use serde::Serialize;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Explored<'a> {
    version: u32,
    answer: Answer,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<Reason>,
    says: String,
    orders: i64,
    states: u32,
    complete: bool,
    broken: Vec<Example<'a>>,
    harm: Vec<Example<'a>>,
    near: Option<&'a Near>,
    #[serde(flatten)]
    changes: &'a Changes,
    possible: Vec<Example<'a>>,
    needs_long_pause: bool,
    fault_kinds: &'a [FaultKind],
    assumed: Vec<&'static str>,
    bounds: Vec<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    policies: Vec<OfPolicy<'a>>,
    worst: Option<Example<'a>>,
}

#[derive(Serialize)]
struct Example<'a> {
    problem: &'static str,
    says: String,
    text: &'a str,
}

#[derive(Serialize)]
struct OfPolicy<'a> {
    policy: Policy,
    fits: bool,
    answer: Answer,
    broken: Vec<Example<'a>>,
    worst: Option<Example<'a>>,
}

/// The highest whole number that every reader of JSON knows exactly.
const EXACT_MAX: i64 = (1 << 53) - 1;

pub(super) fn explored<'a>(
    report: &'a Report,
    changes: &Changes,
    table: &'a [PolicyReport],
    lang: Lang,
) -> String {
    let example = |it: &'a Finding| Example {
        problem: it.problem.as_text(),
        says: words::finding(it, lang),
        text: &it.text,
    };
    let examples = |findings: &'a [Finding]| findings.iter().map(example).collect();
    let row = |it: &'a PolicyReport| OfPolicy {
        policy: it.policy,
        fits: it.fits,
        answer: it.report.answer,
        broken: examples(&it.report.broken),
        worst: it.report.worst.as_ref().map(example),
    };
    crate::json::print(&Explored {
        version: JSON_VERSION,
        answer: report.answer,
        reason: report.reason,
        says: words::long_answer(report, lang),
        orders: i64::try_from(report.orders).unwrap_or(EXACT_MAX).min(EXACT_MAX),
        states: report.states,
        complete: report.complete,
        broken: examples(&report.broken),
        harm: examples(&report.harm),
        near: report.near.as_ref(),
        changes,
        possible: examples(&report.possible),
        needs_long_pause: report.needs_long_pause,
        fault_kinds: &report.fault_kinds,
        assumed: words::assumptions(report, lang),
        bounds: report.bounds.iter().map(|it| words::bound(*it, lang)).collect(),
        policies: table.iter().map(row).collect(),
        worst: report.worst.as_ref().map(example),
    })
}
