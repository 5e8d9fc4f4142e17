//! The explorer's answer for JavaScript, with sentences in both languages.

use crate::view::Words;
use fencelab::{
    JSON_VERSION,
    explore::{Answer, FaultKind, Finding, Near, PolicyReport, Reason, Remedy, Report},
    ids::StoreId,
    store::Policy,
    wording::{self, Lang, report as words},
};
use serde::Serialize;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ExploredView<'a> {
    version: u32,
    answer: Answer,
    reason: Option<Reason>,
    sentence: Words,
    orders: f64,
    states: u32,
    complete: bool,
    broken: Vec<ExampleView>,
    harm: Vec<ExampleView>,
    near: Option<NearView<'a>>,
    fix: Option<ChangeView<'a>>,
    from_read: Option<ChangeView<'a>>,
    program: Option<ChangeView<'a>>,
    possible: Vec<ExampleView>,
    assumed: Vec<Words>,
    bounds: Vec<Words>,
    faults: Words,
    fault_kinds: &'a [FaultKind],
    needs_long_pause: bool,
    policies: Vec<PolicyView<'a>>,
    worst: Option<ExampleView>,
    short_sentence: Words,
}

#[derive(Serialize)]
struct NearView<'a> {
    #[serde(flatten)]
    near: &'a Near,
    sentence: Words,
}

#[derive(Serialize)]
struct ChangeView<'a> {
    text: &'a str,
    sentence: Words,
}

#[derive(Serialize)]
struct ExampleView {
    text: String,
    problem: &'static str,
    name: Words,
    sentence: Words,
}

#[derive(Serialize)]
struct PolicyView<'a> {
    store: StoreId,
    policy: Policy,
    name: Words,
    text: &'a str,
    fits: bool,
    answer: Answer,
    broken: Vec<ExampleView>,
    worst: Option<ExampleView>,
}

impl<'a> ExploredView<'a> {
    pub(super) fn of(
        report: &'a Report,
        (fix, from_read): (Option<&'a Remedy>, Option<&'a str>),
        (store, table): (StoreId, &'a [PolicyReport]),
    ) -> Self {
        let near = |near| NearView { near, sentence: Words::of(|lang| wording::near(near, lang)) };
        let assumed = 0..words::assumptions(report, Lang::En).len();
        let row = |it: &'a PolicyReport| PolicyView {
            store,
            policy: it.policy,
            name: Words::of(|lang| wording::policy(it.policy, lang)),
            text: &it.text,
            fits: it.fits,
            answer: it.report.answer,
            broken: examples(&it.report.broken),
            worst: it.report.worst.as_ref().map(example),
        };
        Self {
            version: JSON_VERSION,
            answer: report.answer,
            reason: report.reason,
            sentence: Words::of(|lang| words::long_answer(report, lang)),
            orders: number(report.orders),
            states: report.states,
            complete: report.complete,
            broken: examples(&report.broken),
            harm: examples(&report.harm),
            near: report.near.as_ref().map(near),
            fix: fix.map(|it| ChangeView {
                text: &it.text,
                sentence: Words::of(|lang| wording::remedy(it, &report.cast, lang)),
            }),
            from_read: from_read
                .map(|text| ChangeView { text, sentence: Words::of(wording::from_read) }),
            program: report.open.as_ref().map(|it| ChangeView {
                text: &it.program,
                sentence: Words::of(words::to_complete),
            }),
            possible: examples(&report.possible),
            assumed: assumed
                .map(|at| Words::of(|lang| words::assumptions(report, lang)[at]))
                .collect(),
            bounds: report
                .bounds
                .iter()
                .map(|it| Words::of(|lang| words::bound(*it, lang)))
                .collect(),
            faults: Words::of(|lang| words::faults(report, lang)),
            fault_kinds: &report.fault_kinds,
            needs_long_pause: report.needs_long_pause,
            policies: table.iter().map(row).collect(),
            worst: report.worst.as_ref().map(example),
            short_sentence: Words::of(|lang| words::short_answer(report, lang)),
        }
    }
}

/// A number of orders, or the highest one that JavaScript's numbers have exactly.
fn number(orders: u64) -> f64 {
    const MOST: u64 = (1 << 53) - 1;
    #[expect(clippy::cast_precision_loss, reason = "it's exact up to there")]
    let number = orders.min(MOST) as f64;
    number
}

fn examples(findings: &[Finding]) -> Vec<ExampleView> {
    findings.iter().map(example).collect()
}

fn example(finding: &Finding) -> ExampleView {
    ExampleView {
        text: finding.text.clone(),
        problem: finding.problem.as_text(),
        name: Words::of(|lang| words::problem(finding.problem, lang)),
        sentence: Words::of(|lang| words::finding(finding, lang)),
    }
}
