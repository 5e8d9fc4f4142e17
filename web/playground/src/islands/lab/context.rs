//! What every view needs: the language, an id prefix, the action callback and the next focus.

use super::action::Action;
use crate::ui::words::{Words, words};
use fencelab::wording::Lang;
use std::{cell::Cell, rc::Rc};
use yew::prelude::*;

/// What a view needs besides the model.
#[derive(Clone, PartialEq)]
pub struct Context {
    /// The language.
    pub lang: Lang,
    /// A prefix for element ids, unique among the islands of the page.
    pub id: AttrValue,
    /// Receives the reader's actions. `None` in a static view.
    pub act: Option<Callback<Action>>,
    /// What to focus after the next render.
    pub want: Rc<Cell<Want>>,
}

/// What to focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Want {
    /// Leave the focus where it is.
    #[default]
    Nothing,
    /// The selected stop.
    Stop,
    /// The first number field of the selected stop.
    Number,
    /// The list of keyboard shortcuts.
    Keys,
    /// The answer about every order.
    Answer,
}

impl Context {
    /// A context for an interactive view, or for a static one.
    #[must_use]
    pub fn new(lang: Lang, id: AttrValue, act: Option<Callback<Action>>) -> Self {
        Self { lang, id, act, want: Rc::default() }
    }

    /// The interface texts in this language.
    #[must_use]
    pub fn words(&self) -> &'static Words {
        words(self.lang)
    }

    /// Sends an action to the model.
    pub fn tell(&self, action: Action) {
        if let Some(act) = &self.act {
            act.emit(action);
        }
    }
}
