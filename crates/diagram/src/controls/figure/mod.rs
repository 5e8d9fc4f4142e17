//! The state of a figure, and what readers do with it.

mod buttons;
pub mod steps;
mod task;

pub use task::TaskLine;

use super::{Gesture, Setting, Setup, Slider, Switch, pick_slider, setup, switch::switch};
use crate::{
    story::{HandleId, Narration, Playback, Revealed, Story, names_with_articles},
    words::{self, colon},
};
use fencelab::{
    edit::drag::{Followers, Handle, HandleKind},
    ids::StoreId,
    sim::EventId,
    time::Ms,
    timeline::{parse_as_typed, set_policy},
    verdict::Impact,
    wording::Lang,
};
use std::rc::Rc;

/// The state of a figure.
#[derive(Clone, PartialEq, Debug)]
pub struct Figure {
    /// The text before any control was used, with its run.
    pub original: Rc<Story>,
    /// What was chosen for that text.
    pub setup: Rc<Setup>,
    /// The page's figure, while this one tells a story that the reader has edited.
    of_page: Option<Rc<Self>>,
    /// The text with its run.
    pub story: Rc<Story>,
    /// The handle, with the values at which the outcome changes.
    pub slider: Slider,
    /// What a store may check.
    pub switch: Option<Switch>,
    /// Whether it shows the author's solution.
    is_fixed: bool,
    /// The end of the time axis.
    pub end: Ms,
    /// The distance between pointer and handle during a drag, in milliseconds.
    grab: Option<i64>,
    /// How far it is, while it plays.
    pub playing: Option<Playback>,
    /// How far it has answered a guess that was just made.
    pub revealed: Option<Revealed>,
    /// Whether its text comes from the lab. The author's sentences were checked only for what the controls can do.
    is_edited: bool,
}

/// What a reader does.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Act {
    /// Moves the handle, as far as its limits allow.
    Grip(Gesture),
    /// Sets the switch.
    Switch(Setting),
    /// Starts playing, or goes on after a pause. The flag says whether with less motion.
    Play(bool),
    /// Plays for this many more milliseconds of real time. The flag is that of `Play`.
    Tick(u32, bool),
    /// Holds the picture where it has played to.
    Pause,
    /// Goes to the next event that matters, and holds the picture there. The flag is that of `Play`.
    Step(bool),
    /// Restores the story of a case, and shows its step in this place. The flag is that of `Play`.
    ShowStep(usize, bool),
    /// Restores the story of a narrated figure, and shows the empty picture before its first step.
    Rewind,
    /// Shows the next part of the answer to a guess.
    Reveal,
    /// Ends playing.
    Stop,
    /// Shows the timeline as the page has it.
    Reset,
}

impl Figure {
    /// A figure of this timeline.
    #[must_use]
    pub fn new(text: &str, setup: Rc<Setup>) -> Self {
        let mut story = read(text, &setup);
        let setup = steps::with_captions(setup, &story);
        let slider = setup::slider(&story, &setup);
        let switch = switch(&story, &slider, &setup);
        let mut end = setup::end(&story, &slider);
        story.draws_formulas = needs_formulas(&story, switch.as_ref());
        story.draws_harm = setup.promise.is_empty();
        if let Some(fix) = &setup.fix {
            let solved = read(&fix.text, &setup);
            end = end.max(setup::end(&solved, &setup::chosen(&solved, fix.handle)));
            story.draws_formulas |= needs_formulas(&solved, switch.as_ref());
        }

        let slider = slider.keeping_backup_order(&story).keeping_acquire_first(&story);
        let story = Rc::new(story);
        let original = story.clone();
        Self {
            original,
            setup,
            of_page: None,
            story,
            slider,
            switch,
            is_fixed: false,
            end,
            grab: None,
            playing: None,
            revealed: None,
            is_edited: false,
        }
    }

    /// The same, with the text that the reader left it at.
    #[must_use]
    pub fn left_at(mut self, text: Option<&str>) -> Self {
        if let Some(text) = text {
            self.is_edited = text != self.text();
            self.show(text);
            let handle = self.setup.fix.as_ref().and_then(|fix| self.story.handle(fix.handle?));
            let value = handle.map(|handle| handle.value);
            self.is_fixed = self.setup.fix.is_some() && self.solved(true, value) == text;
            self.look_again();
            if self.handle().is_some_and(|handle| handle.value > self.limits(handle).1) {
                self.end = self.end.max(setup::end(&self.story, &self.slider));
            }
        }
        self
    }

    /// The figure of a story that the reader has made of this one. The author's words and slider were about other lines.
    #[must_use]
    pub fn retold(self, text: &str) -> Self {
        let slider = pick_slider(&read(text, &self.setup));
        let setup = Setup {
            handle: slider.handle().or(Some(setup::NOTHING)),
            limits: slider.limits,
            accepts: self.setup.accepts.clone(),
            names: [names_with_articles(&self.setup.names), self.setup.names.clone()].concat(),
            hides_outcome: self.setup.hides_outcome,
            uses_captions: self.setup.uses_captions,
            ..Setup::default()
        };
        Self { of_page: Some(Rc::new(self)), ..Self::new(text, Rc::new(setup)) }
    }

    /// The whole picture of a text that the reader has typed. Typing the page's own text brings back the page's figure.
    #[must_use]
    pub fn typed(&self, text: &str) -> Self {
        let of_page = self.restored();
        if text == of_page.text() { of_page } else { of_page.retold(text) }
    }

    /// The same figure, after its page has hidden the outcome or shown it again.
    #[must_use]
    pub fn hiding_outcome(mut self, hides_outcome: bool) -> Self {
        Rc::make_mut(&mut self.setup).hides_outcome = hides_outcome;
        self.setup = steps::with_captions(self.setup, &self.original);
        self.of_page =
            self.of_page.map(|page| Rc::new(Self::clone(&page).hiding_outcome(hides_outcome)));
        self.playing = None;
        self
    }

    /// Whether the story is one that the reader has edited.
    #[must_use]
    pub fn is_retold(&self) -> bool {
        self.of_page.is_some()
    }

    /// The same, as the picture of a question that leaves this event open.
    #[must_use]
    pub fn asked_at(self, deciding: Option<EventId>) -> Self {
        Self { revealed: deciding.map(Revealed::Nothing), ..self }
    }

    /// Whether it's still on its way from a question to the answer.
    #[must_use]
    pub fn is_revealing(&self) -> bool {
        self.revealed.is_some_and(|revealed| revealed != Revealed::All)
    }

    /// How the story ends.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        let own = self
            .new_denial(lang)
            .or_else(|| self.of_page.as_ref().and_then(|_| self.story.resend_sentence(lang)))
            .or_else(|| self.authors_sentence(self.story.run.outcome.as_text()));
        own.unwrap_or_else(|| self.story.capitalised(self.story.sentence(lang), lang))
    }

    /// How bad that ending is.
    #[must_use]
    pub fn impact(&self) -> Impact {
        if self.is_retold() && self.story.resent_write().is_some() {
            return Impact::Risk;
        }
        if self.has_promise() { Impact::Fine } else { self.story.impact() }
    }

    /// What to say in place of the ending, if the reader's edit has made a worker ignore a denial.
    #[must_use]
    pub fn new_denial(&self, lang: Lang) -> Option<String> {
        if self.of_page.as_ref()?.original.ignored_denial().is_some() {
            return None;
        }
        self.story.denial_sentence(lang)
    }

    /// Whether it shows a question's fix, with a promise that was checked for this text.
    #[must_use]
    pub fn has_promise(&self) -> bool {
        !self.setup.promise.is_empty() && !self.is_edited
    }

    /// What the author says about the outcome with this word.
    #[must_use]
    pub fn authors_sentence(&self, outcome: &str) -> Option<String> {
        if self.has_promise() {
            return Some(self.setup.promise.clone());
        }
        let own = self.setup.sentences.iter().find(|(word, _)| word == outcome);
        own.filter(|_| !self.is_edited).map(|(_, sentence)| sentence.clone())
    }

    /// The first line whose note may be untrue, if the reader has given the author's story another ending.
    #[must_use]
    pub fn outdated_from(&self) -> Option<u32> {
        let (was, is) = (&self.original, &self.story);
        if self.is_fixed || self.is_edited || was.headline.as_text() == is.headline.as_text() {
            return None;
        }
        let deciding = was.headline.events.last().and_then(|event| was.line_of(*event));
        // What a note says about the dragged step may be just what the drag has changed.
        let value = |story: &Story, id: HandleId| story.handle(id).map(|handle| handle.value);
        let dragged = self.slider.handle().filter(|id| value(was, *id) != value(is, *id));
        // The lease is set above all steps, so counting its line would hide every note.
        let dragged = dragged.filter(|id| id.kind != HandleKind::LeaseEnd).map(|id| id.line);
        [deciding, dragged, first_other_answer(was, is)].into_iter().flatten().min()
    }

    /// The text of the timeline.
    #[must_use]
    pub fn text(&self) -> &str {
        self.story.parsed.text()
    }

    /// Whether it differs from what the page has.
    #[must_use]
    pub fn is_changed(&self) -> bool {
        self.is_retold() || self.story != self.original
    }

    /// The number that can be dragged.
    #[must_use]
    pub fn handle(&self) -> Option<&Handle> {
        self.story.handle(self.slider.handle()?)
    }

    /// What a screen reader says of the slider: its number and, unless that's hidden, the outcome.
    #[must_use]
    pub fn spoken_value(&self, handle: &Handle, lang: Lang) -> String {
        let value = words::value(handle, self.story.timeline(), lang);
        if self.setup.hides_outcome {
            return value;
        }
        format!("{value}{}{}", colon(lang), self.sentence(lang))
    }

    /// What to find out by dragging, or that there's nothing to find on the part of the track that a reader can reach.
    #[must_use]
    pub fn prompt(&self, handle: &Handle, lang: Lang) -> &'static str {
        let words = words::words(lang);
        // An author's slider may be there for another position of the switch.
        let has_switch = self.switch.is_some() || self.setup.fix.is_some();
        let is_idle =
            self.slider.is_marked(&self.story) || self.slider.flips.is_empty() && !has_switch;
        if !is_idle || self.setup.hides_outcome {
            return words.when;
        }

        let (_, most) = self.limits(handle);
        let bands = self.slider.bands(&self.story, handle.anchor.plus(most).plus(Ms(1)));
        // If the outcomes aren't known, nothing is promised.
        let Some(first) = bands.first() else { return "" };
        if bands.iter().all(|band| band.outcome.as_text() == first.outcome.as_text()) {
            words.same
        } else if bands.iter().all(|band| band.impact() == first.impact()) {
            words.no_better
        } else {
            words.when
        }
    }

    /// Whether the handle is being dragged.
    #[must_use]
    pub fn is_held(&self) -> bool {
        self.grab.is_some()
    }

    /// What its switch is called, if it shows the author's solution.
    #[must_use]
    pub fn fix(&self) -> Option<&str> {
        self.setup.fix.as_ref().map(|fix| &*fix.label)
    }

    /// How the switch is set.
    #[must_use]
    pub fn setting(&self) -> Option<Setting> {
        // Beside a solution, the buttons of the rules stand for the timeline with the problem.
        if self.is_fixed || self.setup.fix.is_some() && self.switch.is_none() {
            return Some(Setting::Fixed(self.is_fixed));
        }
        let store = self.switch.as_ref()?.store;
        let spec = self.story.timeline().stores.get(store.index())?;
        Some(Setting::Checks(spec.policy.value))
    }

    /// The lowest and the highest number that the handle can be dragged to.
    #[must_use]
    pub fn limits(&self, handle: &Handle) -> (Ms, Ms) {
        let last = setup::last_position(self.end);
        let fitting = Ms(last.minus(handle.anchor).0 / self.step() * self.step());
        let least = self.slider.first_position(handle).minus(handle.anchor);
        let most = self
            .slider
            .limits
            .map_or(handle.max.max(handle.value), |(_, last)| last.minus(handle.anchor));
        (least, fitting.min(most).max(least))
    }

    /// Whether the story goes on by itself.
    pub fn is_playing(&self) -> bool {
        self.playing.is_some_and(|playback| !playback.is_paused)
    }

    /// The step of dragging.
    #[must_use]
    pub fn step(&self) -> u32 {
        setup::step(self.end)
    }

    /// What "Play" tells. Steps are only about the story as it was before any control was used.
    pub fn narration(&self) -> Narration<'_> {
        let steps = if self.story == self.original { &self.setup.steps[..] } else { &[] };
        Narration { run: &self.story.run, steps }
    }

    fn restored(&self) -> Self {
        let first = self.of_page.as_deref().unwrap_or(self);
        Self::new(first.original.parsed.text(), first.setup.clone())
    }

    /// The figure that the steps are about. An edited story with captions has steps of its own, so it stays.
    fn restored_for_steps(self) -> Self {
        if self.setup.steps.is_empty() && !self.setup.uses_captions {
            return self.restored();
        }
        if self.story == self.original {
            return self;
        }
        Self { of_page: self.of_page, ..Self::new(self.original.parsed.text(), self.setup) }
    }

    /// A narrated figure at its empty picture. Any other stays as it is.
    fn rewound(mut self) -> Self {
        self.playing = steps::is_narrated(&self).then(|| Playback::at_start(&self.story.run));
        self
    }

    fn follow(&mut self, gesture: Gesture) {
        let (Some(handle), step) = (self.handle().copied(), self.step()) else { return };
        let Some(value) = gesture.value(&mut self.grab, &handle, step) else { return };
        let (least, most) = self.limits(&handle);
        let value = value.clamp(least, most);
        if value != handle.value {
            let edit = self.slider.followers.edit(&self.story.parsed, &handle, value);
            self.show(&edit.apply(self.text()));
        }
    }

    fn switch_to(&mut self, setting: Setting) {
        if self.setting() != Some(setting)
            && let Some(text) = self.with(setting)
        {
            self.is_fixed = setting == Setting::Fixed(true);
            self.show(&text);
            self.look_again();
        }
    }

    /// The text with another setting.
    fn with(&self, setting: Setting) -> Option<String> {
        let shares_slider = self.setup.fix.as_ref().is_some_and(|fix| !fix.has_own_slider);
        let value = self.handle().filter(|_| shares_slider).map(|handle| handle.value);
        match setting {
            Setting::Checks(policy) => {
                let text = if self.is_fixed { &self.solved(false, value) } else { self.text() };
                let edit = set_policy(&parse_as_typed(text), self.switch.as_ref()?.store, policy)?;
                Some(edit.apply(text))
            }
            Setting::Fixed(on) => Some(self.solved(on, value)),
        }
    }

    /// The author's solution or the problem, with this number.
    fn solved(&self, is_solved: bool, value: Option<Ms>) -> String {
        let (text, id) = match &self.setup.fix {
            Some(fix) if is_solved => (&*fix.text, fix.handle),
            _ => (self.original.parsed.text(), self.setup.handle),
        };
        let story = read(text, &self.setup);
        match (id.and_then(|id| story.handle(id)), value) {
            (Some(handle), Some(value)) => {
                let value = value.clamp(handle.min, handle.max.max(handle.min));
                let followers = Followers::of(story.timeline(), &story.run, handle);
                followers.edit(&story.parsed, handle, value).apply(text)
            }
            _ => text.to_owned(),
        }
    }

    fn show(&mut self, text: &str) {
        let mut story = read(text, &self.setup);
        story.draws_formulas = self.original.draws_formulas;
        story.draws_harm = !self.has_promise();
        self.story = Rc::new(story);
    }

    fn look_again(&mut self) {
        let (handle, limits) = match &self.setup.fix {
            // The limits were found in the original text, so they don't apply to the author's solution.
            Some(fix) if self.is_fixed => (fix.handle, None),
            Some(_) => (self.setup.handle, self.setup.limits),
            None => (self.slider.handle(), self.slider.limits),
        };
        // A text that the reader has brought back from the lab may be beyond the limits.
        let position = handle.and_then(|id| self.story.handle(id)).map(|handle| handle.at);
        let limits =
            limits.filter(|(first, last)| position.is_some_and(|at| *first <= at && at <= *last));
        let slider = setup::chosen(&self.story, handle).within(limits);
        self.slider = slider.keeping_backup_order(&self.story).keeping_acquire_first(&self.story);
    }

    /// The figure after an act. If the act comes too late to matter, that's the same `Rc`.
    #[must_use]
    pub fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        // After a slow render, a page cancels a timer only in a later task. Until then, the timer may fire once more.
        let is_late = match act {
            Act::Tick(..) => !self.is_playing(),
            Act::Reveal => self.revealed.is_none(),
            _ => false,
        };
        if is_late {
            return self;
        }
        let mut next = Rc::unwrap_or_clone(self);
        let playing = next.playing.take();
        let revealed = next.revealed.take();
        let narration = next.narration();
        match act {
            Act::Reveal => next.revealed = revealed.map(|revealed| revealed.next(&next.story)),
            Act::Grip(gesture) => next.follow(gesture),
            Act::Switch(setting) => next.switch_to(setting),
            Act::Play(steps) => {
                // At the last step of a case, there's nothing to go on to.
                let from = playing.filter(|from| {
                    narration.steps.last().is_none_or(|last| from.about != Some(*last))
                });
                next.playing = Playback::play(from, narration, 0, steps);
            }
            Act::Tick(more, steps) => {
                next.playing = Playback::play(playing, narration, more, steps)
            }
            Act::Pause => next.playing = playing.map(Playback::paused),
            Act::Step(steps) => next.playing = Playback::step(playing, narration, steps),
            Act::Stop => {}
            Act::ShowStep(place, is_stepping) => {
                next = next.restored_for_steps();
                next.playing = Playback::waiting_at(place, next.narration(), is_stepping);
            }
            Act::Rewind => next = next.restored_for_steps().rewound(),
            Act::Reset => next = next.restored().rewound(),
        }
        Rc::new(next)
    }
}

fn read(text: &str, setup: &Setup) -> Story {
    Story::with_names(text, &setup.names)
}

/// Whether a rule goes by its formula: on the buttons or, without any, in this picture.
fn needs_formulas(story: &Story, switch: Option<&Switch>) -> bool {
    if let Some(switch) = switch {
        return !switch.is_toggle();
    }
    let mut stores = (0..).map(StoreId).zip(&story.timeline().stores);
    stores.any(|(store, spec)| spec.policy.value.is_fence() && story.has_equal_tokens(store))
}

/// The first line that a lock or a store turns down in only one of two runs.
fn first_other_answer(one: &Story, other: &Story) -> Option<u32> {
    let (one, other) = (refused_lines(one), refused_lines(other));
    let is_in_only_one =
        |line: &&u32| one.binary_search(line).is_ok() != other.binary_search(line).is_ok();
    one.iter().chain(&other).filter(is_in_only_one).min().copied()
}

/// The lines that a lock or a store turns down, in ascending order.
fn refused_lines(story: &Story) -> Vec<u32> {
    let events = story.run.events.iter();
    let refusals =
        events.filter(|event| event.kind.denied().is_some() || event.kind.rejected().is_some());
    let mut lines: Vec<u32> = refusals.filter_map(|event| event.line).collect();
    lines.sort_unstable();
    lines
}
