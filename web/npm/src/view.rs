//! Adds sentences in both languages, names and places to the core's data for JavaScript.

use fencelab::{
    JSON_VERSION, Run,
    ids::Cast,
    program::Document,
    sim::{self, Event, Place},
    store::Policy,
    time::Ms,
    timeline::{Diagnostic, Edit, Severity, ast::Span},
    verdict::{Checked, Headline, Impact, Outcome, Property, Verdict, Violation},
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
    /// What this says in each language.
    pub fn of<T: Into<String>>(say: impl Fn(Lang) -> T) -> Self {
        Self { zh: say(Lang::Zh).into(), en: say(Lang::En).into() }
    }
}

/// A parsed text.
#[derive(Serialize)]
pub struct ParsedView<'a> {
    version: u32,
    readable: bool,
    program: bool,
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
    pub fn of(document: &'a Document) -> Self {
        let parsed = &document.parsed;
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
            readable: document.is_readable(),
            program: document.is_program,
            diagnostics: diagnostics(document),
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
pub fn diagnostics(document: &Document) -> Vec<DiagnosticView<'_>> {
    document.diagnostics.iter().map(DiagnosticView::of).collect()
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
    timeline: Option<&'a str>,
    passed: bool,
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
    sentence: Words,
}

impl<'a> RunView<'a> {
    /// The run of a text.
    pub fn of(document: &'a Document, run: &'a Run, is_of_program: bool) -> Self {
        let parsed = &document.parsed;
        let headline = Headline::of(parsed, run);
        let sentence = Words::of(|lang| wording::headline(&headline, &parsed.timeline.cast, lang));
        let (timeline, cast) = (&parsed.timeline, &parsed.timeline.cast);
        let starts = timeline.lines.iter().zip(&run.starts);
        Self {
            version: JSON_VERSION,
            cast,
            outcome: OutcomeView { outcome: run.outcome, impact: run.outcome.impact(), sentence },
            timeline: is_of_program.then(|| parsed.text()),
            passed: run.all_passed(),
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
            warnings: diagnostics(document),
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
    OutcomeView { outcome, impact: outcome.impact(), sentence }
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
