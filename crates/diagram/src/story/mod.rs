//! What a run means for a reader: how it ends, which lanes it has, and in which order it's told.

mod articles;
mod blame;
mod captions;
mod denial;
mod equal_tokens;
mod lanes;
mod one_run;
mod playback;
mod resend;
mod reveal;
mod revealed;
mod rules;
mod stops;
mod unmoved_write;
mod uuids;

pub use articles::{names_with_articles, without_article};
pub use blame::{overwritten_write, violation_by};
pub use captions::Captions;
pub use lanes::{Lane, lane_of, lane_of_place, lanes_of};
pub use one_run::{is_one_run, one_run_comment};
pub(crate) use playback::stop_events;
pub use playback::{Narration, Playback};
pub use reveal::{Frame, Reveal};
pub use revealed::Revealed;
pub use rules::{has_uuids, policy};
pub(crate) use stops::first_choice;
pub use stops::{Stop, StopId, Way, walk};
pub use unmoved_write::UnmovedWrite;
pub(crate) use unmoved_write::is_write;
pub use uuids::token_text;

use fencelab::{
    Headline, Run,
    edit::drag::{Handle, HandleKind, handles},
    ids::Cast,
    program::{Document, StandIn, Wait},
    run,
    sim::{Event, EventId, EventKind},
    time::Ms,
    timeline::{
        Drag, Parsed,
        ast::{Comparison, Timeline},
        parse_as_typed, spell_time,
    },
    token::Token,
    verdict::{Impact, Outcome, Property},
    wording::{self, Lang},
};
use fencelab_lesson::{has_tokens, rename};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use stops::stops;

/// A valid text and everything computed from it.
#[derive(Debug)]
pub struct Story {
    /// The timeline that was run.
    pub parsed: Rc<Parsed>,
    /// The text that the timeline is one run of: a program, or a timeline in another order.
    other_text: Option<Parsed>,
    /// The run.
    pub run: Run,
    /// A program's requests that the run has no event for, such as its checks.
    pub stand_ins: Vec<Event>,
    /// A program's waits, which the run has no event for either.
    pub waits: Vec<Wait>,
    /// What to tell first about the run.
    pub headline: Headline,
    /// The steps that its captions make.
    pub captions: Captions,
    /// The drag handles.
    pub handles: Vec<Handle>,
    /// The stops for keyboard control, sorted by time.
    pub stops: Vec<Stop>,
    /// Every grant has a token, but a level's code or a figure's text may never use it.
    pub draws_tokens: bool,
    /// A level that isn't broken yet has done no harm, whatever else its run violates.
    pub draws_harm: bool,
    /// Whether rules have their `>` or `≥` even without equal tokens, so that a rule keeps one name throughout a figure.
    pub draws_formulas: bool,
    /// The names that a lesson or an attribute has given. They're words, which a sentence may begin with a capital.
    given_names: Vec<String>,
}

/// Equal texts have equal runs, handles and stops.
impl PartialEq for Story {
    fn eq(&self, other: &Self) -> bool {
        self.parsed == other.parsed && self.other_text == other.other_text
    }
}

impl Eq for Story {}

impl Story {
    /// Runs a timeline. Only the editor shows expectations, so they aren't checked, and a figure does without that code.
    #[must_use]
    pub fn of(parsed: Rc<Parsed>) -> Self {
        let run = run::without_expectations(&parsed.timeline);
        Self::new(parsed, run, None)
    }

    /// Runs a timeline for readers. Its locks, clients, stores, rows, values and tasks may have other names, and it has
    /// no tokens unless they matter.
    #[must_use]
    pub fn with_names(text: &str, names: &[(String, String)]) -> Self {
        let mut parsed = parse_as_typed(text);
        // A goal compares texts, so another name for its value would change the verdict.
        let mut names = names.to_vec();
        for goal in &parsed.timeline.goals {
            if let Comparison::Text { text, .. } = &goal.comparison {
                names.retain(|(old, _)| old.trim_matches('"') != text);
            }
        }
        // Their lines have the workers' own names.
        let stand_ins = StandIn::all(&parsed);
        let waits = Wait::all(&parsed);
        rename(&mut parsed.timeline.cast, &names);
        let mut story = Self::of(Rc::new(parsed));
        story.stand_ins = StandIn::events(&stand_ins, &story.run);
        story.waits = waits;
        story.draws_tokens = has_tokens(story.timeline());
        story.given_names = names.iter().map(|(_, given)| given.clone()).collect();
        story
    }

    /// Runs a timeline, or a program's workers one after the other. Figures don't call this, so that their module
    /// does without programs.
    #[must_use]
    pub fn of_document(document: &Document) -> Self {
        let program = document.is_program().then(|| document.parsed().clone());
        let parsed = Rc::new(document.timeline().into_owned());
        let run = run(&parsed.timeline);
        Self::new(parsed, run, program)
    }

    /// Runs a timeline that is one order of the document's events.
    #[must_use]
    pub fn of_example(text: &str, document: &Document) -> Self {
        let parsed = Rc::new(parse_as_typed(text));
        let run = run::without_expectations(&parsed.timeline);
        Self::new(parsed, run, Some(document.parsed().clone()))
    }

    fn new(parsed: Rc<Parsed>, run: Run, other_text: Option<Parsed>) -> Self {
        // A handle edits the timeline, which isn't the text that the reader has.
        let handles =
            if other_text.is_some() { Vec::new() } else { handles(&parsed.timeline, &run) };
        let (stops, headline) = (stops(&run, &handles), Headline::of(&parsed, &run));
        Self {
            captions: Captions::of(&parsed, &run),
            stand_ins: StandIn::events(&StandIn::all(&parsed), &run),
            waits: Wait::all(&parsed),
            parsed,
            other_text,
            run,
            headline,
            handles,
            stops,
            draws_tokens: true,
            draws_harm: true,
            draws_formulas: false,
            given_names: Vec::new(),
        }
    }

    /// What "Play" tells: its captions or, without any, each event that matters.
    #[must_use]
    pub fn narration(&self) -> Narration<'_> {
        Narration { run: &self.run, steps: &self.captions.events }
    }

    /// A token, if tokens are drawn.
    #[must_use]
    pub fn drawn_token(&self, token: Option<Token>) -> Option<Token> {
        token.filter(|_| self.draws_tokens)
    }

    /// The text as the reader wrote it. Edits of locks and stores go by its spans.
    #[must_use]
    pub fn source(&self) -> &Parsed {
        self.other_text.as_ref().unwrap_or(&self.parsed)
    }

    /// Whether its timeline isn't the reader's text, but one run of that.
    #[must_use]
    pub fn is_of_other_text(&self) -> bool {
        self.other_text.is_some()
    }

    /// How the ending is coloured. Giving up is a good ending only if somebody gets to write.
    #[must_use]
    pub fn impact(&self) -> Impact {
        match self.headline.impact() {
            Impact::Blocked if is_fruitless(&self.run) => Impact::Nothing,
            impact => impact,
        }
    }

    /// The headline as a sentence.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        let tells_more = self.headline.has_outage() || self.run.cut;
        let about_goals = self.sentence_about_goals(self.run.outcome, lang).filter(|_| !tells_more);
        about_goals.unwrap_or_else(|| wording::headline(&self.headline, self.cast(), lang))
    }

    /// What an outcome means for the text's goals. A good outcome's own sentence is about lost writes, so they take its place.
    pub(crate) fn sentence_about_goals(&self, outcome: Outcome, lang: Lang) -> Option<String> {
        let goals = &self.timeline().goals;
        if let Outcome::GoalMissed { line, value, .. } = outcome {
            let goal = goals.iter().find(|goal| goal.line == line)?;
            return Some(wording::missed_goal(goal, value, self.cast(), lang));
        }
        if goals.is_empty() || outcome.impact() != Impact::Fine {
            return None;
        }
        let met: Vec<_> =
            goals.iter().map(|goal| wording::met_goal(goal, self.cast(), lang)).collect();
        Some(met.join(if lang == Lang::En { " " } else { "" }))
    }

    /// Gives an English sentence its capital, unless it begins with a name from the text, such as `pod-a`.
    #[must_use]
    pub fn capitalised(&self, mut sentence: String, lang: Lang) -> String {
        let Cast { clients, locks, stores, .. } = self.cast();
        let mut typed = clients
            .iter()
            .chain(locks)
            .chain(stores)
            .filter(|name| !self.given_names.contains(name));
        let begins_with_name = typed.any(|name| sentence.starts_with(name));
        if let Some(first) = sentence.get_mut(..1).filter(|_| lang == Lang::En && !begins_with_name)
        {
            first.make_ascii_uppercase();
        }
        sentence
    }

    /// An event as a sentence. It mentions tokens only if they're drawn.
    #[must_use]
    pub fn event_sentence(&self, event: &Event, lang: Lang) -> String {
        if self.draws_tokens {
            self.with_uuids(wording::event(event, self.cast(), lang))
        } else {
            wording::event_without_tokens(event, self.cast(), lang)
        }
    }

    /// A time, with minutes and hours if the text has those.
    #[must_use]
    pub fn spell(&self, time: Ms) -> String {
        if self.parsed.figure().has_minutes { spell_time(time) } else { time.to_string() }
    }

    /// The timeline.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.parsed.timeline
    }

    /// The names in the timeline.
    #[must_use]
    pub fn cast(&self) -> &Cast {
        &self.parsed.timeline.cast
    }

    /// The handle with this id, if it (still) exists.
    #[must_use]
    pub fn handle(&self, id: HandleId) -> Option<&Handle> {
        self.handles.iter().find(|handle| HandleId::of(handle) == id)
    }

    /// The stop with this id, if it (still) exists.
    #[must_use]
    pub fn stop(&self, id: StopId) -> Option<&Stop> {
        self.stops.iter().find(|stop| stop.id == id)
    }

    /// The stop to select for a line of the text.
    #[must_use]
    pub fn stop_of_line(&self, line: u32) -> Option<StopId> {
        let is_of_line = |stop: &&Stop| matches!(stop.id, StopId::Handle(id) if id.line == line);
        let is_written = |stop: &&Stop| {
            stop.handle
                .and_then(|place| self.handles.get(place))
                .is_some_and(|handle| handle.is_written() || handle.kind == HandleKind::Start)
        };
        let own: Vec<Stop> =
            self.stops.iter().filter(is_of_line).filter(is_written).copied().collect();
        first_choice(&own)
    }

    /// The number of events up to and including `at`.
    #[must_use]
    pub fn seen_at(&self, at: Ms) -> usize {
        self.run.events.partition_point(|event| event.at <= at)
    }

    /// The line of the text that caused an event. Those of another text aren't known.
    #[must_use]
    pub fn line_of(&self, event: EventId) -> Option<u32> {
        self.run.event(event)?.line.filter(|_| !self.is_of_other_text())
    }

    /// The first violated property that counts as harm.
    #[must_use]
    pub fn first_harm(&self) -> Option<Property> {
        let mut verdicts = self.run.verdicts.iter();
        let harm = verdicts.find(|it| !it.holds() && it.property.is_harm());
        harm.map(|verdict| verdict.property)
    }

    /// The events blamed for a property, or for the first harm if it is `None`.
    #[must_use]
    pub fn blamed(&self, property: Option<Property>) -> Vec<EventId> {
        let property = property.or_else(|| self.first_harm());
        let verdicts = self.run.verdicts.iter().filter(|it| Some(it.property) == property);
        let violations = verdicts.flat_map(|verdict| &verdict.violations);
        let mut blamed: Vec<EventId> = violations.flat_map(|it| &it.events).copied().collect();
        blamed.sort_unstable();
        blamed.dedup();
        blamed
    }

    /// Whether the timeline is long. Then a drag updates only the diagram until it ends, and the values at which
    /// the outcome changes aren't computed: both would be noticeably slow.
    #[must_use]
    pub fn is_long(&self) -> bool {
        self.run.events.len() > LONG || self.parsed.text().len() > LONG_TEXT
    }

    /// The end of the time axis, with some room after the last event to drag to.
    #[must_use]
    pub fn axis_end(&self) -> Ms {
        let story_end = self.story_end();
        let is_in_story = |event: &&Event| event.at <= story_end || !is_return(event);
        let last = self.run.events.iter().rfind(is_in_story);
        let has_late_return = self.run.events.last().is_some_and(|event| !is_in_story(&event));
        let end = last.filter(|_| has_late_return).map_or(self.run.end, |event| event.at);
        end.plus(Ms((end.0 / 12).max(500)))
    }

    /// When the last thing happens that belongs to the story.
    #[must_use]
    pub fn story_end(&self) -> Ms {
        story_end(&self.run)
    }

    /// The handle of the time that has `drag` behind it.
    #[must_use]
    pub fn marked_handle(&self) -> Option<HandleId> {
        let Some(Drag::Time(span)) = self.parsed.figure().drag else { return None };
        self.handles.iter().find(|handle| handle.span == span).map(HandleId::of)
    }
}

/// When the last thing happens that belongs to a run's story. A lease that runs out after all else doesn't, and
/// neither does a client that comes back long after that, and does nothing more.
#[must_use]
pub fn story_end(run: &Run) -> Ms {
    let last_step = run.events.iter().rfind(|event| !is_expiry(event) && !is_return(event));
    let end = last_step.map_or(Ms::ZERO, |event| event.at);
    let limit = end.plus(end).max(RETURN_WAIT_MIN);
    let last_return = run.events.iter().rfind(|event| is_return(event) && event.at <= limit);
    last_return.map_or(end, |event| event.at.max(end))
}

/// A client that is back by this time belongs to the story, however short that is.
const RETURN_WAIT_MIN: Ms = Ms(60_000);

/// Whether a client gives up its write, and no other write is accepted either.
pub(crate) fn is_fruitless(run: &Run) -> bool {
    let is_write = |event: &Event| matches!(event.kind, EventKind::WriteAccepted { .. });
    matches!(run.outcome, Outcome::GaveUp { .. }) && !run.events.iter().any(is_write)
}

fn is_expiry(event: &Event) -> bool {
    use EventKind::{BeliefEnded, LeaseExpired, PlaceLapsed};
    matches!(event.kind, LeaseExpired { .. } | BeliefEnded { .. } | PlaceLapsed { .. })
}

fn is_return(event: &Event) -> bool {
    matches!(event.kind, EventKind::Resumed { .. } | EventKind::Restarted { .. })
}

/// A timeline with more events than this is long.
const LONG: usize = 600;
/// So is one with more bytes of text.
const LONG_TEXT: usize = 50_000;

/// Identifies a handle: a line has at most one of each kind, whatever its numbers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(from = "(HandleKind, u32)", into = "(HandleKind, u32)")]
pub struct HandleId {
    /// The number that it changes.
    pub kind: HandleKind,
    /// The line of the text, from 0.
    pub line: u32,
}

impl From<(HandleKind, u32)> for HandleId {
    fn from((kind, line): (HandleKind, u32)) -> Self {
        Self { kind, line }
    }
}

impl From<HandleId> for (HandleKind, u32) {
    fn from(HandleId { kind, line }: HandleId) -> Self {
        (kind, line)
    }
}

impl HandleId {
    /// The id of a handle.
    #[must_use]
    pub fn of(handle: &Handle) -> Self {
        Self { kind: handle.kind, line: handle.line }
    }
}

impl From<Handle> for HandleId {
    fn from(handle: Handle) -> Self {
        Self::of(&handle)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translated_value_changes_no_verdict() {
        for goal in ["finally S = \"paid\"", "finally S != \"paid\""] {
            let text = format!("store S\nA write \"paid\"\n{goal}");
            let translated = Story::with_names(&text, &[("paid".to_owned(), "已付款".to_owned())]);
            assert_eq!(
                translated.headline.as_text(),
                Story::with_names(&text, &[]).headline.as_text()
            );
        }
    }
}
