//! What a text says about its figure: `title`, `ask`, `note`, `caption`, `drag` and `now`. None of it changes a run.

use crate::{time::Ms, timeline::words::Span};

/// What a text says about its figure.
///
/// ```
/// let parsed = fencelab::timeline::parse(
///     "title \"A lock isn't enough\"
///      lock L
///      A acquire
///      A pause 15s  note \"stop-the-world GC\"",
/// );
/// assert_eq!(parsed.figure().title.as_deref(), Some("A lock isn't enough"));
/// assert_eq!(parsed.figure().notes[0].line, 3);
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Figure {
    /// `title "…"`: the heading.
    pub title: Option<String>,
    /// `ask "…"`: what the reader should find out.
    pub ask: Option<String>,
    /// The notes, in text order.
    pub notes: Vec<Note>,
    /// The captions, in text order.
    pub captions: Vec<Caption>,
    /// What the reader can drag. `None` leaves the choice to the figure.
    pub drag: Option<Drag>,
    /// Whether some time is written in minutes or hours. The picture then counts in those, too.
    pub has_minutes: bool,
    /// `now 12s`: the time at which the machines stand.
    pub(crate) now: Option<Now>,
    /// Where all of this is written.
    pub(crate) spans: Vec<Span>,
}

/// `note "…"`: a remark that the picture shows at the event of its line.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Note {
    /// Line number, from 0.
    pub line: u32,
    /// The words between the quotes.
    pub text: String,
}

/// `caption "…"`: the sentence of a numbered step, which shows the story up to the event of its line.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Caption {
    /// Line number, from 0.
    pub line: u32,
    /// The words between the quotes.
    pub text: String,
    /// The keyword with its words.
    pub(crate) span: Span,
}

/// What a figure's reader can drag.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Drag {
    /// `pause 15s drag`: the time in this span.
    Time(Span),
    /// `drag nothing`
    Nothing,
}

/// `now 12s`
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Now {
    /// Line number, from 0.
    pub(crate) line: u32,
    pub(crate) at: Ms,
}

impl Figure {
    /// Whether the text has a line `now`, as a story has that was told by tapping.
    #[must_use]
    pub fn has_now(&self) -> bool {
        self.now.is_some()
    }
}
