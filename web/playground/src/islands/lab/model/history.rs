//! The undo history: the texts before and after the current one.

use super::HandleId;
use std::rc::Rc;

/// The maximum number of undo steps.
const UNDO_MAX: usize = 200;

/// Consecutive changes that are undone as one.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Streak {
    /// Typing in the text.
    Typing,
    /// Changes of one number field.
    OptionGroup(HandleId),
    /// Texts that the page passes in: however many the reader tries, undoing brings back what was
    /// there before the first.
    Given,
}

/// The texts to undo and redo to. Each change copies the editor's state, and the copies share these texts.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct History {
    undo: Vec<Rc<str>>,
    redo: Vec<Rc<str>>,
    streak: Option<Streak>,
}

impl History {
    /// Whether there is something to undo.
    pub(super) fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    /// Whether there is something to redo.
    pub(super) fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }

    /// Whether a change of this streak belongs to the last undo step.
    pub(super) fn goes_on(&self, streak: Option<Streak>) -> bool {
        streak.is_some() && streak == self.streak
    }

    /// Records the text before a change. Changes of one streak are one undo step.
    pub(super) fn change(&mut self, text: Rc<str>, streak: Option<Streak>) {
        if !self.goes_on(streak) {
            self.remember(text);
        }
        self.streak = streak;
    }

    /// Adds an undo step and clears the redo steps.
    pub(super) fn remember(&mut self, text: Rc<str>) {
        self.streak = None;
        if self.undo.len() == UNDO_MAX {
            self.undo.remove(0);
        }
        self.undo.push(text);
        self.redo.clear();
    }

    /// Makes the next change an undo step of its own.
    pub(super) fn end_streak(&mut self) {
        self.streak = None;
    }

    /// Undoes: the text before `now`.
    pub(super) fn back(&mut self, now: Rc<str>) -> Option<Rc<str>> {
        self.streak = None;
        let text = self.undo.pop()?;
        self.redo.push(now);
        Some(text)
    }

    /// Redoes: the text after `now`.
    pub(super) fn forward(&mut self, now: Rc<str>) -> Option<Rc<str>> {
        self.streak = None;
        let text = self.redo.pop()?;
        self.undo.push(now);
        Some(text)
    }
}
