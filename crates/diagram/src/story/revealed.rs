//! After a guess, the question's picture goes on: one open result after the other is filled in.

use super::{Reveal, Story, stop_events};
use fencelab::sim::EventId;

/// How far the answer to a guess has been shown.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Revealed {
    /// The events before this one. The picture is still the question's.
    Nothing(EventId),
    /// The events up to this one, which has just been shown.
    UpTo(EventId),
    /// The whole run. The reader hasn't changed anything since.
    All,
}

impl Revealed {
    /// Goes on to the next event that matters. The last of them ends the story.
    #[must_use]
    pub fn next(self, story: &Story) -> Self {
        let Reveal::Before(open) = self.reveal() else { return Self::All };
        let mut later = stop_events(&story.run).filter(|event| event.id >= open);
        match (later.next(), later.next()) {
            (Some(event), Some(_)) => Self::UpTo(event.id),
            _ => Self::All,
        }
    }

    /// What the diagram tells.
    pub fn reveal(self) -> Reveal {
        match self {
            Self::Nothing(deciding) => Reveal::Before(deciding),
            Self::UpTo(EventId(last)) => Reveal::Before(EventId(last + 1)),
            Self::All => Reveal::All,
        }
    }

    /// The event that should be the loudest thing in the picture.
    pub fn spotlight(self, story: &Story) -> Option<EventId> {
        match self {
            Self::Nothing(_) => None,
            Self::UpTo(event) => Some(event),
            Self::All => {
                let last_answer =
                    story.run.messages.iter().filter_map(|message| message.answered).max();
                story.headline.events.last().copied().or(last_answer)
            }
        }
    }
}
