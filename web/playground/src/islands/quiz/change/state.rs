//! The state of an exercise, and what readers do with it. The text is what it all comes from.

use fencelab::{
    edit::drag::Handle,
    timeline::{Parsed, parse},
    wording::Lang,
};
use fencelab_diagram::{
    controls::Gesture,
    story::{HandleId, Story},
};
use fencelab_lesson::{Drag, ItemView, Version};
use std::rc::Rc;
use yew::Reducible;

/// The state of an exercise.
#[derive(Clone)]
pub struct Exercise {
    pub item: Rc<ItemView>,
    /// The text, which may have mistakes.
    pub parsed: Rc<Parsed>,
    /// The last text without mistakes, with its run.
    pub story: Rc<Story>,
    /// Which of the exercise's versions the text is, and what can be dragged in it.
    found: Option<(usize, Option<Drag>)>,
    /// What the reader had typed before a button replaced it.
    pub replaced: Option<String>,
    /// The distance between pointer and handle during a drag, in milliseconds.
    pub grab: Option<i64>,
}

/// What a reader does.
pub enum Act {
    /// Moves the handle.
    Grip(Gesture),
    /// Edits the text, here or in another tab.
    Type(String),
    /// Replaces the text with a button.
    Open(String),
}

impl Exercise {
    /// An exercise, with the texts that the reader left.
    pub fn new(item: Rc<ItemView>, text: Option<String>, replaced: Option<String>) -> Self {
        let parsed = Rc::new(parse(&item.timeline));
        let story = Rc::new(Story::with_names(&item.timeline, &item.names));
        let found = item.controls.find(&item.timeline);
        let mut new = Self { item, parsed, story, found, replaced, grab: None };
        if let Some(text) = text {
            new.show(&text);
        }
        new
    }

    pub fn text(&self) -> &str {
        self.parsed.text()
    }

    /// What the run comes down to.
    pub fn outcome(&self, lang: Lang) -> String {
        self.story.capitalised(self.story.sentence(lang), lang)
    }

    pub fn is_changed(&self) -> bool {
        self.text() != self.item.timeline
    }

    /// The place of the chosen version. The start has 0, and a reader's own text has none.
    pub fn chosen(&self) -> Option<usize> {
        self.found.map(|(place, _)| place)
    }

    pub fn version(&self) -> Option<&Version<String>> {
        self.item.controls.versions.get(self.chosen()?)
    }

    /// The number that can be dragged, and how far.
    pub fn handle(&self) -> Option<(&Handle, Drag)> {
        let drag = self.found?.1?;
        Some((self.story.handle(HandleId { kind: drag.kind, line: drag.line })?, drag))
    }

    fn show(&mut self, text: &str) {
        self.parsed = Rc::new(parse(text));
        self.found = None;
        if self.parsed.is_readable() {
            self.story = Rc::new(Story::with_names(text, &self.item.names));
            self.found = self.item.controls.find(text);
        }
    }

    fn follow(&mut self, gesture: Gesture) {
        let Some((&handle, drag)) = self.handle() else { return };
        let Some(value) = gesture.value(&mut self.grab, &handle, drag.step.0) else { return };
        let value = value.min(drag.most).max(drag.least());
        if value != handle.value {
            self.show(&handle.edit(self.text(), value).apply(self.text()));
        }
    }
}

impl Reducible for Exercise {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        match act {
            Act::Grip(gesture) => next.follow(gesture),
            Act::Type(text) => next.show(&text),
            Act::Open(text) => {
                // The controls bring back neither other lines nor comments.
                let is_own = next.found.is_none() || next.text().contains('#');
                if is_own && next.is_changed() && next.text() != next.item.solution {
                    next.replaced = Some(next.text().to_owned());
                }
                next.replaced.take_if(|it| *it == text);
                next.show(&text);
            }
        }
        Rc::new(next)
    }
}
