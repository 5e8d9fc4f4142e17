//! What a figure lets its readers change: one number, and one switch.

use super::{Slider, Task, pick_slider, switch::switch};
use crate::story::{HandleId, Reveal, StopId, Story};
use fencelab::{
    Run, edit::drag::HandleKind, ids::StoreId, sim::EventId, store::Policy, time::Ms,
    timeline::parse_as_typed,
};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// What the author of a lesson chose. What is left out is found from the timeline. Its JSON is part of a page's data.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Setup {
    /// The number to drag.
    pub handle: Option<HandleId>,
    /// Its first and last position, if beyond those the story would make no sense. An author's `handle` has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<(Ms, Ms)>,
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
    /// Whether its page hides the outcome, so that students find it out.
    #[serde(rename = "untold", skip_serializing)]
    pub hides_outcome: bool,
    /// What the author says about an outcome, in place of our general sentence. Each is keyed by the outcome's word.
    pub sentences: Vec<(String, String)>,
    /// What a question's fix promises. It's the headline of every outcome, since the build has checked that it holds.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub promise: String,
    /// Whether the text's captions are its steps. A quiz's pictures do without, since a caption may tell the answer.
    #[serde(rename = "captions", skip_serializing_if = "std::ops::Not::not")]
    pub uses_captions: bool,
    /// Whether it shows the three machines, and the reader is the workers.
    #[serde(rename = "machines", skip_serializing_if = "std::ops::Not::not")]
    pub has_machines: bool,
    /// What the reader of those should make happen, one after the other.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tasks: Vec<Task>,
    /// Whether the machines start without the text's steps, since those would solve a task.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub starts_empty: bool,
    /// The event of each step, if the figure is a case.
    #[serde(skip)]
    pub steps: Vec<EventId>,
    /// What each step says. A figure that nobody can change does without.
    #[serde(skip)]
    pub step_texts: Vec<String>,
}

impl Setup {
    /// Whether we choose the slider's time or its range. Another release may have chosen otherwise, so what a reader
    /// finds by dragging mustn't stop an author's build.
    #[must_use]
    pub fn has_picked_slider(&self) -> bool {
        self.handle.is_none() || self.limits.is_some()
    }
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
    Setup {
        handle: slider.handle().or(Some(NOTHING)),
        limits: slider.limits,
        store,
        accepts: Some(accepts),
        ..setup
    }
}

/// The number to drag, with the values at which the outcome changes: the author's, or else one that the timeline suggests.
pub fn slider(story: &Story, setup: &Setup) -> Slider {
    if setup.handle.is_some() {
        return chosen(story, setup.handle).within(setup.limits);
    }
    pick_slider(story)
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
    let end = wanted.min(with_room(busy_end.max(last_flip), 26));
    // An author's `handle` has no limits, and its axis doesn't grow: the lesson was checked only for this one.
    if slider.limits.is_some() { with_room_for_change(story, slider, end) } else { end }
}

/// The end of an axis on which the slider's handle fits, and reaches a second outcome.
pub fn with_room_for_change(story: &Story, slider: &Slider, end: Ms) -> Ms {
    let Some(handle) = slider.handle().and_then(|id| story.handle(id)) else { return end };
    let Some(&(change, _)) = slider.outcomes(story).get(1) else { return end };
    let needed = change.max(handle.at);
    if with_room(needed, 20) <= end { end } else { end.max(with_room(needed, 26)) }
}

/// How far a handle goes on an axis with this end: what happens there has room for its words.
pub fn last_position(end: Ms) -> Ms {
    end.minus(Ms(end.0 / 7))
}

/// The step of dragging on an axis with this end: about a pixel, in a length that people say.
pub fn step(end: Ms) -> u32 {
    const STEPS: [u32; 5] = [100, 500, 1_000, 10_000, 60_000];
    if end < Ms(2_000) {
        return if end < Ms(200) { 1 } else { 10 };
    }
    STEPS.into_iter().find(|step| end.0 / step <= 600).unwrap_or(60_000)
}

fn with_room(time: Ms, percent: u32) -> Ms {
    time.plus(Ms(if time.0 < 1_000 { time.0 * percent / 100 } else { time.0 / 100 * percent }))
}
