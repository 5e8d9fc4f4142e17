//! The key of everything that is stored.

use serde::{Deserialize, Serialize};

/// A progress file has the keys that begin with this, and no others.
const PROGRESS: &str = "fencelab:1:";

/// The programming language in which levels are shown.
pub const CODE_LANGUAGE: &str = "fencelab:code";

/// The two tabs of the lab. Each is a page, with a text and drafts of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LabPage {
    /// Timelines and programs.
    Timeline,
    /// "Check my SQL".
    Sql,
}

impl LabPage {
    fn in_keys(self) -> &'static str {
        match self {
            Self::Timeline => "lab",
            Self::Sql => "sql",
        }
    }
}

pub(super) fn answer(lesson: &str, question: &str) -> String {
    format!("{PROGRESS}{lesson}:quiz:{question}")
}

/// Whether this is the key of an answer in this lesson.
#[must_use]
pub fn is_answer_in(lesson: &str, key: &str) -> bool {
    key.starts_with(&answer(lesson, ""))
}

/// No question's id has a dot.
pub(super) fn earlier_beliefs(self_test: &str) -> String {
    answer(self_test, ".earlier-beliefs")
}

pub(super) fn test_questions(self_test: &str) -> String {
    answer(self_test, ".questions")
}

pub(super) fn first_result(self_test: &str) -> String {
    answer(self_test, ".first-result")
}

pub(super) fn earlier_interview(lesson: &str) -> String {
    format!("{PROGRESS}{lesson}:interview:earlier")
}

pub(super) fn interview(lesson: &str) -> String {
    format!("{PROGRESS}{lesson}:interview:answer")
}

pub(super) fn card(topic: &str) -> String {
    format!("{PROGRESS}card:{topic}")
}

/// It has no lesson, because several pages show a level.
pub(super) fn level(id: &str) -> String {
    format!("{PROGRESS}level:{id}")
}

pub(super) fn stars(id: &str) -> String {
    format!("{}:stars", level(id))
}

/// The reader's version of a figure, or of the timeline of an exercise.
#[must_use]
pub fn edit(lesson: &str, name: &str) -> String {
    format!("{PROGRESS}{lesson}:{name}")
}

/// The lesson and the name in the key of an [`edit`]. `None` for any other key.
#[must_use]
pub fn parts_of_edit(key: &str) -> Option<(&str, &str)> {
    let (lesson, name) = key.strip_prefix(PROGRESS)?.split_once(':')?;
    let is_lesson = !["card", "level", "lab", "sql"].contains(&lesson);
    // Answers and replaced texts have a third part.
    let is_name = !name.is_empty() && !name.contains(':');
    (is_lesson && is_name).then_some((lesson, name))
}

/// The text that the one under `key` has replaced.
#[must_use]
pub fn replaced(key: &str) -> String {
    format!("{key}:before")
}

/// How many tasks are ticked on the board whose text is under `key`.
pub(super) fn ticks(key: &str) -> String {
    format!("{key}:ticks")
}

/// The text that a page of the lab shows.
#[must_use]
pub fn lab_text(page: LabPage) -> String {
    edit(page.in_keys(), "lab")
}

/// The checksum of that text, once it's among the drafts.
#[must_use]
pub fn lab_checksum(page: LabPage) -> String {
    format!("fencelab:checksum:{}", page.in_keys())
}

pub(super) fn tab_visit(page: LabPage) -> String {
    format!("{}:visited", lab_text(page))
}

/// A draft that was begun at `time`, in milliseconds since 1970.
#[must_use]
pub fn draft(page: LabPage, time: &str) -> String {
    format!("{PROGRESS}{}:draft:{time}", page.in_keys())
}

/// The time in the key of a [`draft`] of this page. `None` for any other key.
#[must_use]
pub fn time_of_draft(page: LabPage, key: &str) -> Option<&str> {
    key.strip_prefix(&draft(page, ""))
}
