//! What a figure lets its readers change: one number, and one switch.

use super::{
    Slider,
    pick::{Host, pick_slider},
    switch::switch,
};
use crate::story::{HandleId, Reveal, StopId, Story};
use fencelab::{
    Run, edit::drag::HandleKind, ids::StoreId, sim::EventId, store::Policy, time::Ms,
    timeline::parse_as_typed,
};
use serde::{Deserialize, Serialize};
use std::{ops::Not, rc::Rc};

/// What the author of a lesson chose. What is left out is found from the timeline. Its JSON is part of a page's data.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Setup {
    /// The number to drag.
    pub handle: Option<HandleId>,
    /// Its first and last position, if we chose it, and beyond those the story would make no sense.
    #[serde(skip)]
    pub limits: Option<(Ms, Ms)>,
    /// Whether that number is shown although it isn't worth dragging.
    #[serde(rename = "fallback")]
    pub is_fallback: bool,
    /// The store with the switch.
    pub store: Option<StoreId>,
    /// The policies to choose from. Empty for none.
    #[serde(with = "policy_texts")]
    pub accepts: Option<Vec<Policy>>,
    /// What to do, in a sentence.
    pub say: String,
    /// What to find out.
    pub ask: String,
    /// Names in the timeline, and what they are called here.
    pub names: Vec<(String, String)>,
    /// What prevents the problem, where that isn't a store's check.
    pub fix: Option<Fix>,
    /// Whether the controls that few learners need are folded away.
    #[serde(rename = "folded")]
    pub is_folded: bool,
    /// Whether it's on somebody else's page, which has no lab and no explorer.
    #[serde(skip)]
    pub is_standalone: bool,
    /// Whether it illustrates the answer of a question or of the explorer. No page describes the buttons of such a figure.
    #[serde(rename = "example", skip_serializing_if = "Not::not")]
    pub is_example: bool,
    /// Whether its page hides the outcome, so that students find it out.
    #[serde(rename = "untold", skip_serializing)]
    pub hides_outcome: bool,
    /// What the author says about an outcome, in place of our general sentence. Each is keyed by the outcome's word.
    pub sentences: Vec<(String, String)>,
    /// What a question's fix promises. It's the headline of every outcome, since the build has checked that it holds.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub promise: String,
    /// The event of each step, if the figure is a case.
    #[serde(skip)]
    pub steps: Vec<EventId>,
    /// What each step says. A figure that nobody can change does without.
    #[serde(skip)]
    pub step_texts: Vec<String>,
}

/// Policies as a timeline spells them. If one is unknown, the figure chooses its own.
mod policy_texts {
    use fencelab::store::Policy;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<S: Serializer>(all: &Option<Vec<Policy>>, to: S) -> Result<S::Ok, S::Error> {
        all.as_ref().map(|all| Vec::from_iter(all.iter().map(ToString::to_string))).serialize(to)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<Vec<Policy>>, D::Error> {
        let texts = Option::<Vec<String>>::deserialize(from)?;
        Ok(texts.and_then(|all| all.iter().map(|text| text.parse().ok()).collect()))
    }
}

/// The timeline with its problem solved. The switch shows one or the other.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Fix {
    /// What the switch is called.
    pub label: String,
    /// The text of the timeline.
    pub text: String,
    /// The number to drag in it.
    pub handle: Option<HandleId>,
    /// Whether that number comes from its own `drag`. It may be another one than the problem's, so it keeps its value.
    #[serde(rename = "marked")]
    pub has_own_slider: bool,
}

/// The handle of a figure in which nothing can be dragged: no text has this line.
pub const NOTHING: HandleId = HandleId { kind: HandleKind::PauseEnd, line: u32::MAX };

/// The author's choices, and what is found from the timeline where there are none, so that a page needn't search.
#[must_use]
pub fn planned(text: &str, setup: Setup) -> Setup {
    let story = Story::of(Rc::new(parse_as_typed(text)));
    let slider = slider(&story, &setup);
    let switch = switch(&story, &slider, &setup);
    let store = switch.as_ref().map(|switch| switch.store);
    let accepts = switch.map_or_else(Vec::new, |switch| switch.policies);
    // A lesson's page doesn't pass them on, and its check warns of a denied client that writes.
    let limits = slider.limits.filter(|_| setup.is_standalone);
    Setup {
        handle: slider.handle().or(Some(NOTHING)),
        limits,
        is_fallback: slider.is_fallback,
        store,
        accepts: Some(accepts),
        ..setup
    }
}

/// The number to drag, with the values at which the outcome changes: the author's, or else one that the timeline suggests.
pub fn slider(story: &Story, setup: &Setup) -> Slider {
    if setup.handle.is_some() {
        let named = chosen(story, setup.handle).within(setup.limits);
        return Slider { is_fallback: setup.is_fallback, ..named };
    }

    pick_slider(story, if setup.is_standalone { Host::Element } else { Host::Lesson })
}

/// The same for this handle, if there is one.
pub fn chosen(story: &Story, handle: Option<HandleId>) -> Slider {
    match handle.filter(|id| story.handle(*id).is_some()) {
        Some(id) => Slider::of(story, Some(StopId::Handle(id))),
        None => Slider::default(),
    }
}

/// When the run is over, without a last event that is far from all others: a lease of a day would leave no room for
/// what happens in its first minute.
fn busy_end(run: &Run) -> Ms {
    let before = run.events.iter().map(|event| event.at).filter(|at| *at < run.end).max();
    before.filter(|at| run.end.0 / FAR > at.0 && at.0 > 0).unwrap_or(run.end)
}

/// How many times as late as the others the last event of a run may be.
const FAR: u32 = 20;

/// The end of the axis. It never moves, so it has room for everything that dragging can show.
pub fn end(story: &Story, slider: &Slider) -> Ms {
    // A race can be over in milliseconds, but what happens at one moment needs some length.
    let least = if story.story_end() == Ms::ZERO { Ms(1_000) } else { Ms(10) };
    let far = Ms(story.story_end().max(least).0.saturating_mul(FAR));
    let busy_end = busy_end(&story.run).max(least);
    let flips = slider.flips.iter().map(|flip| flip.at);
    let last_flip = flips
        .filter(|at| at.0 < busy_end.0.saturating_mul(2) && *at < far)
        .max()
        .unwrap_or(Ms::ZERO);
    let handle = slider.handle().and_then(|id| story.handle(id));
    let story_end = Reveal::All.moments(&story.run).last().copied();
    let story_end = story_end.max(handle.map(|handle| handle.at)).unwrap_or(Ms::ZERO).max(least);
    // There's room to drag well beyond the last change, but not far beyond the run.
    let wanted = with_room(story_end, 32).max(with_room(last_flip, 60));
    wanted.min(with_room(busy_end.max(last_flip), 26))
}

fn with_room(time: Ms, percent: u32) -> Ms {
    time.plus(Ms(if time.0 < 1_000 { time.0 * percent / 100 } else { time.0 / 100 * percent }))
}
