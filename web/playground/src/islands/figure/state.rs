//! The state of a figure on its page, and each action that changes it.

use crate::figures::FigureProps;
use fencelab::timeline::parse_as_typed;
use fencelab_diagram::controls::{Act, Figure, steps};
use std::rc::Rc;
use yew::Reducible;

#[derive(Clone)]
pub(super) struct State {
    /// The story, its controls, and how far it's told.
    pub figure: Rc<Figure>,
    pub is_editor_open: bool,
    /// What the reader has typed, while that has an error. The picture keeps the last text that had none.
    pub broken_text: Option<String>,
    /// The figure that comes back after printing, so that the screen gives no ending away.
    before_print: Option<Rc<Figure>>,
}

pub(super) enum Action {
    /// The reader or a timer uses the slider, the switch or a button.
    Control(Act),
    ToggleEditor,
    /// The text area has this text now.
    Type(String),
    /// The page asks for a step, from 1. 0 is the empty picture, and `None` the whole one.
    ShowStep(Option<usize>),
    /// The page hides the outcome, or shows it again.
    HideOutcome(bool),
    /// The page is about to be printed.
    Print,
    Printed,
}

impl State {
    pub fn new(props: &FigureProps) -> Self {
        let of_page = Figure::new(&props.text, props.setup.clone());
        // A reader who comes back to a figure has seen the end of its story.
        let figure = match &props.now {
            Some(now) if props.is_retold && *now != props.text => Rc::new(of_page.retold(now)),
            Some(now) => Rc::new(of_page.left_at(Some(now))),
            None if steps::is_narrated(&of_page) && !props.still => {
                Rc::new(of_page).reduce(Act::Rewind)
            }
            None => Rc::new(of_page.asked_at(props.deciding)),
        };
        Self { figure, is_editor_open: false, broken_text: None, before_print: None }
    }

    /// What the text area shows. It follows the slider and the switch.
    pub fn text(&self) -> &str {
        self.broken_text.as_deref().unwrap_or(self.figure.text())
    }

    /// Whether "Reset" would change anything.
    pub fn can_reset(&self) -> bool {
        self.figure.is_changed() || self.broken_text.is_some() || steps::is_narrated(&self.figure)
    }

    fn control(&mut self, act: Act) {
        if act == Act::Reset {
            self.broken_text = None;
        }
        self.figure = self.figure.clone().reduce(act);
    }

    fn type_text(&mut self, text: String) {
        if parse_as_typed(&text).is_readable() {
            self.figure = Rc::new(self.figure.typed(&text));
            self.broken_text = None;
        } else {
            self.broken_text = Some(text);
        }
    }

    /// A number beyond the last step shows that one.
    fn show_step(&mut self, step: Option<usize>) {
        if !steps::is_narrated(&self.figure) {
            return;
        }
        let count = self.figure.setup.steps.len();
        self.control(match step {
            None => Act::Stop,
            Some(0) => Act::Rewind,
            Some(number) => Act::ShowStep(number.min(count) - 1, true),
        });
    }

    fn hide_outcome(&mut self, is_hidden: bool) {
        if is_hidden != self.figure.setup.hides_outcome {
            self.figure = Rc::new(Figure::clone(&self.figure).hiding_outcome(is_hidden));
        }
    }

    /// An empty picture would be of no use on paper.
    fn prepare_for_print(&mut self) {
        if steps::shown_number(&self.figure) == Some(0) {
            self.before_print = Some(self.figure.clone());
            self.control(Act::Stop);
        }
    }

    fn restore_after_print(&mut self) {
        if let Some(figure) = self.before_print.take() {
            self.figure = figure;
        }
    }

    fn is_same_as(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.figure, &other.figure)
            && self.is_editor_open == other.is_editor_open
            && self.broken_text == other.broken_text
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = Self::clone(&self);
        match action {
            Action::Control(act) => next.control(act),
            Action::ToggleEditor => next.is_editor_open = !next.is_editor_open,
            Action::Type(text) => next.type_text(text),
            Action::ShowStep(step) => next.show_step(step),
            Action::HideOutcome(is_hidden) => next.hide_outcome(is_hidden),
            Action::Print => next.prepare_for_print(),
            Action::Printed => next.restore_after_print(),
        }
        // Yew renders nothing if it gets the same `Rc` back.
        if next.is_same_as(&self) { self } else { Rc::new(next) }
    }
}
