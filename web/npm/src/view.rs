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
#[cfg_attr(test, derive(ts_rs::TS))]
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
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Parsed"))]
pub struct ParsedView<'a> {
    /// The version of this format. It goes up when a field is removed, renamed or changes its meaning.
    #[cfg_attr(test, ts(type = "2"))]
    version: u32,
    /// Every line means something, so the text can be run. There may be warnings.
    readable: bool,
    /// The text is a program, and not a timeline.
    program: bool,
    /// What is wrong, in the order of the text.
    diagnostics: Vec<DiagnosticView<'a>>,
    /// The names in the text.
    cast: &'a Cast,
    locks: Vec<LockView<'a>>,
    stores: Vec<StoreView<'a>>,
}

/// A lock that the text declares.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "DeclaredLock"))]
struct LockView<'a> {
    name: &'a str,
    /// The length of a lease, in milliseconds.
    lease: Ms,
    /// The line of the text, from 0.
    line: u32,
}

/// A store that the text declares.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "DeclaredStore"))]
struct StoreView<'a> {
    name: &'a str,
    policy: Policy,
    /// The line of the text, from 0.
    line: u32,
}

impl<'a> ParsedView<'a> {
    /// The parsed text, with everything that is known without running it.
    pub fn of(document: &'a Document) -> Self {
        let parsed = document.parsed();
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
            program: document.is_program(),
            diagnostics: diagnostics(document),
            cast,
            locks: locks.collect(),
            stores: stores.collect(),
        }
    }
}

/// A diagnostic, in words.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Diagnostic"))]
pub struct DiagnosticView<'a> {
    #[cfg_attr(test, ts(type = "DiagnosticCode"))]
    code: &'static str,
    /// With an error, the line means nothing. With a warning, it may not mean what was intended.
    severity: Severity,
    /// The piece of text, or the empty place at which something is missing.
    span: Span,
    /// The line of the text, from 0.
    line: u32,
    message: Words,
    /// What to do about it.
    help: Words,
    /// `edit(text, fix)` repairs it.
    fix: Option<FixView<'a>>,
}

/// An edit that repairs a mistake.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Fix"))]
struct FixView<'a> {
    #[serde(flatten)]
    edit: &'a Edit,
    /// What a button would say.
    label: Words,
}

/// All diagnostics of a text.
pub fn diagnostics(document: &Document) -> Vec<DiagnosticView<'_>> {
    document.diagnostics().iter().map(DiagnosticView::of).collect()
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
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Run"))]
pub struct RunView<'a> {
    /// The version of this format. It goes up when a field is removed, renamed or changes its meaning.
    #[cfg_attr(test, ts(type = "2"))]
    version: u32,
    cast: &'a Cast,
    /// The worst thing that happened.
    outcome: OutcomeView,
    /// For a program: the timeline that was run. All lines and spans here are in this text.
    timeline: Option<&'a str>,
    /// The run reached its end, and met every expectation and goal of the text.
    passed: bool,
    /// Each expectation, in the order of the text.
    expectations: Vec<ExpectationView<'a>>,
    /// The judgement on each property.
    verdicts: Vec<VerdictView<'a>>,
    /// What happened, in order: `events[event.id] === event`.
    #[cfg_attr(test, ts(as = "Vec<EventView<'a>>"))]
    events: Option<Vec<EventView<'a>>>,
    /// When each statement began. For one that waits, when the wait was over.
    starts: Vec<StartView>,
    /// Each lease, as it was and as its holder saw it.
    leases: &'a [sim::LeaseSpan],
    pauses: &'a [sim::PauseSpan],
    jobs: &'a [sim::JobSpan],
    /// Each request on its way to a store.
    #[cfg_attr(test, ts(as = "Vec<sim::MessageSpan>"))]
    messages: Option<&'a [sim::MessageSpan]>,
    /// The last moment at which something happens or ends.
    end: Ms,
    /// The run was cut short because there was too much in it.
    cut: bool,
    /// What is odd about the text.
    warnings: Vec<DiagnosticView<'a>>,
}

/// One expectation of the text, and what came of it.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Expectation"))]
struct ExpectationView<'a> {
    #[serde(flatten)]
    checked: &'a Checked,
    sentence: Words,
}

/// One thing that happened. `kind` says what.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "RunEvent"))]
struct EventView<'a> {
    #[serde(flatten)]
    event: &'a Event,
    place: Place,
    sentence: Words,
}

/// When a statement began.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "LineStart"))]
struct StartView {
    line: u32,
    at: Ms,
}

/// The judgement on one property.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Verdict"))]
struct VerdictView<'a> {
    property: Property,
    name: Words,
    /// The property was kept: `violations` is empty.
    holds: bool,
    /// Breaking the property does harm by itself.
    harm: bool,
    /// Every time that the property was broken.
    violations: &'a [Violation],
    sentence: Words,
}

/// The worst thing that happened in a run.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Outcome"))]
struct OutcomeView {
    #[serde(flatten)]
    outcome: Outcome,
    /// How bad it is: `harm` has to be repaired, `risk` could have done harm, `blocked` was stopped.
    impact: Impact,
    sentence: Words,
}

impl<'a> RunView<'a> {
    /// The run of a text, without its events and messages.
    pub fn of(document: &'a Document, run: &'a Run, is_of_program: bool) -> Self {
        let parsed = document.parsed();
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
            events: None,
            starts: starts.map(|(line, at)| StartView { line: line.number, at: *at }).collect(),
            leases: &run.leases,
            pauses: &run.pauses,
            jobs: &run.jobs,
            messages: None,
            end: run.end,
            cut: run.cut,
            warnings: diagnostics(document),
        }
    }

    /// Adds the run's events and messages.
    pub fn add_lists(&mut self, run: &'a Run) {
        self.events = Some(run.events.iter().map(|each| event(each, self.cast)).collect());
        self.messages = Some(&run.messages);
    }
}

fn expectation<'a>(passed: &'a Checked, cast: &Cast) -> ExpectationView<'a> {
    ExpectationView {
        checked: passed,
        sentence: Words::of(|lang| wording::expectation(passed, cast, lang)),
    }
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
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Flip"))]
pub struct FlipView {
    /// The first value that has the new outcome.
    value: Ms,
    /// Where that is on the time axis.
    at: Ms,
    /// The outcome just below that value.
    before: OutcomeView,
    /// The outcome from there on.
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
