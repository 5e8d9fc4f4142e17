//! The story that a reader tells with the three machines, and each action that changes it.

use super::progress::Progress;
use crate::{
    figures::FigureProps,
    machines::{MachinesRequest, ShownStory, Version},
};
use fencelab::{
    edit::taps::{Position, without_expects, without_steps},
    time::Ms,
    timeline::{Parsed, parse_as_typed, set_policy},
};
use fencelab_diagram::{controls::Setup, story::Story};
use std::rc::Rc;
use yew::Reducible;

#[derive(Clone)]
pub(super) struct State {
    setup: Rc<Setup>,
    /// The story whose values the workers write.
    original: Rc<Parsed>,
    /// What the reader starts from.
    first_text: Rc<str>,
    version: Version,
    earlier_versions: Vec<Version>,
    /// Whether the last change was typed. Typing is undone as one step.
    is_typing: bool,
    /// The text, with its own names.
    pub typed: Rc<Parsed>,
    pub story: Rc<Story>,
    pub progress: Progress,
    pub shows_hint: bool,
    pub is_editor_open: bool,
    /// What the reader has typed, while that has an error. The machines keep the last text that had none.
    pub broken_text: Option<String>,
}

pub(super) enum Action {
    Request(MachinesRequest),
    Undo,
    /// Goes back to the first text or, from there, clears its steps.
    StartOver,
    ToggleHint,
    ToggleEditor,
    /// The text area has this text now.
    Type(String),
}

impl State {
    /// A board whose workers write what they write in this story.
    pub fn with_values_of(self, story: &str) -> Self {
        Self { original: Rc::new(parse_as_typed(story)), ..self }
    }

    pub fn new(props: &FigureProps) -> Self {
        let setup = props.setup.clone();
        let given = parse_as_typed(&props.text);
        let first_text = if setup.starts_empty {
            without_steps(&given)
        } else if setup.tasks.is_empty() {
            props.text.clone()
        } else {
            without_expects(&given)
        };
        let solution = setup.tasks.first().and_then(|task| task.solution.as_deref());
        let original = Rc::new(solution.map_or(given, parse_as_typed));
        let text = props.now.as_deref().unwrap_or(&first_text);
        Self {
            version: Version::of(text),
            progress: Progress::begin(&setup.tasks, 0, text),
            typed: Rc::new(parse_as_typed(text)),
            story: Rc::new(Story::with_names(text, &setup.names)),
            first_text: first_text.into(),
            original,
            earlier_versions: Vec::new(),
            is_typing: false,
            shows_hint: false,
            is_editor_open: false,
            broken_text: None,
            setup,
        }
    }

    /// What the text area shows.
    pub fn text(&self) -> &str {
        self.broken_text.as_deref().unwrap_or(&self.version.text)
    }

    pub fn position(&self) -> Position {
        // A tapped request may be answered later, as in a queue. Time doesn't jump there.
        match self.version.waited_until {
            Ms::ZERO => Position::at_end(&self.story.run, Ms::ZERO),
            at => Position::after_tap(&self.story.run, at),
        }
    }

    pub fn shown(&self) -> ShownStory {
        ShownStory {
            story: self.story.clone(),
            typed: self.typed.clone(),
            earlier_story: self.original.clone(),
            position: self.position(),
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.earlier_versions.is_empty()
    }

    pub fn is_at_start(&self) -> bool {
        self.text() == &*self.first_text && self.version.waited_until == Ms::ZERO
    }

    pub fn has_steps(&self) -> bool {
        !self.typed.timeline.lines.is_empty()
    }

    fn request(&mut self, request: MachinesRequest) -> Option<()> {
        match request {
            MachinesRequest::Tap(tap) => {
                let tapped = self.shown().taps().apply(&tap)?;
                self.change(&tapped.text, tapped.at);
            }
            MachinesRequest::SetPolicy(store, policy) => {
                let text = set_policy(&self.typed, store, policy)?.apply(&self.version.text);
                self.change(&text, self.version.waited_until);
            }
        }
        Some(())
    }

    fn start_over(&mut self) {
        if self.is_at_start() {
            self.change(&without_steps(&self.typed), Ms::ZERO);
        } else if self.progress.done == 0 || self.broken_text.is_some() {
            self.change(&self.first_text.clone(), Ms::ZERO);
        } else {
            // A later task builds on the rule that an earlier one has asked for.
            self.change(&without_steps(&self.typed), Ms::ZERO);
        }
    }

    fn type_text(&mut self, text: String, goes_on: bool) {
        self.is_typing = true;
        if !goes_on {
            self.earlier_versions.push(self.version.clone());
        }
        if parse_as_typed(&text).is_readable() {
            self.show(Version::of(&text));
        } else {
            self.broken_text = Some(text);
        }
    }

    fn change(&mut self, text: &str, waited_until: Ms) {
        self.earlier_versions.push(self.version.clone());
        self.show(Version { text: text.into(), waited_until });
    }

    fn show(&mut self, version: Version) {
        self.typed = Rc::new(parse_as_typed(&version.text));
        self.story = Rc::new(Story::with_names(&version.text, &self.setup.names));
        self.version = version;
        self.broken_text = None;
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        let was_typing = std::mem::take(&mut next.is_typing);
        let is_attempt = matches!(action, Action::Request(_) | Action::Type(_));
        let story_before = next.story.clone();
        match action {
            // A quick second tap may come before its button has been drawn as not allowed.
            Action::Request(request) => next.request(request).unwrap_or_default(),
            Action::Undo => {
                if let Some(version) = next.earlier_versions.pop() {
                    next.show(version);
                }
            }
            Action::StartOver => next.start_over(),
            Action::ToggleHint => next.shows_hint = !next.shows_hint,
            Action::ToggleEditor => next.is_editor_open = !next.is_editor_open,
            Action::Type(text) => next.type_text(text, was_typing),
        }
        if !Rc::ptr_eq(&story_before, &next.story) {
            let done_before = next.progress.done;
            next.progress.follow(&next.setup.tasks, &next.version.text, is_attempt);
            next.shows_hint &= next.progress.done == done_before;
        }
        Rc::new(next)
    }
}
