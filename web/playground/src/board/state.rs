//! The story that a reader tells with the three machines, and each action that changes it.

use super::progress::Progress;
use crate::{figures::FigureProps, machines::ShownStory, ui::storage::Area};
use fencelab::{
    edit::taps::{Position, Tap, without_expects, without_steps},
    timeline::{Parsed, parse_as_typed},
};
use fencelab_diagram::{controls::Setup, story::Story};
use fencelab_lesson::record::{KeptBoard, key};
use std::rc::Rc;
use yew::Reducible;

#[derive(Clone)]
pub(super) struct State {
    setup: Rc<Setup>,
    /// The story whose values the workers write.
    original: Rc<Parsed>,
    /// What the reader starts from.
    first_text: Rc<str>,
    /// What "Undo" goes back to.
    earlier_texts: Vec<Rc<str>>,
    /// Where a lesson keeps the text and the ticks.
    key: Option<String>,
    /// Whether a reload would show the same board, or needn't.
    pub is_saved: bool,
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
    Tap(Tap),
    Undo,
    /// Goes back to the first text or, from there, clears its steps.
    StartOver,
    /// Goes back to the first text and the first task.
    Again,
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
            progress: Progress::begin(&setup.tasks, 0, text),
            typed: Rc::new(parse_as_typed(text)),
            story: Rc::new(Story::with_names(text, &setup.names)),
            first_text: first_text.into(),
            original,
            earlier_texts: Vec::new(),
            key: None,
            is_saved: true,
            is_typing: false,
            shows_hint: false,
            is_editor_open: false,
            broken_text: None,
            setup,
        }
    }

    /// The same board as its reader has left it, if it's a lesson's. It's saved after each action from now on.
    pub fn kept_in_lesson(mut self, props: &FigureProps) -> Self {
        if props.still || props.lesson.is_empty() {
            return self;
        }
        let key = key::edit(&props.lesson, &props.name);
        let KeptBoard { text, ticks } = KeptBoard::load(&Area::Browser, &key);
        if let Some(text) = text {
            self.type_text(text, false);
            self.is_typing = false;
            self.is_editor_open = self.broken_text.is_some();
        }
        let tasks = &self.setup.tasks;
        self.progress = Progress::begin(tasks, ticks.min(tasks.len()), self.typed.text());
        self.progress.has_just_ticked = false;
        Self { key: Some(key), ..self }
    }

    /// What the text area shows.
    pub fn text(&self) -> &str {
        self.broken_text.as_deref().unwrap_or(self.typed.text())
    }

    pub fn shown(&self) -> ShownStory {
        ShownStory {
            story: self.story.clone(),
            typed: self.typed.clone(),
            earlier_story: self.original.clone(),
            position: Position::of(&self.typed, &self.story.run),
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.earlier_texts.is_empty()
    }

    pub fn is_at_start(&self) -> bool {
        self.text() == &*self.first_text
    }

    pub fn has_steps(&self) -> bool {
        !self.typed.timeline.lines.is_empty()
    }

    fn start_over(&mut self) {
        // A later task builds on the rule that an earlier one has asked for.
        let keeps_rules = self.progress.done > 0 && self.broken_text.is_none();
        if self.is_at_start() || keeps_rules {
            self.change(&without_steps(&self.typed));
        } else {
            self.change(&self.first_text.clone());
        }
    }

    fn type_text(&mut self, text: String, goes_on: bool) {
        self.is_typing = true;
        if !goes_on {
            self.earlier_texts.push(self.typed.text().into());
        }
        if parse_as_typed(&text).is_readable() {
            self.show(&text);
        } else {
            self.broken_text = Some(text);
        }
    }

    fn change(&mut self, text: &str) {
        self.earlier_texts.push(self.typed.text().into());
        self.show(text);
    }

    fn show(&mut self, text: &str) {
        self.typed = Rc::new(parse_as_typed(text));
        self.story = Rc::new(Story::with_names(text, &self.setup.names));
        self.broken_text = None;
    }

    fn kept(&self) -> KeptBoard {
        let text = (!self.is_at_start()).then(|| self.text().to_owned());
        KeptBoard { text, ticks: self.progress.done }
    }

    fn act(&mut self, action: Action) {
        let was_typing = std::mem::take(&mut self.is_typing);
        let is_attempt = matches!(action, Action::Tap(_) | Action::Type(_));
        let story_before = self.story.clone();
        match action {
            Action::Tap(tap) => {
                // A quick second tap may come before its button has been drawn as not allowed.
                if let Some(tapped) = self.shown().taps().apply(&tap) {
                    self.change(&tapped.text);
                }
            }
            Action::Undo => {
                if let Some(text) = self.earlier_texts.pop() {
                    self.show(&text);
                }
            }
            Action::StartOver => self.start_over(),
            Action::Again => {
                self.change(&self.first_text.clone());
                self.progress = Progress::begin(&self.setup.tasks, 0, &self.first_text);
            }
            Action::ToggleHint => self.shows_hint = !self.shows_hint,
            Action::ToggleEditor => self.is_editor_open = !self.is_editor_open,
            Action::Type(text) => self.type_text(text, was_typing),
        }

        if !Rc::ptr_eq(&story_before, &self.story) {
            let done_before = self.progress.done;
            self.progress.follow(&self.setup.tasks, self.typed.text(), is_attempt);
            self.shows_hint &= self.progress.done == done_before;
        }
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        let before = next.kept();
        next.act(action);

        let kept = next.kept();
        if let Some(key) = next.key.as_ref().filter(|_| kept != before) {
            next.is_saved = kept.save(&Area::Browser, key);
        }
        Rc::new(next)
    }
}
