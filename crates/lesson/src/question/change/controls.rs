//! What an exercise lets its reader change: a few versions of its timeline, each with at most one number to drag.

use crate::timeline::lines::{Bare, differing, lines};
use fencelab::{
    Run,
    edit::drag::{Followers, Handle, HandleKind, handles},
    sim::EventKind,
    time::Ms,
    timeline::parse,
};
use serde::{Deserialize, Serialize};

/// The controls of an exercise. Its texts are `T`: in both languages, or in one.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(T = String)))]
pub struct Controls<T> {
    /// The timeline that the reader starts with, and then one for each option.
    pub versions: Vec<Version<T>>,
    /// Whether a typed text counts only if the controls lead to it, too.
    pub closed: bool,
    /// The end of an axis with room for all versions.
    pub end: Ms,
}

/// A timeline that the reader can choose.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(T = String)))]
pub struct Version<T> {
    /// The change in words. Empty for the start.
    pub text: T,
    /// The timeline.
    pub timeline: String,
    /// The number to drag in it.
    pub drag: Option<Drag>,
    /// What to tell a reader for whom it doesn't work.
    pub feedback: T,
}

/// A number to drag.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Drag {
    /// Which number of the line.
    pub kind: HandleKind,
    /// The line, from 0.
    pub line: u32,
    /// The highest value.
    pub most: Ms,
    /// The distance between two values.
    pub step: Ms,
    /// Whether what a client does at the end of its pause moves with that end, as it does in the solution.
    pub has_followers: bool,
}

impl Drag {
    /// The lowest value. A length of zero would remove what it's the length of.
    #[must_use]
    pub fn least(&self) -> Ms {
        if self.kind == HandleKind::Start { Ms::ZERO } else { self.step }
    }

    /// Whether two lines differ in no more than this number.
    fn leads(&self, from: &Bare, to: &Bare) -> bool {
        match self.kind {
            HandleKind::Start => from.statement() == to.statement(),
            _ => {
                from.meaning.split(' ').next() == to.meaning.split(' ').next()
                    && from.untimed() == to.untimed()
            }
        }
    }
}

impl<T> Version<T> {
    /// Its timeline as it is, and at each value that dragging stops at.
    #[must_use]
    pub fn timelines(&self) -> Vec<String> {
        let text = &self.timeline;
        let mut all = vec![text.clone()];
        let Some(drag) = self.drag else { return all };
        for handle in handles_of(text)
            .iter()
            .filter(|handle| (handle.kind, handle.line) == (drag.kind, drag.line))
        {
            let values = (drag.least().0..=drag.most.0).step_by(drag.step.0 as usize);
            all.extend(values.map(|value| self.dragged(text, handle, Ms(value))));
        }
        all
    }

    /// A text of this version, with another value for the handle that's dragged in it.
    #[must_use]
    pub fn dragged(&self, text: &str, handle: &Handle, value: Ms) -> String {
        self.with_followers_at(value).unwrap_or_else(|| handle.edit(text, value).apply(text))
    }

    /// Starts from the version's own timeline each time, or the end of a pause would pick up each line that it passes.
    fn with_followers_at(&self, value: Ms) -> Option<String> {
        let drag = self.drag.filter(|drag| drag.has_followers)?;
        let mut handles = handles_of(&self.timeline).into_iter();
        let handle = handles.find(|handle| (handle.kind, handle.line) == (drag.kind, drag.line))?;
        Some(moved_with_followers(&self.timeline, &handle, value))
    }

    /// The line in which a text has the dragged number, if the text differs only in that number and its followers.
    fn line_with_followers(&self, text: &str, drag: Drag, from: &Bare) -> Option<u32> {
        let own = lines(text);
        let is_dragged = |handle: &Handle| {
            handle.kind == drag.kind
                && own.iter().any(|to| to.number == handle.line && drag.leads(from, to))
                && self.with_followers_at(handle.value).is_some_and(|moved| {
                    differing(&moved, text).iter().all(|side| without(side, None).next().is_none())
                })
        };
        handles_of(text).into_iter().find(is_dragged).map(|handle| handle.line)
    }
}

impl<T> Controls<T> {
    /// Whether there's nothing to drag or choose.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.versions.len() < 2 && self.versions.iter().all(|version| version.drag.is_none())
    }

    /// Whether it's solved by choosing alone, like a question with answers.
    #[must_use]
    pub fn is_choice(&self) -> bool {
        self.versions.len() > 1 && self.versions.iter().all(|version| version.drag.is_none())
    }

    /// Which version a text is, apart from spacing, comments, expectations and the dragged number; and that number's place in this text.
    #[must_use]
    pub fn find(&self, text: &str) -> Option<(usize, Option<Drag>)> {
        let own = lines(text);
        self.versions.iter().enumerate().find_map(|(place, version)| {
            let theirs = lines(&version.timeline);
            let Some(drag) = version.drag else {
                return without(&own, None).eq(without(&theirs, None)).then_some((place, None));
            };
            // A line with another time may stand elsewhere.
            let from = theirs.iter().find(|line| line.number == drag.line)?;
            if drag.has_followers {
                let line = version.line_with_followers(text, drag, from)?;
                return Some((place, Some(Drag { line, ..drag })));
            }
            let to = own.iter().find(|to| {
                drag.leads(from, to)
                    && without(&own, Some(to.number)).eq(without(&theirs, Some(from.number)))
            })?;
            Some((place, Some(Drag { line: to.number, ..drag })))
        })
    }
}

fn without(lines: &[Bare], number: Option<u32>) -> impl Iterator<Item = &str> {
    // An `expect` line changes nothing in a run.
    let counts =
        move |line: &&Bare| Some(line.number) != number && !line.text.starts_with("expect ");
    lines.iter().filter(counts).map(|line| &*line.meaning)
}

pub(super) fn moved_with_followers(text: &str, handle: &Handle, value: Ms) -> String {
    let parsed = parse(text);
    let followers = Followers::of(&parsed.timeline, &fencelab::run(&parsed.timeline), handle);
    followers.edit(&parsed, handle, value).apply(text)
}

pub(super) fn handles_of(text: &str) -> Vec<Handle> {
    let timeline = parse(text).timeline;
    handles(&timeline, &fencelab::run(&timeline))
}

/// The end of an axis that shows all that's done in a run. Leases that expire after that would only take room.
#[must_use]
pub fn axis_end(run: &Run) -> Ms {
    let is_idle =
        |kind| matches!(kind, EventKind::LeaseExpired { .. } | EventKind::BeliefEnded { .. });
    let last =
        run.events.iter().rfind(|event| !is_idle(event.kind)).map_or(run.end, |event| event.at);
    last.plus(Ms(last.0 / 7)).max(Ms(1_000))
}
