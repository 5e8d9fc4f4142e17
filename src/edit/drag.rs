//! Drag handles: one for each number of the text that the picture shows, and for each that could be
//! added.

mod find;
mod followers;
mod retime;

pub use find::handles;
pub use followers::Followers;

use crate::{
    sim::{EventId, Place},
    time::Ms,
    timeline::{ast::Span, editor::set_time, words::Edit},
    word::words,
};

words! {
    /// What a drag handle moves.
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    #[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum HandleKind;

    /// When a paused client resumes, or when a crashed client or node restarts.
    PauseEnd = "pause-end",
    /// The start time of a line.
    Start = "start",
    /// The time between a check and the write after it.
    Gap = "gap",
    /// The arrival of a request.
    Delay = "delay",
    /// The arrival of a duplicated request.
    Copy = "copy",
    /// When the client hears the lock service's answer.
    ReplyDelay = "reply-delay",
    /// The length of all leases of a lock. The handle sits at the end of the first lease.
    LeaseEnd = "lease-end",
    /// How long the lock can't be granted after its first lease expires.
    LockDelay = "lock-delay",
    /// The time between a store's check and its write.
    StoreGap = "store-gap",
    /// How long a gateway's first write takes to reach the store behind it.
    Forward = "forward",
    /// When a job is done.
    JobEnd = "job-end",
}

/// A drag handle: a number in the text and its position in the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Handle {
    /// What it moves.
    pub kind: HandleKind,
    /// Its lane.
    pub place: Place,
    /// The line of the text, from 0.
    pub line: u32,
    /// The number and its unit in the text. If it isn't written yet, the text that it would
    /// replace.
    pub span: Span,
    /// For a number that isn't written yet, the text to add before and after it.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub around: Option<[&'static str; 2]>,
    /// The number.
    pub value: Ms,
    /// Where the handle would sit if the number were zero.
    pub anchor: Ms,
    /// Where the handle sits.
    pub at: Ms,
    /// The lowest value that makes sense.
    pub min: Ms,
    /// The highest value at which [`flips`](crate::edit::flip::flips) looks for another outcome.
    pub max: Ms,
    /// The event that moves with the handle, if any.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub event: Option<EventId>,
}

impl Handle {
    /// Whether the number is written in the text.
    #[must_use]
    pub fn is_written(&self) -> bool {
        self.around.is_none()
    }

    /// Changes the number in the text where the handle was found.
    #[must_use]
    pub fn edit(&self, text: &str, to: Ms) -> Edit {
        match self.around {
            None => set_time(text, self.span, to),
            Some([before, after]) => {
                Edit { span: self.span, text: [before, &to.to_string(), after].concat() }
            }
        }
    }
}
