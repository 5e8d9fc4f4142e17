//! Adds sentences in both languages, names and places to the core's data for JavaScript.

use crate::compat;
use fencelab::{
    JSON_VERSION, Run, explore,
    ids::Cast,
    sim::{self, Event, Place},
    store::Policy,
    time::Ms,
    timeline::{Diagnostic, Edit, Parsed, Severity, ast::Span, ast::Timeline},
    verdict::{Checked, Impact, Outcome, Property, Verdict, Violation},
    wording::{self, Lang},
};
use serde::Serialize;

/// A sentence or a name, in Chinese and in English.
#[derive(Serialize)]
pub struct Words {
    zh: String,
    en: String,
}

impl Words {
    fn of<T: Into<String>>(say: impl Fn(Lang) -> T) -> Self {
        Self { zh: say(Lang::Zh).into(), en: say(Lang::En).into() }
    }
}

/// A parsed text.
#[derive(Serialize)]
pub struct ParsedView<'a> {
    version: u32,
    readable: bool,
    diagnostics: Vec<DiagnosticView<'a>>,
    cast: &'a Cast,
    locks: Vec<LockView<'a>>,
    stores: Vec<StoreView<'a>>,
}

#[derive(Serialize)]
struct LockView<'a> {
    name: &'a str,
    lease: Ms,
    line: u32,
}

#[derive(Serialize)]
struct StoreView<'a> {
    name: &'a str,
    policy: Policy,
    line: u32,
}

impl<'a> ParsedView<'a> {
    /// The parsed text, with everything that is known without running it.
    pub fn of(parsed: &'a Parsed) -> Self {
        let cast = &parsed.timeline.cast;
        let locks = cast.locks.iter().zip(&parsed.timeline.locks).map(|(name, lock)| LockView {
            name,
            lease: lock.lease.value,
            line: lock.line,
        });
        let stores = cast.stores.iter().zip(&parsed.timeline.stores);
        let stores = stores.map(|(name, store)| StoreView {
            name,
            policy: store.policy.value,
            line: store.line,
        });
        Self {
            version: JSON_VERSION,
            readable: parsed.is_readable(),
            diagnostics: diagnostics(parsed),
            cast,
            locks: locks.collect(),
            stores: stores.collect(),
        }
    }
}

/// A diagnostic, in words.
#[derive(Serialize)]
pub struct DiagnosticView<'a> {
    code: &'static str,
    severity: Severity,
    span: Span,
    line: u32,
    message: Words,
    help: Words,
    fix: Option<FixView<'a>>,
}

#[derive(Serialize)]
struct FixView<'a> {
    #[serde(flatten)]
    edit: &'a Edit,
    label: Words,
}

/// All diagnostics of a text.
pub fn diagnostics(parsed: &Parsed) -> Vec<DiagnosticView<'_>> {
    parsed.diagnostics.iter().map(DiagnosticView::of).collect()
}

impl<'a> DiagnosticView<'a> {
    fn of(diagnostic: &'a Diagnostic) -> Self {
        let label = |lang| diagnostic.fix_label(lang).unwrap_or_default();
        Self {
            code: diagnostic.code().as_text(),
            severity: diagnostic.severity,
            span: diagnostic.span,
            line: diagnostic.line,
            message: Words::of(|lang| diagnostic.message(lang)),
            help: Words::of(|lang| diagnostic.help(lang)),
            fix: diagnostic.fix.as_ref().map(|edit| FixView { edit, label: Words::of(label) }),
        }
    }
}

/// A run, with its sentences.
#[derive(Serialize)]
pub struct RunView<'a> {
    version: u32,
    cast: &'a Cast,
    outcome: OutcomeView,
    passed: bool,
    #[serde(flatten)]
    compat: compat::RunFields,
    expectations: Vec<Sentence<&'a Checked>>,
    verdicts: Vec<VerdictView<'a>>,
    events: Vec<EventView<'a>>,
    starts: Vec<StartView>,
    leases: &'a [sim::LeaseSpan],
    pauses: &'a [sim::PauseSpan],
    jobs: &'a [sim::JobSpan],
    messages: &'a [sim::MessageSpan],
    end: Ms,
    cut: bool,
    warnings: Vec<DiagnosticView<'a>>,
}

/// A value with its description.
#[derive(Serialize)]
struct Sentence<T> {
    #[serde(flatten)]
    about: T,
    sentence: Words,
}

#[derive(Serialize)]
struct EventView<'a> {
    #[serde(flatten)]
    event: &'a Event,
    place: Place,
    sentence: Words,
}

#[derive(Serialize)]
struct StartView {
    line: u32,
    at: Ms,
}

#[derive(Serialize)]
struct VerdictView<'a> {
    property: Property,
    name: Words,
    holds: bool,
    harm: bool,
    violations: &'a [Violation],
    sentence: Words,
}

#[derive(Serialize)]
struct OutcomeView {
    #[serde(flatten)]
    outcome: Outcome,
    impact: Impact,
    #[serde(flatten)]
    compat: compat::OutcomeFields,
    sentence: Words,
}

impl<'a> RunView<'a> {
    /// The run of a text.
    pub fn of(parsed: &'a Parsed, run: &'a Run) -> Self {
        let (timeline, cast) = (&parsed.timeline, &parsed.timeline.cast);
        let starts = timeline.lines.iter().zip(&run.starts);
        Self {
            version: JSON_VERSION,
            cast,
            outcome: outcome(run.outcome, cast),
            passed: run.all_passed(),
            compat: run.into(),
            expectations: run.expectations.iter().map(|passed| expectation(passed, cast)).collect(),
            verdicts: run.verdicts.iter().map(|it| verdict(it, run, cast)).collect(),
            events: run.events.iter().map(|it| event(it, cast)).collect(),
            starts: starts.map(|(line, at)| StartView { line: line.number, at: *at }).collect(),
            leases: &run.leases,
            pauses: &run.pauses,
            jobs: &run.jobs,
            messages: &run.messages,
            end: run.end,
            cut: run.cut,
            warnings: diagnostics(parsed),
        }
    }
}

fn expectation<'a>(passed: &'a Checked, cast: &Cast) -> Sentence<&'a Checked> {
    Sentence { about: passed, sentence: Words::of(|lang| wording::expectation(passed, cast, lang)) }
}

fn event<'a>(event: &'a Event, cast: &Cast) -> EventView<'a> {
    let sentence = Words::of(|lang| wording::event(event, cast, lang));
    EventView { event, place: event.kind.place(), sentence }
}

fn verdict<'a>(verdict: &'a Verdict, run: &Run, cast: &Cast) -> VerdictView<'a> {
    VerdictView {
        property: verdict.property,
        name: Words::of(|lang| wording::property(verdict.property, lang)),
        holds: verdict.holds(),
        harm: verdict.property.is_harm(),
        violations: &verdict.violations,
        sentence: Words::of(|lang| wording::verdict(verdict, run, cast, lang)),
    }
}

fn outcome(outcome: Outcome, cast: &Cast) -> OutcomeView {
    let sentence = Words::of(|lang| wording::outcome(outcome, cast, lang));
    OutcomeView { outcome, impact: outcome.impact(), compat: outcome.into(), sentence }
}

/// A flip point, with a sentence for the outcome on either side.
#[derive(Serialize)]
pub struct FlipView {
    value: Ms,
    at: Ms,
    before: OutcomeView,
    after: OutcomeView,
}

impl FlipView {
    /// Describes a flip point.
    pub fn of(flip: &fencelab::edit::flip::Flip, cast: &Cast) -> Self {
        Self {
            value: flip.value,
            at: flip.at,
            before: outcome(flip.before, cast),
            after: outcome(flip.after, cast),
        }
    }
}

/// What came of trying every order of events.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ExploredView<'a> {
    version: u32,
    answer: explore::Answer,
    sentence: Words,
    orders: f64,
    states: u32,
    complete: bool,
    broken: Vec<ExampleView<'a>>,
    near: Option<Sentence<&'a explore::Near>>,
    fix: Option<FixedView<'a>>,
    from_read: Option<FixedView<'a>>,
    possible: Vec<ExampleView<'a>>,
    assumed: Vec<Words>,
    faults: Words,
    policies: Vec<PolicyView<'a>>,
}

#[derive(Serialize)]
struct FixedView<'a> {
    text: &'a str,
    sentence: Words,
}

#[derive(Serialize)]
struct ExampleView<'a> {
    #[serde(flatten)]
    example: &'a explore::Example,
    name: Words,
}

/// What can happen under one policy.
#[derive(Serialize)]
pub struct PolicyView<'a> {
    policy: Policy,
    name: Words,
    text: &'a str,
    fits: bool,
    answer: explore::Answer,
    broken: Vec<ExampleView<'a>>,
}

/// A line that the explorer can't handle.
#[derive(Serialize)]
pub struct LineView {
    line: u32,
    sentence: Words,
}

impl<'a> ExploredView<'a> {
    /// Describes an answer.
    pub fn of(
        explored: &'a explore::Explored,
        (fix, from_read): (Option<&'a explore::Fix>, Option<&'a str>),
        timeline: &Timeline,
        policies: Vec<PolicyView<'a>>,
    ) -> Self {
        let near =
            |near| Sentence { about: near, sentence: Words::of(|it| wording::near(near, it)) };
        let [zh, en] = [Lang::Zh, Lang::En]
            .map(|lang| wording::assumptions(&explored.options, timeline, lang));
        let assumed = zh.into_iter().zip(en).map(|(zh, en)| Words { zh: zh.into(), en: en.into() });
        Self {
            version: JSON_VERSION,
            answer: explored.answer,
            sentence: Words::of(|lang| wording::explored(explored, lang)),
            orders: number(explored.orders),
            states: explored.states,
            complete: explored.complete,
            broken: explored.broken.iter().map(ExampleView::of).collect(),
            near: explored.near.as_ref().map(near),
            fix: fix.map(|fix| FixedView {
                text: &fix.text,
                sentence: Words::of(|lang| wording::fix(fix, &timeline.cast, lang)),
            }),
            from_read: from_read
                .map(|text| FixedView { text, sentence: Words::of(wording::from_read) }),
            possible: explored.possible.iter().map(ExampleView::of).collect(),
            assumed: assumed.collect(),
            faults: Words::of(|lang| wording::faults(&explored.options, lang)),
            policies,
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

impl<'a> ExampleView<'a> {
    fn of(example: &'a explore::Example) -> Self {
        Self { example, name: Words::of(|lang| wording::property(example.property, lang)) }
    }
}

impl<'a> PolicyView<'a> {
    /// Describes one row of the table.
    pub fn of(row: &'a explore::OfPolicy) -> Self {
        Self {
            policy: row.policy,
            name: Words::of(|lang| wording::policy(row.policy, lang)),
            text: &row.text,
            fits: row.fits,
            answer: row.explored.answer,
            broken: row.explored.broken.iter().map(ExampleView::of).collect(),
        }
    }
}

impl LineView {
    /// Describes why it can't be tried.
    pub fn of(line: &explore::Unsupported) -> Self {
        Self { line: line.line, sentence: Words::of(|lang| wording::unsupported(line, lang)) }
    }

    /// The same in English.
    pub fn english(&self) -> &str {
        &self.sentence.en
    }
}
