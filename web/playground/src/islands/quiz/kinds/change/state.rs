//! The state of an exercise, and what readers do with it. The text is what it all comes from.

use fencelab::{
    edit::drag::{Handle, HandleKind},
    time::Ms,
    timeline::{Parsed, parse},
    wording::Lang,
};
use fencelab_diagram::{
    controls::Gesture,
    paint::Grip,
    story::{HandleId, Story},
    words::{colon, to_drag, value},
};
use fencelab_lesson::{
    question::{Change, Drag, Version},
    record::KeptText,
};
use std::rc::Rc;
use yew::Reducible;

/// The state of an exercise.
#[derive(Clone)]
pub struct ExerciseState {
    pub change: Rc<Change<String>>,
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

impl ExerciseState {
    /// An exercise, with the texts that the reader left.
    pub fn new(change: Rc<Change<String>>, KeptText { text, replaced }: KeptText) -> Self {
        let parsed = Rc::new(parse(&change.timeline));
        let story = Rc::new(Story::with_names(&change.timeline, &change.names));
        let found = change.controls.find(&change.timeline);
        let mut new = Self { change, parsed, story, found, replaced, grab: None };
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
        self.text() != self.change.timeline
    }

    /// The place of the chosen version. The start has 0, and a reader's own text has none.
    pub fn chosen(&self) -> Option<usize> {
        self.found.map(|(place, _)| place)
    }

    pub fn version(&self) -> Option<&Version<String>> {
        self.change.controls.versions.get(self.chosen()?)
    }

    /// The number that can be dragged, and how far.
    pub fn handle(&self) -> Option<(&Handle, Drag)> {
        let drag = self.found?.1?;
        Some((self.story.handle(HandleId { kind: drag.kind, line: drag.line })?, drag))
    }

    /// Whether the text is one of the versions, with its number as written.
    pub fn is_untouched(&self) -> bool {
        self.version().is_some_and(|version| version.timeline == self.text())
    }

    /// The slider for that number.
    pub fn grip(&self, lang: Lang) -> Option<Grip<'_>> {
        let (handle, drag) = self.handle()?;
        let timeline = self.story.timeline();
        // The end of a pause moves with its start.
        let pause = self.story.handle(HandleId { kind: HandleKind::PauseEnd, line: handle.line });
        let pause = pause.filter(|_| handle.kind == HandleKind::Start);
        let value = value(handle, timeline, lang);
        let now = format!("{value}{}{}", colon(lang), self.story.sentence(lang));
        Some(Grip {
            handle,
            bar: pause.map_or(Ms::ZERO, |pause| pause.value),
            limits: (drag.least(), drag.most),
            step: drag.step.0,
            spoken: [to_drag(handle, timeline, lang), now],
            is_held: self.grab.is_some(),
            is_used: !self.is_untouched(),
            is_static: false,
        })
    }

    fn show(&mut self, text: &str) {
        self.parsed = Rc::new(parse(text));
        self.found = None;
        if self.parsed.is_readable() {
            self.story = Rc::new(Story::with_names(text, &self.change.names));
            self.found = self.change.controls.find(text);
        }
    }

    fn follow(&mut self, gesture: Gesture) {
        let Some((&handle, drag)) = self.handle() else { return };
        let Some(value) = gesture.value(&mut self.grab, &handle, drag.step.0) else { return };
        let value = value.min(drag.most).max(drag.least());
        if let Some(version) = self.version().filter(|_| value != handle.value) {
            let dragged = version.dragged(self.text(), &handle, value);
            // A drag that moves several lines starts from the author's text, which lacks the reader's comments.
            if self.text().matches('#').count() > dragged.matches('#').count() {
                self.replaced = Some(self.text().to_owned());
            }
            self.show(&dragged);
        }
    }
}

impl Reducible for ExerciseState {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        match act {
            Act::Grip(gesture) => next.follow(gesture),
            Act::Type(text) => next.show(&text),
            Act::Open(text) => {
                // The controls bring back neither other lines nor comments.
                let is_own = next.found.is_none() || next.text().contains('#');
                if is_own && next.is_changed() && next.text() != next.change.solution {
                    next.replaced = Some(next.text().to_owned());
                }
                next.replaced.take_if(|replaced| *replaced == text);
                next.show(&text);
            }
        }
        Rc::new(next)
    }
}
