//! The explorer's examples, which take the place of the text's own run in the picture.

use super::{Model, history::Streak};
use crate::explorer::Example;
use fencelab::{timeline::parse_as_typed, verdict::Impact};
use fencelab_diagram::story::Story;
use std::rc::Rc;

impl Model {
    /// The same editor on the counterexample of a link, with the answer about every order below it.
    pub(crate) fn on_example(mut self, example: Example) -> Self {
        if self.is_current() && parse_as_typed(&example.text).is_readable() {
            self.explore(true);
            self.choose_example(Some(example));
            self.is_example_from_link = true;
        }
        self
    }

    pub(super) fn explore(&mut self, is_open: bool) {
        self.is_exploring = is_open;
        self.follows_examples = is_open;
        if !is_open {
            self.found = None;
            self.is_proved = false;
            self.show_example(None);
        } else if self.found.is_some() {
            self.show_example(self.found.clone());
        }
    }

    pub(super) fn hear_answer(&mut self, example: Option<Example>) {
        self.is_proved = false;
        let example = example.filter(|example| self.is_exploring && !self.already_shows(example));
        self.found = example.map(Rc::new);
        let is_from_link = std::mem::take(&mut self.is_example_from_link);
        if self.follows_examples && !is_from_link && self.drag.is_none() {
            self.show_example(self.found.clone());
        }
    }

    /// Whether the reader's own timeline already ends in the example's harm. If so, the picture stays, because the example
    /// would replace the reader's times with shorter ones. An unedited text always shows the example.
    fn already_shows(&self, example: &Example) -> bool {
        if self.document.is_program()
            || !self.document.is_readable()
            || *self.text == *self.original
        {
            return false;
        }
        let own = &self.own_story.headline;
        let found = Story::of_example(&example.text, &self.document).headline;
        own.impact() == Impact::Harm && own.as_text() == found.as_text()
    }

    pub(super) fn choose_example(&mut self, example: Option<Example>) {
        self.follows_examples = example.is_some();
        self.show_example(example.map(Rc::new));
    }

    /// The text that it came from is one undo away, after a reload, too.
    pub(super) fn take_example(&mut self) {
        let Some(example) = self.example.clone() else { return };
        self.explore(false);
        self.history.end_streak();
        self.open(example.text.clone(), Some(Streak::Given));
    }

    fn show_example(&mut self, example: Option<Rc<Example>>) {
        self.is_example_old = false;
        if self.example == example {
            return;
        }
        self.end_drag(true);
        self.example = example;
        self.playback = None;
        self.stand = None;
        self.slider.stop = None;
        self.draw();
        self.look_again();
    }
}
