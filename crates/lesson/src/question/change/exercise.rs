//! The fields of an exercise.

use super::controls::{Controls, Version};
use crate::{text::Words, timeline::names::names_in};
use fencelab::wording::Lang;

fencelab::words! {
    /// What the changed timeline has to show.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
    pub enum ChangeKind;

    /// Something goes wrong.
    #[default]
    Break = "break",
    /// Nothing goes wrong.
    Fix = "fix",
    /// What one statement does when it's moved to another time.
    Place = "place",
}

/// A timeline to change until it meets a goal.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Change<Text = Words> {
    /// What the change is for.
    pub kind: ChangeKind,
    /// What the reader starts with.
    pub timeline: String,
    /// Names in the timeline, and what they are called here.
    pub names: Vec<(String, Text)>,
    /// What it has to show, as `expect` lines.
    pub goal: String,
    /// The first words of each line that has to stay unchanged.
    pub keep: Vec<String>,
    /// One timeline that meets the goal, with as few changes as possible.
    pub solution: String,
    /// A note on the smallest change.
    pub smallest: Text,
    /// What the reader can drag and choose.
    pub controls: Controls<Text>,
}

impl Change {
    /// The exercise in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> Change<String> {
        let Controls { versions, closed, end } = &self.controls;
        let versions = versions.iter().map(|version| Version {
            text: version.text.to_lang(lang),
            timeline: version.timeline.clone(),
            drag: version.drag,
            feedback: version.feedback.to_lang(lang),
            unproved: version.unproved.to_lang(lang),
        });
        Change {
            kind: self.kind,
            timeline: self.timeline.clone(),
            names: names_in(&self.names, lang),
            goal: self.goal.clone(),
            keep: self.keep.clone(),
            solution: self.solution.clone(),
            smallest: self.smallest.to_lang(lang),
            controls: Controls { versions: versions.collect(), closed: *closed, end: *end },
        }
    }
}
