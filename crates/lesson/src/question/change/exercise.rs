//! The fields of an exercise.

use super::controls::{Controls, Version};
use crate::{
    question::texts::{TextRole, map_names},
    text::Words,
};
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};

fencelab::words! {
    /// What the changed timeline has to show.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    #[serde(rename_all = "kebab-case")]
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
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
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
    /// Whether `keep` comes from the solution, and not from the author. Then it only tells which stored answers were
    /// right, and new ones are judged as those to a file are.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_keep_derived: bool,
    /// One timeline that meets the goal, with as few changes as possible.
    pub solution: String,
    /// A note on the smallest change.
    pub smallest: Text,
    /// What the reader can drag and choose.
    pub controls: Controls<Text>,
    /// Whether it's a task on the three machines, where the reader makes up the steps.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_machines: bool,
}

impl Change {
    /// The exercise in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> Change<String> {
        self.map(&mut |_, words| words.to_lang(lang))
    }
}

impl<Text> Change<Text> {
    pub(in crate::question) fn map<New>(
        &self,
        convert: &mut impl FnMut(TextRole, &Text) -> New,
    ) -> Change<New> {
        let Controls { versions, closed, end } = &self.controls;
        let versions = versions.iter().enumerate().map(|(place, version)| {
            // The first version is the start, which is no option.
            let role = if place == 0 { TextRole::Optional } else { TextRole::Answer };
            Version {
                text: convert(role, &version.text),
                timeline: version.timeline.clone(),
                drag: version.drag,
                feedback: convert(TextRole::Optional, &version.feedback),
            }
        });
        Change {
            controls: Controls { versions: versions.collect(), closed: *closed, end: *end },
            kind: self.kind,
            has_machines: self.has_machines,
            timeline: self.timeline.clone(),
            names: map_names(&self.names, convert),
            goal: self.goal.clone(),
            keep: self.keep.clone(),
            is_keep_derived: self.is_keep_derived,
            solution: self.solution.clone(),
            smallest: convert(TextRole::Reason, &self.smallest),
        }
    }
}
