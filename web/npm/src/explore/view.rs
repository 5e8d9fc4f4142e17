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

/// What came of trying every order.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Explored"))]
pub struct ExploredView<'a> {
    /// The version of this format. It goes up when a field is removed, renamed or changes its meaning.
    #[cfg_attr(test, ts(type = "2"))]
    version: u32,
    /// Only `"safe"` is a proof.
    answer: Answer,
    /// Why the answer is `"nothing-to-break"`.
    reason: Option<Reason>,
    sentence: Words,
    /// The number of orders that were tried. `Number.MAX_SAFE_INTEGER` stands for itself and all above.
    orders: f64,
    /// The number of different states.
    states: u32,
    /// Every order was tried. If not, more may go wrong than was found.
    complete: bool,
    /// What makes it broken: a missed goal or else each kind of harm that the text doesn't allow. The first example needs
    /// the least bad luck: if possible, no pause and no fault. Of the others, the worst comes first.
    broken: Vec<ExampleView>,
    /// The harm that isn't in `broken`: what the text allows, what comes on top of a missed goal, and a timeline's clients
    /// that wait in vain.
    harm: Vec<ExampleView>,
    /// For a broken timeline, the order that works and differs least: one step happens earlier or later.
    near: Option<NearView<'a>>,
    /// If asked for, a change of the text after which it's safe in every order, such as a token check, `min 0` or an
    /// idempotency key. A timeline becomes a program if the change needs a condition. `undefined` if none was found.
    fix: Option<ChangeView<'a>>,
    /// If nothing can go wrong only as long as no write is computed from a read: the text in which they are.
    from_read: Option<ChangeView<'a>>,
    /// If the timeline leaves something open: the same as a program, with a comment where something is missing.
    program: Option<ChangeView<'a>>,
    /// Causes, such as tokens that go backward. They do no harm by themselves.
    possible: Vec<ExampleView>,
    /// What the answer relies on.
    assumed: Vec<Words>,
    /// Those of `assumed` that say where less than everything was tried.
    bounds: Vec<Words>,
    /// Which faults were tried, and which weren't.
    faults: Words,
    /// The kinds of fault that were tried.
    fault_kinds: &'a [FaultKind],
    /// It's broken, but only if a pause or a message outlasts a lease.
    needs_long_pause: bool,
    /// What can happen under each policy of the first store, if asked for.
    policies: Vec<PolicyView<'a>>,
    /// The worst of `broken`, however much bad luck it needs.
    worst: Option<ExampleView>,
    /// The sentence for a learner: a safe one without faults has no count of states.
    short_sentence: Words,
}

/// An order that works.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "NearOrder"))]
struct NearView<'a> {
    #[serde(flatten)]
    near: &'a Near,
    sentence: Words,
}

/// A changed text, and what has changed.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TextChange"))]
struct ChangeView<'a> {
    text: &'a str,
    sentence: Words,
}

/// An order in which something goes wrong.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Example"))]
struct ExampleView {
    /// The order, as a timeline: `run` comes to the same verdict.
    text: String,
    #[cfg_attr(test, ts(type = r#"Property | "goal" | "deadlock" | "starved""#))]
    problem: &'static str,
    /// The name of the problem.
    name: Words,
    /// What goes wrong in this order.
    sentence: Words,
}

/// What can happen under one policy of a store.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "PolicyResult"))]
struct PolicyView<'a> {
    store: StoreId,
    policy: Policy,
    name: Words,
    text: &'a str,
    /// The writes carry what this policy compares.
    fits: bool,
    answer: Answer,
    broken: Vec<ExampleView>,
    worst: Option<ExampleView>,
}

impl<'a> ExploredView<'a> {
    pub(super) fn of(
        report: &'a Report,
        fix: Option<&'a Remedy>,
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
            from_read: report.from_read.as_ref().map(|unused| ChangeView {
                text: &unused.text,
                sentence: Words::of(wording::from_read),
            }),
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
